// The protocol between a page and a member's worker. Control calls use Comlink, and return nothing. Everything
// that the page learns comes back in order on one port: events, responses, views and the worker's end.

import type { MemberId } from "#core/base/ids.ts";
import type { ClientRequest, ClientResponse, WatchCreate } from "#core/member/io.ts";
import type { RecordedStart } from "#core/member/journal/member_journal.ts";
import type { JournalStep } from "#core/member/journal/member_recorder.ts";
import type { TraceEvent } from "#core/member/trace.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { DiskFault, Flight } from "#core/cluster/frame/frame.ts";
import type { ViewChange } from "./view_change.ts";
import type { NetworkState } from "./link_state.ts";
import type { ClockNotice } from "../virtual_clock.ts";
import type { Reason } from "#core/base/reason.ts";
import type { LiveStart } from "#core/cluster/recording/live_options.ts";

export interface MemberStart extends LiveStart {
  /** Different for each cluster that this browser ever had. */
  readonly incarnation: string;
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
  /** From now on, the member ticks in step with all others that were told this. */
  alignTicks(): void;
  /** Stops the member's clock. Frames, finished writes and requests wait. (SIGSTOP) */
  pause(): void;
  resume(): void;
  /** Reports all events until `atMs`. Later ones get no earlier time, even if the worker's clock lags. */
  reportUntil(atMs: number): void;
  /** Answers with "drained", once the member has done and reported all that is due. */
  drain(): void;
  /** Stops the member between two steps, without finishing any work. "stopped" is then the last report. */
  stop(how: "crash" | "removed"): void;
  /** `askId` is the page's own number for the request. */
  request(askId: number, request: ClientRequest): void;
  /** Opens a stream with one watch. */
  watch(askId: number, create: WatchCreate): void;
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
  | { readonly kind: "toldAll" }
  | { readonly kind: "ended" };

export interface Reply {
  readonly askId: number;
  /** The member's number for the request, as in its events. */
  readonly requestId: number;
  readonly response: ClientResponse;
  /** False while a watch goes on. */
  readonly last: boolean;
}

export interface TimedEvent extends Pick<ClusterEvent, "deliveries"> {
  readonly atMs: number;
  readonly event: TraceEvent;
}

/** By `startKey`: how many batches of another member the page must handle before this report. */
export type Causes = Readonly<Record<string, number>>;

/** Names one start of a member. */
export function startKey(member: MemberId, startId: number): string {
  return `${member}/${startId}`;
}

export type MemberReport = ReportContent & { readonly causes?: Causes };

/** The member has finished all its ticks and writes before this time. It paces the clock, and is not drawn. */
export interface ProgressReport {
  readonly kind: "progress";
  readonly dueMs: number;
}

type ReportContent =
  /** Another worker holds this member's lock. This one waits for it. */
  | { readonly kind: "elsewhere" }
  | { readonly kind: "refused"; readonly why: Reason }
  /** `nextMs` is the time of the member's next timer. */
  | { readonly kind: "drained"; readonly nextMs: number }
  /** `why` is null after a crash. */
  | { readonly kind: "stopped"; readonly why: Reason | null }
  /** Sent before any effect of these events can be seen. No later event has a time before `untilMs`. */
  | {
    readonly kind: "events";
    readonly events: readonly TimedEvent[];
    readonly replies: readonly Reply[];
    /** Only in the last of these reports: the requests that get no reply any more. */
    readonly unanswered?: readonly Pick<Reply, "askId" | "requestId">[];
    readonly untilMs: number;
  }
  /**
   * What the page draws. One precedes every message that the member sends. The page confirms each batch, and
   * gets no others than those until then.
   */
  | {
    readonly kind: "batch";
    readonly view: ViewChange;
    readonly viewAtMs: number;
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
