// The one history of a storm: the events of each revision, as the first watch of all keys delivered them. Every
// other answer is checked against it, so no search for an order is needed.

import { contains, type Kv, type Span, type StormRecord, WATCHED, type WatchEvent } from "./record.ts";

export interface Revision {
  readonly number: number;
  readonly events: readonly WatchEvent[];
  readonly seenMs: number;
}

export class WatchedHistory {
  /** In order and without gaps, from the revision after the base. */
  readonly revisions: Revision[] = [];
  readonly #base: number;
  readonly #eventsByKey = new Map<string, WatchEvent[]>();

  constructor({ base, watches }: StormRecord) {
    this.#base = base;
    const seen = new Map<number, Revision>();
    for (
      const { replies } of watches.filter(({ span }) => span.key === WATCHED.key && span.end === WATCHED.end)
    ) {
      for (const { atMs: seenMs, events: all } of replies) {
        for (const [number, events] of Map.groupBy(all, ({ kv }) => kv.mod)) {
          if (seenMs < (seen.get(number)?.seenMs ?? Infinity)) seen.set(number, { number, events, seenMs });
        }
      }
    }
    while (seen.has(this.last + 1)) this.revisions.push(seen.get(this.last + 1)!);
    const events = this.revisions.flatMap(({ events }) => events);
    this.#eventsByKey = Map.groupBy(events, ({ kv }) => kv.key);
  }

  get last(): number {
    return this.#base + this.revisions.length;
  }

  at(revision: number): Revision | undefined {
    return this.revisions[revision - this.#base - 1];
  }

  /** A key as it was at a revision. */
  get(key: string, revision: number): Kv | null {
    const events = this.#eventsByKey.get(key) ?? [];
    let low = 0, high = events.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (events[middle]!.kv.mod <= revision) low = middle + 1;
      else high = middle;
    }
    const event = events[low - 1];
    return event === undefined || event.isDelete ? null : event.kv;
  }

  range(span: Span, revision: number): Kv[] {
    const keys = span.end === ""
      ? [span.key]
      : [...this.#eventsByKey.keys()].filter((key) => contains(span, key));
    return keys.sort().flatMap((key) => this.get(key, revision) ?? []);
  }
}

/** Equal for equal keys. */
export function kvText(kv: Kv | null): string {
  if (kv === null) return "none";
  return `${kv.key}=${kv.value} (create ${kv.create}, mod ${kv.mod}, version ${kv.version}, lease ${kv.lease})`;
}
