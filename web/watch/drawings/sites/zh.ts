// 站点相关的中文文案，结构与 en.ts 相同。

import { bold } from "#web/text/rich.ts";
import type { SiteStrings } from "./en.ts";

const sitesNamed = (names: readonly string[]) => `站点 ${names.join("、")} `;

export const sitesZh: SiteStrings = {
  site: (name) => `站点 ${name}`,
  link: (a, b) => `${a} 与 ${b} 之间的链路`,
  down: "宕机",
  cut: "已切断",
  partlyCut: "部分切断",
  ms: (ms) => `${ms} ms`,
  roundTrip: (ms) => `往返 ${ms} ms`,
  newSite: "新站点",
  verbs: {
    fail: (site) => `让站点 ${site} 宕机`,
    recover: (site) => `重启站点 ${site}`,
    cutOff: "断开它的所有链路",
    reconnect: "恢复它的链路",
    add: "在这里添加成员",
    addLearner: "在这里添加学习者",
    cut: "切断链路",
    heal: "恢复链路",
    move: (site) => `迁到站点 ${site}`,
    moveToNew: "迁到新站点",
    restoreSnapshot: "用它的快照恢复集群",
    force: "强制重建集群",
    isSo: "当前就是这个时延。",
  },
  distances: { 2: "同城", 10: "邻近城市", 30: "异地", 100: "跨洋" },
  quorum: (needed, size) => bold(`${size} 个成员，法定人数为 ${needed}。`),
  risk: (fatal, siteCount) =>
    fatal.length === 0
      ? "可容忍任意一个站点故障。"
      : fatal.length === siteCount
      ? "任何一个站点宕机都会停写。"
      : `站点 ${fatal.join(" 或 ")} 宕机就会停写。`,
  holders: (names, spare) =>
    `${sitesNamed(names)}构成多数，${spare === 0 ? "不能再有故障" : `还可容忍 ${spare} 个故障`}。`,
  noQuorum: (count, needed) => [bold("达不到法定人数。"), `需要 ${needed} 票，只能凑到 ${count} 票。`],
  splitBrain: [bold("脑裂。"), "两个集群都在接受写入。"],
  makes: (placement) => `将变成 ${placement}。`,
  areDown: (names) => `${sitesNamed(names)}已宕机。`,
  stranded: (names) => `${sitesNamed(names)}联系不上领导者。`,
  wait: (site, ms) =>
    ms === 0
      ? [`领导者在站点 ${site} 内就能凑够法定人数。`]
      : [`领导者在站点 ${site}，每次写入在网络上要等 `, bold(`${ms} ms`), "。"],
  table: (placement) => `${placement} 还能扛住哪些故障？`,
  menu: {
    title: "成员与站点",
    members: "各站点的成员数",
    roundTrips: "往返时延（ms）",
    apply: "修改往返时延",
    replaces: "新集群会取代当前集群。",
    slower: "站点相距较远，将使用 etcd 的默认超时。",
    learners: "2+2+1 是三个站点、五个成员；3+1L 在第二个站点放一个学习者。",
  },
};
