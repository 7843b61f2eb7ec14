// Where the sites are zones of one region, the pages call them zones, as the lesson on sizing does.

import { DISTANCES_MS, siteLetter } from "#core/cluster/sites/placement.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";

/** Sites with names of their own stay sites, so no text of the visitor's is ever reworded. */
export function hasZones({ placement: { sites }, stated: { roundTrips } }: Description): boolean {
  return roundTrips.get("all") === DISTANCES_MS.zones && roundTrips.size === 1 &&
    sites.every(({ name }, index) => name === siteLetter(index));
}

/** The same texts, and functions that return texts, with "zone" for "site". */
export function inZones<Texts>(texts: Texts): Texts;
export function inZones(texts: unknown): unknown {
  if (typeof texts === "string") {
    return texts.replace(/\bsite(?=s?\b)/g, "zone").replace(/\bSite(?=s?\b)/g, "Zone").replaceAll(
      "站点",
      "可用区",
    );
  }
  if (typeof texts === "function") return (...values: unknown[]) => inZones(texts(...values));
  if (typeof texts !== "object" || texts === null) return texts;
  if (Array.isArray(texts)) return texts.map(inZones);
  return Object.fromEntries(Object.entries(texts).map(([key, one]) => [key, inZones(one)]));
}
