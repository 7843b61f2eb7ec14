// Chooses the log's columns. Together they always cover every index: what does not fit is folded.
//
//   1–8    9–16   17   18   19–306   307   308
//   setup  fold             fold
//
// The choice is a set of column ends. Each wish adds one or two of them, and is granted if there is room.

import type { LogIndex } from "#core/base/ids.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { LogComparison } from "#core/cluster/frame/log_comparison.ts";
import { leaderOf } from "#core/cluster/frame/reading.ts";
import { cellAt, cellsIn, firstReportedIndex, type ReportedLog } from "#core/cluster/frame/reported_log.ts";

export interface Column {
  readonly first: LogIndex;
  readonly last: LogIndex;
  /** "setup" is a fold of committed entries that only set up the cluster. "free" lies beyond every log. */
  readonly kind: "entry" | "fold" | "setup" | "free";
}

export interface ColumnChoice {
  readonly frame: ClusterFrame;
  readonly comparison: LogComparison;
  readonly count: number;
  /** The entries that the reader has selected or unfolded, or that a step names; the most wanted first. */
  readonly named: readonly LogIndex[];
}

/** Enough for the two marks, and for one named entry between two folds. */
export const COLUMN_COUNT_MIN = 5;

export function chooseColumns(choice: ColumnChoice): Column[] {
  const { comparison: { logs }, count } = choice;
  const [newest, setupEnd] = [newestIndexOf(logs), setupEndOf(logs)];
  const ends = neededEnds(choice);
  for (let index = newest; index > Math.max(setupEnd, newest - count); index--) {
    if (logs.some((log) => cellAt(log, index))) ends.show(index);
  }

  const sorted = ends.sorted();
  const used = sorted.map((last, at): Column => {
    const first = (sorted[at - 1] ?? 0) + 1;
    if (first === last) return { first, last, kind: "entry" };
    return { first, last, kind: last <= setupEnd ? "setup" : "fold" };
  });
  const freeIndexes = Array.from({ length: count - used.length }, (_, at) => newest + 1 + at);
  return [...used, ...freeIndexes.map((index): Column => ({ first: index, last: index, kind: "free" }))];
}

/** The number of columns needed to keep the important entries in view. The others show more recent entries. */
export function neededColumnCount(choice: ColumnChoice): number {
  return neededEnds(choice).sorted().length;
}

function newestIndexOf(logs: readonly ReportedLog[]): LogIndex {
  return Math.max(0, ...logs.map(({ lastIndex }) => lastIndex));
}

/** An uncommitted entry of the setup may be what the run is about. */
function setupEndOf(logs: readonly ReportedLog[]): LogIndex {
  return Math.max(0, ...logs.map(({ setupIndex, commit }) => Math.min(setupIndex, commit)));
}

function neededEnds({ frame, comparison, count, named }: ColumnChoice) {
  const { logs, commits, conflicts, firstConflict } = comparison;
  const [newest, setupEnd] = [newestIndexOf(logs), setupEndOf(logs)];
  const logEnds = logs.filter((log) => !isMessageBehind(log, frame)).map(({ lastIndex }) => lastIndex);
  const parting = firstConflict?.index ?? Math.min(newest, ...logEnds) + 1;

  const ends = new Set<LogIndex>();
  const endAt = (...indexes: LogIndex[]) => {
    const added = indexes.filter((index) => index >= 1 && index <= newest && !ends.has(index));
    if (ends.size + added.length <= count) added.forEach((index) => ends.add(index));
  };
  const show = (index: LogIndex) => endAt(index - 1, index);
  const showUnlessSetup = (index: LogIndex) => index > setupEnd ? show(index) : endAt(index);

  // The marks stand between columns, so these ends come before everything else.
  endAt(newest);
  for (const { index } of commits) endAt(index);
  if (firstConflict) endAt(parting - 1);

  named.forEach(show);
  if (firstConflict) show(parting);
  for (const index of [parting, parting - 1, newest]) showUnlessSetup(index);
  for (const { index } of commits) showUnlessSetup(index);
  for (const index of logEnds) endAt(index);
  for (const { index } of conflicts) show(index);
  logEnds.forEach(showUnlessSetup);
  endAt(setupEnd);
  for (const log of logs) {
    endAt(Math.min(firstReportedIndex(log) - 1, log.snapshotIndex));
  }
  return { show, sorted: () => [...ends].sort((a, b) => a - b) };
}

/** Whether the leader streams entries to this follower, and all that it lacks is on its way. */
function isMessageBehind({ id }: ReportedLog, frame: ClusterFrame): boolean {
  const leader = leaderOf(frame)?.view;
  if (!leader?.progress.some(({ peer, state }) => peer === id && state === "replicate")) return false;
  if (!frame.members.some((member) => member.id === id && member.state === "running")) return false;
  return frame.flights.some(({ kind, to, dropped, summary }) => {
    if (kind !== "append" || to !== id || dropped || typeof summary === "string") return false;
    return summary.index + summary.entryCount === leader.lastIndex;
  });
}

/**
 * The reported entries of a fold, in the order in which they get a column when it is opened. A long fold opens
 * at the end that is nearer to `readIndex`, so pressing the rest of it again turns the page.
 */
export function unfolded(fold: Column, logs: readonly ReportedLog[], readIndex: LogIndex): LogIndex[] {
  const inside = [...new Set(logs.flatMap((log) => cellsIn(log, fold).map(({ index }) => index)))];
  return inside.sort((a, b) => readIndex < fold.first ? a - b : b - a);
}
