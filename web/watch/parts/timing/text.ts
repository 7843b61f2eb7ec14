// The Timing panel's texts, which are downloaded with it.

import type { Page } from "#web/app/page.svelte.ts";
import { timingEn, type TimingStrings } from "./en.ts";
import { timingZh } from "./zh.ts";

export function timingText({ language }: Pick<Page, "language">): TimingStrings {
  return language === "zh" ? timingZh : timingEn;
}
