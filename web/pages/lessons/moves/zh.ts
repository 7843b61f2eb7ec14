// 自由操作的步骤所用的中文文本；结构与 `en.ts` 相同。

import type { MoveStrings } from "./en.ts";

export const movesZh: MoveStrings = {
  verbs: {
    crash: () => "崩溃",
    restart: () => "重启",
    isolate: () => "隔离",
    rejoin: () => "重连",
    campaign: () => "参选",
    write: () => "写入",
    read: () => "默认读",
    "serializable-read": () => "串行读",
    fail: (site) => `让站点 ${site} 宕机`,
    repair: (site) => `恢复站点 ${site}`,
    cut: () => "切断两个站点之间的专线",
    mend: () => "修复专线",
  },
  undo: "撤销",
  continue: "继续",
  concede: "这做不到",
  example: "这是示例，不是你的操作",
  votes: {
    itself: "投给自己",
    yes: "同意",
    longer: "拒绝：我的日志更长",
    laterTerm: "拒绝：我的末条任期更大",
    silent: "没有响应",
  },
  done: {
    rejoin: (name) => `你重新连上了 ${name}。`,
    fail: (site) => `站点 ${site} 宕机了。`,
    repair: (site) => `站点 ${site} 恢复了。`,
    cut: () => "专线断了。",
    mend: () => "专线修好了。",
  },
  refused: (voters, { candidate, why }) =>
    why === "longer"
      ? `${voters} 拒绝了：最后一个条目的任期相同，但 ${candidate} 的日志更短。`
      : `${voters} 拒绝了：${candidate} 最后一个条目的任期更小。`,
  unreached: (voters) => `${voters} 没有收到请求。`,
  notNeeded: "票数已够，不必再等其余的票。",
  lacking: ({ write, count, needed }) => `当选需要 ${needed} 票，而没有 ${write} 的成员只有 ${count} 个。`,
  sendsNext: (leader) => `接下来，${leader} 会像每个新领导者那样先写一个空条目，再发出自己的日志。`,
  sent: (leader) => `${leader} 把日志发给了它连得上的成员。`,
  copies: (write, holders) => `${holders} 仍存有 ${write}。`,
  erased: (write) => `${write} 从所有磁盘上消失了。`,
  outOfReach: (write) => `${write} 已经提交，再也抹不掉了。`,
  committedBy: (leader) => `${leader} 带着它当选，又把它复制给了多数成员。`,
  written: (write) => `写入 ${write} 成功。`,
  timedOut: { write: "写入超时。", read: "读取超时。" },
  noQuorum: (member, { count, all, needed }) =>
    count === 1
      ? `${member} 连不上任何其他成员，而 ${all} 个成员的法定人数是 ${needed}。`
      : `${member} 这一边只有 ${count} 个成员，而 ${all} 个成员的法定人数是 ${needed}。`,
  ownQuorum: (site) => `站点 ${site} 自己就过半。`,
  repairsFirst: "再制造故障时，会先修复这一个。",
};
