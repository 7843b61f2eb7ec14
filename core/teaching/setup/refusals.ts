// The checks with which etcd refuses settings that it could read, in its order and with its words.
// (embed.Config.Validate, configurePeerListeners, ServerConfig.VerifyBootstrap)

import { parseCommandLine } from "../../etcd/flags/flags.ts";
import { integerOf } from "../../etcd/flags/integer.ts";
import { isBindable } from "../../etcd/flags/urls.ts";
import type { SetupRelease } from "../../etcd/setup/form.ts";
import { CannotTell, checkLimit } from "./cannot_tell.ts";
import { flagsOf } from "./etcd_flags.ts";
import { type Fault, fault } from "./fault.ts";
import { ADVERTISE_PEER, DEFAULT_LIST, LIST, LISTEN_PEER, type PastedMember } from "./member.ts";
import { LISTEN_FLAGS, type Network } from "./network.ts";
import { flagOfVariable } from "./paste/launch.ts";
import { startOf } from "./paste/traced.ts";
import { endpointsOf, urlError } from "./settings.ts";

const ELECTION_MS_MAX = 50_000;

/** Text settings whose effect on a start is modelled, or that have none. */
const UNDERSTOOD =
  /^(?:name|initial-cluster.*|discovery(?:-srv)?|host-whitelist|.*-dir|.*(?:cert|key|ca)-file|.*-allowed-.*)$/;
/** For the others, the values with which etcd is known to start. */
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
const RISKY_SWITCH =
  /^(?:force-new-cluster|socket-reuse-port|version|enable-log-rotation|.*-persist|.*-tracing|.*-mlock)$/;

/** The first reason for which etcd exits before it opens a port. */
export function configFault(member: PastedMember): Fault | null {
  return member.readingFaults[0] ?? bindNameFault(member) ?? methodFault(member) ?? timeoutFault(member) ??
    clientUrlFault(member) ?? certificateFault(member);
}

/** @throws CannotTell for a setting that may stop etcd in a way that is not modelled. */
export function refuseUnmodelled(member: PastedMember, release: SetupRelease): void {
  for (const [flag, { value: { text }, at }] of member.settings) {
    const type = flagsOf(release).get(flag);
    const isSafe = type === "text"
      ? UNDERSTOOD.test(flag) || (SAFE_VALUES.get(flag)?.test(text) ?? isAcceptedCipherList(flag, text)) ||
        (flag === "logger" && release === "3.4" && text === "capnslog")
      : !(RISKY_SWITCH.test(flag) && member.isOn(flag)) &&
        !(flag === "listen-client-http-urls" && text !== "") &&
        !(flag === "quota-backend-bytes" && /^\d{1,6}$/.test(text) && Number(text) > 0) &&
        !(flag === "max-request-bytes" && Number(text) < 1000);
    if (!isSafe) throw new CannotTell("setting", flag, at);
  }
  for (const side of ["", "peer-"]) {
    if ((member.text(`${side}cert-file`) === "") !== (member.text(`${side}key-file`) === "")) {
      throw new CannotTell(
        "certificates",
        member.name,
        member.places(`${side}cert-file`, `${side}key-file`)[0],
      );
    }
  }
  const hasEmptyHost = [...LISTEN_FLAGS, ADVERTISE_PEER, "advertise-client-urls"].find((flag) =>
    member.urls(flag).some(({ host, port }) => host === "" || port === 0 || /^fe80/i.test(host))
  );
  if (hasEmptyHost) throw new CannotTell("setting", hasEmptyHost, member.places(hasEmptyHost)[0]);
  // etcd then advertises the address of the default route. (UpdateDefaultClusterFromName)
  const usesDefaultRoute = member.text(ADVERTISE_PEER) === "http://localhost:2380" &&
    member.urls(LISTEN_PEER).some(({ host }) => host === "0.0.0.0");
  if (usesDefaultRoute && (member.name === "default" || member.settings.has(LIST))) {
    throw new CannotTell("address", "0.0.0.0", member.places(LISTEN_PEER)[0]);
  }
}

function isAcceptedCipherList(flag: string, text: string): boolean {
  if (flag !== "cipher-suites") return false;
  // HTTP/2 requires one of these suites.
  return text === "" ||
    /ECDHE_\w+_AES_128_GCM/.test(text) &&
      parseCommandLine([`--${flag}=${text}`], new Map()).kind === "config";
}

function bindNameFault(member: PastedMember): Fault | null {
  for (const flag of LISTEN_FLAGS) {
    const named = member.urls(flag).find((url) => !isBindable(url) && url.host !== "");
    if (named === undefined) continue;
    const log = `expected IP in URL for binding (${named.url})`;
    return fault("bindName", { flag, value: named.host, places: member.places(flag), log });
  }
  return null;
}

