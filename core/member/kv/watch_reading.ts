// Finds the events of one watch in the store's history, in steps. What it has found so far is plain data,
// which a saved run holds.

import type { Revision } from "../../base/ids.ts";
import type { Pace } from "../../base/steps.ts";
import { changesFrom, compactedIn } from "./history.ts";
import { type KeySpan, spanHolds } from "./key_text.ts";
import type { KvRecord } from "./record.ts";
import type { ChangeNumber } from "./record_page.ts";
import { lookUpChanges } from "./span_history.ts";
import { eventSize, type FoundEvents } from "./stored_events.ts";
import type { KvTables } from "./tables.ts";

/** Most revisions in one response. (mvcc: watchBatchMaxRevs) */
export const RESPONSE_REVISIONS_MAX = 1000;
/**
 * Maximum protobuf size of a response, unless it holds a single revision, which is never split. gRPC clients reject
 * more than 4 MiB by default.
 */
export const RESPONSE_BYTES_MAX = 1_048_576;
/** Upper bound on the size of a response without its events. */
export const RESPONSE_OVERHEAD_BYTES = 64;
const EVENTS_BYTES_MAX = RESPONSE_BYTES_MAX - RESPONSE_OVERHEAD_BYTES;

/** Finding a change's previous version costs as much as visiting this many more changes. */
const PREVIOUS_WORK = 2;

/** What a watch asks for. */
export interface WatchFilter {
  /** See `WatchRequest`. */
  readonly fragmentBytes?: number;
  readonly span: KeySpan;
  /** The span is one key. */
  readonly isSingle: boolean;
  readonly prevKv: boolean;
  readonly noPut: boolean;
  readonly noDelete: boolean;
}

export interface WatchReading extends FoundEvents {
  /** The change to continue from. */
  next: ChangeNumber;
  readonly changes: ChangeNumber[];
  readonly previous: ChangeNumber[];
  wireBytes: number;
  readonly parts: { readonly start: number; wireBytes: number }[];
  /** Size of the keys and values found. Only members without `packsWatchResponses` count it. */
  sizeBytes: number;
  /** Number of revisions with events, and the last of them. */
  revisionCount: number;
  revision: Revision;
  /** What was found before that revision, in case the revision does not fit. Omitted if nothing was found. */
  earlier?: { readonly eventCount: number; readonly wireBytes: number };
}

/** How one step reads. */
export interface WatchStep {
  readonly pace: Pace;
  /** Both are false only in old runs; see behaviour.ts. */
  readonly seeksWatchedKeys: boolean;
  readonly packsWatchResponses: boolean;
  /** Whether the store has every event of its compact revision. If left out, it has. */
  readonly hasWholeCompactRevision?: () => boolean;
}

type Change = readonly [ChangeNumber, KvRecord];

/** @param next the first change to look at. */
export function beginReading(next: ChangeNumber): WatchReading {
  return {
    next,
    changes: [],
    previous: [],
    wireBytes: 0,
    parts: [],
    sizeBytes: 0,
    revisionCount: 0,
    revision: 0,
  };
}

/**
 * Reads on until the response is full, or the history ends.
 * @returns the revision to continue from with the next response, or null when the step is over before.
 */
export function readOn(
  tables: KvTables,
  watch: WatchFilter,
  reading: WatchReading,
  step: WatchStep,
): Revision | null {
  const { pace, seeksWatchedKeys, packsWatchResponses } = step;
  const { log, compactRevision, revision: newest } = tables;
  const changes = versionsOfKey(tables, watch, reading.next) ??
    (seeksWatchedKeys
      ? seekChanges(tables, { span: watch.span, reading, step })
      : changesFrom(tables, reading.next));
  for (const [number, record] of changes) {
    reading.next = number;
    if (pace.left <= 0) return null;
    pace.spend(1);
    const { modRevision } = record;
    const isNext = modRevision !== reading.revision;
    if (isNext && isFull(reading, step)) return modRevision;
    if (!wants(watch, record)) continue;
    if (isNext) beginRevision(reading, modRevision, step);
    let previous: KvRecord | null = null;
    if (watch.prevKv) {
      const before = modRevision - 1 < compactRevision ? 0 : log.versionBeforeRevision(number, modRevision);
      pace.spend(PREVIOUS_WORK);
      reading.previous.push(before);
      if (before !== 0) previous = log.record(before);
    }
    addSize(reading, eventSize(record, previous), watch.fragmentBytes);
    reading.changes.push(number);
    if (!packsWatchResponses) reading.sizeBytes += record.key.length + record.valueBytes;
    else if (reading.earlier !== undefined && reading.wireBytes > EVENTS_BYTES_MAX) {
      dropLastRevision(reading, reading.earlier);
      return modRevision;
    }
  }
  return newest + 1;
}

