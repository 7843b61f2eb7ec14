// A watch delivers the history of its keys in order, without gaps or repeats, and never splits a revision. A
// header, also that of a progress report, covers exactly the events so far, and never goes back.

import type { Violation } from "./check.ts";
import { contains, type StormRecord, type Watch, type WatchEvent } from "./record.ts";
import { kvText, type WatchedHistory } from "./watched_history.ts";

interface Context {
  readonly history: WatchedHistory;
  /** The highest revision that a client had asked to compact by this time. */
  compactedAt(atMs: number): number;
  /** Revisions whose deletions a watch may miss. */
  readonly droppable: ReadonlySet<number>;
}

export function* checkWatches(record: StormRecord, history: WatchedHistory): Generator<Violation> {
  const compactions = record.operations.flatMap(({ request, sentMs }) =>
    request.kind === "compact" ? [{ revision: request.revision, sentMs }] : []
  );
  const context: Context = {
    history,
    compactedAt: (atMs) =>
      compactions.reduce((max, one) => one.sentMs < atMs ? Math.max(max, one.revision) : max, 0),
    droppable: new Set(record.dropsCompactedDeletions ? compactions.map(({ revision }) => revision) : []),
  };
  for (const watch of record.watches) {
    const found = firstViolation(watch, context), { span, start, member } = watch;
    if (found === null) continue;
    const name = `the watch of ${JSON.stringify(span)} from revision ${start} at infra${member + 1}`;
    yield { kind: found.kind, text: `${name} ${found.text}` };
  }
}

function firstViolation({ span, start, replies, isAtEtcd }: Watch, context: Context): Violation | null {
  const { history, compactedAt, droppable } = context;
  let next = start;
  for (const { atMs, revision, events, compacted } of replies) {
    if (compacted !== undefined) {
      if (compacted > next && compacted <= compactedAt(atMs)) return null;
      return { kind: "wrongError", text: `was cancelled at ${next} for a compaction up to ${compacted}` };
    }
    if (events.length === 0 && revision < next - 1) {
      return {
        kind: "progressBack",
        text: `had reached ${next - 1}, and reported progress up to ${revision}`,
      };
    }
    const due: WatchEvent[] = [];
    for (const end = isAtEtcd ? events.at(-1)?.kv.mod ?? revision : revision; next <= end; next++) {
      const delivered = history.at(next)?.events;
      if (delivered === undefined) {
        return { kind: "history", text: `passed revision ${next}, which none delivered` };
      }
      const isDropped = droppable.has(next) &&
        !events.some(({ isDelete, kv }) => isDelete && kv.mod === next);
      due.push(...delivered.filter(({ isDelete, kv }) => contains(span, kv.key) && !(isDelete && isDropped)));
    }
    if (eventsText(events) !== eventsText(due)) {
      return { kind: "wrongEvents", text: `got [${eventsText(events)}] in place of [${eventsText(due)}]` };
    }
    for (const { kv, previous } of events) {
      const old = history.get(kv.key, kv.mod - 1);
      if (kvText(previous) === kvText(old) || (previous === null && compactedAt(atMs) >= kv.mod)) continue;
      return {
        kind: "wrongEvents",
        text: `got ${kvText(previous)} as the previous value, not ${kvText(old)}`,
      };
    }
  }
  return null;
}

function eventsText(events: readonly WatchEvent[]): string {
  return events.map(({ isDelete, kv }) => isDelete ? `delete ${kv.key} at ${kv.mod}` : kvText(kv)).join(", ");
}
