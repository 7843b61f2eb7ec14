// The items of --cors and --host-whitelist. Each is brought into the form in which a browser sends it. One that no
// request could ever match is a mistake, and is left out.

import { shellWord } from "../../base/shell_word.ts";

export type PageFlag = "cors" | "host-whitelist";

export interface PageLists {
  /** Origins that may use the HTTP API from a page. workers/routes/admit.js explains both lists. */
  readonly corsOrigins: readonly string[];
  /** Host names that HTTP requests without TLS may name. */
  readonly hostWhitelist: readonly string[];
  /** Each names the item, and what to type. */
  readonly pageListMistakes: readonly { readonly flag: PageFlag; readonly text: string }[];
}

/** `meant` is null if nothing like the item could be listed. */
type Item = { readonly isValid: true; readonly meant: string } | {
  readonly isValid: false;
  readonly meant: string | null;
};

const KEYWORDS = ["*", "local"];
/** Browsers send these for pages that have no host. */
const HOSTLESS_ORIGINS = ["null", "file://"];
/** Those of HTTP, HTTPS and etcd's clients. `URL` reads the first as "". */
const DEFAULT_PORTS = ["", "443", "2379"];
/** As `URL` writes it: example.org, 10.0.0.1 or [::1]. */
const HOST_NAME = /^(?:[\w-]+(?:\.[\w-]+)*\.?|\[[\da-f:]+\])$/i;
/** An empty list would admit every host. This name is reserved, and never resolves. (RFC 2606) */
const NO_HOST = "none.invalid";

const FORM: Readonly<Record<PageFlag, string>> = {
  "cors": "an origin is a scheme, one host and its port, such as https://example.org",
  "host-whitelist": "an item is one host name or address, such as etcd.example.org",
};

/** @param listOf returns the items of a flag, as they were typed. */
export function readPageLists(listOf: (flag: PageFlag) => readonly string[]): PageLists {
  const origins = readList("cors", listOf("cors"), readOrigin);
  const hosts = readList("host-whitelist", listOf("host-whitelist"), readHost);
  const hasLostAllHosts = hosts.items.length === 0 && hosts.mistakes.length > 0;
  return {
    corsOrigins: origins.items,
    hostWhitelist: hasLostAllHosts ? [NO_HOST] : hosts.items,
    pageListMistakes: [...origins.mistakes, ...hosts.mistakes],
  };
}

function readList(flag: PageFlag, typed: readonly string[], readItem: (text: string) => Item) {
  const read = typed.map((text) => {
    const keyword = KEYWORDS.find((one) => one === text.toLowerCase());
    return { text, ...(keyword === undefined ? readItem(text) : { isValid: true, meant: keyword } as const) };
  });
  const remedy = read.every(({ meant }) => meant !== null)
    ? `type --${flag} ${shellWord(read.map(({ meant }) => meant).join())}`
    : "list each in full, with commas between them";
  return {
    items: read.flatMap(({ isValid, meant }) => isValid ? [meant] : []),
    mistakes: read.filter(({ isValid }) => !isValid).map(({ text }) => ({
      flag,
      text: `${JSON.stringify(text)} in --${flag} can never match: ${FORM[flag]}; ${remedy}`,
    })),
  };
}

function readOrigin(text: string): Item {
  if (HOSTLESS_ORIGINS.includes(text)) return { isValid: true, meant: text };
  const hasScheme = text.includes("://");
  // A page under an address or localhost seldom has a certificate.
  const scheme = /^(?:localhost\b|\[|[\d.]+(?:[:/]|$))/i.test(text) ? "http" : "https";
  const url = urlOf(hasScheme ? text : `${scheme}://${text}`);
  if (url === null) return { isValid: false, meant: null };
  const meant = `${url.protocol}//${url.host.toLowerCase()}`;
  return hasScheme && isBare(url) ? { isValid: true, meant } : { isValid: false, meant };
}

function readHost(text: string): Item {
  const hasScheme = text.includes("://");
  const bracketed = URL.canParse(`http://[${text}]`) ? `[${text}]` : text;
  const url = urlOf(`http://${bracketed.replace(/^.*:\/\//, "")}`);
  if (url === null) return { isValid: false, meant: null };
  const meant = url.hostname.replace(/^\[|\]$/g, "");
  const isValid = !hasScheme && isBare(url) && DEFAULT_PORTS.includes(url.port);
  if (isValid) return { isValid, meant };
  // Its first address is not what a range such as 10.0.0.0/8 means.
  return { isValid, meant: !hasScheme && /\/\d+$/.test(text) ? null : meant };
}

/** Null unless it names exactly one host. */
function urlOf(text: string): URL | null {
  const url = /\s/.test(text) ? null : URL.parse(text);
  return url !== null && HOST_NAME.test(url.hostname) ? url : null;
}

function isBare({ username, password, pathname, search, hash }: URL): boolean {
  return username + password + search + hash === "" && (pathname === "" || pathname === "/");
}
