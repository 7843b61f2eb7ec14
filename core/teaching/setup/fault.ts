// A mistake in one member's settings, as data. The page phrases it.

/** In the order in which they stop a start. */
export const FAULT_KINDS = [
  "cut",
  "container",
  "notYaml",
  "unknownFlag",
  "noValue",
  "strayWord",
  "badValue",
  "fileType",
  "setTwice",
  "bindName",
  "twoMethods",
  "timeouts",
  "noClientUrl",
  "noCertificate",
  "bareVariable",
  "foreignAddress",
  "sameName",
  "portInUse",
  "badList",
  "nameCommentedOut",
  "noName",
  "nameNotListed",
  "defaultList",
  "urlNotListed",
  "urlTwice",
  "walDir",
  "sharedData",
  "noCluster",
  "joinList",
  "noList",
  "notExisting",
  "token",
  "list",
  "loopbackUrl",
  "notListening",
  "notPublished",
  "noRoute",
  "lostFlags",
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

/** Whether this fault stops or separates a member whichever others run. The later kinds are about reaching them. */
export function failsWhoeverRuns(found: Fault): boolean {
  return rankOf(found) <= FAULT_KINDS.indexOf("list");
}

/** For a fault that is certain, although etcd may exit with the line of another. */
export function withoutLogLine(found: Fault): Fault {
  return { ...found, log: "" };
}
