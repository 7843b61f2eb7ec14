// The final exam's URLs, and its key in the stored progress.

import { inRange } from "./address_form.ts";
import { hashOf } from "./place.ts";

export const EXAM_SLUG = "exam";
export const EXAM_SEED_MAX = 9_999;
export const examSeed = inRange(1, EXAM_SEED_MAX);

export const EXAM_HASH: string = hashOf("learn", undefined, [EXAM_SLUG]);

export function examHash(seed: number | string): string {
  return hashOf("learn", new URLSearchParams({ seed: `${seed}` }), [EXAM_SLUG]);
}
