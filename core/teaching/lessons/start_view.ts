// The state of the bootstrap model as plain data, for a lesson's picture.

import type { Reason } from "../../base/reason.ts";

export interface StartsView {
  readonly machines: readonly MachineView[];
  /** Where the first machine looks for the members. */
  readonly source: MemberSource;
  /** The data directory of the machine that was started last. */
  readonly latest: string | null;
}

export interface MachineView {
  readonly name: string;
  readonly dataDir: string;
  /** Flags and values of its last start, or of the next one. */
  readonly argv: readonly string[];
  readonly state:
    /** Not started yet. */
    | "ready"
    | "refused"
    /** Registered with discovery, and waiting for the remaining slots to fill. */
    | "registered"
    /** It runs without a majority. */
    | "waiting"
    | "leader"
    | "follower"
    | "proxy"
    | "stopped";
  /** What its data directory holds; null while there is none. */
  readonly stored: {
    readonly clusterId: string;
    readonly term: number;
    readonly peerUrls: readonly string[];
    readonly names: readonly string[];
  } | null;
  readonly isRestart: boolean;
  /** The lines of a real member's log that describe its present state. */
  readonly log: readonly LogLine[];
}

export interface LogLine {
  /** The state and its cause. */
  readonly sentences: readonly Reason[];
  /** The rest of the line: how to correct a mistake. */
  readonly advice: readonly Reason[];
}

export interface MemberSource {
  /** The flag that selects it, without hyphens. */
  readonly flag: "initial-cluster" | "discovery-token" | "discovery" | "discovery-srv";
  /** The discovery token or the DNS name; empty for a static list. */
  readonly key: string;
  /** Null for a free slot. An SRV record has no name. */
  readonly slots: readonly ({ readonly name: string; readonly url: string } | null)[];
}

export const NO_STARTS: StartsView = {
  machines: [],
  source: { flag: "initial-cluster", key: "", slots: [] },
  latest: null,
};
