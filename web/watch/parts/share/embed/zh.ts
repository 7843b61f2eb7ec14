// 嵌入代码弹层的文字，与 `en.ts` 结构相同。

import type { EmbedLinesStrings } from "./en.ts";

export const embedLinesZh: EmbedLinesStrings = {
  lede: "把此刻放进你自己的网页：",
  element: "可以使用脚本时",
  frame: "不允许脚本时",
  more: "尺寸、经典场景和事件见 docs/embedding.md。",
  tooLong: "此刻的内容太多，链接放不下，可以存成文件。",
  alt: "一个 Raft 集群",
};
