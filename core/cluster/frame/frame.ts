// A cluster at one moment, as plain data. The page draws it, and derives every statement about the cluster
// from it. Live and simulated clusters, past moments and branches all have this form.

import type { MemberId } from "../../base/ids.ts";
import type { LogCell, MemberView } from "../../member/view/view.ts";
import type { MessageKind } from "../../member/raft/message.ts";
import type { ClusterEvent } from "../events.ts";
import type { LinkCut, LinkFault } from "../network/links.ts";
import type { ClusterPlan } from "../plan.ts";
import type { SiteLayout } from "../sites/sites.ts";
import type { ClusterTiming } from "../timing.ts";
import type { RunViolation } from "../violation.ts";
import type { Reason } from "../../base/reason.ts";
import type { ClientRows } from "../clients/client_rows.ts";

/**
 * One clock for the whole cluster: virtualMs = virtualOriginMs + (real - realOriginMs) * scale, unless
 * paused.
 */
export interface ClockRecord {
  readonly virtualOriginMs: number;
  /** Real time at which this record began, in milliseconds since 1970. */
  readonly realOriginMs: number;
  /** Virtual milliseconds per real millisecond: 1/80 is teaching speed. */
  readonly scale: number;
  readonly paused: boolean;
  /**
   * Why the clock paused without a user's action: the tab was hidden, or the machine slept. Null when it
   * runs, or when the user paused it.
   */
  readonly pausedBecause: "hidden" | "late" | null;
}

export type HostedState =
  /** Its worker is starting: it opens the disk and reads the log. */
  | "starting"
  | "running"
  /** Its process is stopped (SIGSTOP): its clock stands still, and frames wait. */
  | "paused"
  /** Its process has ended. Only its disk is left. */
  | "stopped"
  /** It refuses to run; `why` gives the reason as a sentence. */
  | "refused"
  /** Another tab runs this member. */
  | "elsewhere";

/** The faults injected into a member's disk. */
export interface DiskFault {
  /** Added to each write, in virtual milliseconds. */
  readonly slowMs: number;
  readonly full: boolean;
}

export const HEALTHY_DISK: DiskFault = { slowMs: 0, full: false };

export interface HostedMember {
  readonly name: string;
  readonly id: MemberId;
  readonly state: HostedState;
  /**
   * The reason for "refused", for "elsewhere", and for a stop that the member itself caused; null otherwise.
   */
  readonly why: Reason | null;
  /**
   * The newest view. A stopped member keeps its last view, which shows what its disk holds. Null before the
   * first view, and after the disk was wiped.
   */
  readonly view: MemberView | null;
  /** Virtual time of `view`. The page draws timers onward from here. */
  readonly viewAtMs: number;
  /** Virtual time of its next tick, where that is known. */
  readonly nextTickAtMs?: number;
  /** Undefined for a healthy disk. */
  readonly disk?: DiskFault;
  /** Its disk has space for the log, but not for a snapshot. */
  readonly hasTightDisk?: true;
  /** Bytes on its disk were corrupted. This is detected only when they are read, at the next start. */
  readonly hasDamagedDisk?: true;
  /** Virtual milliseconds between its ticks; undefined for a clock at the usual speed. */
  readonly tickEveryMs?: number;
  /** Its disk was wiped, and it has not run since. */
  readonly wiped?: true;
  /** A live member that has run on a wiped disk. */
  readonly restartedEmpty?: true;
  /**
   * Set for a member that runs elsewhere. Its view has only what it reports, and is null while it does not
   * answer.
   */
  readonly report?: MemberReport;
  /** Entries before those in its view, from its earlier reports. Oldest first, and with gaps. */
  readonly keptEntries?: readonly LogCell[];
}

/**
 * Display text that replaces the parts of a view that a remote member does not report. It is already
 * translated.
 */
export interface MemberReport {
  readonly state: "answers" | "silent" | "asking" | "notAsked" | "unstarted";
  /** Its role, or why it reports none. */
  readonly role: string;
  /** Lines under its name, the most important first. */
  readonly notes: readonly string[];
  /** The other members' reports prove that it has moved on since this one. */
  readonly isOlder: boolean;
  /**
   * Shown instead of the log: one sentence in several lengths, and a label for any later entries. Null if the
   * member reports its entries.
   */
  readonly log: { readonly words: readonly string[]; readonly beyond: string | null } | null;
}

