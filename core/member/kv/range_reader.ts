// Answers range requests (etcdserver/apply.go: Range; mvcc/kvstore_txn.go: rangeKeys). Clients can observe
// the order of these steps: count, cut to the limit, filter, sort, cut again.

import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import type { Revision } from "../../base/ids.ts";
import type { Pace, Steps } from "../../base/steps.ts";
import { keySpanOf, keyTextOf } from "./key_text.ts";
import { pairsOf, rangeResponse, SMALL_BYTES_MAX } from "./stored_pairs.ts";
import { sortPairs } from "./range_order.ts";
import type { KvRecord } from "./record.ts";
import type { ChangeNumber } from "./record_page.ts";
import type { RangeRequest, RangeResponse } from "./requests.ts";
import type { KvTables } from "./tables.ts";

/** Keys that one step of a read looks at: a few milliseconds. */
export const STEP_KEYS = 8_192;

export interface RangeReading {
  /** The newest visible revision. */
  readonly newest: Revision;
  /** Counts the keys that a step has looked at. */
  readonly pace: Pace;
}

/**
 * The response to `request`, or etcd's error for the requested revision. The tables must not change between
 * the steps.
 */
export function* readRange(
  tables: KvTables,
  request: RangeRequest,
  { newest, pace }: RangeReading,
): Steps<RangeResponse | EtcdError> {
  if (request.revision > newest) return ETCD_ERRORS.futureRevision;
  const revision = request.revision <= 0 ? newest : request.revision;
  // The compacted revision itself is still readable, because compaction keeps the keys that existed then.
  if (revision < tables.compactRevision) return ETCD_ERRORS.compacted;

  const { found, count } = yield* fetch(tables, request, { end: tables.log.endOf(revision), pace });
  const sorted = isSorted(request) ? found : yield* sortPairs(tables.log, request, { found, pace });
  const more = request.limit > 0 && sorted.length > request.limit;
  const numbers = more ? sorted.slice(0, request.limit) : sorted;
  const pairs = yield* pairsOf(tables.log, numbers, { keysOnly: request.keysOnly, pace });
  return rangeResponse({ revision: newest, more, count }, pairs);
}

/**
 * What `readRange` gives for the present version of one key, without the cost of its steps. Most reads are of this
 * kind. Null for any other request, and for a large value.
 */
export function readOneKey({ index, log, revision }: KvTables, request: RangeRequest): RangeResponse | null {
  const isPlain = request.rangeEnd.length === 0 && request.revision <= 0 && !request.countOnly &&
    !hasBounds(request) && isSorted(request);
  if (!isPlain) return null;
  const newest = index.newest(keyTextOf(request.key));
  const record = newest > 0 ? log.record(newest) : null;
  if (record !== null && record.valueBytes > SMALL_BYTES_MAX) return null;
  const kvs = record === null ? [] : [record.kvOf(request.keysOnly)];
  return rangeResponse({ revision, more: false, count: kvs.length }, kvs);
}

/** The versions in force after the changes before `end`. */
function* fetch(
  { index, log }: KvTables,
  request: RangeRequest,
  { end, pace }: { readonly end: ChangeNumber; readonly pace: Pace },
): Steps<{ found: ChangeNumber[]; count: number }> {
  // One pair beyond the limit shows that there are more. Sorting and bounds need all pairs first. With a sort
  // target but no order, etcd sorts only the pairs within the limit.
  const seesAll = request.limit <= 0 || request.sortOrder !== "none" || hasBounds(request);
  const countMax = request.countOnly ? 0 : seesAll ? Number.MAX_SAFE_INTEGER : request.limit + 1;
  const found: ChangeNumber[] = [];
  let count = 0;
  const look = (newest: ChangeNumber): void => {
    const version = log.versionBefore(newest, end);
    if (version === 0) return;
    count += 1;
    if (found.length >= countMax) return;
    if (!hasBounds(request) || isWithinBounds(request, log.record(version))) found.push(version);
  };
  if (request.rangeEnd.length === 0) look(index.newest(keyTextOf(request.key)));
  else yield* index.walk(keySpanOf(request.key, request.rangeEnd), pace, (_, newest) => look(newest));
  return { found, count };
}

export function hasBounds(request: RangeRequest): boolean {
  return request.minModRevision !== 0 || request.maxModRevision !== 0 ||
    request.minCreateRevision !== 0 || request.maxCreateRevision !== 0;
}

function isWithinBounds(request: RangeRequest, kv: KvRecord): boolean {
  return (request.maxModRevision === 0 || kv.modRevision <= request.maxModRevision) &&
    (request.minModRevision === 0 || kv.modRevision >= request.minModRevision) &&
    (request.maxCreateRevision === 0 || kv.createRevision <= request.maxCreateRevision) &&
    (request.minCreateRevision === 0 || kv.createRevision >= request.minCreateRevision);
}

/** Pairs are found in ascending key order. */
function isSorted({ sortOrder, sortTarget }: RangeRequest): boolean {
  return sortOrder !== "descend" && sortTarget === "key";
}
