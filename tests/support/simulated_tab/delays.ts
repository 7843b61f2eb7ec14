// How long the simulated browser takes for its own work.

import type { Prng } from "#core/base/prng.ts";

export interface Delays {
  /** Of a message on a port or a channel. A step of IndexedDB takes half as long. */
  messageMs(): number;
  workerStartMs(): number;
  /** From the end of a page or a worker to the release of its locks. */
  lockReleaseMs(): number;
}

/** For tests with a transcript: an extra message changes the time of no other. */
export const CONSTANT_DELAYS: Delays = {
  messageMs: () => 0.5,
  workerStartMs: () => 30,
  lockReleaseMs: () => 30,
};

/** For searches and walks. A message mostly takes under a millisecond, and now and then as long as on a busy machine. */
export function randomDelays(prng: Prng): Delays {
  return {
    messageMs: () => prng.below(prng.chance(30) ? 300 : 10) / 10,
    workerStartMs: () => prng.between(5, 60),
    lockReleaseMs: () => prng.below(60),
  };
}
