// 舞台的中文。

import { flightText } from "./flights_en.ts";
import { flightsZh } from "./flights_zh.ts";
import type { stageEn } from "./en.ts";

export const stageZh: typeof stageEn = {
  stage: {
    labels: {
      vote: "投票？",
      preVote: "预投票？",
      yes: "同意",
      no: "拒绝",
      has: (index) => `已有 ${index}`,
      entries: (range) => `第 ${range} 条`,
      snapshot: "快照",
      readIndex: "读？",
      timeoutNow: "去竞选！",
    },
    summary: (flight) => flightText(flight, flightsZh),
    label: "舞台",
    memberLabel: (m) => `${m.name}，${m.role}，任期 ${m.term}，已提交 ${m.commit} / ${m.last}`,
    linkLabel: (a, b) => `${a} 与 ${b} 之间的连接`,
    inSite: (site) => `位于站点 ${site}`,
    outside: "集群外",
    you: "你",
    stale: "旧领导者",
    noMajority: "失去多数的领导者",
    starting: "正在启动",
    notes: {
      answers: (count, peers) => `响应 ${count} / ${peers}`,
      votes: (have, needed) => `已有 ${have} / ${needed} 票`,
      nearlyOut: "即将超时",
      votedFor: (name) => `投给了 ${name}`,
      keeps: (count) => `磁盘上有 ${count} 条日志`,
      wiped: "磁盘是空的",
      starting: "正在读取磁盘",
      refused: "拒绝运行",
      elsewhere: "在另一个标签页运行",
    },
    gauge: {
      label: (count, size) => `已写入 ${count} 块磁盘（共 ${size} 块）`,
      quorum: "多数",
      committed: "已提交",
    },
    waterLabel: (count, size) => `法定人数，${count} / ${size}`,
    cut: "断开",
    paused: "已暂停",
    resume: "继续",
    onlyPicturePaused: "只是画面暂停了，集群仍在运行。",
    pausedBecause: { hidden: "标签页被隐藏，时钟已暂停", late: "电脑休眠或太忙，时钟已暂停" },
    heal: "恢复网络",
    healTitle: "恢复所有连接",
    count: (count) => `×${count}`,
    key: {
      open: "这些记号是什么意思",
      follower: "跟随者",
      candidate: "候选者",
      leader: "领导者",
      timer: "选举计时器",
      term: "任期",
      vote: "请求投票",
      append: "追加日志",
      heartbeat: "心跳",
      reply: "响应：是，否",
      stopped: "已停止",
    },
  },
};
