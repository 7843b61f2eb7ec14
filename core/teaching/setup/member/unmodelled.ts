// Finds the settings that may stop etcd in a way that is not modelled. A value is harmless only if it is listed so.

import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { CannotTell } from "../cannot_tell.ts";
import { flagsOf } from "./etcd_flags.ts";
import {
  ADVERTISE_PEER,
  DEFAULT_PEER_URL,
  INITIAL_CLUSTER,
  isSet,
  LISTEN_PEER,
  type Member,
  placeOf,
  textOf,
  URL_FLAGS,
} from "./member.ts";
import { isTrue } from "./values.ts";

/** Text settings that are modelled, or that have no effect on a start. */
const UNDERSTOOD = `name initial-cluster initial-cluster-state initial-cluster-token discovery discovery-srv
  host-whitelist data-dir wal-dir`.split(/\s+/);
/** Certificates are assumed to be valid: `peer-cert-file`, `peer-cert-allowed-cn` and their like. */
const ABOUT_CERTIFICATES = /(?:cert|key|ca)-file$|-allowed-/;

/** For the other text settings, the values with which etcd is known to start. */
const SAFE_VALUES: ReadonlyMap<string, RegExp> = new Map(Object.entries({
  "log-level": /^(?:debug|info|warn|error|panic|fatal)$/,
  "logger": /^zap$/,
  "log-outputs": /^(?:default|stderr|stdout)$/,
  "log-output": /^(?:default|stderr|stdout)$/,
  "log-package-levels": /^$/,
  "cors": /^(?:\*|https?:\/\/[\w.-]+:\d+(?:,https?:\/\/[\w.-]+:\d+)*)$/,
  "metrics": /^(?:basic|extensive)$/,
  "proxy": /^off$/,
  "discovery-fallback": /^(?:proxy|exit)$/,
  "auto-compaction-mode": /^(?:periodic|revision)$/,
  "auto-compaction-retention": /^(?:\d+|(?:\d+(?:\.\d+)?[hms])+)$/,
  "auth-token": /^simple$/,
  "tls-min-version": /^TLS1\.[23]$/,
  "tls-max-version": /^TLS1\.3$/,
  "backend-bbolt-freelist-type": /^(?:map|array)$/,
}));

const RISKY_SWITCHES =
  `force-new-cluster socket-reuse-port version enable-log-rotation experimental-memory-mlock
  experimental-enable-lease-checkpoint-persist experimental-enable-distributed-tracing`.split(/\s+/);

/** @throws CannotTell */
export function requireModelled(member: Member, release: SetupRelease): void {
  for (const [flag, { value, at }] of member.settings) {
    if (!isHarmless(flag, value.text, release)) throw new CannotTell("setting", flag, at);
  }
  requireUsualCertificates(member);
  for (const flag of URL_FLAGS) {
    const isOdd = member.urls[flag].some(({ host, port }) =>
      host === "" || port === 0 || /^fe80/i.test(host)
    );
    if (isOdd) throw new CannotTell("setting", flag, placeOf(member, flag));
  }
  // etcd then advertises the address of the default route. (UpdateDefaultClusterFromName)
  const usesDefaultRoute = textOf(member, ADVERTISE_PEER) === DEFAULT_PEER_URL &&
    member.urls[LISTEN_PEER].some(({ host }) => host === "0.0.0.0");
  if (usesDefaultRoute && (member.name === "default" || member.settings.has(INITIAL_CLUSTER))) {
    throw new CannotTell("defaultRoute", "", placeOf(member, LISTEN_PEER));
  }
}

function isHarmless(flag: string, text: string, release: SetupRelease): boolean {
  switch (flag) {
    case "listen-client-http-urls":
      return text === "";
    case "quota-backend-bytes":
      return Number(text) <= 0 || Number(text) >= 1_000_000;
    case "max-request-bytes":
      return Number(text) >= 1_000;
    case "self-signed-cert-validity":
      return Number(text) > 0;
    case "cipher-suites":
      return text === "" || isAcceptedCipherList(text);
  }
  if (flagsOf(release).get(flag) !== "text") return !(RISKY_SWITCHES.includes(flag) && isTrue(text));
  if (flag === "logger" && text === "capnslog") return release === "3.4";
  return UNDERSTOOD.includes(flag) || ABOUT_CERTIFICATES.test(flag) ||
    (SAFE_VALUES.get(flag)?.test(text) ?? false);
}

function isAcceptedCipherList(text: string): boolean {
  const hasHttp2Suite = /ECDHE_\w+_AES_128_GCM/.test(text);
  return hasHttp2Suite && parseCommandLine([`--cipher-suites=${text}`], new Map()).kind === "config";
}

/** A certificate without its key, or two rules for the peers' names. */
function requireUsualCertificates(member: Member): void {
  for (const side of ["", "peer-", "client-", "peer-client-"]) {
    const pair = [`${side}cert-file`, `${side}key-file`];
    const givenCount = pair.filter((flag) => isSet(member, flag)).length;
    if (givenCount === 1) throw new CannotTell("certificates", member.name, placeOf(member, ...pair));
  }
  const rules = ["peer-cert-allowed-cn", "peer-cert-allowed-hostname"];
  if (rules.every((flag) => isSet(member, flag))) {
    throw new CannotTell("certificates", member.name, placeOf(member, ...rules));
  }
}
