// A slot is a member's place in the simulator, like a machine: it stays while the member crashes and restarts.
// Its parts share the cluster around it, and the facts that outlast a start. Saved runs hold those facts, so their names are part of the format.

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

export type SimMemberState = "running" | "paused" | "stopped" | "refused" | "removed";

/** What the cluster provides to each slot. */
export interface SlotHost {
  readonly plan: SimSettings;
  readonly clusterId: ClusterId;
  readonly queue: EventQueue;
  readonly network: SimNetwork;
  /** A member's Raft rules; null means the correct ones. */
  readonly raftRules: (id: MemberId) => RaftRules | null;
  /** The Raft of all members; null: `RaftNode`. */
  readonly algorithm: RaftAlgorithm | null;
  /** One generator for all slots. The order of draws is the same in every run. */
  readonly prng: Prng;
  peerLinksOf(member: MemberId): PeerLinks;
  surroundings(): Surroundings;
  /** Whether any member has run on a wiped disk. */
  hasLostDisk(): boolean;
  onEmptyRestart(): void;
  readonly tracesFacts: boolean;
  onTrace(member: MemberId, event: TraceEvent): void;
  onSend(from: MemberId, to: MemberId, frame: SimFrame, isLost: boolean): void;
  onCrash(member: MemberId): void;
  onRestart(member: MemberId): void;
  onWipe(member: MemberId): void;
  onResponse(requestId: number, response: ClientResponse, last: boolean): void;
  /** Null when no observer needs steps. */
  readonly onStep: ((step: Step) => void) | null;
}

/** What a slot keeps between its member's starts. */
export interface SlotFacts {
  readonly info: MemberInfo;
  readonly bootstrap: Bootstrap;
  state: SimMemberState;
  /** Why it does not run, for "refused". */
  why: string | null;
  /** Number of this member's start. Events that were planned for an earlier start do nothing. */
  start: number;
  tickEveryMs: number;
  /** How long a write takes. */
  diskDelayMs: { readonly min: number; readonly max: number };
  /** Events that arrived while the member was paused, in order. */
  held: SimEvent[];
  /** Driver's request number to the run's request number. */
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

export type SlotState = Omit<SlotFacts, "held"> & {
  readonly held: readonly SavedEvent[];
  readonly member: MemberState | null;
  readonly disk: SimDiskState;
};
