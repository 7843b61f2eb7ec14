// A slot is a member's place in the simulator, like a machine: it stays while the member crashes and restarts.
// These are the types that the parts of a slot share: the cluster around it, and the facts that outlast a restart.
// Saved runs hold those facts, so their field names are part of the file format.

import type { ClusterId, MemberId } from "../../base/ids.ts";
import type { Prng } from "../../base/prng.ts";
import type { Reason } from "../../base/reason.ts";
import type { ClientResponse, MemberInfo } from "../../member/io.ts";
import type { MemberState } from "../../member/member.ts";
import type { Bootstrap } from "../../member/options.ts";
import type { RaftAlgorithm } from "../../member/raft/raft.ts";
import type { RaftRules } from "../../member/raft/rules.ts";
import type { Step } from "../../member/raft/step_trace.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { Surroundings } from "../network/empty_disk.ts";
import type { PeerLinks, SilentPeers } from "../network/peer_connections.ts";
import type { EventQueue, SavedEvent, SimEvent } from "./event_queue.ts";
import type { SimFrame } from "./frame.ts";
import type { SimDiskState } from "./sim_disk.ts";
import type { SimNetwork } from "./sim_network.ts";
import type { SimSettings } from "./sim_settings.ts";
import type { SimTiming } from "./sim_timing.ts";

export type SimMemberState = "running" | "paused" | "stopped" | "refused" | "removed";

/** What the cluster provides to each slot. */
export interface SlotHost {
  /** The cluster's settings. */
  readonly plan: SimSettings;
  readonly clusterId: ClusterId;
  readonly queue: EventQueue;
  readonly network: SimNetwork;
  /** A member's Raft rules, which can be broken on purpose. Null stands for the correct ones. */
  readonly raftRules: (id: MemberId) => RaftRules | null;
  /** The Raft implementation of all members. Null stands for the built-in `RaftNode`. */
  readonly algorithm: RaftAlgorithm | null;
  /** One generator for all slots. The order of draws is the same in every run. */
  readonly prng: Prng;
  timing(): SimTiming;
  peerLinksOf(member: MemberId): PeerLinks;
  /** What a member that starts on an empty disk can learn from its peers. */
  surroundings(): Surroundings;
  /** Whether any member has run on a wiped disk. */
  hasLostDisk(): boolean;
  /** A member has restarted on a wiped disk. */
  onEmptyRestart(): void;
  /** Whether trace events carry the details from which the page explains what happened. */
  readonly tracesFacts: boolean;
  onTrace(member: MemberId, event: TraceEvent): void;
  onSend(from: MemberId, to: MemberId, frame: SimFrame, isLost: boolean): void;
  onCrash(member: MemberId): void;
  onRestart(member: MemberId): void;
  onWipe(member: MemberId): void;
  onResponse(requestId: number, response: ClientResponse, last: boolean): void;
  /** Receives each step that a member's Raft takes. Null when no observer needs them. */
  readonly onStep: ((step: Step) => void) | null;
}

/** What a slot keeps between its member's starts. */
export interface SlotFacts {
  readonly info: MemberInfo;
  readonly bootstrap: Bootstrap;
  state: SimMemberState;
  /** In the state "refused": why the member could not start. */
  why: string | null;
  /** Counts the member's starts. Events that were planned for an earlier start do nothing. */
  start: number;
  tickEveryMs: number;
  /** How long a write takes. */
  diskDelayMs: { readonly min: number; readonly max: number };
  /** Events that arrived while the member was paused, in order. */
  held: SimEvent[];
  /** The open requests: from the number that the member's event loop (driver) gave each, to its number in the run. */
  requests: Map<number, number>;
  /** The driver's first request number in this start. */
  firstRequestId: number;
  /**
   * Identifies this start in request ids. As in etcd, there are 256 of them for each millisecond between two
   * starts.
   */
  startId: number;
  /** The seed for the election deadlines of this start. */
  seed: number;
  /** Its disk was replaced by an empty one. */
  wiped: boolean;
  /** Its disk no longer holds what was made durable on it: it was wiped, corrupted or overwritten. */
  damaged: boolean;
  /** It has run on a wiped disk. */
  restartedEmpty?: true;
  /** Why the member exited, if that cannot be derived from its disk. */
  exit?: Reason;
  /** Peers with an open connection that has gone silent. Left out while there are none. */
  silentPeers?: SilentPeers;
  /** Its disk refuses writes. */
  full: boolean;
  /** Its disk has room for the log, but not for a snapshot. */
  isTight?: true;
  /** While it is stopped: its last applied index, which etcd would have in its database file. */
  appliedAtStop?: number;
  /** The disk that a wipe removed and kept, and whether it was damaged. */
  shelf?: { readonly disk: SimDiskState; readonly damaged: boolean };
}

/** A slot as it is saved. `member` is null while no member runs in it. */
export type SlotState = Omit<SlotFacts, "held"> & {
  readonly held: readonly SavedEvent[];
  readonly member: MemberState | null;
  readonly disk: SimDiskState;
};
