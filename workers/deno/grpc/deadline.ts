// The deadline of a call. Nearly every call has one, and ends long before it. A timer would add a tenth to
// the cost of a small read, so a call gets one only when it has been open for a while, or is nearly due.

const SWEEP_MS = 50;
/** An older call gets its timer, so that the sweeps do not visit open streams for ever. */
const UNARMED_MS_MAX = 1_000;

export class Deadline {
  /** The deadlines without a timer form a linked list, which a call joins and leaves without allocating. */
  static #newest: Deadline | null = null;
  static #isSweepDue = false;

  readonly #onPassed: () => void;
  readonly #startedAtMs = performance.now();
  readonly #ms: number;
  #older: Deadline | null = null;
  #newer: Deadline | null = null;
  #timer: ReturnType<typeof setTimeout> | null = null;

  /** Calls `onPassed` after `ms`, unless it is cancelled. */
  constructor(ms: number, onPassed: () => void) {
    this.#ms = ms;
    this.#onPassed = onPassed;
    if (ms <= SWEEP_MS) this.#arm(0);
    else this.#link();
  }

  cancel(): void {
    if (this.#timer === null) this.#unlink();
    else clearTimeout(this.#timer);
  }

  #arm(ageMs: number): void {
    this.#timer = setTimeout(this.#onPassed, Math.max(0, this.#ms - ageMs));
  }

  #link(): void {
    this.#older = Deadline.#newest;
    if (this.#older !== null) this.#older.#newer = this;
    Deadline.#newest = this;
    Deadline.#sweepLater();
  }

  #unlink(): void {
    if (this.#older !== null) this.#older.#newer = this.#newer;
    if (this.#newer !== null) this.#newer.#older = this.#older;
    if (Deadline.#newest === this) Deadline.#newest = this.#older;
    this.#older = this.#newer = null;
  }

  static #sweepLater(): void {
    if (Deadline.#isSweepDue) return;
    Deadline.#isSweepDue = true;
    setTimeout(Deadline.#sweep, SWEEP_MS);
  }

  static #sweep(): void {
    Deadline.#isSweepDue = false;
    const nowMs = performance.now();
    for (let next = Deadline.#newest; next !== null;) {
      const deadline = next, ageMs = nowMs - deadline.#startedAtMs;
      next = deadline.#older;
      if (ageMs < Math.min(UNARMED_MS_MAX, deadline.#ms - 2 * SWEEP_MS)) continue;
      deadline.#unlink();
      deadline.#arm(ageMs);
    }
    if (Deadline.#newest !== null) Deadline.#sweepLater();
  }
}
