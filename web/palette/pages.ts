// The site's pages as search results. Their names work before the site's texts have been downloaded.

import { GLOSSARY_PATH, plainPath, TABLE_PATH } from "../addresses/plain.ts";
import { hashOf, type LanguageCode } from "../addresses/place.ts";
import { paletteEn } from "./en.ts";
import { type Entry, PALETTE_PAGES } from "./kinds.ts";
import { paletteZh } from "./zh.ts";

export function pageEntries(
  language: LanguageCode,
): readonly (Entry & Record<"keywords" | "body" | "address", string>)[] {
  const [words, other] = language === "zh" ? [paletteZh, paletteEn] : [paletteEn, paletteZh];
  const staticPaths: Record<string, string> = { table: TABLE_PATH, glossary: GLOSSARY_PATH };
  return [...PALETTE_PAGES, ...Object.keys(staticPaths)].map((id) => ({
    id,
    kind: "page",
    title: words.pages[id]!,
    keywords: words.keywords[id] ?? "",
    body: words.contents[id] ?? "",
    also: [other.pages[id], words.keywords[id], other.keywords[id]].join(" "),
    address: id in staticPaths ? plainPath(staticPaths[id]!, language) : hashOf(id),
  }));
}