function methodFault(member: PastedMember): Fault | null {
  const given = [LIST, "discovery", "discovery-srv"].filter((flag) => member.text(flag) !== "");
  const isDefaultInFile = member.launch.file !== undefined && member.text(LIST) === DEFAULT_LIST;
  if (given.length - Number(isDefaultInFile) < 2) return null;
  const log = "multiple discovery or bootstrap flags are set";
  return fault("twoMethods", { flag: given[0]!, other: given[1]!, places: member.places(...given), log });
}

function timeoutFault(member: PastedMember): Fault | null {
  const flags = ["heartbeat-interval", "election-timeout"];
  const [heartbeatMs, electionMs] = flags.map((flag) => integerOf(member.text(flag)) ?? 0) as [
    number,
    number,
  ];
  const log = heartbeatMs === 0 || electionMs === 0
    ? "must be >0"
    : 5 * heartbeatMs > electionMs
    ? `--election-timeout[${electionMs}ms] should be at least as 5 times as --heartbeat-interval[${heartbeatMs}ms]`
    : electionMs > ELECTION_MS_MAX
    ? `--election-timeout[${electionMs}ms] is too long`
    : null;
  if (log === null) return null;
  return fault("timeouts", {
    value: `${electionMs}`,
    other: `${heartbeatMs}`,
    places: member.places(...flags),
    log,
  });
}

/** The file keeps the default of advertise-client-urls, where flags and variables lose it. */
function clientUrlFault(member: PastedMember): Fault | null {
  const { settings, launch } = member, flag = "advertise-client-urls";
  if (launch.file || !settings.has("listen-client-urls") || settings.has(flag)) return null;
  if (member.text("discovery") !== "" || !/^(?:off)?$/.test(member.text("proxy"))) {
    throw new CannotTell("setting", flag, member.places("listen-client-urls")[0]);
  }
  const log = "--advertise-client-urls is required when --listen-client-urls is set explicitly";
  return fault("noClientUrl", { flag, places: member.places("listen-client-urls"), log });
}

function certificateFault(member: PastedMember): Fault | null {
  for (const flag of LISTEN_FLAGS) {
    const side = flag === LISTEN_PEER ? "peer-" : "";
    const secure = member.urls(flag).find(({ scheme }) => scheme === "https");
    const hasAny = member.isOn(`${side}auto-tls`) ||
      member.text(`${side}cert-file`) + member.text(`${side}key-file`) !== "";
    if (secure === undefined || hasAny) continue;
    const log = side
      ? "KeyFile and CertFile are not presented"
      : "TLS key/cert (--cert-file, --key-file) must be provided";
    const bare = member.launch.container?.bareVariables.find(({ text }) =>
      flagOfVariable(text) === `${side}auto-tls`
    );
    return bare
      ? fault("bareVariable", { flag, value: bare.text, places: [startOf(bare)], log })
      : fault("noCertificate", { flag, value: secure.url, other: side, places: member.places(flag), log });
  }
  return null;
}

/** Why etcd refuses the member's list. */
export function listFault(member: PastedMember, network: Network): Fault | null {
  const { name, entries } = member, places = member.places(LIST), urls = [...entries.values()].flat();
  checkLimit("members", urls.length / 4, places[0]);
  for (const [entry, listed] of entries) {
    const log = listed.map((url) => urlError(url, places[0]!)).find((error) => error !== undefined);
    if (log !== undefined) {
      return fault("badList", {
        flag: LIST,
        value: [entry, listed.join()].filter(Boolean).join("="),
        places,
        log,
      });
    }
  }
  const own = entries.get(name), advertised = member.urls(ADVERTISE_PEER);
  if (own === undefined) {
    const log = `couldn't find local name ${JSON.stringify(name)} in the initial cluster configuration`;
    const other = [...entries].find(([, listed]) =>
      advertised.some(({ url }) => listed.includes(url))
    )?.[0] ?? "";
    const isListWrong = other.trim() === name || !member.settings.has("name");
    const flags = isListWrong ? [LIST, "name"] : ["name", LIST];
    return fault("nameNotListed", {
      flag: flags[0]!,
      value: name,
      other,
      places: member.places(...flags),
      log,
    });
  }
  if (
    !member.isJoining && !network.areSameUrls(endpointsOf(own.join()), advertised, member) ||
    own.length > new Set(own).size && !member.isJoining
  ) {
    const details = { value: own.join(), other: advertised.map(({ url }) => url).join() };
    const isSimple = own.length === 1 && advertised.length === 1;
    const log = isSimple
      ? `--initial-cluster has ${name}=${details.value} but missing from --initial-advertise-peer-urls=${details.other}`
      : "";
    return fault("urlNotListed", {
      flag: ADVERTISE_PEER,
      ...details,
      places: member.places(ADVERTISE_PEER, LIST),
      log,
    });
  }
  const repeated = urls.find((url, index) => urls.indexOf(url) < index);
  return repeated
    ? fault("urlTwice", { flag: LIST, value: repeated, places, log: "has duplicate url" })
    : null;
}
