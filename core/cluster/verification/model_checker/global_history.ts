// The part of a model's history that no member has: the leader of each term, and every committed entry. The
// paper's invariants (figure 3) are checked against it.

import type { Term } from "#core/base/ids.ts";
import type { InvariantName } from "../../violation.ts";
import type { MemberSummary } from "./member_summary.ts";

export interface GlobalHistory {
  /** The leader of each term, as a member's index; null where there was none. */
  readonly leaders: readonly (number | null)[];
  /** From index 1 on: the entry, and the lowest term in which a member had it committed. */
  readonly committed: readonly { readonly entry: string; readonly inTerm: Term }[];
}

export const EMPTY_HISTORY: GlobalHistory = { leaders: [], committed: [] };

export interface BrokenInvariant {
  readonly invariant: InvariantName;
  readonly message: string;
}

export function historyText({ leaders, committed }: GlobalHistory): string {
  return `${leaders.join()}|${committed.map(({ entry, inTerm }) => `${entry}@${inTerm}`).join()}`;
}

export function relabelHistory(history: GlobalHistory, renaming: readonly number[]): GlobalHistory {
  return { ...history, leaders: history.leaders.map((place) => place === null ? null : renaming[place]!) };
}

/** The history after a step of the member at `place`, or the invariant that the step broke. */
export function extendHistory(
  history: GlobalHistory,
  place: number,
  now: MemberSummary,
): GlobalHistory | BrokenInvariant {
  let { leaders, committed } = history;
  if (now.leads && (leaders[now.term] ?? null) !== place) {
    const other = leaders[now.term] ?? null;
    if (other !== null) {
      return broken(
        "oneLeaderPerTerm",
        `${memberName(place)} leads term ${now.term}, which ${memberName(other)} has led`,
      );
    }
    leaders = Array.from(
      { length: Math.max(leaders.length, now.term + 1) },
      (_, term) => term === now.term ? place : leaders[term] ?? null,
    );
  }
  for (let index = 1; index <= now.commit; index++) {
    const entry = now.log[index] ?? null;
    const known = committed[index - 1];
    // While a snapshot is being written, the entries that it covers are not known.
    if (entry === null) break;
    if (known === undefined) committed = [...committed, { entry, inTerm: now.term }];
    else if (known.entry !== entry) {
      return broken(
        "committedNeverChanges",
        `${memberName(place)} commits ${entry} at ${index}, where ${known.entry} was committed`,
      );
    } else if (now.term < known.inTerm) {
      committed = committed.map((one, at) => at === index - 1 ? { entry, inTerm: now.term } : one);
    }
  }
  const applied = now.machine.findIndex((entry, at) => committed[at]?.entry !== entry);
  if (applied >= 0) {
    return broken("statesAgree", `${memberName(place)} applied ${now.machine[applied]} at ${applied + 1}`);
  }
  return leaders === history.leaders && committed === history.committed ? history : { leaders, committed };
}

/** A leader must hold every entry that was committed in earlier terms. */
export function checkLeader(
  { committed }: GlobalHistory,
  place: number,
  { leads, term, log }: MemberSummary,
): BrokenInvariant | null {
  if (!leads) return null;
  const at = committed.findIndex(({ entry, inTerm }, at) => inTerm < term && (log[at + 1] ?? null) !== entry);
  if (at < 0) return null;
  const { entry, inTerm } = committed[at]!;
  return broken(
    "leaderCompleteness",
    `${memberName(place)} leads term ${term} without entry ${at + 1}, ${entry}, committed in term ${inTerm}`,
  );
}

/** Equal index and term mean equal entries, and equal entries before them. */
export function checkLogs(
  places: readonly [number, number],
  a: MemberSummary,
  b: MemberSummary,
): BrokenInvariant | null {
  const last = Math.min(a.log.length, b.log.length) - 1;
  let alike = last;
  while (alike > 0 && !isAlike(a.log[alike], b.log[alike])) alike -= 1;
  for (let index = alike; index > 0; index--) {
    const [ours, theirs] = [a.log[index] ?? null, b.log[index] ?? null];
    if (ours === null || theirs === null || ours === theirs) continue;
    return broken(
      "logMatching",
      `${memberName(places[0])} and ${
        memberName(places[1])
      } agree at ${alike} and not at ${index}: ${ours}, ${theirs}`,
    );
  }
  return null;
}

/** Members are called A, B, C, like the servers in the paper's figures. */
export function memberName(place: number): string {
  return String.fromCharCode(65 + place);
}

/** Two entries at one index with the same term. Entries that a snapshot covers do not count. */
function isAlike(a: string | null | undefined, b: string | null | undefined): boolean {
  return typeof a === "string" && typeof b === "string" && Number.parseInt(a) === Number.parseInt(b);
}

function broken(invariant: InvariantName, message: string): BrokenInvariant {
  return { invariant, message };
}
