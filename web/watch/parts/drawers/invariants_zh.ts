// 不变式一栏的中文；结构与 `invariants_en.ts` 相同。

import type { invariantsEn } from "./invariants_en.ts";

export const invariantsZh: typeof invariantsEn = {
  held: (count) => `${count} 条不变式成立`,
  noneChecked: "这次运行过程中不检查不变式",
  notChecked: "重建集群后不再检查不变式",
  notCheckedAfterWipe: "有成员在清空的磁盘上运行过，不再检查不变式",
  heldOver: (count) => `已检查 ${count} 次`,
  broken: (count) => `${count} 条不变式中有 1 条被违反`,
  atEvent: (event) => `在事件 ${event}`,
  proof: "不变式",
};
