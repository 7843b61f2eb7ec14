// All actions that can be done to a cluster from outside. The page, the terminal, lessons, scenarios, saved
// runs and the fault search share this list. Live and simulated clusters carry it out in the same way.

import type { MemberId } from "../../base/ids.ts";
import type { ClientRequest, MemberInfo, WatchCreate, WatchMessage } from "../../member/io.ts";
import type { LinkSettings } from "../network/links.ts";
import type { LayoutAction } from "../sites/sites.ts";
import type { ClusterTiming } from "../timing.ts";

export type OperatorAction =
  /**
   * Power failure: data that was not reported durable can be lost, and the write in flight can be torn.
   * `gesture` is set when the members stop because another cluster replaces theirs, and when that is undone.
   */
  | { readonly kind: "crash"; readonly member: MemberId; readonly gesture?: "startOver" }
  | { readonly kind: "restart"; readonly member: MemberId; readonly gesture?: "takeBack" }
  /**
   * Restarts the member with --force-new-cluster, as etcd does it: the member drops the entries that it does
   * not know to be committed, and becomes a cluster of one. From then on the run has two histories, and
   * Raft's invariants are not checked.
   */
  | { readonly kind: "force"; readonly member: MemberId }
  /**
   * Restores the member's snapshot as a new cluster of one. It keeps the same data as `force`, but also works
   * for a learner, and the old members cannot reach the new cluster.
   */
  | { readonly kind: "restoreSnapshot"; readonly member: MemberId }
  /** Stops the process (SIGSTOP): its clock stands still, and messages to it wait. */
  | { readonly kind: "pause"; readonly member: MemberId }
  | { readonly kind: "resume"; readonly member: MemberId }
  /** Replaces a stopped member's disk with an empty one. With `keep`, the old disk can be restored. */
  | { readonly kind: "wipe"; readonly member: MemberId; readonly keep?: true }
  /** Restores the disk that a wipe kept. */
  | { readonly kind: "restoreDisk"; readonly member: MemberId }
  /** Sets how long each write takes. */
  | { readonly kind: "slowDisk"; readonly member: MemberId; readonly delayMs: number }
  /**
   * Sets how much longer the member's messages take to every other member. Messages to it are as quick as
   * before.
   */
  | { readonly kind: "slowNetwork"; readonly member: MemberId; readonly delayMs: number }
  /** A full disk refuses all further writes. The member stops at the first one. */
  | { readonly kind: "fillDisk"; readonly member: MemberId }
  /** Leaves room for the log, but not for a snapshot. `freeDisk` ends this too. */
  | { readonly kind: "tightenDisk"; readonly member: MemberId }
  | { readonly kind: "freeDisk"; readonly member: MemberId }
  /**
   * Corrupts durable bytes: one bit flips, or a range is overwritten with bytes from elsewhere. `draw`
   * determines where.
   */
  | {
    readonly kind: "corruptDisk";
    readonly member: MemberId;
    readonly how: "rot" | "misdirect";
    readonly draw: number;
  }
  /** Sets the interval between the clock's ticks. */
  | { readonly kind: "clock"; readonly member: MemberId; readonly tickEveryMs: number }
  /** The clock jumps by this many ticks at once. */
  | { readonly kind: "leap"; readonly member: MemberId; readonly ticks: number }
  /** Starts a member that the cluster has added, on an empty disk. `members` is its initial member list. */
  | { readonly kind: "join"; readonly info: MemberInfo; readonly members: readonly MemberInfo[] }
  /** The member's election timer runs out now. */
  | { readonly kind: "elect"; readonly member: MemberId }
  | { readonly kind: "transfer"; readonly to: MemberId }
  /** Stops messages in this direction only. */
  | { readonly kind: "cut"; readonly from: MemberId; readonly to: MemberId }
  | { readonly kind: "mend"; readonly from: MemberId; readonly to: MemberId }
  /** Both directions of a link, as one action. */
  | { readonly kind: "cutBoth" | "mendBoth"; readonly a: MemberId; readonly b: MemberId }
  /** Only members of the same group exchange messages. */
  | { readonly kind: "partition"; readonly groups: readonly (readonly MemberId[])[] }
  | LayoutAction
  /** Sets the timers of all members and the quality of all links. The faults of single ones come on top. */
  | { readonly kind: "timing"; readonly settings: Partial<ClusterTiming> }
  /** Resets every link. The cluster's timing and the round trips between sites stay. */
  | { readonly kind: "heal" }
  | {
    readonly kind: "link";
    readonly from: MemberId;
    readonly to: MemberId;
    readonly settings: Partial<LinkSettings>;
  }
  /**
   * Changes one frame in flight, identified by its number in the run's queue. `from` and `to` are there for
   * readers of the action.
   */
  | {
    readonly kind: "frame";
    readonly order: number;
    readonly from: MemberId;
    readonly to: MemberId;
    readonly fate: FrameFate;
  }
  /** Sets the next election deadline to a fixed value. */
  | {
    readonly kind: "pin";
    readonly member: MemberId;
    readonly deadlineTicks: number;
    /** Set when this is part of aligning or spreading all timers, which is reported as one action. */
    readonly gesture?: "align" | "spread";
    /** The timer starts again, and the member ticks on the multiples of its tick, in step with all others that do. */
    readonly alignsTicks?: true;
  }
  | { readonly kind: "request"; readonly member: MemberId; readonly request: ClientRequest };

