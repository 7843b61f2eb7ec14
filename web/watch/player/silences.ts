// The stretches of a run in which nothing changes. A replay on "auto" skips them.

import { bisectRight } from "d3";

/** Real milliseconds, at the speed of a message, that are played after a step and before the next. */
const AFTER_STEP_MS = 1_000;
const BEFORE_STEP_MS = 1_200;
/** A shorter rest is not worth a skip. */
const SKIPPED_MS_MIN = 800;

export interface Steps {
  readonly stepsMs: readonly number[];
  /** The end of the recording. */
  readonly endMs: number;
  /** The speed at which a message takes about a second. */
  readonly calmScale: number;
}

/** The moment to skip to; null if something happens around `ms`. */
export function silenceEndMs({ stepsMs, endMs, calmScale }: Steps, ms: number): number | null {
  const next = bisectRight(stepsMs, ms);
  if (ms < (stepsMs[next - 1] ?? -Infinity) + AFTER_STEP_MS * calmScale) return null;
  const untilMs = next === stepsMs.length ? endMs : stepsMs[next]! - BEFORE_STEP_MS * calmScale;
  return untilMs - ms >= SKIPPED_MS_MIN * calmScale ? untilMs : null;
}

/** Whether a replay skips a part of the time between two steps. */
export function isSilence(gapMs: number, calmScale: number): boolean {
  return gapMs >= (AFTER_STEP_MS + SKIPPED_MS_MIN + BEFORE_STEP_MS) * calmScale;
}
