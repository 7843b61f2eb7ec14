// The flags that restrict access to a member. A start that lacks one that the member had before must say so.

import type { FlagValues } from "./remembered.ts";

/** The spellings of false on a command line and in a YAML file. */
const isFalse = (value: string) => ["0", "f", "false", "n", "no", "off"].includes(value.toLowerCase());
const isSet = (value: string) => value !== "" && !isFalse(value);
const itemsOf = (value: string) => value.split(",").map((item) => item.trim()).filter((item) => item !== "");
/** A list of allowed origins or hosts, without the wildcard. */
const isLimited = (value: string) => itemsOf(value).length > 0 && !itemsOf(value).includes("*");
/** The default is plain HTTP on a port, not TLS or a Unix socket. */
const isNotPlain = (value: string) => itemsOf(value).some((url) => !url.startsWith("http:"));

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
const CLOSES: ReadonlyMap<string, (value: string) => boolean> = new Map([
  ["listen-client-urls", isNotPlain],
  ["listen-peer-urls", isNotPlain],
  ...TLS_FLAGS.map((name) => [name, isSet] as const),
  ["tls-min-version", (value) => value === "TLS1.3"],
  ["cors", isLimited],
  ["host-whitelist", isLimited],
  ["enable-grpc-gateway", isFalse],
  ["experimental-flotilla-trace", isFalse],
]);

/** The names of the settings that restrict access. */
export function closingFlagsIn(settings: FlagValues): string[] {
  const closing = [...CLOSES].filter(([name, closes]) => name in settings && closes(settings[name]!));
  return closing.map(([name]) => name);
}

/**
 * The flags that restricted access before, and are now absent or empty. One with any other value was changed on
 * purpose.
 */
export function lackingFlags(closedBy: readonly string[], settings: FlagValues): string[] {
  return closedBy.filter((name) => !settings[name]);
}