function isFull({ revisionCount, sizeBytes, wireBytes }: WatchReading, step: WatchStep): boolean {
  if (revisionCount >= RESPONSE_REVISIONS_MAX) return true;
  return step.packsWatchResponses ? wireBytes >= EVENTS_BYTES_MAX : sizeBytes >= RESPONSE_BYTES_MAX;
}

function beginRevision(reading: WatchReading, revision: Revision, step: WatchStep): void {
  const { changes, wireBytes } = reading;
  if (step.packsWatchResponses && changes.length > 0) {
    reading.earlier = { eventCount: changes.length, wireBytes };
  }
  reading.revisionCount += 1;
  reading.revision = revision;
}

/** Defers the last revision to the next response. */
function dropLastRevision(reading: WatchReading, earlier: NonNullable<WatchReading["earlier"]>): void {
  const { changes, previous, parts } = reading;
  changes.splice(earlier.eventCount);
  previous.splice(earlier.eventCount);
  while (parts.at(-1)!.start >= earlier.eventCount) reading.wireBytes -= parts.pop()!.wireBytes;
  parts.at(-1)!.wireBytes -= reading.wireBytes - earlier.wireBytes;
  reading.wireBytes = earlier.wireBytes;
}

function addSize(reading: WatchReading, eventBytes: number, fragmentBytes = Infinity): void {
  reading.wireBytes += eventBytes;
  const last = reading.parts.at(-1);
  if (last !== undefined && last.wireBytes + eventBytes < fragmentBytes) last.wireBytes += eventBytes;
  else reading.parts.push({ start: reading.changes.length, wireBytes: eventBytes });
}

function wants(watch: WatchFilter, record: KvRecord): boolean {
  if (record.isDeletion ? watch.noDelete : watch.noPut) return false;
  return spanHolds(watch.span, record.key);
}

/**
 * Versions of one key that are looked up by themselves. With more, it takes less time to read all changes.
 */
const VERSION_COUNT_MAX = 1_024;

/** The changes of the watched key from this number on. Null for a range, or if they are many. */
function versionsOfKey(
  tables: KvTables,
  { span, isSingle }: WatchFilter,
  from: ChangeNumber,
): Change[] | null {
  const { index, log } = tables;
  const numbers = isSingle ? log.versionsFrom(index.newest(span.from), from, VERSION_COUNT_MAX) : null;
  if (numbers === null) return null;
  const isCompacted = compactedIn(tables);
  return numbers.map((number) => [number, log.record(number)] as const)
    .filter((change) => !isCompacted(...change));
}

/** After this many changes of other keys in a row, the key index is asked for the rest. */
const GAP_CHANGES = 16;

/** The changes from `reading.next` on: all that are in the span, and few others. */
function* seekChanges(
  tables: KvTables,
  { span, reading, step }: {
    readonly span: KeySpan;
    readonly reading: WatchReading;
    readonly step: WatchStep;
  },
): Generator<Change> {
  const from = yield* changesUntilGap(tables, span, reading.next);
  if (from === null) return;
  const { numbers, work } = lookUpChanges(tables, span, from);
  try {
    if (numbers === null) return yield* changesFrom(tables, from);
    for (const number of numbers) {
      // A full response ends at the next revision, whichever keys that changes.
      if (isFull(reading, step)) break;
      yield [number, tables.log.record(number)];
    }
    if (isFull(reading, step)) yield* changesFrom(tables, reading.next + 1);
  } finally {
    // Counted last, or a long lookup would end each step before its result is used.
    step.pace.spend(work);
  }
}

/** @returns the number to continue from, or null at the end of the history. */
function* changesUntilGap(
  tables: KvTables,
  span: KeySpan,
  from: ChangeNumber,
): Generator<Change, ChangeNumber | null> {
  let otherCount = 0;
  for (const change of changesFrom(tables, from)) {
    const [number, { key, modRevision }] = change;
    if (otherCount >= GAP_CHANGES && modRevision > tables.compactRevision) return number;
    yield change;
    otherCount = spanHolds(span, key) ? 0 : otherCount + 1;
  }
  return null;
}
