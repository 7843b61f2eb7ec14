// The setup page's sections, and their addresses.

import { hashOf } from "#web/addresses/place.ts";

export const SECTIONS = ["quick", "machines"] as const;
export type Section = (typeof SECTIONS)[number];

export function setupHash(section: Section, query?: URLSearchParams): string {
  // Without a section's name, a query would open the form.
  return hashOf("setup", query, section === "quick" && query === undefined ? [] : [section]);
}
