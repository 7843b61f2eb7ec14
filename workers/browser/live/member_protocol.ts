// The protocol between a page and a member's worker. Control calls use Comlink. Reports come back on a port,
// with one message for all events of a few milliseconds.

import type { ClientRequest, ClientResponse, WatchCreate } from "#core/member/io.ts";
import type { RecordedStart } from "#core/member/journal/member_journal.ts";
import type { JournalStep } from "#core/member/journal/member_recorder.ts";
import type { TraceEvent } from "#core/member/trace.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { DiskFault, Flight } from "#core/cluster/frame.ts";
import type { ListedMember } from "#core/cluster/member_list.ts";
import type { ViewChange } from "./view_change.ts";
import type { NetworkState } from "./link_state.ts";
import type { ClockNotice } from "../virtual_clock.ts";
import type { Reason } from "#core/base/reason.ts";

export interface MemberStart {
  readonly member: ListedMember;
  readonly plan: ClusterPlan;
  /** Different for each cluster that this browser ever had. */
  readonly incarnation: string;
  /** Milliseconds since 1970, different for each start of this member. */
  readonly startId: number;
  /** How often this tab has started this member before. */
  readonly startCount: number;
  /** Whether this tab has seen data on the member's disk, so that an empty disk means a deleted one. */
  readonly hadData: boolean;
  readonly clock: ClockNotice;
  readonly links: NetworkState;
  readonly disk: DiskFault;
}

/** The calls from a page to a worker. */
export interface MemberControl {
  /** Called once, before all others. The result is reported on the port. */
  start(start: MemberStart, reports: MessagePort, journal: MessagePort): void;
  setClock(notice: ClockNotice): void;
  setLinks(links: NetworkState): void;
  setDisk(fault: DiskFault): void;
  /** Stops the member's clock. Frames, finished writes and requests wait. (SIGSTOP) */
  pause(): void;
  resume(): void;
  /** Never settles when the member stops first. `askId` is the page's own number for the request. */
  request(askId: number, request: ClientRequest): Promise<ClientResponse>;
  /**
   * Opens a stream with one watch. Each of its responses is one message on `responses`, until the stream
   * ends.
   */
  watch(askId: number, create: WatchCreate, responses: MessagePort): void;
  /** Cancels a request or a watch that the page no longer needs. */
  cancel(askId: number): void;
}

/** What a member's worker reports to the historian, on a new port for each start. */
export type JournalReport =
  | { readonly kind: "began"; readonly life: RecordedStart }
  | {
    readonly kind: "page";
    readonly steps: readonly JournalStep[];
    readonly flights: readonly Flight[];
    readonly lost: readonly string[];
  }
  /** The response to any message from the historian: all steps until now have been reported. */
  | { readonly kind: "toldAll" };

/** A message on a watch's port. */
export interface WatchUpdate {
  readonly response: ClientResponse;
  /** Whether the stream has ended. */
  readonly last: boolean;
}

export interface TimedEvent {
  readonly atMs: number;
  readonly event: TraceEvent;
}

export type MemberReport =
  /** Another worker holds this member's lock. This one waits for it. */
  | { readonly kind: "elsewhere" }
  | { readonly kind: "refused"; readonly why: Reason }
  | { readonly kind: "stopped"; readonly why: Reason }
  | {
    readonly kind: "batch";
    readonly view: ViewChange;
    readonly viewAtMs: number;
    readonly events: readonly TimedEvent[];
    readonly flights: readonly Flight[];
    /** Ids of messages that were lost after they were reported. */
    readonly lost: readonly string[];
    /** Messages that this member has dropped so far. */
    readonly dropped: DroppedCounts;
  };

export interface DroppedCounts {
  /** Messages on its channel that are not from this cluster. */
  readonly strangers: number;
  /** Frames without a valid message. */
  readonly malformed: number;
  /** Frames that arrived when the queue was full. */
  readonly overflow: number;
}
