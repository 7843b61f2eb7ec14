// Decides whether to sync the WAL on the event loop or on a thread. The handoff to a thread takes 0.1 ms, as
// long as a whole sync on a fast disk. But syncing on the event loop blocks everything else, so it is done
// only if the disk has been consistently fast, and only for small writes. Under load, a thread is better,
// because the next batch builds up during the sync.

/** A sync that takes at most this long, measured from the event loop, counts as fast. */
const FAST_MS = 1;
/** One sync this slow resets the score. */
const SLOW_MS = 20;
/** A fast sync adds 1 to the score and a slower one on the loop subtracts this, so one in six may be slower. */
const SLOW_COST = 5;
/** The disk counts as fast from this score on. */
const FAST_COUNT = 8;
const COUNT_MAX = 100;
/** A write of one or two small entries. */
const SINGLE_BYTES_MAX = 1024;

export class SyncPolicy {
  #fastCount = 0;

  /** Whether the next sync, of this many bytes, may run in the event loop. */
  isLoopFor(bytes: number): boolean {
    return bytes <= SINGLE_BYTES_MAX && this.#fastCount >= FAST_COUNT;
  }

  /**
   * Call this after each sync. The time of one on a thread includes the wait for a busy event loop, so it can show
   * that the disk is fast, but only a long delay counts against it.
   */
  took(ms: number, place: "loop" | "thread"): void {
    if (ms <= FAST_MS) this.#fastCount = Math.min(COUNT_MAX, this.#fastCount + 1);
    else if (ms >= SLOW_MS) this.#fastCount = 0;
    else if (place === "loop") this.#fastCount = Math.max(0, this.#fastCount - SLOW_COST);
  }
}
