// A recording: the inputs of live members and the visitor's actions, in the order in which they happened.
// Links and files hold these types as JSON, so they never change. README.md explains them.

import type { DiskImage } from "#core/base/disk.ts";
import type { Input } from "#core/member/io.ts";
import { CANCELLED, type StopCause } from "#core/member/trace.ts";
import type { ClusterEvent } from "../events.ts";
import type { ListedMember } from "../member_list.ts";
import type { ActionNotes, OperatorEvent } from "../actions/operator_event.ts";
import type { MemberInputs } from "./member_history.ts";
import type { ClusterStatus, MemberStatus } from "./status_log.ts";

/** Limits on the work of a replay. */
export const ENTRY_COUNT_MAX = 200_000;
export const EVENT_COUNT_MAX = 60_000;
export const START_COUNT_MAX = 200;
/** The messages and disk writes of a replay, and the disks that it reads. */
export const REPLAY_BYTES_MAX = 64_000_000;

export interface Recording {
  /** All members that the cluster has had. Null: as the plan has it. Entries name them by their index here. */
  readonly members: readonly (ListedMember | null)[];
  readonly entries: readonly RecordingEntry[];
  /** One for each message, in the order of sending. */
  readonly delays: readonly Delay[];
  readonly endMs: number;
  /** Of the fields above, and of the messages, responses and keys that they lead to. */
  readonly digest: string;
}

/** Milliseconds: `d` for a message that arrives, `-1 - d` for one that is lost, `[d]` for one that arrives twice. */
export type Delay = number | readonly [number];

/** An expected input, by its distance from the first one that is due now or later. */
export type AgendaOffset = number;

/** `afterMs` counts from the entry before. */
export type RecordingEntry =
  /** A step with one expected input, on time or late. */
  | AgendaOffset
  | readonly [input: AgendaOffset, lateMs: number]
  | readonly ["step", afterMs: number, member: number, ...inputs: (AgendaOffset | Input)[]]
  | readonly [
    "start",
    afterMs: number,
    member: number,
    startId: number,
    startCount: number,
    quotaBytes: number,
    disk: StartDisk,
  ]
  /** Null: the member was removed. */
  | readonly ["member", afterMs: number, member: number, status: Partial<MemberStatus> | null]
  | readonly ["links", afterMs: number, links: ClusterStatus["links"]]
  | readonly ["action", afterMs: number, action: NonNullable<OperatorEvent["facts"]>, notes: ActionNotes]
  | readonly ["request", afterMs: number, words: readonly string[], sent: OperatorEvent["sent"] | null]
  | readonly ["stopped", afterMs: number, member: number, why: StopCause]
  /** The client gave up. With "unheard", it did so before a response that is still to come. */
  | readonly ["cancelled" | "unheard", afterMs: number, member: number, requestId: number];

/** The disk as the member left it, the same with its last write finished, or any other. */
export type StartDisk = "kept" | "finished" | DiskImage;

/** What a recording is made from, besides the events. */
export interface LivePast extends MemberInputs {
  readonly roster: readonly ListedMember[];
  readonly statuses: readonly ClusterStatus[];
}

/** Whether a member reports this event again when it is replayed. The others have entries of their own. */
export function isReplayed(event: ClusterEvent["event"]): boolean {
  return event.kind !== "operator" && event.kind !== "stopped" &&
    !(event.kind === "responded" && event.outcome === CANCELLED);
}
