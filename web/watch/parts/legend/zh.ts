// 图例的中文。

import type { legendEn } from "./en.ts";

export const legendZh: typeof legendEn = {
  real: {
    title: "真实集群",
    marks: {
      rate: "这种消息每秒有多少条",
      clients: "使用这个成员的程序。虚线表示它们出了问题。etcd 不报告客户端",
      unheard: "没有响应：已停止，或者无法到达",
      noTimer: "虚线圆环：没有报告计时器",
      older: "较旧的报告：该成员此后已有新的进展",
      unreported: "持有但未报告的条目",
    },
  },
  members: {
    title: "成员",
    marks: {
      term: "任期，用数字和颜色表示",
      value: "它已应用的值",
      timer: "圆环：距离发起选举还有多久",
      contact: "领导者的弧线：每个跟随者一段，对方没有响应就会变淡",
      nextHeartbeat: "内环：距离下一次心跳还有多久",
      votes: "选票圆点：同意、在途、等待、拒绝、连不上",
      leader: "领导者",
      follower: "跟随者",
      candidate: "候选者或预候选者",
      learner: "学习者，没有投票权",
      paused: "已暂停",
      stopped: "已停止",
    },
  },
  network: {
    title: "网络",
    marks: {
      quorum: "着色区域：这些成员达到法定人数",
      minority: "只有轮廓的区域：达不到法定人数",
      cut: "被切断的连接。箭头表示仍然畅通的方向",
      busy: "消息太快或太多，没有逐条画出",
    },
  },
  messages: {
    title: "消息",
    marks: {
      heartbeat: "心跳",
      write: "客户端的写入",
      append: "追加日志：其他条目，或新的提交索引",
      vote: "请求投票",
      preVote: "请求预投票",
      reply: "响应，形状与请求相同：同意、拒绝",
      read: "跟随者向领导者询问读索引",
      client: "跟随者转发的请求",
      snapshot: "快照",
      lead: "移交领导权",
      lost: "中途丢失",
      held: "被你扣住",
    },
  },
  log: {
    title: "日志：每个格子里是任期和命令",
    marks: {
      memory: "只在该成员的内存里",
      disk: "已落盘，但尚不知是否已提交",
      committed: "已提交",
      applied: "已提交并已应用",
      coming: "正在发往该成员的条目",
      fold: "折叠起来的多个条目，点击可展开",
      setup: "用来建立集群的条目",
      snapshotBar: "已并入快照的条目",
      signs: "领导者的空条目、成员的地址、集群版本",
      next: "下一条：领导者接下来要发送的条目",
      match: "匹配：领导者确知日志到这里为止一致",
    },
  },
};
