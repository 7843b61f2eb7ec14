// The pairs of a large response, which can be all keys. They stay in the store's history until they are read,
// and hosts can encode them piece by piece.

import type { Pace, Steps } from "../../base/steps.ts";
import type { KvRecord } from "./record.ts";
import { varintSize } from "./record_codec.ts";
import type { ChangeNumber } from "./record_page.ts";
import type { DeleteRangeResponse, KeyValue, RangeResponse } from "./requests.ts";
import { RevisionLog } from "./revision_log.ts";

/** A response with fewer pairs than this is built immediately instead of on demand. */
const SMALL_COUNT_MAX = 1_000;
export const SMALL_BYTES_MAX = 256 * 1024;

/** Pairs that later changes of the store do not change. */
export class StoredPairs {
  readonly keysOnly: boolean;
  /** Size of all pairs, as `pairSize` counts them. */
  readonly sizeBytes: number;
  readonly #log: RevisionLog;
  readonly #numbers: readonly ChangeNumber[];
  #kvs: readonly KeyValue[] | null = null;

  constructor(
    log: RevisionLog,
    numbers: readonly ChangeNumber[],
    { keysOnly, sizeBytes }: { readonly keysOnly: boolean; readonly sizeBytes: number },
  ) {
    this.#log = new RevisionLog(log.capture());
    this.#numbers = numbers;
    this.keysOnly = keysOnly;
    this.sizeBytes = sizeBytes;
  }

  get count(): number {
    return this.#numbers.length;
  }

  at(index: number): KvRecord {
    return this.#log.record(this.#numbers[index]!);
  }

  /** All pairs as objects, made when they are first read. */
  get kvs(): readonly KeyValue[] {
    return this.#kvs ??= this.#numbers.map((number) => this.#log.record(number).kvOf(this.keysOnly));
  }
}

/** The versions with these numbers: as objects, or where they are stored if they are many. */
export function* pairsOf(
  log: RevisionLog,
  numbers: readonly ChangeNumber[],
  { keysOnly, pace }: { readonly keysOnly: boolean; readonly pace: Pace },
): Steps<readonly KeyValue[] | StoredPairs> {
  const few = fewRecords(log, numbers);
  if (few !== null) return few.map((record) => record.kvOf(keysOnly));
  let sizeBytes = 0;
  for (const number of numbers) {
    sizeBytes += pairSize(keysOnly ? log.record(number).sizeBytes(true) : log.sizeOf(number));
    if (pace.spend(1)) yield* pace.rest();
  }
  return new StoredPairs(log, numbers, { keysOnly, sizeBytes });
}

/** Size of a pair in a response: its tag, its length and its bytes. */
export function pairSize(keyValueBytes: number): number {
  return 1 + varintSize(keyValueBytes) + keyValueBytes;
}

/** Null when they are many. */
function fewRecords(log: RevisionLog, numbers: readonly ChangeNumber[]): KvRecord[] | null {
  if (numbers.length > SMALL_COUNT_MAX) return null;
  const records = numbers.map((number) => log.record(number));
  let sizeBytes = 0;
  for (const { valueBytes } of records) sizeBytes += valueBytes;
  return sizeBytes <= SMALL_BYTES_MAX ? records : null;
}

type PairsResponse = RangeResponse | DeleteRangeResponse;
const storedPairs = new WeakMap<PairsResponse, StoredPairs>();

/** The pairs of a large response, or null. */
export function storedPairsOf(response: PairsResponse): StoredPairs | null {
  return storedPairs.get(response) ?? null;
}

export function rangeResponse(
  fields: Omit<RangeResponse, "kind" | "kvs">,
  pairs: readonly KeyValue[] | StoredPairs,
): RangeResponse {
  const { revision, more, count } = fields;
  if (!(pairs instanceof StoredPairs)) return { kind: "range", revision, more, count, kvs: pairs };
  const response: RangeResponse = {
    kind: "range",
    ...fields,
    get kvs() {
      return pairs.kvs;
    },
  };
  storedPairs.set(response, pairs);
  return response;
}

export function deleteRangeResponse(
  fields: Omit<DeleteRangeResponse, "kind" | "prevKvs">,
  pairs: readonly KeyValue[] | StoredPairs,
): DeleteRangeResponse {
  const { revision, deleted } = fields;
  if (!(pairs instanceof StoredPairs)) return { kind: "deleteRange", revision, deleted, prevKvs: pairs };
  const response: DeleteRangeResponse = {
    kind: "deleteRange",
    ...fields,
    get prevKvs() {
      return pairs.kvs;
    },
  };
  storedPairs.set(response, pairs);
  return response;
}
