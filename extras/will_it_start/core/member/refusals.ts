// The checks with which etcd refuses settings that it could parse, in its order and with its error messages. Each
// returns the fault with which etcd exits, or null.
// (etcd's embed.Config.Validate, configurePeerListeners and configureClientListeners)

import { integerOf } from "#core/etcd/flags/integer.ts";
import { type Endpoint, isBindable, overlap } from "#core/etcd/flags/urls.ts";
import { CannotTell } from "../cannot_tell.ts";
import { type Fault, fault } from "../fault.ts";
import { flagOfVariable } from "../paste/launch.ts";
import { hasPlaceholder } from "../paste/placeholders.ts";
import { isKnown, startOf } from "../paste/traced.ts";
import {
  ADVERTISE_CLIENT,
  dataDirOf,
  DEFAULT_LIST,
  INITIAL_CLUSTER,
  isOn,
  isSet,
  LISTEN_CLIENT,
  LISTEN_FLAGS,
  LISTEN_PEER,
  type Member,
  outlinesIn,
  placeOf,
  placesOf,
  textOf,
} from "./member.ts";
import { urlBeyondPorts } from "./values.ts";

const HEARTBEATS_PER_ELECTION_MIN = 5;
const ELECTION_MS_MAX = 50_000;

/** The reasons for which etcd exits before it has opened a port. */
export const CONFIG_CHECKS = [
  bindNameFault,
  methodFault,
  timeoutFault,
  clientUrlFault,
  certificateFault,
  portRangeFault,
];

function bindNameFault(member: Member): Fault | null {
  for (const flag of LISTEN_FLAGS) {
    const named = member.urls[flag].find((url) => !isBindable(url) && url.host !== "");
    if (named === undefined) continue;
    const log = `expected IP in URL for binding (${named.url})`;
    return fault("bindName", { flag, value: named.host, places: placesOf(member, flag), log });
  }
  return null;
}

/** A member finds the others in only one way: from a list, from a discovery service, or from DNS. */
function methodFault(member: Member): Fault | null {
  const given = [INITIAL_CLUSTER, "discovery", "discovery-srv"].filter((flag) => isSet(member, flag));
  // In a configuration file, the default list counts as no list.
  const isDefaultInFile = member.launch.file !== undefined &&
    textOf(member, INITIAL_CLUSTER) === DEFAULT_LIST;
  const methodCount = isDefaultInFile ? given.length - 1 : given.length;
  if (methodCount < 2) return null;
  const log = "multiple discovery or bootstrap flags are set";
  return fault("twoMethods", { flag: given[0]!, other: given[1]!, places: placesOf(member, ...given), log });
}

function timeoutFault(member: Member): Fault | null {
  const heartbeatMs = integerOf(textOf(member, "heartbeat-interval")) ?? 0;
  const electionMs = integerOf(textOf(member, "election-timeout")) ?? 0;
  const log = timeoutError(heartbeatMs, electionMs);
  if (log === null) return null;
  const places = placesOf(member, "heartbeat-interval", "election-timeout");
  return fault("timeouts", { value: `${electionMs}`, other: `${heartbeatMs}`, places, log });
}

function timeoutError(heartbeatMs: number, electionMs: number): string | null {
  const election = `--election-timeout[${electionMs}ms]`;
  if (heartbeatMs === 0 || electionMs === 0) return "must be >0";
  if (HEARTBEATS_PER_ELECTION_MIN * heartbeatMs > electionMs) {
    return `${election} should be at least as 5 times as --heartbeat-interval[${heartbeatMs}ms]`;
  }
  return electionMs > ELECTION_MS_MAX ? `${election} is too long` : null;
}

/** The file keeps the default of advertise-client-urls, where flags and variables lose it. */
function clientUrlFault(member: Member): Fault | null {
  const { settings, launch } = member;
  if (launch.file || !settings.has(LISTEN_CLIENT) || settings.has(ADVERTISE_CLIENT)) return null;
  const mayBeProxy = isSet(member, "discovery") || !["", "off"].includes(textOf(member, "proxy"));
  if (mayBeProxy) throw new CannotTell("setting", ADVERTISE_CLIENT, placeOf(member, LISTEN_CLIENT));
  const log = "--advertise-client-urls is required when --listen-client-urls is set explicitly";
  // An open variable may be empty, which etcd takes as unset.
  const { source, value } = settings.get(LISTEN_CLIENT)!;
  if (source === "variable" && !isKnown(value.text.charAt(0))) return null;
  return fault("noClientUrl", { flag: ADVERTISE_CLIENT, places: placesOf(member, LISTEN_CLIENT), log });
}

