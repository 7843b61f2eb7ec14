// Says where the advice departs from the history or the quota that the user asked for.

import { advisedWorkload, heaviestOf } from "../model/advice.ts";
import { neededBytesOf } from "../model/capacity.ts";
import { type Description, statedValue } from "../model/description.ts";
import { printBytes } from "../model/quantities.ts";
import type { AnswerStrings } from "./en.ts";

/** Null if the advice keeps both. */
export function changesOf(
  description: Description,
  answers: AnswerStrings,
): string | null {
  const words = answers.changes;
  const { workload: asked, stated } = description;
  const advised = advisedWorkload(description);
  const peakOf = (workload: typeof asked) => neededBytesOf(heaviestOf({ ...description, workload }));
  const [from, to] = [asked, advised].map(answers.summary.history) as [string, string];
  const isShortened = statedValue(stated, "retention") !== null && advised.retention !== asked.retention;
  const isRaised = statedValue(stated, "quota") !== null && advised.quotaBytes !== asked.quotaBytes;
  const quotas = { from: printBytes(asked.quotaBytes, 3), to: printBytes(advised.quotaBytes, 3) };
  return answers.sentences([
    isShortened &&
    (asked.retention === "none"
      ? words.compaction(to)
      : words.history({ from, to, peak: printBytes(peakOf(asked)) })),
    isRaised && words.quota({ ...quotas, peak: printBytes(peakOf(advised)) }),
  ]) || null;
}