/** Membership changes: the members agree on them in their log. */
export type MembershipChange =
  /** Adds the next member, and starts it on an empty disk. */
  | { readonly kind: "add"; readonly learner: boolean }
  | { readonly kind: "remove"; readonly member: MemberId }
  /** A learner becomes a voter. */
  | { readonly kind: "promote"; readonly member: MemberId };

/** The commands that a cluster accepts. */
export type ClusterCommand = OperatorAction | MembershipChange;

/** Workers cannot do these. A live cluster is first continued in the simulator. */
const SIMULATOR_ONLY = [
  "force",
  "restoreSnapshot",
  "frame",
  "clock",
  "leap",
  "timing",
  "tightenDisk",
  "corruptDisk",
  "restoreDisk",
] as const satisfies readonly ClusterCommand["kind"][];

export type SimulatorOnlyKind = typeof SIMULATOR_ONLY[number];

export function needsSimulator({ kind }: ClusterCommand): boolean {
  return SIMULATOR_ONLY.some((only) => only === kind);
}

/** Client actions on a stream that one of its requests opened. */
export type StreamAction =
  | {
    readonly kind: "say";
    readonly member: MemberId;
    readonly requestId: number;
    readonly message: WatchMessage;
  }
  /** The client has read this many responses. */
  | { readonly kind: "taken"; readonly member: MemberId; readonly requestId: number; readonly count: number }
  /** The client disconnects and needs no further response. */
  | { readonly kind: "cancel"; readonly member: MemberId; readonly requestId: number };

/** Actions that the simulator carries out one by one. */
export type SimAction = OperatorAction | StreamAction;

/** Every action from outside. Links and saved runs store these, by their `kind`. */
export type ClusterAction =
  | SimAction
  /** A client opens a stream with one watch. Its responses are read at once. */
  | {
    readonly kind: "watch";
    readonly member: MemberId;
    readonly create: WatchCreate;
    /**
     * Ends the stream when its member has had no leader for a long time. Without it, the stream waits for a
     * leader.
     */
    readonly requireLeader?: boolean;
  };

/** An action with its virtual time. A plan and a list of these reproduce a whole run. */
export interface TimedAction<A extends ClusterAction = ClusterAction> {
  readonly atMs: number;
  readonly action: A;
}

/** What happens to a frame in flight: it is held, lost, duplicated, or delivered at once. */
export type FrameFate = "hold" | "drop" | "duplicate" | "deliver";

/** The part of a `pin` that the member does itself. Its host moves the ticks. */
export function pinRequestOf(
  { deadlineTicks, alignsTicks }: Extract<OperatorAction, { kind: "pin" }>,
): ClientRequest {
  return { kind: "pinElection", deadlineTicks, ...(alignsTicks && { restarts: true }) };
}

/** The next multiple of a member's tick on the cluster's clock. */
export function alignedTickAfter(nowMs: number, tickEveryMs: number): number {
  return Math.ceil((Math.floor(nowMs / tickEveryMs) + 1) * tickEveryMs);
}
