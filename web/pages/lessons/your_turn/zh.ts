// “轮到你了”的中文文本；结构与 en.ts 相同。

import { spelledCount } from "#core/teaching/sizing/answers/zh.ts";
import type { YourTurnStrings } from "./en.ts";

export const yourTurnZh: YourTurnStrings = {
  title: "轮到你了",
  invitation: "轮到你了：设计一个集群",
  lede: "每道题都列出了集群必须扛住的故障。",
  solved: (count, all) => `已完成 ${count} / ${all} 题`,
  briefs: "题目",
  brief: (number, isSolved) => `第 ${number} 题${isSolved ? "，已完成" : ""}`,
  another: "再来一题",
  seed: (seed) => `种子 ${seed}。打开这个地址的人都会得到同一道题。`,
  sites: (count) => `你有${spelledCount(count)}站点。`,
  task: "用的成员越少越好。",
  needs: {
    "none": "这是测试用的集群，出了任何故障，重建就行。",
    "member": "任意一个成员故障，仍要能写入。",
    "site": "任意一个站点宕机，仍要能写入。",
    "two-members": "一个成员停机升级时，另一个成员故障，仍要能写入。",
    "site+member": "一个成员停机升级时，另一个站点整个宕机，仍要能写入。",
  },
  limit: (site, ms, coversUpgrades) =>
    `客户端和领导者都在 ${site} 时，一次写入不得超过 ${ms}\u00a0ms${
      coversUpgrades ? "，有跟随者停机升级也一样" : ""
    }。出故障后可以慢一些。`,
  marks: { met: "已满足", broken: "未满足", playing: "正在测试", open: "尚未测试" },
  site: (name) => `站点 ${name}`,
  siteFailed: (name) => `站点 ${name} 宕机`,
  machines: (count, used) => `${count} 台机器，${used} 个成员`,
  holds: (name, count) => `站点 ${name} 有 ${count} 个成员。`,
  design: (sites, size) => {
    if (size === 0) return "还没有放置成员。";
    return sites.length === 1 ? sites[0]! : `${sites.join("")}共 ${size} 个。`;
  },
  home: "客户端在这里",
  roundTrip: (ms, site) => `到 ${site} 往返 ${ms} ms`,
  add: (name) => `在站点 ${name} 添加一个成员`,
  remove: (name) => `从站点 ${name} 移除一个成员`,
  howTo: "点 + 放置成员，点 − 移除。",
  refusals: {
    empty: "请先放一个成员。",
    clusterFull: "最多只能放九个成员。",
    home: "请先在客户端所在的站点放一个成员。",
  },
  scenes: {
    healthy: "所有成员都在运行。",
    upgrade: (site) => `站点 ${site} 的一个跟随者停机升级。`,
    member: (hasUpgrade) => hasUpgrade ? "升级期间，另一个成员故障。" : "领导者故障。",
    site: (name, hasUpgrade) => `${hasUpgrade ? "升级期间，" : ""}站点 ${name} 宕机。`,
  },
  states: { upgraded: "停机升级", failed: "故障", stranded: "票数不足", electing: "无领导者" },
  strip: {
    writes: "写入",
    upgrade: "升级",
    failure: "故障",
    election: "选举",
    noQuorum: "不够法定人数",
    label: (written, all) => `${all} 次写入中有 ${written} 次成功`,
  },
  watch: "到实验台重放",
  breakIt: "试着弄垮它",
  cannot: "这做不到",
  skip: "直接看结果",
  replay: "重放",
  titles: {
    stops: "没扛住：写入停止了。",
    slow: "不达标：写入太慢。",
    wasteful: "扛住了，但浪费机器。",
    cheapest: "扛住了，用的成员也最少。",
    impossible: "对，这做不到。",
    possible: "再想想：可行的方案是有的。",
  },
  enough: ({ left, size, quorum }) => `最坏时 ${size} 个成员还剩 ${left} 个，写入需要 ${quorum} 个。`,
  tooFew: ({ left, size, quorum }) =>
    left === 0 ? "一个成员也不剩。" : `${size} 个成员只剩 ${left} 个，写入需要 ${quorum} 个。`,
  slow: (ms, isUpgrade) =>
    `${isUpgrade ? "升级期间，" : ""}要靠远处的站点才够法定人数，一次写入要 ${ms} ms。`,
  fast: (ms, isUpgrade) => `${isUpgrade ? "即使在升级期间，一次写入也" : "一次写入"}只要 ${ms} ms。`,
  alone: "不需要容忍任何故障。",
  rules: {
    stops: (advice) => `剩下的成员必须过半。${advice}`,
    slow: (advice) => `写入要等最近的多数成员。${advice}`,
  },
  advice: {
    add: "请增加成员。",
    remove: "请移除成员：少一些反而可行。",
    move: "成员数量够了，但有的要换个位置。",
    addAndMove: "成员还不够，而且有的要换个位置。",
    removeAndMove: "用不了这么多成员，而且有的要换个位置。",
    test: "你的方案看起来可以了，试着弄垮它吧。",
    concede: "真有方案能满足这些要求吗？",
  },
  hints: {
    tooFew: (step) => `成员还不够。${step}`,
    tooMany: (step) => `用不了这么多成员。${step}`,
    crowded: (site, step) => `站点 ${site} 一宕机，至少一半的成员就没了。${step}`,
    add: (site) => `在站点 ${site} 加一个。`,
    remove: (site) => `从站点 ${site} 移除一个。`,
    move: (from, to) => `从站点 ${from} 挪一个到站点 ${to}。`,
    concede: {
      sites: "只有两个站点，能让每个站点的成员都少于一半吗？如果不能，就做不到。",
      machines: "只用这些机器，最坏的故障之后还能剩下过半成员吗？如果不能，就做不到。",
      latency: "多数成员既要靠近领导者，又要扛住这些故障，能两全吗？如果不能，就做不到。",
    },
  },
  wasteful: (size) => `不到${spelledCount(size)}成员就能满足要求。`,
  leaderMoves: (site, { ms, isTooSlow }) =>
    `etcd 无法固定领导者。如果 ${site} 的成员当选，一次写入要 ${ms} ms，${
      isTooSlow ? "直到你用 `etcdctl move-leader` 把领导权移回来" : "仍在上限之内"
    }。`,
  obstacles: {
    sites: "两个站点里总有一个至少占一半成员，它一宕机就无法写入。至少要三个站点。",
    machines: "这些机器无论怎么用，总有一种故障会让至少一半的成员停机。",
    latency: "写入要这么快，领导者附近就得凑够法定人数。没有哪种放法既满足这一点，又扛得住这些故障。",
  },
  next: "下一题",
  leave: "跳到下一课",
  run: "运行你的方案",
  sizing: "分析这个方案",
  earlier: "你以前写下的关于集群规模的回答",
};
