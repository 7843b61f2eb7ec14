// The flags that keep someone out of a member. A start that lacks one of them must say so.

import type { FlagValues } from "./remembered.ts";

/** As a command line or a YAML file spells it. */
const isFalse = (value: string) => ["0", "f", "false", "n", "no", "off"].includes(value.toLowerCase());
const isSet = (value: string) => value !== "" && !isFalse(value);
const itemsOf = (value: string) => value.split(",").map((item) => item.trim()).filter((item) => item !== "");
const isLimited = (value: string) => itemsOf(value).length > 0 && !itemsOf(value).includes("*");
/** The default is plain HTTP on a port, not TLS or a Unix socket. */
const isNotPlain = (value: string) => itemsOf(value).some((url) => !url.startsWith("http:"));

const TLS_FLAGS = [
  ...["cert-file", "auto-tls", "trusted-ca-file", "client-cert-auth"].flatMap((
    name,
  ) => [name, `peer-${name}`]),
  ...["client-crl-file", "peer-crl-file", "cipher-suites"],
  ...["client-cert-allowed-hostname", "peer-cert-allowed-hostname", "peer-cert-allowed-cn"],
];

/** For each flag, whether a value closes the member more than the default does. */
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

/** @returns their names. */
export function closingFlagsIn(settings: FlagValues): string[] {
  return [...CLOSES].filter(([name, closes]) => name in settings && closes(settings[name]!)).map(([name]) =>
    name
  );
}

/** Any value of a flag is a decision about it, so only an absent or empty one is lacking. */
export function lackingFlags(closedBy: readonly string[], settings: FlagValues): string[] {
  return closedBy.filter((name) => !settings[name]);
}
