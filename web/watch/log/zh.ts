// 日志的中文。

import type { logEn } from "./en.ts";

export const logZh: typeof logEn = {
  matrix: {
    label: "日志矩阵",
    index: "索引",
    onDisk: "写入磁盘",
    key: (earlier) => `每一列是一个日志索引，格子里的数字是该条目的任期。${earlier}`,
    before: {
      setup: (last) => `第 1 至 ${last} 条只用来建立集群。`,
      scrolled: (last) => `第 ${last} 条及更早的在左边。`,
      dropped: (last) => `第 ${last} 条及更早的太旧，不再显示。`,
    },
    legendTitle: "某个成员的一条日志",
    memory: "只在内存",
    disk: "已落盘",
    committed: "已确认提交",
    applied: "已应用到状态机",
    match: "匹配",
    next: (leader) => (leader === null ? "下一条" : `下一条（${leader} 所见）`),
    snapshot: (index) => `≤ ${index}`,
    start: "初始化",
    replaced: "已被另一个领导者的条目覆盖",
    onItsWay: "在途中",
    endsAt: (index) => `这个成员只有前 ${index} 条`,
    snapshotTitle: (index) => `第 ${index} 条及更早的在左边`,
    fold: (last) => `折叠前 ${last} 条：它们用来建立集群`,
    unfold: (last) => `显示前 ${last} 条：成员、地址、版本`,
    foldShort: "折叠开头",
    unfoldShort: "显示开头",
    earlier: "更早",
    newest: "最新",
    edges: "边框的含义",
    follow: (index) => `跟踪第 ${index} 条`,
    cellLabel: (c) => `${c.name}，第 ${c.index} 条，任期 ${c.term}，${c.label}，${c.safety}`,
    member: "成员",
    inSnapshot: "已并入快照",
    noEntry: "没有条目",
    spokenCell: (term, label, safety) => `任期 ${term}，${label}，${safety}`,
  },
};
