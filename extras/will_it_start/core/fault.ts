// A fault is a mistake in one member's settings, as data. The page turns it into a sentence.

/** In the order in which they stop a start. "The list" is the value of --initial-cluster. */
export const FAULT_KINDS = [
  "spacedBackslash", // A blank follows a backslash, which therefore does not continue its line.
  "cut", // A missing backslash or a `;` ends the command early, and causes another fault.
  "container", // Docker cannot publish a port.
  "notYaml",
  "unknownFlag",
  "noValue",
  "strayWord", // A word stands where etcd expects a flag.
  "badValue",
  "fileType", // A value in the YAML file has the wrong type.
  "setTwice", // A setting is both a flag and a variable.
  "bindName", // A listen URL has a host name instead of an IP address.
  "twoMethods", // The list and discovery are both set, or both kinds of discovery.
  "timeouts",
  "noClientUrl",
  "noCertificate",
  "bareVariable", // A container gets `ETCD_AUTO_TLS` or `ETCD_PEER_AUTO_TLS` without a value.
  "badPort", // A listen URL has a port above 65535.
  "foreignAddress", // It listens on an address that its machine lacks.
  "sameName", // It is a copy of another member's settings.
  "portInUse",
  "badList",
  "nameCommentedOut",
  "noName",
  "nameNotListed",
  "defaultList", // It has no list, and advertises another URL than the default list has.
  "urlNotListed",
  "urlTwice",
  "walDir", // The WAL directory contains the data directory's snapshots.
  "sharedData",
  "noCluster", // Its state is `existing`, and no cluster runs.
  "joinsEarly", // It is a founder with the state `existing`, so it exits unless the others already serve.
  "joinList", // Its list differs from the cluster that it joins.
  "noList",
  "notExisting", // `member add` announces it, but its state is `new`.
  "token", // Its token differs from the others'.
  "misplacedPeer", // Its list gives another member the wrong URL, and that member's own list does not.
  "list", // Its list differs from the others'.
  "loopbackUrl",
  "notListening", // It does not listen where its peers dial it.
  "notPublished", // Its container does not publish the port that its peers dial.
  "noRoute", // Its listed URL does not lead to its container.
  "lostFlags", // A missing backslash or a `;` ends the command early, and it starts all the same.
  "unservedUrl", // It advertises a URL on which it does not listen. A proxy may forward it.
] as const;
export type FaultKind = (typeof FAULT_KINDS)[number];

export interface Fault {
  readonly kind: FaultKind;
  /** Without hyphens; empty if the fault is in no flag. */
  readonly flag: string;
  /** What is wrong. */
  readonly value: string;
  /** What it conflicts with, or what was expected. */
  readonly other: string;
  /** Offsets in the paste. The first is where the fault is shown. */
  readonly places: readonly number[];
  /** A part of the line with which etcd exits; empty if it does not. */
  readonly log: string;
  /** The settings besides `flag` that it follows from, if they are not the usual ones for its kind. */
  readonly inputs?: RegExp | undefined;
}

export function fault(kind: FaultKind, details: Partial<Fault>): Fault {
  return { kind, flag: "", value: "", other: "", places: [], log: "", ...details };
}

/** Lower for a fault that stops a start earlier. */
export function rankOf({ kind }: Fault): number {
  return FAULT_KINDS.indexOf(kind);
}

/** Whether etcd gets as far as its ports before it exits with this fault. Their certificates are loaded first. */
export function opensPorts(exit: Fault): boolean {
  return rankOf(exit) >= FAULT_KINDS.indexOf("noCertificate");
}

export function stopsMember(found: Fault): boolean {
  return rankOf(found) <= FAULT_KINDS.indexOf("joinList");
}

/** Whether this fault stops or separates a member whichever others run. The later kinds are about reaching them. */
export function failsRegardlessOfPeers(found: Fault): boolean {
  return rankOf(found) <= FAULT_KINDS.indexOf("list");
}

/** Whether a member that has data is unaffected: it ignores its list, token and state. (etcdserver.NewServer) */
export function needsEmptyDisk(found: Fault): boolean {
  const isInBootstrap = rankOf(found) >= FAULT_KINDS.indexOf("badList") && failsRegardlessOfPeers(found);
  return isInBootstrap && found.kind !== "sharedData";
}

/** For a fault that is certain, although etcd may exit with the line of another. */
export function withoutLogLine(found: Fault): Fault {
  return { ...found, log: "" };
}
