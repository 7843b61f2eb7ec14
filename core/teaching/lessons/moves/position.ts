// A position, as in a board game, is the state of a lesson's cluster between two of the reader's moves. It has all
// that decides the outcome of the next move, and all that the lesson's picture draws.

import type { MemberId, Term } from "#core/base/ids.ts";
import type { LogPosition } from "#core/member/raft/log_position.ts";
import type { LogCell } from "#core/member/view/view.ts";

export interface MemberPosition {
  readonly id: MemberId;
  readonly name: string;
  /** Null in a cluster without sites. */
  readonly site: string | null;
  readonly isRunning: boolean;
  readonly isIsolated: boolean;
  readonly isLeader: boolean;
  readonly term: Term;
  /** For a stopped member, the log on its disk. */
  readonly log: readonly LogCell[];
}

export interface Position {
  readonly members: readonly MemberPosition[];
  /** Whether the link between the two sites is cut. */
  readonly isLinkCut: boolean;
}

export function isConnected({ isRunning, isIsolated }: MemberPosition): boolean {
  return isRunning && !isIsolated;
}

export function holds({ log }: MemberPosition, { index, term }: LogPosition): boolean {
  return log.some((cell) => cell.index === index && cell.term === term);
}

/** The newest entry in this member's log that a client wrote. */
export function lastWriteOf({ log }: MemberPosition): LogCell | undefined {
  return log.findLast(({ kind, internal }) => kind === "normal" && internal === undefined);
}

/** The newest entry that a client wrote, in any log. */
export function newestWriteIn({ members }: Position): LogCell | undefined {
  const writes = members.flatMap((member) => lastWriteOf(member) ?? []);
  return writes.toSorted((a, b) => a.index - b.index).at(-1);
}

/** The value of the next write: 2 after x=1. */
export function nextValueIn(position: Position): number {
  const newestLabel = newestWriteIn(position)?.label;
  return Number(newestLabel?.split("=")[1] ?? 0) + 1;
}