/** What the top bar says of a remote cluster. It is already translated. */
export interface ReportedQuorum {
  /** One for each voter. */
  readonly pips: readonly ("up" | "unheard")[];
  readonly quorum: string;
  readonly sentence: string;
}

export interface MessageSummary {
  readonly term: number;
  /**
   * The entry before those that an append carries; the last one that a reply or a snapshot covers. In a refusal, the
   * entry that did not match, or 0 if it names none.
   */
  readonly index: number;
  /** The term at `index`, in an append or a vote request. Left out where it was not reported. */
  readonly logTerm?: number;
  readonly entryCount: number;
  readonly commit: number;
}

/** A message in flight, or stopped by a cut link. */
export interface Flight {
  readonly messageId: string;
  readonly kind: MessageKind;
  readonly from: MemberId;
  readonly to: MemberId;
  readonly sentAtMs: number;
  /** When it is delivered; for a dropped message, when it would have been. */
  readonly deliverAtMs: number;
  readonly dropped: boolean;
  /** Whether it is a response that rejects a request. */
  readonly reject: boolean;
  /** The message's key fields or, for another program's message, the text from its log. */
  readonly summary: MessageSummary | string;
  /** The message is held until it is released. */
  readonly held?: true;
  /** Bytes on the wire; undefined where they were not counted. */
  readonly sizeBytes?: number;
}

/** @param lost ids of messages that were reported earlier and lost after all. */
export type MessageListener = (flights: readonly Flight[], lost: readonly string[]) => void;

export interface ClusterFrame {
  readonly plan: ClusterPlan;
  readonly clock: ClockRecord;
  readonly members: readonly HostedMember[];
  readonly flights: readonly Flight[];
  readonly cuts: readonly LinkCut[];
  /** Links that delay, lose or duplicate messages; undefined for none. */
  readonly troubles?: readonly LinkFault[];
  /** The timing in effect: the plan's, with every change since. */
  readonly timing: ClusterTiming;
  /** Where the members are now; undefined for a cluster that has never had sites. */
  readonly layout?: SiteLayout;
  /**
   * Members that were forced to start a new cluster; undefined for none. Invariants are not checked after
   * that.
   */
  readonly forced?: readonly MemberId[];
  /** A member has run on a wiped disk, so Raft guarantees nothing any more. */
  readonly hasLostDisk?: true;
  /** The run began from a state in a file, which Raft may never have reached. */
  readonly isUnverified?: true;
  /** Members that were removed and have stopped. Events can still name them. */
  readonly former?: readonly { readonly id: MemberId; readonly name: string }[];
  /** Live members with a worker that has reported no progress for several seconds. The clock stands until it does. */
  readonly hanging?: readonly MemberId[];
  /** Name of the next member; null when no name is left. */
  readonly nextName?: string | null;
  /** The newest events, oldest first, at most 500. */
  readonly events: readonly ClusterEvent[];
  /**
   * What the members read from disk when the page was reopened; null for a cluster that began in this tab.
   */
  readonly returned: { readonly entryCount: number; readonly memberCount: number } | null;
  /** Set for a cluster that runs elsewhere: its leader may be one that does not answer. */
  readonly reported?: {
    readonly hasLeader: boolean;
    /** When the members, their links or their leader were last seen to change. */
    readonly changedAtMs?: number;
    /** The kinds of commands that it takes. Without any, its links are unknown and it can only be watched. */
    readonly actions?: readonly string[];
    /** A translated sentence and its detail, where the members report too little for the usual headline. */
    readonly headline?: readonly string[];
    readonly quorum?: ReportedQuorum;
    /** The members that have clients. */
    readonly clients?: ReadonlyMap<MemberId, ClientRows>;
    /** A translated sentence and its detail, while clients are harmed. They go before the cluster's state. */
    readonly harm?: readonly string[];
    /** The cluster by replies that held at one moment. The usual headline describes this one. */
    readonly agreed?: ClusterFrame;
  };
  /** Set for a rebuilt moment of the past; undefined for the present. */
  readonly past?: ReplayNote;
  /** For a replayable run: the number of its newest event, and the hash of everything until then. */
  readonly run?: { readonly eventNumber: number; readonly hash: string };
  /** How often the invariants were checked; undefined when the page must check them itself. */
  readonly checkCount?: number;
  /** An invariant broke here, and the run ends. */
  readonly violation?: RunViolation | null;
}

export interface ReplayNote {
  readonly atMs: number;
  /** Whether every step of the replay had the same outputs as the original. */
  readonly agrees: boolean;
}
