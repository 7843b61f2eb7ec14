// 时间条的中文。

import type { playerEn } from "./en.ts";

export const playerZh: typeof playerEn = {
  time: {
    marks: {
      preVote: "成员询问自己能否当选",
      candidate: "成员请求投票",
      voteYes: "一票",
      request: "客户端的请求",
      snapshot: "快照",
      leader: "新的领导者",
      leaderLost: "领导者退位",
      silent: "一个成员没有响应",
      added: "添加了一个成员",
      removed: "移除了一个成员",
      commit: "条目已提交",
      crash: "成员停止",
      back: "成员恢复运行",
      cut: "网络断开或恢复",
    },
    label: "时间",
    pause: "暂停时钟",
    run: "让时钟走",
    step: "走到下一个事件",
    speed: "速度",
    slider: "集群时钟的速度",
    auto: "自动",
    autoTitle: "等待时快进，选举时放慢",
    hurry: "加快",
    at: (seconds, event) => `集群时间 ${seconds} 秒 · 事件 ${event}`,
    seconds: (seconds) => `${seconds} 秒`,
    seed: "种子",
    track: "时间线",
    start: "开始",
    replayed: (count) => `重放了 ${count} 条日志`,
  },
};
