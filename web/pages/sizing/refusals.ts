// The fields of the Sizing page that refuse text: what a refusal says, and what it takes back.

import type { Reason } from "#core/base/reason.ts";
import { ROUND_TRIP_MS_MAX } from "#core/cluster/sites/placement.ts";
import { parsePlacement, parseSiteNames } from "#core/cluster/sites/placement_text.ts";
import type { Refusal } from "#web/kit/edits.svelte.ts";
import type { SizingStrings } from "./en.ts";
import type { NamedRoundTrips, Said } from "./said.ts";

/** The other fields are those of a description, and the round trips. */
export type PlacementField = "sites" | "vs";
type QuantityField = keyof SizingStrings["fields"];

const ROUND_TRIP = "rtt ";
export const roundTripField = (key: string): string => ROUND_TRIP + key;
export const isRoundTripField = (field: string): boolean => field.startsWith(ROUND_TRIP);

/** Without the refused edit, but with whatever other fields have said since. */
export function withoutEdit(said: Said, { field, before }: Refusal<Said>): Said {
  if (field === "vs") return { ...said, compared: before.compared };
  if (field === "sites") {
    const { sites, choosesCounts, distance, guesses, showsSizes } = before;
    return { ...said, sites, choosesCounts, distance, guesses, showsSizes };
  }
  if (!isRoundTripField(field)) {
    return { ...said, fields: { ...said.fields, [field]: before.fields[field as QuantityField] ?? null } };
  }
  const key = field.slice(ROUND_TRIP.length);
  return { ...said, roundTrips: withRoundTrip(said.roundTrips, key, before.roundTrips.get(key) ?? null) };
}

/** Null makes the pair assumed again. */
export function withRoundTrip(roundTrips: NamedRoundTrips, key: string, ms: number | null): NamedRoundTrips {
  const others = [...roundTrips].filter(([other]) => other !== key);
  return new Map(ms === null ? others : [...others, [key, ms]]);
}

export function placementError(text: string): Reason | null {
  const parsed = parsePlacement(text);
  if (parsed.ok) return null;
  // In a list without counts, such as "New York, London", the problem is a name.
  const named = /^\D+[,，、]\D+$/.test(text) ? parseSiteNames(text) : null;
  return named?.ok === false && named.error.kind === "siteNameInvalid" ? named.error : parsed.error;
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
