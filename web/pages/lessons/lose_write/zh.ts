// “弄丢一次写入”的中文文本；结构与 en.ts 相同。

import type { LoseWriteStrings } from "./en.ts";

export const loseWriteZh: LoseWriteStrings = {
  moves: { crash: "崩溃", restart: "重启", isolate: "隔离", rejoin: "重连", campaign: "参选" },
  isolated: "已隔离",
  disk: (hasWrite) => hasWrite ? "磁盘上有 y=2" : "磁盘上没有 y=2",
  votes: {
    itself: "投给自己",
    granted: "同意",
    olderLog: "拒绝：我的日志较新",
    down: "没有响应",
    unreachable: "没有响应",
  },
  start: "领导者 infra1 崩溃了。",
  done: {
    crash: (name) => `${name} 崩溃了，但磁盘完好。`,
    restart: (name) => `${name} 重启了。`,
    isolate: (name) => `${name} 与其他成员断开了。`,
    rejoin: (name) => `${name} 重新连上了。`,
  },
  won: (name, { count, hadWrite }) => `${name} ${hadWrite ? "有" : "没有"} y=2，以 ${count} 票当选。`,
  defeated: (name, { count, needed }) => `${name} 只得到 ${count} 票，当选需要 ${needed} 票。`,
  refused: (names, { candidate, isForWrite }) =>
    `${names.join("、")} 拒绝投票：${candidate} 的日志更旧${isForWrite ? "，缺少 y=2" : ""}。`,
  absent: (names) => `${names.join("、")} 已停机或被隔离，剩下的成员不过半。`,
  alone: "它被隔离了，请求发不出去。",
  copies: (count) => `5 块磁盘中，${count} 块有 y=2。`,
  doomed: (names) => `只剩 ${names.join("、")} 还有 y=2。领导者一连上，就会把它覆盖。`,
  lost: "y=2 被领导者的日志覆盖，所有磁盘上都没有它了。",
  saved: "这样它就提交了。换个候选者再试试。",
  again: "再试一次",
  impossible: "这做不到",
};
