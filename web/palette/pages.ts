// The site's pages as search results. Their names work before the site's texts have been downloaded.

import { crashesHash, TWO_RANGES_QUERY } from "../addresses/crashes.ts";
import { GLOSSARY_PATH, plainPath, TABLE_PATH } from "../addresses/plain.ts";
import { hashOf, type LanguageCode } from "../addresses/place.ts";
import { paletteEn } from "./en.ts";
import { type Entry, PALETTE_PAGES } from "./kinds.ts";
import { paletteZh } from "./zh.ts";

export function pageEntries(
  language: LanguageCode,
): readonly (Entry & Record<"keywords" | "body" | "address", string>)[] {
  const [words, other] = language === "zh" ? [paletteZh, paletteEn] : [paletteEn, paletteZh];
  const addresses: Record<string, string> = {
    crashes: crashesHash(TWO_RANGES_QUERY),
    table: plainPath(TABLE_PATH, language),
    glossary: plainPath(GLOSSARY_PATH, language),
  };
  return [...PALETTE_PAGES, ...Object.keys(addresses)].map((id) => ({
    id,
    kind: "page",
    title: words.pages[id]!,
    keywords: words.keywords[id] ?? "",
    body: words.contents[id] ?? "",
    also: [other.pages[id], words.keywords[id], other.keywords[id]].join(" "),
    address: addresses[id] ?? hashOf(id),
  }));
}
