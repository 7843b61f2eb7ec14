// Compares the members' logs: what is committed, and where they conflict. Members report only their newest
// entries, so a comparison can stay open. It then says so, and never assumes that unknown entries are equal.

import type { LogIndex, MemberId } from "../../base/ids.ts";
import type { LogCell } from "../../member/view/view.ts";
import type { ClusterFrame } from "./frame.ts";
import { cellAt, cellsIn, type ReportedLog, reportedLogOf } from "./reported_log.ts";

export interface LogComparison {
  readonly logs: readonly ReportedLog[];
  /** The highest first. There are several only if members have committed different entries. */
  readonly commits: readonly Commit[];
  /** One for each log that differs, or may differ, from a more up-to-date log. */
  readonly conflicts: readonly Conflict[];
  readonly firstConflict: Conflict | null;
}

/** A member's commit index. Counting copies would not do: a majority can hold an uncommitted entry. (§5.4.2) */
export interface Commit {
  readonly index: LogIndex;
  readonly member: MemberId;
  /** The members whose logs agree with that member's up to the index, as far as they reach. */
  readonly agreeing: readonly MemberId[];
}

export interface Conflict {
  readonly member: MemberId;
  readonly index: LogIndex;
  /**
   * "from": the logs agree before the index, and differ there. "atOrBefore": they differ there, and perhaps
   * earlier. "possible": the members report too little to compare the entries up to the index.
   */
  readonly kind: "from" | "atOrBefore" | "possible";
}

/** Where two logs part. */
interface Difference extends Omit<Conflict, "member"> {
  /** They are known to agree up to here. */
  readonly agreedIndex: LogIndex;
}

type Compare = (a: ReportedLog, b: ReportedLog) => Difference | null;

export function compareLogs(frame: ClusterFrame): LogComparison {
  const logs = frame.members.flatMap((member) => reportedLogOf(member) ?? []);
  const isSafe = !frame.forced && !frame.hasLostDisk && !frame.plan.broken && !frame.plan.learner;
  const compare: Compare = (a, b) => differenceOf(a, b, isSafe);
  const ranked = logs.toSorted((a, b) => b.newestTerm - a.newestTerm || b.lastIndex - a.lastIndex);
  const conflicts = conflictsAmong(ranked, compare);
  return { logs, commits: commitsAmong(ranked, compare), conflicts, firstConflict: firstOf(conflicts) };
}

/** @param isSafe whether Raft's guarantees hold, so that they can stand in for entries that are not reported. */
function differenceOf(a: ReportedLog, b: ReportedLog, isSafe: boolean): Difference | null {
  const [shorter, longer] = a.lastIndex <= b.lastIndex ? [a, b] : [b, a];
  const last = shorter.lastIndex;
  // Entries that both have committed are equal. (State Machine Safety)
  const bothCommitted = isSafe ? Math.min(a.commit, b.commit) : 0;
  // One equal entry makes all earlier ones equal. (Log Matching)
  let equalIndex = 0;
  for (const cell of cellsIn(shorter, { first: 1, last })) {
    const { index } = cell, other = cellAt(longer, index);
    if (other === undefined) continue;
    if (!differ(cell, other, isSafe)) {
      equalIndex = index;
      continue;
    }
    const agreedIndex = Math.max(equalIndex, Math.min(bothCommitted, index - 1));
    return { kind: agreedIndex === index - 1 ? "from" : "atOrBefore", index, agreedIndex };
  }
  if (last <= Math.max(equalIndex, bothCommitted)) return null;

  // The shorter log ends before the reported part of the longer one begins.
  const open: Difference = {
    kind: "possible",
    index: last,
    agreedIndex: Math.max(equalIndex, bothCommitted),
  };
  const lastTerm = shorter.cells.at(-1)?.term;
  const laterTerm = longer.cells[0]?.term;
  if (lastTerm === undefined || laterTerm === undefined) return open;
  // Terms never decrease along a log.
  if (lastTerm > laterTerm) return { ...open, kind: "atOrBefore" };
  // Up to these two entries, both logs are copies of one leader's log.
  return isSafe && lastTerm === laterTerm ? null : open;
}

function differ(a: LogCell, b: LogCell, isSafe: boolean): boolean {
  if (a.term !== b.term || a.kind !== b.kind) return true;
  // Without the guarantees, a term can have two leaders. Labels of membership changes vary between members.
  const hasCommands = a.kind === "normal" && a.label !== "" && b.label !== "";
  return !isSafe && hasCommands && a.label !== b.label;
}

/** Of two logs that differ, the less up-to-date one has the conflict. */
function conflictsAmong(ranked: readonly ReportedLog[], compare: Compare): (Conflict & Difference)[] {
  const accepted: ReportedLog[] = [];
  const conflicts: (Conflict & Difference)[] = [];
  for (const log of ranked) {
    const isPrefix = accepted.some((other) =>
      other.lastIndex >= log.lastIndex && compare(log, other) === null
    );
    const differences = isPrefix ? [] : accepted.flatMap((other) => compare(log, other) ?? []);
    if (differences.length === 0) {
      accepted.push(log);
      continue;
    }
    // The accepted logs agree with each other, so any of them that gives the exact index is right.
    const exact = differences.find(({ kind }) => kind === "from");
    conflicts.push({ ...exact ?? firstOf(differences)!, member: log.id });
  }
  return conflicts;
}

/** The earliest certain difference. It is exact only if no open comparison could hide an earlier one. */
function firstOf<T extends Difference>(differences: readonly T[]): T | null {
  const byIndex = differences.toSorted((a, b) => a.index - b.index);
  const certain = byIndex.find(({ kind }) => kind !== "possible");
  if (byIndex.length === 0) return null;
  const agreedIndex = Math.min(...differences.map((one) => one.agreedIndex));
  if (certain === undefined) return { ...byIndex.at(-1)!, agreedIndex };
  return { ...certain, agreedIndex, kind: agreedIndex === certain.index - 1 ? "from" : "atOrBefore" };
}

function commitsAmong(logs: readonly ReportedLog[], compare: Compare): Commit[] {
  const [source] = logs.toSorted((a, b) => b.commit - a.commit);
  if (source === undefined || source.commit === 0) return [];
  const agreeing: MemberId[] = [];
  const rivals: ReportedLog[] = [];
  for (const log of logs) {
    const difference = compare(source, log);
    if (log === source || difference === null || difference.agreedIndex >= source.commit) {
      agreeing.push(log.id);
    } else if (difference.kind !== "possible" && difference.index <= log.commit) rivals.push(log);
  }
  return [{ index: source.commit, member: source.id, agreeing }, ...commitsAmong(rivals, compare)];
}
