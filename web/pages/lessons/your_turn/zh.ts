// “轮到你了”的中文文本；结构与 en.ts 相同。

import { spelledCount } from "#core/teaching/sizing/answers/zh.ts";
import type { YourTurnStrings } from "./en.ts";

export const yourTurnZh: YourTurnStrings = {
  title: "轮到你了",
  invitation: "轮到你了：设计一个集群",
  solved: (count, all) => `已完成 ${count} / ${all} 题`,
  briefs: "题目",
  brief: (number, isSolved) => `第 ${number} 题${isSolved ? "，已完成" : ""}`,
  another: "再来一题",
  unknown: (seedMax) => `这个地址没有对应的题目，已为你另选一题。题号是 1 到 3，种子是 1 到 ${seedMax}。`,
  seed: (seed) => `种子 ${seed}。打开这个地址的人都会得到同一道题。`,
  task: (siteCount) => `你有${spelledCount(siteCount)}站点，成员越少越好。`,
  needs: {
    "member": "任意一个成员故障，仍要能写入。",
    "site": "任意一个站点宕机，仍要能写入。",
    "two-members": "一个成员停机升级时又坏了一个，仍要能写入。",
    "site+member": "一个成员停机升级时，另一个站点整个宕机，仍要能写入。",
  },
  noNeeds: "这是测试用的集群，出了任何故障，重建就行。",
  limit: (site, ms, coversUpgrades) =>
    `客户端和领导者都在 ${site}。一次写入不得超过 ${ms} ms${
      coversUpgrades ? "，某个跟随者停机升级期间也一样" : ""
    }。出故障后可以慢一些。`,
  site: (name) => `站点 ${name}`,
  machines: (count) => `${count} 台机器`,
  home: "领导者在这里",
  roundTrip: (ms, site) => `到 ${site} 往返 ${ms} ms`,
  add: (name) => `在站点 ${name} 添加一个成员`,
  remove: (name) => `从站点 ${name} 移除一个成员`,
  placed: (size, counts) => `${size} 个成员：${counts}`,
  refusals: {
    empty: "点 + 放置成员。",
    siteFull: "这个站点没有更多机器了。",
    clusterFull: "最多九个成员。",
    leader: "领导者必须留在这个站点。",
  },
  breakIt: "试着弄垮它",
  cannot: "这做不到",
  waiting: "Flotilla 会尝试题目里的每一种故障。哪一种能弄垮你的方案，就在这里演示给你看。",
  titles: {
    stops: "垮了：写入停止。",
    slow: "不达标：写入太慢。",
    wasteful: "扛住了，但浪费机器。",
    cheapest: "扛住了，而且不能再省。",
    impossible: "对，这做不到。",
    possible: "其实做得到。",
  },
  without: (loss, names) =>
    "site" in loss
      ? `失去站点 ${names[loss.site]} ${loss.kind === "site" ? "" : "和另一个成员"}后`
      : `停掉${spelledCount(loss.kind === "member" ? 1 : 2)}成员后`,
  left: (without, { left, size, quorum }) =>
    left === 0
      ? `${without}，一个成员也不剩。`
      : `${without}，${size} 个成员还剩 ${left} 个，写入需要 ${quorum} 个。`,
  slow: (upgraded, { ms, msMax }) =>
    `${
      upgraded ? `${upgraded} 的一个跟随者停机时，` : "即使所有成员都正常，也"
    }要靠远处的站点才够法定人数，一次写入要 ${ms} ms，而上限是 ${msMax} ms。`,
  fast: (ms, isUpgrade) =>
    `每种故障之后都够法定人数，${isUpgrade ? "升级期间" : "平时"}一次写入也只要 ${ms} ms。`,
  upgrade: "一个跟随者停机升级",
  wasteful: (size) => `用不了${spelledCount(size)}成员，也能满足要求。`,
  alone: "不需要容忍任何故障，一个成员就够了。",
  possible: "先放几个成员，看看什么故障能弄垮它们。每种故障之后，剩下的成员都必须过半。",
  obstacles: {
    sites: "两个站点里总有一个至少占一半成员，它一宕机就会停写。至少要三个站点。",
    machines: "这些机器无论怎么用，总有一种故障会让至少一半的成员停机。",
    latency: "写入要这么快，领导者附近就得凑够法定人数。没有哪种放法既满足这一点，又扛得住这些故障。",
  },
  change: "修改方案",
  next: "下一题",
  sizing: "在“集群规模”中打开",
  run: "在本机运行这个方案",
  earlier: "你以前写下的关于集群规模的回答",
};
