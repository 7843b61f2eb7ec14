// Rewrites the comparisons of a transaction so that they pass over the hidden keys.
//
// A comparison holds for a range if it holds for each key in it, and a range without keys is judged as one missing
// key. So `version > 0` on two parts is not the same as on their union: an empty part must not count, unless both
// are empty. Such a comparison is rewritten for the parts that have keys now, and the caller checks that they still
// do when it is evaluated.

import { keyTextOf } from "#core/member/kv/key_text.ts";
import { type Compare, compare, type RequestOp } from "#core/member/kv/requests.ts";
import type { KeyRange } from "#core/member/kv/txn.ts";
import { reachesHidden, visibleParts } from "./hidden_range.ts";

/** Whether a part has keys, by `nameOf` it. */
export type Occupancy = ReadonlyMap<string, boolean>;

export function nameOf({ key, rangeEnd }: KeyRange): string {
  return `${key.length} ${keyTextOf(key)}${keyTextOf(rangeEnd)}`;
}

/** The parts for which `splitCompare` must know whether they have keys, each once. */
export function partsToProbe(request: RequestOp): KeyRange[] {
  const parts = comparesIn(request).filter(needsOccupancy).flatMap(visibleParts);
  return [...new Map(parts.map((part) => [nameOf(part), part])).values()];
}

/** Comparisons that all hold exactly if this one holds for the visible keys. */
export function splitCompare(asked: Compare, occupancy: Occupancy): Compare[] {
  if (!reachesHidden(asked)) return [asked];
  const parts = visibleParts(asked);
  const counted = needsOccupancy(asked) ? parts.filter((part) => occupancy.get(nameOf(part))) : parts;
  if (counted.length > 0) return counted.map((part) => ({ ...asked, ...part }));
  // No version is negative.
  return holdsWithoutKeys(asked) ? [] : [{ ...asked, target: { kind: "version", value: 0 }, result: "less" }];
}

/** Holds while the part is as `occupancy` says. */
export function occupancyCompare(part: KeyRange, occupancy: Occupancy): Compare {
  const result = occupancy.get(nameOf(part)) ? "greater" : "equal";
  return compare({ ...part, target: { kind: "version", value: 0 }, result });
}

function comparesIn(request: RequestOp): Compare[] {
  if (request.kind !== "txn") return [];
  return [...request.compare, ...request.success.flatMap(comparesIn), ...request.failure.flatMap(comparesIn)];
}

function needsOccupancy(asked: Compare): boolean {
  return reachesHidden(asked) && visibleParts(asked).length === 2 && !holdsWithoutKeys(asked);
}

/** A missing key has zeros in all fields, and no value. (`compareHolds` in core/member/kv/txn.ts) */
function holdsWithoutKeys({ target, result }: Compare): boolean {
  if (target.kind === "value") return false;
  const value = target.kind === "lease" ? BigInt.asIntN(64, BigInt(`0x0${target.value}`)) : target.value;
  const outcomes = { equal: !value, notEqual: !!value, greater: value < 0, less: value > 0 };
  return outcomes[result];
}
