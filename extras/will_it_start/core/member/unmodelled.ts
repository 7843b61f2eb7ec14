// Raises a doubt for any setting that may stop etcd in a way that the check does not model. A value counts as
// harmless only if this file lists it.

import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import type { Endpoint } from "#core/etcd/flags/urls.ts";
import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { type Doubt, doubt } from "../cannot_tell.ts";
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
import { isTrue, urlBeyondPorts } from "./values.ts";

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

/** Boolean flags that can change or stop a start when they are on. */
const RISKY_SWITCHES =
  `force-new-cluster socket-reuse-port version enable-log-rotation experimental-memory-mlock
  experimental-enable-lease-checkpoint-persist experimental-enable-distributed-tracing`.split(/\s+/);

/** A doubt for each setting whose effect on a start is not modelled. */
export function unmodelledDoubts(member: Member, release: SetupRelease): Doubt[] {
  const risky = [...member.settings.keys()].filter((flag) =>
    !isHarmless({ flag, text: textOf(member, flag) }, release)
  );
  const unusual = URL_FLAGS.filter((flag) => member.urls[flag].some(isUnusualUrl));
  const doubts = [...risky, ...unusual].map((flag) => ({
    ...doubt("setting", flag, placeOf(member, flag)),
    flag,
  }));
  for (const flag of [...URL_FLAGS, INITIAL_CLUSTER]) {
    const url = urlBeyondPorts(textOf(member, flag));
    if (url) doubts.push({ ...doubt("port", url, placeOf(member, flag)), flag });
  }
  for (const flag of unusualCertificateFlags(member)) {
    doubts.push({ ...doubt("certificates", member.name, placeOf(member, flag)), flag });
  }
  // A member that listens on 0.0.0.0 and keeps the default peer URL advertises the address of the machine's default
  // route instead. (UpdateDefaultClusterFromName)
  const usesDefaultRoute = textOf(member, ADVERTISE_PEER) === DEFAULT_PEER_URL &&
    member.urls[LISTEN_PEER].some(({ host }) => host === "0.0.0.0");
  if (usesDefaultRoute && (member.name === "default" || member.settings.has(INITIAL_CLUSTER))) {
    doubts.push({ ...doubt("defaultRoute", "", placeOf(member, LISTEN_PEER)), flag: ADVERTISE_PEER });
  }
  return doubts;
}

/** A URL without a host, with a port that the system picks, or with a link-local IPv6 address. */
function isUnusualUrl({ host, port }: Endpoint): boolean {
  return host === "" || port === 0 || host.toLowerCase().startsWith("fe80");
}

function isHarmless({ flag, text }: { flag: string; text: string }, release: SetupRelease): boolean {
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
  const isText = flagsOf(release).get(flag) === "text";
  if (!isText) {
    const isRiskySwitchOn = RISKY_SWITCHES.includes(flag) && isTrue(text);
    return !isRiskySwitchOn;
  }
  if (flag === "logger" && text === "capnslog") return release === "3.4";
  if (UNDERSTOOD.includes(flag) || ABOUT_CERTIFICATES.test(flag)) return true;
  return SAFE_VALUES.get(flag)?.test(text) ?? false;
}

/** HTTP/2 requires a suite such as `TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256`. */
const HTTP2_CIPHER_SUITE = /ECDHE_\w+_AES_128_GCM/;

function isAcceptedCipherList(text: string): boolean {
  const hasHttp2Suite = HTTP2_CIPHER_SUITE.test(text);
  return hasHttp2Suite && parseCommandLine([`--cipher-suites=${text}`], new Map()).kind === "config";
}

/** A certificate or a key without the other, and two rules about the peers' names. */
function unusualCertificateFlags(member: Member): string[] {
  const halves = ["", "peer-", "client-", "peer-client-"].flatMap((prefix) => {
    const given = [`${prefix}cert-file`, `${prefix}key-file`].filter((flag) => isSet(member, flag));
    return given.length === 1 ? given : [];
  });
  const rules = ["peer-cert-allowed-cn", "peer-cert-allowed-hostname"];
  return rules.every((flag) => isSet(member, flag)) ? [...halves, ...rules] : halves;
}
