// Saves the reader's free-text answers. They reuse the lesson progress record, with text and ticks under
// `said`.

import type { Topic } from "#core/teaching/lessons/exam/topics.ts";
import type { CourseProgress } from "./progress.svelte.ts";
import { EXPLAIN_SLUG } from "#web/addresses/revise.ts";

export interface Explanation {
  readonly text: string;
  /** The points of a full answer are shown. */
  readonly isRevealed: boolean;
  /** The indexes of the model answer's points that the reader has ticked. */
  readonly ticked: readonly number[];
}

export const EXPLANATION_LENGTH_MAX = 2_000;

export function explanationOf({ records }: CourseProgress, topic: Topic): Explanation {
  const { said = {}, revealed = false } = records.get(`${EXPLAIN_SLUG}/${topic}`)?.progress ?? {};
  const { text = [""], ticked = [] } = said as Record<string, readonly (string | number)[]>;
  return { text: `${text[0] ?? ""}`, isRevealed: revealed, ticked: ticked.map(Number) };
}

/** Saves only what has changed, so that a tick in one tab keeps the text of another. */
export function saveExplanation(
  progress: CourseProgress,
  topic: Topic,
  { text, isRevealed, ticked }: Partial<Explanation>,
): void {
  progress.saveAnswers(`${EXPLAIN_SLUG}/${topic}`, () => ({
    ...(isRevealed !== undefined && { revealed: isRevealed, done: isRevealed }),
    said: { ...(text !== undefined && { text: [text] }), ...(ticked && { ticked }) },
  }));
}
