// 地址中的错误，结构与 `en.ts` 相同。

import type { BadAddressStrings } from "./en.ts";

export const badAddressZh: BadAddressStrings = {
  title: "这个地址有误",
  without: "去掉这一项，打开页面",
  unknownPart: "没有这个页面。",
  repeated: "这项设置出现了两次。",
  notTimeouts:
    "请以毫秒为单位给出心跳间隔和选举超时，例如 100-1000。超时至少是心跳间隔的 5 倍，且不超过 50000。",
  noNames: "这个页面不接受任何设置。",
  unknownName: (names) => `没有这项设置。可用的设置有 ${names.join("、")}。`,
  misspelt: (name) => `没有这项设置。是不是想写 ${name}？`,
  notOneOf: (choices) =>
    choices.length === 1 ? `唯一可用的值是 ${choices[0]}。` : `可用的值有 ${choices.join("、")}。`,
  notInRange: (min, max) => `请给出 ${min} 到 ${max} 之间的整数。`,
  notLike: (example) => `请给出形如 ${example} 的值。`,
  tooLong: (max) => `最多 ${max} 个字符。`,
  tooMany: (max) => `这项设置最多出现 ${max} 次。`,
  conflict: (other) => `这项设置不能与“${other}”同时使用。`,
  needs: (other) => `这项设置需要“${other}”。链接可能被截断了。`,
  notPrinted: (command) => `请在运行“${command}”的机器上，打开它输出的完整地址。`,
};
