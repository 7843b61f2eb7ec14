// The fields of the Sizing page that refuse text: what a refusal says, and what it takes back.

import type { Reason } from "#core/base/reason.ts";
import { ROUND_TRIP_MS_MAX, type Site } from "#core/cluster/sites/placement.ts";
import { parsePlacement, type StatedRoundTrips } from "#core/cluster/sites/placement_text.ts";
import type { Fields } from "#core/teaching/sizing/model/description.ts";
import { isAssumed } from "#core/teaching/sizing/model/round_trips.ts";
import type { Refusal } from "#web/kit/edits.svelte.ts";
import type { SizingStrings } from "./en.ts";

/** What typing can change. */
export interface Said {
  readonly sites: readonly Site[];
  readonly comparedSites: readonly Site[] | null;
  readonly roundTrips: StatedRoundTrips;
  readonly fields: Fields;
  readonly showsSizes: boolean;
}

/** The other fields are those of a description, and the round trips. */
export type PlacementField = "sites" | "vs";
type QuantityField = keyof SizingStrings["fields"];

const ROUND_TRIP = "rtt ";
export const roundTripField = (key: string): string => ROUND_TRIP + key;
export const isRoundTripField = (field: string): boolean => field.startsWith(ROUND_TRIP);

/** Without the refused edit, but with whatever other fields have said since. */
export function withoutEdit(said: Said, { field, before }: Refusal<Said>): Said {
  if (field === "vs") return { ...said, comparedSites: before.comparedSites };
  if (field === "sites") {
    // A placement can change only the round trips that are still at their defaults.
    const areEntered = said.roundTrips.size > 0 && !isAssumed(said.roundTrips);
    const { sites, showsSizes } = before;
    return { ...said, sites, showsSizes, roundTrips: areEntered ? said.roundTrips : before.roundTrips };
  }
  if (!isRoundTripField(field)) {
    return { ...said, fields: { ...said.fields, [field]: before.fields[field as QuantityField] ?? null } };
  }
  const key = field.slice(ROUND_TRIP.length);
  const roundTrips = withRoundTrip(said.roundTrips, key, before.roundTrips.get(key) ?? null);
  return {
    ...said,
    roundTrips: roundTrips.size === 0 && isAssumed(before.roundTrips) ? before.roundTrips : roundTrips,
  };
}

/** Null makes the pair assumed again. */
export function withRoundTrip(
  roundTrips: StatedRoundTrips,
  key: string,
  ms: number | null,
): StatedRoundTrips {
  // The other pairs must not come to count as stated.
  const stated = isAssumed(roundTrips) ? [] : [...roundTrips];
  const others = stated.filter(([other]) => other !== key);
  return new Map(ms === null ? others : [...others, [key, ms]]);
}

export function placementError(text: string): Reason | null {
  const parsed = parsePlacement(text);
  return parsed.ok ? null : parsed.error;
}

/** The label of the field, and why its text is refused. */
export function explained(
  { field, text: typed }: Refusal<Said>,
  { text, phrase }: { readonly text: SizingStrings; readonly phrase: (reason: Reason) => string },
): { readonly label: string; readonly why: string } {
  if (field === "sites") return { label: text.editor.members, why: phrase(placementError(typed)!) };
  if (isRoundTripField(field)) {
    return { label: text.answers.summary.parts.roundTrips, why: text.editor.badRoundTrip(ROUND_TRIP_MS_MAX) };
  }
  const name = field as QuantityField;
  return { label: text.fields[name], why: text.answers.invalid[name] };
}
