// The log matrix: the indexes that are shown, and the content of each column. Rows are members in their fixed
// order, columns are shared indexes. The newest entries and one empty column are shown unless the reader
// scrolls back.

import type { LogIndex, MemberId, Term } from "#core/base/ids.ts";
import type { EntrySafety, LogCell, MemberView } from "#core/member/view/view.ts";

export interface LogWindow {
  readonly first: LogIndex;
  readonly last: LogIndex;
}

/**
 * The range in which a reader can scroll: from the oldest entry that any member still shows to the newest,
 * and an empty column after it.
 */
export interface LogReach {
  readonly oldest: LogIndex;
  readonly newest: LogIndex;
}

/** A window that may begin between two columns. */
export interface ScrolledWindow extends LogWindow {
  /** The part of the first column that is out of sight, as a fraction of a column. */
  readonly shift: number;
  /** Number of columns between the oldest entry and the left edge, and the largest possible number. */
  readonly back: { readonly at: number; readonly max: number };
}

/**
 * The window of `columnCount` columns with its left edge at `anchor`, an index with a fraction. Null follows
 * the newest entry. With an anchor the window does not move while the log grows.
 */
export function scrolledWindow(reach: LogReach, columnCount: number, anchor: number | null): ScrolledWindow {
  const max = Math.max(reach.newest + 1 - columnCount + 1 - reach.oldest, 0);
  const at = anchor === null ? max : Math.min(Math.max(anchor - reach.oldest, 0), max);
  const first = reach.oldest + Math.floor(at);
  const shift = at - Math.floor(at);
  return { first, last: first + columnCount - (shift === 0 ? 1 : 0), shift, back: { at, max } };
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

/** The first index at which two of these logs have different entries; null when they agree. */
export function firstConflict(logs: readonly (readonly LogCell[])[]): LogIndex | null {
  const conflicts = [...Map.groupBy(logs.flat(), ({ index }) => index)]
    .filter(([, cells]) =>
      cells.some(({ term, label }) => term !== cells[0]!.term || label !== cells[0]!.label)
    );
  return conflicts.length === 0 ? null : Math.min(...conflicts.map(([index]) => index));
}

export type Slot =
  | { readonly index: LogIndex; readonly kind: "entry"; readonly cell: LogCell }
  /** Folded into this member's snapshot. */
  | { readonly index: LogIndex; readonly kind: "snapshot" }
  | { readonly index: LogIndex; readonly kind: "empty" };

/** One member's row of the window. */
export function rowSlots(view: MemberView | null, window: LogWindow): Slot[] {
  const slots: Slot[] = [];
  const oldest = view?.log[0]?.index ?? 0;
  for (let index = window.first; index <= window.last; index++) {
    const cell = view === null ? undefined : view.log[index - oldest];
    if (cell !== undefined) slots.push({ index, kind: "entry", cell });
    else if (view !== null && index <= view.snapshotIndex) slots.push({ index, kind: "snapshot" });
    else slots.push({ index, kind: "empty" });
  }
  return slots;
}

/**
 * The view that a stopped member's disk gives: entries that were only in memory are gone, nothing is applied,
 * and the commit index is the last one that was saved.
 */
export function onDiskOnly(view: MemberView): MemberView {
  const log = view.log
    .filter((cell) => cell.safety !== "memory")
    .map((cell) => ({ ...cell, safety: diskSafety(cell.safety) }));
  return { ...view, log, lastIndex: view.durableIndex };
}

function diskSafety(safety: EntrySafety): EntrySafety {
  return safety === "applied" ? "committed" : safety;
}

/**
 * Assigns slots to `placeCount` positions like a ring buffer. A slot that scrolls in reuses the position of
 * the one that scrolled out, so that the others are not redrawn.
 */
export function assignRingPositions<T extends { readonly index: LogIndex }>(
  slots: readonly T[],
  placeCount: number,
): (T & { readonly place: number })[] {
  return slots.map((slot) => ({ ...slot, place: slot.index % placeCount })).sort((a, b) => a.place - b.place);
}

/**
 * Columns are drawn relative to an index near them: at a large distance from 0 the fractions of a pixel would
 * be lost.
 */
const ORIGIN_STEP = 256;

/**
 * The index of the column that is drawn at 0. It changes seldom, so that columns need not be drawn again when
 * the log grows.
 */
export function columnOrigin({ first }: LogWindow): LogIndex {
  return first - (first % ORIGIN_STEP);
}

export interface ColumnHead {
  readonly index: LogIndex;
  /** Number of disks that hold the most common entry at this index; null where no member has one. */
  readonly diskCount: number | null;
  /** Whether the disks of voters among them form a quorum. Learners' disks do not count. */
  readonly quorum: boolean;
}

/**
 * For each column, the number of disks that hold its entry. Two terms at one index are two entries: the more
 * common one is counted.
 * @param isVoter in the order of `views`; when left out, all are voters.
 */
export function columnHeads(
  views: readonly (MemberView | null)[],
  window: LogWindow,
  quorum: number,
  isVoter: readonly boolean[] = views.map(() => true),
): ColumnHead[] {
  const heads: ColumnHead[] = [];
  for (let index = window.first; index <= window.last; index++) {
    const disksOfTerm = new Map<Term, DiskCount>();
    const folded: DiskCount = { all: 0, voters: 0 };
    let held = false;
    views.forEach((view, place) => {
      if (view === null) return;
      const cell = view.log[index - (view.log[0]?.index ?? 0)];
      if (cell === undefined) {
        if (index <= view.snapshotIndex) add(folded, isVoter[place]!);
        return;
      }
      held = true;
      if (cell.safety === "memory") return;
      const disks = disksOfTerm.get(cell.term) ?? { all: 0, voters: 0 };
      disksOfTerm.set(cell.term, add(disks, isVoter[place]!));
    });
    const commonest = [...disksOfTerm.values()].reduce((a, b) => (b.all > a.all ? b : a), {
      all: 0,
      voters: 0,
    });
    heads.push({
      index,
      diskCount: held || folded.all > 0 ? commonest.all + folded.all : null,
      quorum: (held || folded.all > 0) && commonest.voters + folded.voters >= quorum,
    });
  }
  return heads;
}

interface DiskCount {
  all: number;
  voters: number;
}

function add(disks: DiskCount, isVoter: boolean): DiskCount {
  disks.all += 1;
  if (isVoter) disks.voters += 1;
  return disks;
}

/**
 * The leader's marks in a follower's row: the last entry that is known to match, and the next entry to send.
 */
export interface ProgressPlace {
  readonly peer: MemberId;
  /** Null when outside the window. */
  readonly matchColumn: number | null;
  readonly nextColumn: number | null;
}

export function progressPlaces(view: MemberView, window: LogWindow): ProgressPlace[] {
  const column = (index: LogIndex) =>
    index >= window.first && index <= window.last ? index - window.first : null;
  return view.progress
    .filter((progress) => progress.peer !== view.id)
    .map(({ peer, match, next }) => ({ peer, matchColumn: column(match), nextColumn: column(next) }));
}

/** The leader's next index for a follower that lags or differs; null for any other member. */
export function repairIndex(leader: MemberView, own: MemberView): LogIndex | null {
  const progress = leader.progress.find(({ peer }) => peer === own.id);
  // In the state "replicate", a follower is at most one message behind.
  if (progress === undefined || progress.state === "replicate") return null;
  return own.lastIndex < leader.commit || firstConflict([own.log, leader.log]) !== null
    ? progress.next
    : null;
}

/** A label cut to what a cell can hold, with an ellipsis when something is missing. */
export function fitLabel(label: string, unitsMax: number): string {
  const chars = [...label];
  let units = 0;
  let fitting = 0;
  for (const char of chars) {
    if (units + unitsOf(char) > unitsMax) break;
    units += unitsOf(char);
    fitting += 1;
  }
  return fitting === chars.length ? label : chars.slice(0, Math.max(fitting - 1, 1)).join("") + "…";
}

/** Like `fitLabel`, but keeps the last character, which tells the members' names apart: "−in…6". */
export function fitName(label: string, unitsMax: number): string {
  if (fitLabel(label, unitsMax) === label) return label;
  return fitLabel(label, unitsMax - 1) + [...label].at(-1)!;
}

/**
 * Fits a text on one line, or on two that break after a comma, colon or middle dot. The second may be
 * truncated.
 */
export function fitLines(text: string, unitsMax: number): readonly string[] {
  const whole = fitLabel(text, unitsMax);
  const first = /^.*(?:[,:·] |[，：])/u.exec(whole)?.[0];
  return whole === text || first === undefined
    ? [whole]
    : [first, fitLabel(text.slice(first.length), unitsMax)];
}

/** Upper limit for the width of a word along an axis, in pixels. */
export function axisWordWidth(word: string): number {
  return [...word].reduce((units, char) => units + unitsOf(char), 0) * 6.2;
}

/** Approximate width of a word at this font size, in pixels. */
export function wordWidth(word: string, fontSize: number): number {
  return [...word].reduce((units, char) => units + unitsOf(char), 0) * fontSize * 0.52;
}

/** Wide characters count twice. */
function unitsOf(char: string): number {
  return char.codePointAt(0)! > 0x2e7f ? 2 : 1;
}

/**
 * For logs of which some are not reported: an entry that one member has committed is on a quorum of disks at
 * least.
 */
export function withCommitted(heads: readonly ColumnHead[], commit: LogIndex, quorum: number): ColumnHead[] {
  return heads.map((head) =>
    head.index > commit ? head : { ...head, diskCount: Math.max(head.diskCount ?? 0, quorum), quorum: true }
  );
}
