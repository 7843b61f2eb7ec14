// How long the simulated browser takes for its own work.

import type { Prng } from "#core/base/prng.ts";

export interface Delays {
  /** Latency of a message on a port or a channel. An IndexedDB step takes half as long. */
  messageMs(): number;
  workerStartMs(): number;
  /** From the end of a page or a worker to the release of its locks. */
  lockReleaseMs(): number;
}

/** For tests with a transcript: an extra message does not shift the others. */
export const CONSTANT_DELAYS: Delays = {
  messageMs: () => 0.5,
  workerStartMs: () => 30,
  lockReleaseMs: () => 30,
};

/** For searches and walks. Most messages take under a millisecond, and a few as long as on a busy machine. */
export function randomDelays(prng: Prng): Delays {
  return {
    messageMs: () => prng.below(prng.chance(30) ? 300 : 10) / 10,
    workerStartMs: () => prng.between(5, 60),
    lockReleaseMs: () => prng.below(60),
  };
}
