// Decides when a lasting problem is mentioned again: after 10 s, and then ever more rarely.

const FIRST_GAP_MS = 10_000;
const GAP_GROWTH = 3;
const GAP_MS_MAX = 60 * 60_000;
const FORGET_MS = 15_000;
const PROBLEM_COUNT_MAX = 256;

export class Reminders {
  readonly #problems = new Map<string, { readonly dueMs: number; readonly gapMs: number; seenMs: number }>();

  /** Call this whenever the problem is seen. One that was not seen for a while counts as new. */
  isDue(problem: string, nowMs: number): boolean {
    const last = this.#problems.get(problem);
    const lasts = last !== undefined && nowMs - last.seenMs < FORGET_MS;
    if (lasts && nowMs < last.dueMs) {
      last.seenMs = nowMs;
      return false;
    }
    const gapMs = lasts ? Math.min(GAP_MS_MAX, last.gapMs * GAP_GROWTH) : FIRST_GAP_MS;
    this.#problems.set(problem, { dueMs: nowMs + gapMs, gapMs, seenMs: nowMs });
    if (this.#problems.size > PROBLEM_COUNT_MAX) this.#problems.delete(this.#problems.keys().next().value!);
    return true;
  }

  /** Forgets the problems that are over. */
  keepOnly(problems: readonly string[]): void {
    for (const problem of this.#problems.keys()) {
      if (!problems.includes(problem)) this.#problems.delete(problem);
    }
  }
}
