// What a member reports of its log: the length, the commit index, and only the newest entries.

import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import type { LogCell, MemberView } from "../../member/view/view.ts";
import type { HostedMember } from "./frame.ts";

export interface ReportedLog {
  readonly id: MemberId;
  /** The newest entries, oldest first. */
  readonly cells: readonly LogCell[];
  readonly lastIndex: LogIndex;
  readonly commit: LogIndex;
  /** A snapshot covers the entries up to here. */
  readonly snapshotIndex: LogIndex;
  /** The term that the member leads, or else that of its last reported entry. */
  readonly newestTerm: Term;
}

/** Null for a member that reports no entries, which does not mean that it has none. */
export function reportedLogOf(member: HostedMember): ReportedLog | null {
  const { id, state, view } = member;
  if (member.report?.log) return null;
  if (view === null) {
    const isEmpty = member.wiped || member.why?.kind === "notStarted";
    return isEmpty ? { id, cells: [], lastIndex: 0, commit: 0, snapshotIndex: 0, newestTerm: 0 } : null;
  }
  const isStopped = state === "stopped" || state === "refused";
  const cells = isStopped ? cellsOnDisk(view) : view.log;
  const lastIndex = isStopped ? view.durableIndex : view.lastIndex;
  const isLeader = !isStopped && view.role === "leader";
  return {
    id,
    cells,
    lastIndex,
    commit: Math.min(view.commit, lastIndex),
    snapshotIndex: Math.max(view.snapshotIndex, view.firstIndex - 1),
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
  return log.cells[index - firstReportedIndex(log)];
}

/**
 * Returns the index of the last bootstrap entry (initial members, first no-op, published addresses, cluster
 * version), or 0 if the log does not start at index 1.
 */
export function lastBootstrapIndex(log: readonly LogCell[]): LogIndex {
  if (log[0]?.index !== 1) return 0;
  let emptyCount = 0;
  // A slow start can take several elections before the version is agreed.
  const versionAt = log.findIndex(({ internal }) => internal?.kind === "clusterVersion");
  const end = log.findIndex(({ kind, internal }, at) => {
    if (internal?.kind === "noOp") return ++emptyCount > 1 && at > versionAt;
    // A membership change after the first election is not part of the bootstrap.
    if (kind !== "normal") return emptyCount > 0;
    return internal === undefined;
  });
  return end < 0 ? log.at(-1)!.index : end;
}
