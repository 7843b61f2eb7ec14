// The setup page's sections, and their addresses.

import { hashOf } from "#web/addresses/place.ts";

export const SECTIONS = ["quick", "machines"] as const;
export type Section = (typeof SECTIONS)[number];

export function setupHash(section: Section): string {
  return hashOf("setup", undefined, section === "quick" ? [] : [section]);
}
