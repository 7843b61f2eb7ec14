// 首次访问与再次访问的中文。

import { PHRASE_BREAK as B } from "#web/text/rich.ts";
import { term } from "#web/watch/text/situation_zh.ts";
import type { introEn } from "./en.ts";

export const introZh: typeof introEn = {
  firstRun: {
    headline: `etcd\u00a0式的 Raft\u00a0集群，${B}就在你的浏览器里。`,
    opening: (size) => `${size} 个成员，${B}各有自己的日志。${B}选举计时器${B}最先到期的成员${B}会请求投票。`,
    leads: (size, name) =>
      `${size} 个成员，${B}各有自己的日志。${B}${name} 是领导者（leader），${B}它的心跳${B}阻止新的选举。`,
    sameCore: ["这不是动画：本页运行的核心代码，也用来运行", "基于 TCP 的真实集群", "。"],
    crash: "让领导者崩溃",
    countdown: (name, seconds) => `${name} 将在 ${seconds} 秒后自动崩溃`,
    skip: "直接进入实验台",
    partition: "制造网络分区",
    sizes: "三个还是五个成员？",
    gone: ["领导者停了。", "集群还在。"],
    waiting: (name) => [`${name} 断电了。${B}其他成员还在等它的心跳。`],
    askingFirst: (name) => [`${name} 的选举计时器${B}最先到期。${B}它先询问${B}自己能否当选。`],
    asking: (name, number) => [`${name} 的选举计时器${B}最先到期。${B}它在`, term(number), "请求投票。"],
    after: (name, number, needed, size) => [
      `${name} 的选举计时器到期，${B}在`,
      term(number),
      `当选。${B}${size} 个成员，${B}法定人数（quorum）为 ${needed}。`,
    ],
    back: (name) => `让 ${name} 回来`,
    kept: (number) => `磁盘还在：任期 ${number}、它的投票和日志。`,
    next: {
      break: ["自己动手弄坏它", "崩溃、暂停、切断连接"],
      learn: ["学习它的原理", "第 1 课：五分钟，用一个同样的集群"],
      partition: ["制造网络分区", "一步步向两侧写入"],
      open: "打开",
    },
    notes: {
      heartbeat: ["心跳。", "它会重置选举计时器。"],
      timer: (name) => ["选举计时器。", `到期后，${name}`, "发起选举。"],
      term: (number) => [`任期 ${number}。`, "每次选举开始新任期，", "颜色也随之改变。"],
    },
    now: (slowdown) => slowdown === 1 ? "现在，真实速度" : `现在，放慢 ${slowdown} 倍`,
  },

  returned: {
    headline: (first, last, count) =>
      `${first === last ? first : `${first} – ${last}`} ${B}从磁盘重放了${B} ${count} 条日志。`,
    text: `任期、投票和日志都在磁盘上。${B}领导者不在其中：${B}选举计时器${B}最先到期的成员${B}会请求投票。`,
    textOne: `任期、投票和日志都在磁盘上。${B}它会自己再次成为领导者。`,
    member: "成员",
    entries: "日志",
    term: "任期",
    vote: "投票",
    commit: "提交",
    go: "继续",
    startOver: "清空磁盘，重新开始",
    sure: "确定丢弃磁盘？",
  },
};
