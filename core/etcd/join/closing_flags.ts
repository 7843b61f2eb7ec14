// Recognises the "closing" flags: those that restrict access to a member, such as its TLS settings. If a member
// restarts without one that it had before, it is more open than it was, and has to warn of that.

import type { FlagValues } from "./remembered.ts";

/** On a command line and in a YAML file. */
const SPELLINGS_OF_FALSE = ["0", "f", "false", "n", "no", "off"];

const TLS_FLAGS = [
  "cert-file",
  "peer-cert-file",
  "auto-tls",
  "peer-auto-tls",
  "trusted-ca-file",
  "peer-trusted-ca-file",
  "client-cert-auth",
  "peer-client-cert-auth",
  "client-crl-file",
  "peer-crl-file",
  "cipher-suites",
  "client-cert-allowed-hostname",
  "peer-cert-allowed-hostname",
  "peer-cert-allowed-cn",
];

/** For each flag, whether a value restricts access more than the default does. */
const RESTRICTS_ACCESS: ReadonlyMap<string, (value: string) => boolean> = new Map([
  ["listen-client-urls", hasTlsOrSocketUrl],
  ["listen-peer-urls", hasTlsOrSocketUrl],
  ...TLS_FLAGS.map((name) => [name, isSet] as const),
  ["tls-min-version", (value) => value === "TLS1.3"],
  ["cors", isNarrowList],
  ["host-whitelist", (list) => itemsOf(list).length > 0 && isNarrowList(list)],
  ["enable-grpc-gateway", isFalse],
  ["experimental-flotilla-trace", isFalse],
]);

/** The names of the settings that restrict access. */
export function closingFlagsIn(settings: FlagValues): string[] {
  const given = [...RESTRICTS_ACCESS].filter(([name]) => name in settings);
  const closing = given.filter(([name, restrictsAccess]) => restrictsAccess(settings[name]!));
  return closing.map(([name]) => name);
}

/**
 * The flags that are now absent or empty. One with any other value was changed on purpose.
 * @param closedBy the names of the flags that restricted access before.
 */
export function lackingFlags(closedBy: readonly string[], settings: FlagValues): string[] {
  // An empty --cors admits no page.
  return closedBy.filter((name) => name === "cors" ? !(name in settings) : !settings[name]);
}

/** The default is plain HTTP on a port. */
function hasTlsOrSocketUrl(urls: string): boolean {
  return itemsOf(urls).some((url) => !url.startsWith("http:"));
}

/** Whether a list of origins or hosts leaves out some that the default admits. */
function isNarrowList(list: string): boolean {
  return !itemsOf(list).some((item) => item === "*" || item.toLowerCase() === "local");
}

function itemsOf(list: string): string[] {
  const items = list.split(",").map((item) => item.trim());
  return items.filter((item) => item !== "");
}

function isSet(value: string): boolean {
  return value !== "" && !isFalse(value);
}

function isFalse(value: string): boolean {
  return SPELLINGS_OF_FALSE.includes(value.toLowerCase());
}
