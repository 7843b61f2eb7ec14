// The times in a member's trace, by the page's clock. A poll shows an event up to a second late, and a busy page reads
// a line late too. The member's own stamps depend on neither.

import type { TraceStamp } from "#core/member/view/trace_line.ts";

export class MemberTimes {
  #stamp: TraceStamp | null = null;
  /** The difference between the two clocks, plus the shortest time that a line has taken to arrive. */
  #offsetMs = Infinity;

  take(stamp: TraceStamp, nowMs: number): void {
    this.#stamp = stamp;
    this.#offsetMs = Math.min(this.#offsetMs, nowMs - stamp.atMs);
  }

  /** When the member sent its last line. */
  get lastBeatMs(): number | null {
    return this.#onPage(this.#stamp?.atMs);
  }

  /** When it last changed the cuts that it still applies. */
  get cutAtMs(): number | null {
    return this.#onPage(this.#stamp?.faults?.cutAtMs);
  }

  electedAtMs(term: number): number | null {
    const elected = this.#stamp?.elected;
    return elected?.term === term ? this.#onPage(elected.atMs) : null;
  }

  #onPage(ms: number | undefined): number | null {
    return typeof ms === "number" ? ms + this.#offsetMs : null;
  }
}

/** The line is outside input. */
export function parseStamp(value: unknown): TraceStamp | null {
  const { atMs, faults = { cuts: [], delays: [] } } = Object(value);
  const areLinks = (links: unknown) => Array.isArray(links) && links.every((link) => link?.from && link.to);
  return typeof atMs === "number" && areLinks(faults?.cuts) && areLinks(faults.delays)
    ? value as TraceStamp
    : null;
}
