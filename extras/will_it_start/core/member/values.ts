// Checks one value as etcd's flag types do. (pkg/flags, types.NewURLs)

import { durationMs } from "#core/etcd/flags/duration.ts";
import { integerOf } from "#core/etcd/flags/integer.ts";
import { type Endpoint, parseUrl } from "#core/etcd/flags/urls.ts";
import { CannotTell } from "../cannot_tell.ts";
import { isKnown } from "../paste/traced.ts";
import type { FlagType } from "./etcd_flags.ts";

const TRUE_WORDS = ["1", "t", "T", "true", "TRUE", "True"];
const FALSE_WORDS = ["0", "f", "F", "false", "FALSE", "False"];
const STARTS_WITH_DIGIT = /^\d/;

export function isTrue(text: string): boolean {
  return TRUE_WORDS.includes(text);
}

interface FlagValue {
  readonly flag: string;
  readonly type: FlagType;
  readonly text: string;
}

/**
 * @param at the value's offset in the paste.
 * @throws CannotTell for a URL that is not modelled.
 */
export function isValid({ flag, type, text }: FlagValue, at: number): boolean {
  switch (type) {
    case "text":
      return flag !== "initial-cluster-state" || text === "new" || text === "existing";
    case "urls":
      return text === "" || urlsError(text.split(","), at) === undefined;
    case "boolean":
      return isTrue(text) || FALSE_WORDS.includes(text);
    case "unsigned":
      return integerOf(text) !== null && STARTS_WITH_DIGIT.test(text);
    case "integer":
      return integerOf(text) !== null;
    case "duration":
      // Go accepts a negative duration.
      return durationMs(text.startsWith("-") ? text.slice(1) : text) !== null;
  }
}

/**
 * Returns etcd's error for the first URL that it refuses, or undefined if it accepts all. The error is empty where
 * its wording comes from Go's URL parser, which the check does not reproduce.
 */
export function urlsError(urls: readonly string[], at: number): string | undefined {
  return urls.map((url) => urlError(url.trim(), at)).find((error) => error !== undefined);
}

/** A socket, or a URL with a user, a query, a fragment or an escape. */
const UNUSUAL_URL = /^unix\S*$|^http\S*[@?#%]\S*$/;
/** Such as `http://db1:2380/path`, and also without its port or path. */
const HTTP_URL = /^https?:\/\/[\w.-]+(?::\d+(?<path>\/\S*)?)?$/;
const PORT_MAX = 65_535;
/** The `2380` of `http://db1:2380`. */
const PORT = /(?<=:)\d+$/;

/** A list's first URL with a port above 65535. etcd parses it, and fails only when it listens or dials. */
export function urlBeyondPorts(list: string): string | undefined {
  return list.split(",").find((url) => Number(PORT.exec(url.trim())?.[0]) > PORT_MAX);
}

function urlError(text: string, at: number): string | undefined {
  const parts = HTTP_URL.exec(text)?.groups;
  if (UNUSUAL_URL.test(text)) throw new CannotTell("setting", text, at);
  const isParsed = !("why" in parseUrl(text.replace(PORT, "0")));
  // etcd refuses the final slash that Flotilla allows.
  if (parts?.path !== undefined || (isParsed && text.endsWith("/"))) return "URL must not contain a path";
  if (isParsed) return undefined;
  if (text === "") return "URL scheme must be http, https, unix, or unixs";
  return parts === undefined ? "" : 'URL address does not have the form "host:port"';
}

/** The distinct URLs of a list, without those that are invalid or unresolved. */
export function endpointsOf(text: string): Endpoint[] {
  const distinct = new Set(text.split(",").map((url) => url.trim()));
  const known = [...distinct].filter((url) => isKnown(url));
  return known.map(parseUrl).filter((url): url is Endpoint => !("why" in url));
}

const AROUND_HOST = /^(https?):\/\/(.+):(\d+)$/;

/** The same, with those in which only the host is unresolved, such as `http://$IP:2380`. */
export function outlinesOf(text: string): Endpoint[] {
  const distinct = new Set(text.split(",").map((url) => url.trim()));
  return [...distinct].flatMap((url) => {
    const [, scheme, host = "", port] = AROUND_HOST.exec(url) ?? [];
    if (isKnown(host)) return endpointsOf(url);
    return endpointsOf(`${scheme}://host:${port}`).map((outline) => ({ ...outline, host, url }));
  });
}

/** The URLs whose syntax can be checked, with a stand-in for each unresolved host. */
export function checkableUrls(urls: readonly string[]): string[] {
  const standIn = (host: string) => isKnown(host) ? host : "host";
  return urls.map((url) => url.replace(/(?<=^\w+:\/\/).+(?=:\d)/, standIn)).filter(isKnown);
}
