// The texts of the bootstrap lessons' picture and commands, in Chinese.

import { inChinese } from "#core/etcd/diagnosis/sentences_zh.ts";
import type { StartStrings } from "./en.ts";

export const startZh: StartStrings = {
  caption: {
    idle: "没有成员在运行。",
    registered: (taken, size) => `${size} 个名额，已登记 ${taken} 个。`,
    exited: (name) => `${name} 已退出。`,
    proxy: (name) => `${name} 作为代理运行。`,
    clusters: (count) => `现在有 ${count} 个互不相通的集群。`,
    waits: (name) => `${name} 在等待多数派。`,
    leads: (name) => `${name} 是领导者。`,
  },
  sources: {
    "initial-cluster": "成员列表",
    "discovery-token": "发现服务",
    "discovery": "发现服务",
    "discovery-srv": "DNS",
  },
  size: (count) => `${count} 个名额`,
  free: "空位",
  record: "SRV 记录",
  cluster: (letter) => `集群 ${letter}`,
  noCluster: "还没有集群",
  running: (count, all) => `${count}/${all} 在运行`,
  term: "任期",
  states: {
    ready: "未启动",
    refused: "已退出",
    registered: "已登记",
    waiting: "等待中",
    leader: "领导者",
    follower: "跟随者",
    proxy: "代理",
    stopped: "已停止",
  },
  data: "数据目录中的记录",
  empty: "空",
  differs: "不一致",
  log: "Flotilla 成员的日志摘录（译文）",
  sentences: inChinese,
  advice: "怎么解决",
  edit: { more: "更多参数", start: "启动", stop: "停止", removeData: "删除它的数据" },
  real: {
    title: "在本机动手做",
    lede:
      "需要 Node 或 Deno。先停掉以前启动的成员，再到 Flotilla 的代码目录里运行，每条命令各用一个终端。成员都在同一台机器上，所以用端口来区分。",
    steps: {
      service: () => "启动一个单独的成员，用作发现服务",
      size: () => "给令牌设 3 个名额",
      member: (name) => `启动 ${name}`,
      write: () => "写入一个键",
      read: (name) => `从 ${name} 读取`,
    },
    prints: "等它输出：",
    end: (folders) => `按 Ctrl+C 可以停止成员。要从头再来，先全部停止，再删除 \`${folders}\` 目录。`,
  },
};
