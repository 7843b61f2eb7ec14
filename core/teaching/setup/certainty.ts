// Says which faults a doubt could change. Any other fault is certain, and is shown beside the doubt.

import type { Doubt } from "./cannot_tell.ts";
import type { Fault, FaultKind } from "./fault.ts";

/** With these, etcd may start as something else than a member with a list. */
const CHANGES_ALL = /^(?:proxy|version|force-new-cluster|config-file|discovery(?:-srv|-token|-endpoints)?)$/;
/** The settings for a member's identity and addresses. */
const PLACES_MEMBER = /^name$|^initial-cluster|-(?:peer|client)-urls$|^socket-reuse-port$/;
const LIST = /^initial-cluster(?:-state)?$/;
const NAME_AND_LIST = /^(?:name|initial-cluster)$/;
const OWN_ENTRY = /^(?:name|initial-cluster(?:-state)?|initial-advertise-peer-urls)$/;
const CERTIFICATE = /(?:auto-tls|cert-file|key-file)$/;

/** What a fault depends on besides its own flag. For any other kind, that is `PLACES_MEMBER`. */
const INPUTS: Partial<Record<FaultKind, RegExp | null>> = {
  notYaml: null,
  unknownFlag: null,
  badValue: null,
  fileType: null,
  setTwice: null,
  bindName: null,
  badList: null,
  urlTwice: null,
  timeouts: /^(?:heartbeat-interval|election-timeout)$/,
  noCertificate: CERTIFICATE,
  bareVariable: CERTIFICATE,
  nameCommentedOut: NAME_AND_LIST,
  noName: NAME_AND_LIST,
  nameNotListed: NAME_AND_LIST,
  urlNotListed: OWN_ENTRY,
  walDir: /^(?:name|data-dir)$/,
  token: LIST,
  list: LIST,
  notListening: OWN_ENTRY,
  unservedUrl: /-urls$/,
};

/** These lie in names and syntax, so they do not depend on any variable's value. */
const IN_SYNTAX: readonly FaultKind[] = ["notYaml", "unknownFlag", "setTwice"];
const VARIES_BY_RELEASE: readonly FaultKind[] = ["unknownFlag", "fileType", "setTwice", "bindName"];

export function isCertain(found: Pick<Fault, "kind" | "flag">, doubts: readonly Doubt[]): boolean {
  const { [found.kind]: inputs = PLACES_MEMBER } = INPUTS;
  return doubts.every(({ kind, flag }) => {
    if (kind === "release") return !VARIES_BY_RELEASE.includes(found.kind);
    if (kind === "variable" && IN_SYNTAX.includes(found.kind)) return true;
    return flag !== undefined && flag !== found.flag && !CHANGES_ALL.test(flag) && !inputs?.test(flag);
  });
}

/** Whether a doubt may stop a member, but cannot change which cluster it looks for, or where. */
export function isIncidental({ kind, flag }: Doubt): boolean {
  return kind === "release" || (flag !== undefined && !CHANGES_ALL.test(flag) && !PLACES_MEMBER.test(flag));
}
