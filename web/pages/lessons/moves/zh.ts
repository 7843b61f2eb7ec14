// 自由操作的步骤所用的中文文本；结构与 `en.ts` 相同。

import type { MoveStrings } from "./en.ts";

export const movesZh: MoveStrings = {
  verbs: {
    crash: () => "崩溃",
    restart: () => "重启",
    isolate: () => "隔离",
    rejoin: () => "重连",
    "drop-incoming": () => "只发不收",
    "drop-outgoing": () => "只收不发",
    campaign: () => "参选",
    write: (pair) => `写入 ${pair}`,
    read: () => "默认读",
    "serializable-read": () => "串行读",
    fail: (site) => `让站点 ${site} 宕机`,
    repair: (site) => `恢复站点 ${site}`,
    cut: () => "切断两个站点之间的专线",
    mend: () => "修复专线",
  },
  undo: "撤销",
  undone: "已撤销。",
  unmoved: (size) => `集群有 ${size} 个成员。请开始操作。`,
  continue: "继续",
  concede: "这做不到",
  example: "这是示例，不是你的操作",
  through: (member) => `通过 ${member} 发送（点击成员可更换）：`,
  solved: {
    erased: (write) => `过关：${write} 从所有磁盘上消失了。`,
    impossible: (write) => `过关：${write} 确实抹不掉。`,
    stale: ({ key, value, newer }) => `过关：${key} 已经是 ${newer}，客户端却读到了 ${value}。`,
    crashes: (count, size) => `过关：${size} 个成员崩溃 ${count} 个，写入就停了。`,
    site: (site) => `过关：失去站点 ${site}，写入就全停了。`,
    scattered: (count, groups) =>
      `过关：${count} 个成员在运行，却被分成 ${groups.join("、")} 几组，选不出领导者。`,
    outage: (ms) => `过关：你让写入中断了 ${ms} ms。`,
  },
  outage: (ms) => ms === 0 ? "写入没有中断：领导者仍连得上多数成员。" : `你让写入中断了 ${ms} ms。`,
  ownStore: (member) => `${member} 直接用自己存储里的值回答，没有向多数成员确认。`,
  done: {
    "drop-incoming": (name) => `你丢弃了发往 ${name} 的所有消息。`,
    "drop-outgoing": (name) => `你丢弃了 ${name} 发出的所有消息。`,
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
  sendsNext: (leader) => `接下来，${leader} 会发出自己的日志。`,
  sent: (leader) => `${leader} 发出了自己的日志。`,
  copies: (write, holders) => `${holders} 仍存有 ${write}。`,
  erased: (write) => `${write} 从所有磁盘上消失了。`,
  outOfReach: (write) => `${write} 已经提交，再也抹不掉了。`,
  committedBy: (leader) => `${leader} 带着它当选，又把它复制给了多数成员。`,
  written: (write) => `写入 ${write} 成功。`,
  committed: (count, all) => `${all} 块磁盘中有 ${count} 块写好后，这次写入就提交了。`,
  timedOut: { write: "写入超时。", read: "读取超时。" },
  noQuorum: (member, { count, all, needed }) =>
    count === 1
      ? `${member} 连不上任何其他成员，而 ${all} 个成员的法定人数是 ${needed}。`
      : `${member} 这一边只有 ${count} 个成员，而 ${all} 个成员的法定人数是 ${needed}。`,
  ownQuorum: (site) => `站点 ${site} 自己就过半。`,
  repairsFirst: "再制造故障时，会先修复这一个。",
};
