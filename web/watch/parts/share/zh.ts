// “分享”对链接或文件的说明；结构与 `en.ts` 相同。

import type { shareEn } from "./en.ts";

export const shareZh: typeof shareEn = {
  runHasCode:
    "这次运行里的成员执行的是链接或文件带来的代码。先读一遍，你同意之后才会播放。代码在沙箱里运行，碰不到这个页面，也碰不到网络。",
  playIt: "播放这次运行",
  leaveIt: "不播放",
  linkHolds: {
    run: "链接打开后停在此刻，并包含此前的全部过程。",
    moment: "链接只包含集群此刻的状态，不含此前的过程。",
  },
  later: {
    included: "这次运行在此刻之后还有内容。后面的章节及其中写入的值也会一并分享。",
    leftOut: "分享的运行到此刻为止。",
  },
  includeLater: "分享整次运行，包括此刻之后的内容",
  longLink: (length) =>
    `这个链接有 ${length} 个字符，而有些聊天软件最多只能发送 2000 个。如果链接被截断，请改发文件。`,
  limits: {
    tooLong: "这次运行太长，链接放不下。要分享完整过程，请下载文件。",
    dropped: "这次运行太大，已无法从头分享。文件会从集群近期的一个状态开始。",
  },
  typed: {
    nothingYet: { link: "目前还没有复制任何内容。", file: "目前还没有保存任何内容。", embed: "" },
    found: (count, markedCount) =>
      `打开这次运行的人可以完整读到下面 ${count} 项手动输入的键和值。${
        markedCount === 0 ? "" : `带标记的 ${markedCount} 项不在存储中，但仍留在这次运行里。`
      }`,
    list: "手动输入的键和值",
    marks: { deleted: "已删除", overwritten: "已覆盖", notStored: "未存入" },
    kinds: { prefix: "前缀", range: "范围：从", account: "用户或角色", unreadable: "不完整或已损坏的记录" },
    upTo: "到",
    inFull: "显示完整内容",
    goOn: { link: "复制链接", file: "保存文件", embed: "显示嵌入代码" },
    without: { link: "去掉带标记的项并复制", file: "去掉带标记的项并保存", embed: "去掉带标记的项并嵌入" },
    include: "全部包含",
    leftOut: (count) => `已去掉 ${count} 项手动输入的键和值`,
    included: (count) => `已包含 ${count} 项手动输入的键和值`,
  },
  fileHoldsMoment: "文件只包含集群此刻的状态，不含此前的过程。",
};
