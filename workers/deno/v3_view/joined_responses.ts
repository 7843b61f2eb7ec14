// Makes one response from those for the keys before and after the hidden range, as core/member/kv/range_reader.ts
// would give it for a store without the hidden keys.

import { compareBytes } from "#core/base/bytes.ts";
import { Pace, sortInSteps, type Steps } from "#core/base/steps.ts";
import { keyTextOf } from "#core/member/kv/key_text.ts";
import { hasBounds, STEP_KEYS } from "#core/member/kv/range_reader.ts";
import { KvRecord } from "#core/member/kv/record.ts";
import { keyValueSize, writeKeyValue } from "#core/member/kv/record_codec.ts";
import type { DeleteRangeResponse, KeyValue, RangeRequest, RangeResponse } from "#core/member/kv/requests.ts";
import { RevisionLog } from "#core/member/kv/revision_log.ts";
import {
  deleteRangeResponse,
  pairSize,
  rangeResponse,
  StoredPairs,
  storedPairsOf,
} from "#core/member/kv/stored_pairs.ts";
import type { KeyRange } from "#core/member/kv/txn.ts";

type Both<T> = readonly [before: T, after: T];

interface Records {
  readonly count: number;
  /** Whether they are too many to be made into objects at once. */
  readonly isLarge: boolean;
  at(index: number): KvRecord;
}

/** The request for one of two parts, which gives `joinRanges` all that it needs. */
export function rangeOfPart(asked: RangeRequest, part: KeyRange): RangeRequest {
  const request = { ...asked, ...part, keysOnly: asked.keysOnly && asked.sortTarget !== "value" };
  return sortsAfterLimit(asked) ? { ...request, sortTarget: "key", limit: asked.limit + 1 } : request;
}

/** With a sort target but no order, etcd sorts only the first keys, one more than the limit. */
function sortsAfterLimit(asked: RangeRequest): boolean {
  return asked.sortTarget !== "key" && asked.sortOrder === "none" && asked.limit > 0 && !hasBounds(asked);
}

export function* joinRanges(asked: RangeRequest, [before, after]: Both<RangeResponse>): Steps<RangeResponse> {
  const { limit, sortTarget, sortOrder, keysOnly } = asked;
  const isReversed = sortTarget === "key" && sortOrder === "descend";
  const records = isReversed ? recordsOf([after, before]) : recordsOf([before, after]);
  const candidateCount = sortsAfterLimit(asked) ? Math.min(records.count, limit + 1) : records.count;
  const order = sortTarget === "key"
    ? null
    : yield* sortedOrder(asked, { ...records, count: candidateCount });
  const count = limit > 0 ? Math.min(limit, candidateCount) : candidateCount;
  const at = (index: number) => records.at(order?.[index] ?? index);
  const more = before.more || after.more || count < candidateCount;
  const pairs = yield* pairsOf({ ...records, count, at }, keysOnly);
  return rangeResponse({ revision: after.revision, more, count: before.count + after.count }, pairs);
}

export function* joinDeletions([before, after]: Both<DeleteRangeResponse>): Steps<DeleteRangeResponse> {
  const pairs = yield* pairsOf(recordsOf([before, after]), false);
  return deleteRangeResponse({ revision: after.revision, deleted: before.deleted + after.deleted }, pairs);
}

function recordsOf(responses: Both<RangeResponse | DeleteRangeResponse>): Records {
  const [first, second] = responses.map(recordsIn) as [Records, Records];
  return {
    count: first.count + second.count,
    isLarge: first.isLarge || second.isLarge,
    at: (index) => index < first.count ? first.at(index) : second.at(index - first.count),
  };
}

function recordsIn(response: RangeResponse | DeleteRangeResponse): Records {
  const stored = storedPairsOf(response);
  if (stored !== null) return { count: stored.count, isLarge: true, at: (index) => stored.at(index) };
  const records = (response.kind === "range" ? response.kvs : response.prevKvs).map(recordOf);
  return { count: records.length, isLarge: false, at: (index) => records[index]! };
}

function recordOf(kv: KeyValue): KvRecord {
  const version = { ...kv, key: keyTextOf(kv.key), isDeletion: false };
  const bytes = new Uint8Array(keyValueSize(version));
  writeKeyValue(bytes, 0, version);
  return KvRecord.read({ main: kv.modRevision, sub: 0, isDeletion: false }, bytes)!;
}

/** The positions of the records in their sorted order. Equal ones stay in the order of their keys. */
function* sortedOrder({ sortTarget, sortOrder }: RangeRequest, records: Records): Steps<number[]> {
  const pace = new Pace(STEP_KEYS), positions: number[] = [];
  const numbers: number[] = [], values: Uint8Array[] = [];
  for (let index = 0; index < records.count; index++) {
    const record = records.at(index);
    positions.push(index);
    if (sortTarget === "value") values.push(record.value);
    else if (sortTarget === "version") numbers.push(record.version);
    else numbers.push(sortTarget === "create" ? record.createRevision : record.modRevision);
    if (pace.spend(1)) yield* pace.rest();
  }
  const ascending = (a: number, b: number) =>
    sortTarget === "value" ? compareBytes(values[a]!, values[b]!) : numbers[a]! - numbers[b]!;
  return yield* sortInSteps(positions, sortOrder === "descend" ? (a, b) => ascending(b, a) : ascending);
}

function* pairsOf(records: Records, keysOnly: boolean): Steps<readonly KeyValue[] | StoredPairs> {
  if (!records.isLarge || records.count === 0) return kvsOf(records, keysOnly);
  const pace = new Pace(STEP_KEYS);
  let sizeBytes = 0;
  for (let index = 0; index < records.count; index++) {
    sizeBytes += pairSize(records.at(index).sizeBytes(keysOnly));
    if (pace.spend(1)) yield* pace.rest();
  }
  return new JoinedPairs(records, { keysOnly, sizeBytes });
}

function kvsOf({ count, at }: Records, keysOnly: boolean): KeyValue[] {
  return Array.from({ length: count }, (_, index) => at(index).kvOf(keysOnly));
}

/** Like the pairs of any large response, they stay in the store's history, and are encoded piece by piece. */
class JoinedPairs extends StoredPairs {
  readonly #records: Records;

  constructor(records: Records, size: { readonly keysOnly: boolean; readonly sizeBytes: number }) {
    super(new RevisionLog(), [], size);
    this.#records = records;
  }

  override get count(): number {
    return this.#records.count;
  }

  override at(index: number): KvRecord {
    return this.#records.at(index);
  }

  override get kvs(): readonly KeyValue[] {
    return kvsOf(this.#records, this.keysOnly);
  }
}
