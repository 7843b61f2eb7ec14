// 嵌入其他网页的集群的文字，与 `en.ts` 结构相同。

import type { EmbedStrings } from "./en.ts";

export const embedZh: EmbedStrings = {
  run: "开始运行",
  open: "在 Flotilla 中打开",
  cluster: (members) => `${members} 个成员的集群`,
  clusterSays: "每个成员都有自己的选举计时器，最先到期的会请求投票。",
  shared: "一次录下的运行",
  sharedSays: "点击运行之前，它是暂停的。运行后点一个成员，可以让它崩溃。",
  withoutRule: "去掉这条规则：",
  failed: (why) => `无法显示：${why}。`,
  holdsCode: "其中包含代码，请在 Flotilla 中打开，先看代码",
};
