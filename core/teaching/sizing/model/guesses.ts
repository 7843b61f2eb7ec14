// The assumptions that an answer's figures rest on. Each answer names them in its verdict.

import { memberCountOf, sitePairs } from "#core/cluster/sites/placement.ts";
import { statedRoundTripMs } from "#core/cluster/sites/placement_text.ts";
import { type Description, type FieldName, statedValue } from "./description.ts";
import { isAssumed } from "./round_trips.ts";

/** The round trips between sites that were not stated. With one site, it is that between its members. */
export function assumedRoundTripsMs(description: Description): number[] {
  const { placement } = description;
  if (memberCountOf(placement) === 1) return [];
  const pairs = placement.sites.length === 1 ? [[0, 0] as const] : sitePairs(placement.sites.length);
  return pairs.filter((pair) => isRoundTripAssumed(description, pair)).map(([a, b]) =>
    placement.roundTripsMs[a]![b]!
  );
}

export function isRoundTripAssumed(
  { stated: { roundTrips } }: Description,
  pair: readonly [number, number],
): boolean {
  return isAssumed(roundTrips) || statedRoundTripMs(roundTrips, pair) === undefined;
}

/** Whether the amount of data or the write rate is a default, or comes from a preset. */
export function assumesLoad({ stated, workload }: Description): boolean {
  const has = (name: FieldName) => statedValue(stated, name) !== null;
  if (workload.preset === "kubernetes" && has("db-size") && !has("keys")) return false;
  return !(has("keys") && has("value-bytes") && has("writes"));
}
