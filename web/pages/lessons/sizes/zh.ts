// 并排的三个集群及最后的选择所用的中文文本；结构与 `en.ts` 相同。

import type { sizesEn } from "./en.ts";

export const sizesZh: typeof sizesEn = {
  members: (size) => `${size} 个成员`,
  running: (count) => `${count} 个在运行`,
  leader: (number) => `${number} 号是领导者`,
  split: (counts) => `分成 ${counts.join(" | ")}`,
  sides: ["左边", "右边"],
  waiting: "等待中…",
  written: "写入成功",
  read: (pair) => `读到 ${pair ?? "空结果"}`,
  failed: "超时",
  quorum: "写入需要",
  share: (count) => `${count} 个`,
  works: "可写",
  oneSide: "一边可写",
  stops: "停写",
  minutes: (minutes) => `${minutes} 分钟`,
  verdict: "用三个或五个成员。",
  choices: {
    3: { when: "三个就够：", why: "维护期间再坏一个会停摆，而你能接受。", open: "规划三成员集群" },
    5: {
      when: "值得用五个：",
      why: "你不能接受这种停摆。Kubernetes 也建议生产环境用五个。",
      open: "规划五成员集群",
    },
  },
  zones: "无论几个，都要分散到三个可用区，这样坏掉一个区仍然过半。",
  further: "按需选学：机房、容量和磁盘",
};
