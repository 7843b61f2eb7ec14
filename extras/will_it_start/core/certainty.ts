// Says which faults a doubt could change. Any other fault is certain, and is shown beside the doubt.

import type { Doubt, DoubtKind } from "./cannot_tell.ts";
import type { Fault, FaultKind } from "./fault.ts";

type Kinds = readonly FaultKind[];

/** With these, etcd may not read its other settings. */
const CHANGES_ALL = /^(?:version|config-file)$/;
/** With these, etcd may start as something other than a member with a list. It validates its settings first. */
const CHANGES_ROLE = /^(?:proxy|force-new-cluster|discovery(?:-srv|-token|-endpoints)?)$/;
const IN_VALIDATION: Kinds = ["noValue", "strayWord", "badValue", "fileType", "bindName", "timeouts"];
/** The settings that say which member runs where. */
const PLACES_MEMBER = /^(?:name|initial-cluster|socket-reuse-port|network)$|-peer-urls$/;
const STATE = /^initial-cluster-state$/;
const NAME_AND_LIST = /^(?:name|initial-cluster)$/;
const OWN_ENTRY = /^(?:name|initial-cluster(?:-state)?)$/;
const CERTIFICATE = /(?:auto-tls|cert-file|key-file)$/;

/** What a fault depends on besides its own flag. */
const INPUTS: Partial<Record<FaultKind, RegExp>> = {
  timeouts: /^(?:heartbeat-interval|election-timeout)$/,
  noCertificate: CERTIFICATE,
  bareVariable: CERTIFICATE,
  foreignAddress: /^(?:initial-advertise-peer-urls|network)$/,
  portInUse: /^listen-|^(?:socket-reuse-port|network)$/,
  nameCommentedOut: NAME_AND_LIST,
  noName: NAME_AND_LIST,
  nameNotListed: NAME_AND_LIST,
  defaultList: OWN_ENTRY,
  urlNotListed: OWN_ENTRY,
  noCluster: /^initial-cluster/,
  joinsEarly: /^initial-cluster/,
  joinList: STATE,
  noList: STATE,
  notExisting: NAME_AND_LIST,
  token: STATE,
  misplacedPeer: STATE,
  list: STATE,
};

export const isAboutValue = (kind: DoubtKind) => ["variable", "placeholder", "template"].includes(kind);
/** These lie in names and syntax, so they do not depend on any value. */
const IN_SYNTAX: Kinds = ["notYaml", "unknownFlag", "setTwice"];
const VARIES_BY_RELEASE: Kinds = ["unknownFlag", "fileType", "setTwice", "bindName"];
/** These say that something is absent, so they need every listen URL. */
const NEED_ALL_URLS: Kinds = ["notListening", "unservedUrl"];
/** Their checks let an open host match any other. */
const ALLOW_OPEN_HOSTS: Kinds = [...NEED_ALL_URLS, "urlNotListed"];

export function isCertain(found: Pick<Fault, "kind" | "flag" | "inputs">, doubts: readonly Doubt[]): boolean {
  // The text shows this one, whatever its commands mean.
  if (found.kind === "spacedBackslash") return true;
  const isInSyntax = IN_SYNTAX.includes(found.kind);
  return doubts.every(({ kind, flag, isPartial, isInHost }) => {
    if (kind === "release") return !VARIES_BY_RELEASE.includes(found.kind);
    if (isInSyntax && isAboutValue(kind)) return true;
    // Only the known parts of a value are validated.
    if (found.kind === "badValue" && flag === found.flag && isAboutValue(kind)) return true;
    if (isInHost && ALLOW_OPEN_HOSTS.includes(found.kind)) return true;
    if (isPartial && !(flag!.startsWith("listen") && NEED_ALL_URLS.includes(found.kind))) return true;
    if (flag === undefined || flag === found.flag || CHANGES_ALL.test(flag)) return false;
    if (CHANGES_ROLE.test(flag)) return isInSyntax || IN_VALIDATION.includes(found.kind);
    return !(found.inputs ?? INPUTS[found.kind])?.test(flag);
  });
}

/** Whether it is still known which member runs where, so that the cluster's faults can be looked for. */
export function isIncidental({ kind, flag }: Doubt): boolean {
  if (flag === undefined) return kind === "release";
  return ![CHANGES_ALL, CHANGES_ROLE, PLACES_MEMBER].some((flags) => flags.test(flag));
}
