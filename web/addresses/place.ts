// The visitor's place in the site, read from the part of the address after `#`: `#/lab?up=99` is the page
// `lab` with a parameter. That part is not sent to the server, so the site works from any folder of any
// static host.

import { withoutTracking } from "#workers/share/link_text.ts";
import { EXTRAS } from "../extras.ts";

/** The main product's pages. `run` is the playground with a recorded run in it. */
const OWN_PAGE_NAMES = [
  "playground",
  "run",
  "learn",
  "lab",
  "gallery",
  "moments",
  "setup",
  "attach",
  "snapshot",
  "possible",
] as const;
export type OwnPageName = (typeof OWN_PAGE_NAMES)[number];
/** An extra may bring any name. */
export type PageName = OwnPageName | (string & Record<never, never>);

export const EXTRA_PAGE_NAMES: readonly PageName[] = EXTRAS.map(({ page }) => page.name);
export const PAGE_NAMES: readonly PageName[] = [...OWN_PAGE_NAMES, ...EXTRA_PAGE_NAMES];

/** The links of the top bar: the three things that people come for, and the lessons. */
export const MAIN_PAGES = ["playground", "lab", "setup", "learn"] as const satisfies readonly PageName[];

/** The menu "More" lists these, the glossary, and then the folded ones. */
export const MORE_PAGES = ["moments", "gallery"] as const satisfies readonly PageName[];
export const FOLDED_PAGES: readonly PageName[] = ["possible", ...EXTRA_PAGE_NAMES, "snapshot"];

/** The names in the top bar, which people type as addresses. */
const ALIASES = new Map([
  ["", "playground"],
  ["watch", "playground"],
  ["sizing", "lab"],
  ["lessons", "learn"],
]);

export interface Place {
  readonly pageName: PageName;
  /** The parts between the page's name and the question mark: `#/learn/crash/tab` has ["crash", "tab"]. */
  readonly path: readonly string[];
  readonly query: URLSearchParams;
}

/**
 * Parses the part of an address that begins with `#`. An address without the name of a page leads to the
 * playground, with all its parts as the path.
 */
export function parseHash(hash: string): Place {
  // A Chinese keyboard types a full-width question mark, which the browser encodes.
  const text = decodedOnce(hash).replace(/^#?\/?/, "").replace(/\?|？|%EF%BC%9F/i, "?");
  const queryAt = text.indexOf("?");
  const [name = "", ...path] = (queryAt < 0 ? text : text.slice(0, queryAt)).split("/").filter(Boolean);
  const query = withoutTracking(new URLSearchParams(queryAt < 0 ? "" : text.slice(queryAt + 1)));
  const pageName = PAGE_NAMES.find((known) =>
    known === (ALIASES.get(name.toLowerCase()) ?? name.toLowerCase())
  );
  return pageName === undefined
    ? { pageName: "playground", path: [name, ...path], query }
    : { pageName, path, query };
}

/** Undoes what mail and chat programs do to a link: percent-encoding all of it, or escaping it as HTML. */
function decodedOnce(hash: string): string {
  if (hash.includes("=") || !/^#?%2F|%3[DF]/i.test(hash)) return hash.replaceAll("&amp;", "&");
  try {
    return decodeURIComponent(hash);
  } catch {
    return hash;
  }
}

/**
 * Identifies what a visitor sees as one page. The steps of a lesson share it, and so do a page's settings.
 */
export function viewName({ pageName, path }: Place): string {
  return [pageName, path[0]].join("/");
}

/** The inverse of `parseHash`. The playground is `#/`. */
export function hashOf(
  pageName: PageName,
  query = new URLSearchParams(),
  path: readonly string[] = [],
): string {
  const where = [...(pageName === "playground" ? [] : [pageName]), ...path].join("/");
  // Markdown leaves these out of a pasted link if they end it.
  const search = query.toString().replace(
    /[_*.]$/,
    (last) => `%${last.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  return `#/${where}${search === "" ? "" : `?${search}`}`;
}

/** A parameter of the whole site, which may stand before or after the `#`. */
export function parameterIn(address: URL, name: string): string | null {
  return address.searchParams.get(name) ?? parseHash(address.hash).query.get(name);
}

export type LanguageCode = "en" | "zh";

/**
 * The language in an address, before or after the `#`: `?lang=zh`, `#/learn?lang=zh`. Null if there is none,
 * or none that the page supports.
 */
export function languageIn(address: URL): LanguageCode | null {
  const tag = parameterIn(address, "lang") ?? "";
  return /^(en|zh)\b/i.test(tag) ? (tag.slice(0, 2).toLowerCase() as LanguageCode) : null;
}

/**
 * The same address with a language. The language is placed before the `#`, where it stays when the page
 * changes.
 */
export function inLanguage(address: URL, language: LanguageCode): string {
  const named = new URL(address);
  named.searchParams.set("lang", language);
  return named.href;
}
