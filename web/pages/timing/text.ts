// The texts of the hundred crashes, which are downloaded with their page.

import type { Page } from "#web/app/page.svelte.ts";
import { crashesEn, type CrashesStrings } from "./en.ts";
import { crashesZh } from "./zh.ts";

export function crashesText({ language }: Pick<Page, "language">): CrashesStrings {
  return language === "zh" ? crashesZh : crashesEn;
}
