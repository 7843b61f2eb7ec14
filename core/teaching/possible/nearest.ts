// Finds a few edits that make an impossible set of logs (a picture) possible, by beam search.

import { type ByKind, byKind } from "../../base/by_kind.ts";
import type { LogIndex, Term } from "../../base/ids.ts";
import { type Cell, contradictionIn } from "./contradictions.ts";
import { ENTRIES_MAX, HOLE, type Picture, type Terms } from "./picture.ts";
import { checkPicture, type ReachabilityVerdict, type Reason } from "./verdict.ts";

/** One edit. Removing an entry also removes all later ones, and new entries go at the end. */
export type Change =
  | {
    readonly member: number;
    readonly index: LogIndex;
    /** Null: the log ends before this entry. */
    readonly term: Term | null;
  }
  /** Removes the member's leader mark. */
  | { readonly member: number; readonly follows: true };

export interface NearPicture {
  readonly picture: Picture;
  readonly changes: readonly Change[];
  readonly verdict: Extract<ReachabilityVerdict, { kind: "possible" }>;
}

/** Enough to empty every log, which is always possible. */
const CHANGES_MAX = 7;
/** The beam width: how many pictures are kept at each number of edits. */
const BEAM_WIDTH = 8;

interface Attempt {
  readonly picture: Picture;
  readonly changes: readonly Change[];
  /** The cells that make it impossible. */
  readonly about: readonly Cell[];
  /** How far from possible it looks. */
  readonly conflicts: number;
}

/** Null when `shouldContinue` ended the search first. */
export function nearestPossible(
  picture: Picture,
  because: Reason,
  shouldContinue: () => boolean,
): NearPicture | null {
  let kept: readonly Attempt[] = [{ picture, changes: [], about: byKind(CELLS, because), conflicts: 0 }];
  const seen = new Set([keyOf(picture)]);
  for (let count = 1; count <= CHANGES_MAX; count++) {
    const next: Attempt[] = [];
    for (const attempt of kept) {
      for (const change of changesOf(attempt)) {
        if (!shouldContinue()) return null;
        const changed = withChange(attempt.picture, change);
        const key = keyOf(changed);
        if (seen.has(key)) continue;
        seen.add(key);
        const changes = [...attempt.changes, change];
        const verdict = checkPicture(changed, shouldContinue);
        if (verdict.kind === "possible") return { picture: changed, changes, verdict };
        if (verdict.kind === "undecided") continue;
        const about = byKind(CELLS, verdict.because);
        next.push({ picture: changed, changes, about, conflicts: conflictsIn(changed, verdict.because) });
      }
    }
    kept = next.sort((a, b) => a.conflicts - b.conflicts).slice(0, BEAM_WIDTH);
  }
  return null;
}

/** Lists candidate edits, starting with small term changes at the conflicting cells. */
function changesOf({ picture: { logs, leads, hidden }, about }: Attempt): readonly Change[] {
  const terms = [...new Set(logs.flat())].filter((term) => term !== HOLE).sort((a, b) => a - b);
  // Removing a leader mark is tried first if no cell conflicts, and last otherwise.
  const changes: { readonly change: Change; readonly cost: number }[] = leads.map((member) => ({
    change: { member, follows: true },
    cost: about.length === 0 ? 0 : 10_000,
  }));
  for (const [member, log] of logs.entries()) {
    if (hidden?.includes(member)) continue;
    const add = (index: LogIndex, term: Term | null, size: number): void => {
      const isAbout = about.some((cell) => cell.member === member && cell.index === index);
      changes.push({ change: { member, index, term }, cost: size + (isAbout ? 0 : 1_000) });
    };
    for (const [at, now] of log.entries()) {
      for (const term of terms) {
        if (term !== now) add(at + 1, term, Math.abs(term - (now || (log[at - 1] ?? 0))));
      }
      add(at + 1, null, terms.length + log.length - at);
    }
    if (log.length < ENTRIES_MAX) { for (const term of terms) add(log.length + 1, term, terms.length); }
  }
  return changes.sort((a, b) => a.cost - b.cost).map(({ change }) => change);
}

function withChange(picture: Picture, change: Change): Picture {
  if ("follows" in change) {
    return {
      ...picture,
      leads: picture.leads.filter((leader) => leader !== change.member),
    };
  }
  const { member, index, term } = change;
  const changed = (log: Terms): Terms =>
    term === null ? log.slice(0, index - 1) : log.toSpliced(index - 1, 1, term);
  return { ...picture, logs: picture.logs.map((log, other) => other === member ? changed(log) : log) };
}

/**
 * Scores a picture: conflicting pairs of logs weigh most, then members that would have denied a leader their
 * vote.
 */
function conflictsIn({ logs }: Picture, because: Reason): number {
  let pairCount = 0;
  for (let a = 0; a < logs.length; a++) {
    for (let b = a; b < logs.length; b++) {
      if (contradictionIn({ logs: [logs[a]!, logs[b]!], leads: [], stopped: [] }) !== null) pairCount += 1;
    }
  }
  return 10 * pairCount + (because.kind === "electionRestriction" ? because.newer.length : 0);
}

/** The cells involved in each kind of impossibility. */
const CELLS: ByKind<Reason, [], readonly Cell[]> = {
  hole: ({ at }) => [at],
  termFalls: ({ at, before }) => [at, before],
  logMatching: ({ differ, same }) => [...differ, ...same],
  electionSafety: ({ begin }) => begin,
  electionRestriction: ({ first, newer }) => [first, ...newer],
  cannotLead: () => [],
};

function keyOf({ logs, leads }: Picture): string {
  return `${logs.map((log) => log.join(" ")).join("/")} ${leads.join()}`;
}
