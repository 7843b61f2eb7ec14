// What a member reports of its log: the length, the commit index, and only the newest entries.

import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import { lastBootstrapIndex } from "../../member/view/setup.ts";
import type { LogCell, MemberView } from "../../member/view/view.ts";
import type { HostedMember } from "./frame.ts";

export interface ReportedLog {
  readonly id: MemberId;
  /** The newest entries, oldest first. */
  readonly cells: readonly LogCell[];
  /** Some earlier entries, which a remote member has reported before. */
  readonly kept?: readonly LogCell[] | undefined;
  readonly lastIndex: LogIndex;
  readonly commit: LogIndex;
  /** A snapshot covers the entries up to here. */
  readonly snapshotIndex: LogIndex;
  /** The entries up to here only set up the cluster. 0 if that is unknown. */
  readonly setupIndex: LogIndex;
  /** The term that the member leads, or else that of its last reported entry. */
  readonly newestTerm: Term;
}

/** Null for a member that reports no entries, which does not mean that it has none. */
export function reportedLogOf(member: HostedMember): ReportedLog | null {
  const { id, state, view } = member;
  // A log that has lost its beginning cannot be read, and its last view would show the lost entries.
  if (member.report?.log || member.why?.kind === "startLost") return null;
  if (view === null) {
    const isEmpty = member.wiped || member.why?.kind === "notStarted";
    if (!isEmpty) return null;
    return { id, cells: [], lastIndex: 0, commit: 0, snapshotIndex: 0, setupIndex: 0, newestTerm: 0 };
  }
  const isStopped = state === "stopped" || state === "refused";
  const cells = isStopped ? cellsOnDisk(view) : view.log;
  const lastIndex = isStopped ? view.durableIndex : view.lastIndex;
  const isLeader = !isStopped && view.role === "leader";
  return {
    id,
    cells,
    ...(member.keptEntries?.length && { kept: member.keptEntries }),
    lastIndex,
    commit: Math.min(view.commit, lastIndex),
    snapshotIndex: Math.max(view.snapshotIndex, view.firstIndex - 1),
    setupIndex: view.setupIndex ?? lastBootstrapIndex(cells),
    newestTerm: isLeader ? view.term : cells.at(-1)?.term ?? 0,
  };
}

/** A stopped member has lost the entries that were only in memory, and has applied nothing. */
function cellsOnDisk({ log, durableIndex }: MemberView): readonly LogCell[] {
  const durable = log.filter(({ index }) => index <= durableIndex);
  return durable.map((cell) => cell.safety === "applied" ? { ...cell, safety: "committed" } : cell);
}

export function firstReportedIndex({ cells, lastIndex }: ReportedLog): LogIndex {
  return cells[0]?.index ?? lastIndex + 1;
}

export function cellAt(log: ReportedLog, index: LogIndex): LogCell | undefined {
  return log.cells[index - firstReportedIndex(log)] ?? log.kept?.find((cell) => cell.index === index);
}

/** The known entries from `first` to `last`, oldest first. */
export function cellsIn(
  { kept = [], cells }: ReportedLog,
  { first, last }: { readonly first: LogIndex; readonly last: LogIndex },
): readonly LogCell[] {
  return [...kept, ...cells].filter(({ index }) => first <= index && index <= last);
}
