// Sorts the pairs of a range by another field than their keys. Each pair gets a number first, so that a
// comparison rarely has to visit the pair's bytes.

import { compareBytes, EMPTY_BYTES } from "../../base/bytes.ts";
import { type Pace, sortInSteps, type Steps } from "../../base/steps.ts";
import { type KeyText, keyTextOf } from "./key_text.ts";
import type { KvRecord } from "./record.ts";
import type { ChangeNumber } from "./record_page.ts";
import type { RangeRequest, SortTarget } from "./requests.ts";
import type { RevisionLog } from "./revision_log.ts";

/** As many bytes of a value as a safe integer holds. */
const RANK_BYTES = 6;
/** This much of a value is copied when its rank does not decide. */
const HEAD_BYTES = 256;

const RANKS: Readonly<Record<Exclude<SortTarget, "key">, (record: KvRecord) => number>> = {
  version: (record) => record.version,
  create: (record) => record.createRevision,
  mod: (record) => record.modRevision,
  value: () => 0,
};

/**
 * Equal pairs keep their order, also when sorting descending. etcd leaves it to its sort routine, which does
 * the same for up to a dozen pairs.
 * @param found in ascending order of their keys.
 */
export function* sortPairs(
  log: RevisionLog,
  { sortOrder, sortTarget }: RangeRequest,
  { found, pace }: { readonly found: ChangeNumber[]; readonly pace: Pace },
): Steps<ChangeNumber[]> {
  if (sortTarget === "key") return found.reverse();
  const ranks = new Float64Array(found.length), values: Uint8Array[] = [];
  let commonBytes = Infinity;
  for (const number of found) {
    const record = log.record(number);
    const value = sortTarget === "value" ? record.value : EMPTY_BYTES;
    ranks[values.length] = RANKS[sortTarget](record);
    values.push(value);
    commonBytes = commonLength(values[0]!, value, commonBytes);
    if (pace.spend(1)) yield* pace.rest();
  }
  if (sortTarget === "value") values.forEach((value, at) => ranks[at] = rankAt(value, commonBytes));
  const compareValues = comparisonOf(values, commonBytes);
  const direction = sortOrder === "descend" ? -1 : 1;
  const places = yield* sortInSteps(found.map((_, at) => at), (a, b) => {
    if (ranks[a] !== ranks[b]) return ranks[a]! < ranks[b]! ? -direction : direction;
    return sortTarget === "value" ? direction * compareValues(a, b) : 0;
  });
  return places.map((at) => found[at]!);
}

/** Compares values by their places. Engines compare strings many times faster than a loop compares bytes. */
function comparisonOf(values: readonly Uint8Array[], commonBytes: number): (a: number, b: number) => number {
  const heads = new Array<KeyText | undefined>(values.length);
  const headOf = (at: number) =>
    heads[at] ??= keyTextOf(values[at]!.subarray(commonBytes, commonBytes + HEAD_BYTES));
  return (a, b) => {
    const first = headOf(a), second = headOf(b);
    if (first !== second) return first < second ? -1 : 1;
    return first.length < HEAD_BYTES ? 0 : compareBytes(values[a]!, values[b]!);
  };
}

function commonLength(a: Uint8Array, b: Uint8Array, lengthMax: number): number {
  const end = Math.min(a.length, b.length, lengthMax);
  let length = 0;
  while (length < end && a[length] === b[length]) length += 1;
  return length;
}

/** The bytes from `start` on as a big-endian number. Missing ones count as zeros. */
function rankAt(value: Uint8Array, start: number): number {
  let rank = 0;
  for (let at = start; at < start + RANK_BYTES; at++) {
    rank = rank * 256 + (at < value.length ? value[at]! : 0);
  }
  return rank;
}
