// 日志的中文。

import type { logEn } from "./en.ts";

export const logZh: typeof logEn = {
  matrix: {
    label: "日志矩阵",
    index: "索引",
    onDisk: "写入磁盘",
    committedUpTo: (index) => `已提交到第 ${index} 条`,
    conflict: {
      from: (index) => `日志从第 ${index} 条起冲突`,
      atOrBefore: (index) => `日志在第 ${index} 条或更早处冲突`,
      possible: (index) => `日志可能在第 ${index} 条或更早处冲突`,
    },
    key: "格子里是条目的任期和命令。虚线：尚不知是否已提交。",
    signs: {
      noOp: "“–”是领导者的空条目。",
      publish: "“@”是成员的地址。",
      clusterVersion: "“v”是集群版本。",
      fold: "叠起的格子折叠了 (n) 条。",
      snapshot: "“快照”里的条目已被压缩。",
      unreported: "“?”表示持有但未报告。",
    },
    words: { noOp: "空条目", publish: "地址", clusterVersion: "版本" },
    entries: {
      noOp: "领导者写下的空条目",
      clusterVersion: "领导者设定集群版本",
      publish: (name) => `${name} 公布自己的客户端地址`,
    },
    memory: "只在内存",
    disk: "已落盘",
    committed: "已确认提交",
    applied: "已应用到状态机",
    match: "匹配",
    next: (leader) => (leader === null ? "下一条" : `下一条（${leader} 所见）`),
    setup: "初始",
    snapshot: "快照",
    unreported: "未报告",
    replaced: "已被另一个领导者的条目覆盖",
    fold: "折叠",
    unfold: (first, last) => `显示第 ${first} 至 ${last} 条`,
    edges: "边框的含义",
    follow: (index) => `跟踪第 ${index} 条`,
    member: "成员",
    noEntry: "没有条目",
    folded: {
      fold: (count) => `${count} 条`,
      setup: (count) => `用来建立集群的 ${count} 条`,
      snapshot: (count) => `${count} 条已并入快照`,
    },
    spokenCell: (term, label, safety) => `任期 ${term}，${label}，${safety}`,
  },
};
