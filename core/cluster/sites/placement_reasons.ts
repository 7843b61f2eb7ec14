// Why a placement or its round trips cannot be read. Terminals need both languages, so both are here.

import { reasonsOf } from "../../base/reason.ts";

const ENGLISH = {
  placementUnreadable: () => "Write the members per site, like 2+2+1, 3+1L or room1=2,room2=2,room3=1.",
  placementAmbiguous: () =>
    "Use one kind of separator, like 2+2+1. A comma joins only learners to a site, like 2,1L+2+1.",
  placementProduct: (one: string, other: string) =>
    `That can be read in two ways. Write the members per site, like ${one} or ${other}.`,
  placementMixedNouns: (one: string, other: string) =>
    `“${one}” and “${other}” may be different things. Count only the machines that run etcd, and no workers, like 3 or 2+2+1.`,
  placementUnknownWord: (word: string) =>
    `“${word}” is not understood here. Write the members per site, like 2+2+1, 3+1L or room1=2,room2=2,room3=1.`,
  placementUnsureName: (word: string, named: string) =>
    `“${word}” is not understood here. If it is a site's name, write ${named}. Otherwise write only the members per site, like 3 or 2+2+1.`,
  placementNotMembers: (noun: string) =>
    `Leave out “${noun}”: count only the machines that run etcd, like 3 or 2+2+1.`,
  placementOnlySites: (sites: string) =>
    `“${sites}” counts sites. How many members are there? Write it like 5 nodes in 3 sites, or 2+2+1.`,
  placementWithoutSiteCount: (each: string) =>
    `“${each}” needs a number of sites. Write it like 3 nodes in 3 zones, or 1+1+1.`,
  placementCountsUnclear: (one: string, other: string) =>
    `It is unclear how “${one}” and “${other}” go together. Write the members per site, like 2+2+1.`,
  placementLearnersUnplaced: () => "Say which site has the learners (L), like 2,1L+2+1.",
  placementHalfNamed: (count: string) =>
    `“${count}” has no site's name. Name every site or none, like room1=2,room2=2,room3=1.`,
  placementTooLarge: (max: number) =>
    `A placement can have up to ${max} members. Write the members per site, like 2+2+1.`,
  placementTooWide: (max: number) => `A placement can have up to ${max} sites, like 1+1+1+1+1.`,
  placementWithoutVoter: () => "A cluster needs at least one voter. Learners (L) do not vote: try 3+1L.",
  siteNamesUnreadable: () => "Write the sites’ names with commas and without counts, like dc1,dc2,cloud.",
  siteEmpty: (name: string) => `Site ${name} has no members. Leave it out, like 2+1.`,
  siteWithoutCount: (name: string) =>
    `How many members are in “${name}”? Give each site a number, like room1=2,room2=2,room3=1.`,
  siteNameInvalid: (name: string, max: number) =>
    `“${name}” cannot name a site. A name starts with a letter and has up to ${max} letters, digits, "-", "_" or ".", like us-east-1a=2.`,
  siteNamedTwice: (name: string) =>
    `Two sites are named ${name}. Use each name once, like room1=2,room2=2,room3=1.`,
  roundTripsUnreadable: () => "Write round trips in milliseconds, like A-B=2,A-C=30,local=0.5.",
  roundTripSitesUnknown: (pair: string, names: string) =>
    `${pair} does not identify two sites. The sites are ${names}; write round trips like A-B=2.`,
  roundTripGivenTwice: (pair: string) => `${pair} has two different round trips. Give one, like A-B=2.`,
  roundTripTooLong: (max: number) => `A round trip can be 0 to ${max} ms, like A-B=30.`,
};

export const PLACEMENT_REASONS = reasonsOf(ENGLISH);
export type PlacementPhrases = typeof ENGLISH;

export const PLACEMENT_REASONS_ZH: PlacementPhrases = {
  placementUnreadable: () => "请写出每个站点的成员数，例如 2+2+1、3+1L 或 机房A=2,机房B=2,机房C=1。",
  placementAmbiguous: () => "请只用一种分隔符，例如 2+2+1。逗号只用来把学习者并入前一个站点，例如 2,1L+2+1。",
  placementProduct: (one, other) => `这种写法有两种理解。请写出每个站点的成员数，例如 ${one} 或 ${other}。`,
  placementMixedNouns: (one, other) =>
    `“${one}”和“${other}”可能不是一回事。请只数运行 etcd 的机器，不算工作节点，例如 3 或 2+2+1。`,
  placementUnknownWord: (word) =>
    `无法理解这里的“${word}”。请写出每个站点的成员数，例如 2+2+1、3+1L 或 机房A=2,机房B=2,机房C=1。`,
  placementUnsureName: (word, named) =>
    `无法理解这里的“${word}”。如果它是站点名，请写成 ${named}；否则只写每个站点的成员数，例如 3 或 2+2+1。`,
  placementNotMembers: (noun) => `请去掉“${noun}”，只数运行 etcd 的机器，例如 3 或 2+2+1。`,
  placementOnlySites: (sites) => `“${sites}”说的是站点数。一共有几个成员？写法如 3个机房5个节点，或 2+2+1。`,
  placementWithoutSiteCount: (each) =>
    `用“${each}”时，还要写出这种站点有几个，例如 3个机房，每个机房1个节点，或 1+1+1。`,
  placementCountsUnclear: (one, other) =>
    `无法确定“${one}”和“${other}”是什么关系。请写出每个站点的成员数，例如 2+2+1。`,
  placementLearnersUnplaced: () => "请写明学习者（L）在哪个站点，例如 2,1L+2+1。",
  placementHalfNamed: (count) =>
    `“${count}”没有站点名。站点要么都命名，要么都不命名，例如 机房A=2,机房B=2,机房C=1。`,
  placementTooLarge: (max) => `最多 ${max} 个成员。请写出每个站点的成员数，例如 2+2+1。`,
  placementTooWide: (max) => `最多 ${max} 个站点，例如 1+1+1+1+1。`,
  placementWithoutVoter: () => "集群至少需要一个投票成员。学习者（L）不投票，可以试试 3+1L。",
  siteNamesUnreadable: () => "请用逗号列出站点名，不要写成员数，例如 北京,天津,上海。",
  siteEmpty: (name) => `站点 ${name} 没有成员，请去掉它，例如 2+1。`,
  siteWithoutCount: (name) => `“${name}”有几个成员？请给每个站点写上数量，例如 机房A=2,机房B=2,机房C=1。`,
  siteNameInvalid: (name, max) =>
    `“${name}”不能作站点名。站点名以字母或汉字开头，最多 ${max} 个字符，可含数字和“-”“_”“.”，例如 us-east-1a=2。`,
  siteNamedTwice: (name) => `有两个站点都叫 ${name}。每个名字只能用一次，例如 机房A=2,机房B=2,机房C=1。`,
  roundTripsUnreadable: () => "请以毫秒为单位写出往返时延，例如 A-B=2,A-C=30,local=0.5。",
  roundTripSitesUnknown: (pair, names) => `无法从 ${pair} 确定两个站点。现有站点：${names}；写法如 A-B=2。`,
  roundTripGivenTwice: (pair) => `${pair} 有两个不同的往返时延，请只写一个，例如 A-B=2。`,
  roundTripTooLong: (max) => `往返时延的范围是 0 到 ${max} ms，例如 A-B=30。`,
};