/** An https listener needs a certificate, or `auto-tls`. */
function certificateFault(member: Member): Fault | null {
  for (const flag of LISTEN_FLAGS) {
    const isPeer = flag === LISTEN_PEER;
    const prefix = isPeer ? "peer-" : "";
    const httpsUrl = outlinesIn(member, flag).find(({ scheme }) => scheme === "https");
    const hasCertificate = isOn(member, `${prefix}auto-tls`) || isSet(member, `${prefix}cert-file`) ||
      isSet(member, `${prefix}key-file`);
    if (httpsUrl === undefined || hasCertificate) continue;

    const log = isPeer
      ? "KeyFile and CertFile are not presented"
      : "TLS key/cert (--cert-file, --key-file) must be provided";
    // `-e ETCD_AUTO_TLS` without a value looks as if it turned the setting on, but leaves it unset.
    const bareVariables = member.launch.container?.bareVariables ?? [];
    const bare = bareVariables.find(({ text }) => flagOfVariable(text) === `${prefix}auto-tls`);
    if (bare) return fault("bareVariable", { flag, value: bare.text, places: [startOf(bare)], log });
    const places = placesOf(member, flag);
    return fault("noCertificate", { flag, value: httpsUrl.url, other: prefix, places, log });
  }
  return null;
}

function portRangeFault(member: Member): Fault | null {
  for (const flag of LISTEN_FLAGS) {
    const value = urlBeyondPorts(textOf(member, flag));
    if (value) return fault("badPort", { flag, value, places: placesOf(member, flag), log: "invalid port" });
  }
  return null;
}

export interface Listener {
  readonly flag: string;
  readonly url: Endpoint;
}

/** In the order in which etcd opens them. */
export function listenersOf(member: Member): Listener[] {
  return LISTEN_FLAGS.flatMap((flag) => outlinesIn(member, flag).map((url) => ({ flag, url })));
}

/** @param holder the member that has the port already. */
export function portFault(member: Member, { flag, url }: Listener, holder: Member): Fault {
  return fault("portInUse", {
    flag,
    value: `${url.host}:${url.port}`,
    other: holder.name,
    places: placesOf(member, flag),
    log: "bind: address already in use",
    inputs: holder === member ? /^listen-|^socket-reuse-port$/ : undefined,
  });
}

/** Two of the member's own listeners need the same port. */
export function ownPortFault(member: Member): Fault | null {
  const listeners = listenersOf(member);
  const second = listeners.find((one, index) =>
    listeners.slice(0, index).some((other) => collide(one, other))
  );
  return second ? portFault(member, second, member) : null;
}

/** Two open hosts may differ even if they are written alike, but a wildcard takes the port from any host. */
export function clash({ url: one }: Listener, { url: other }: Listener): boolean {
  return overlap(one, other) && (isKnown(one.host) || isKnown(other.host));
}

function collide(one: Listener, other: Listener): boolean {
  // One client port can serve both http and https.
  const isShared = one.flag === other.flag && one.flag !== LISTEN_PEER && one.url.host === other.url.host;
  // Within one member, a variable has one value.
  const isTaken = hasPlaceholder(one.url.host) ? clash(one, other) : overlap(one.url, other.url);
  return isTaken && !isShared;
}

/** etcd empties the WAL directory when it creates the log, so it must not hold the snapshots. (wal.Create) */
export function walFault(member: Member): Fault | null {
  const walDir = textOf(member, "wal-dir");
  if (walDir === "") return null;
  const walParts = partsOf(walDir);
  const snapshotParts = [...partsOf(dataDirOf(member)), "member", "snap"];
  const containsSnapshots = walParts.length < snapshotParts.length &&
    walParts.every((part, index) => part === snapshotParts[index]);
  const places = placesOf(member, "wal-dir");
  // A path such as `.`, `../x` or `$DIR` may lead anywhere. One that ends in "wal" is trusted to be the log's own.
  const isUnclear = walParts.length === 0 || walParts.includes("..") || !isKnown(walDir);
  if (isUnclear && (containsSnapshots || !walDir.endsWith("wal"))) {
    throw new CannotTell("setting", "wal-dir", places[0]);
  }
  if (!containsSnapshots) return null;
  const log = "member/snap: no such file or directory";
  const inputs = isSet(member, "data-dir") ? /^data-dir$/ : /^(?:name|data-dir)$/;
  return fault("walDir", { flag: "wal-dir", value: walDir, other: dataDirOf(member), places, log, inputs });
}

/** An absolute path begins with an empty part. */
function partsOf(path: string): string[] {
  return path.split("/").filter((part, index) => part !== "." && (part !== "" || index === 0));
}
