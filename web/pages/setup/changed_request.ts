// Tells the setup page and its files where Sizing's advice departs from the history or the quota that was asked for.

import type { Language } from "#core/base/language.ts";
import type { SetupForm } from "#core/etcd/setup/mod.ts";
import { changesOf } from "#core/teaching/sizing/answers/changes.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { ANSWER_ZH } from "#core/teaching/sizing/answers/zh.ts";
import { advisedTuning } from "#core/teaching/sizing/model/deployment.ts";
import { askedIn } from "./sizing_link.ts";

/** Null if nothing was changed, or if the form differs from the advised settings. */
export function changedRequestOf(
  { form, origin }: { form: SetupForm; origin: string },
  language: Language,
): string | null {
  const asked = askedIn(origin);
  const { retention, quotaBytes } = advisedTuning(asked);
  const isAdvised = form.retention === retention && form.quotaBytes === quotaBytes &&
    !form.without.includes("quota") &&
    (asked.workload.retention === "kubernetes" || !form.without.includes("compaction"));
  const text = language === "zh" ? ANSWER_ZH : ANSWER_EN;
  return isAdvised ? changesOf(asked, text) : null;
}
