// Decides whether Raft can produce a set of logs (a picture), and returns the steps to it or the rule that it
// breaks.

import type { LogIndex, Term } from "../../base/ids.ts";
import { type Cell, type Contradiction, contradictionIn } from "./contradictions.ts";
import { LogTree } from "./log_tree.ts";
import type { Picture } from "./picture.ts";
import { searchRun } from "./search.ts";
import { type Act, buildStory } from "./story.ts";

export type Reason =
  | Contradiction
  /**
   * The leader that began this term had a log of only `elected` entries. Too many members had newer entries
   * by then to vote for it. (§5.4.1)
   */
  | {
    readonly kind: "electionRestriction";
    readonly term: Term;
    readonly elected: LogIndex;
    /** The first entry of the term. */
    readonly first: Cell;
    /** Entries of earlier terms that were newer. */
    readonly newer: readonly Cell[];
  }
  /** The logs can arise, but not while these members lead. */
  | { readonly kind: "cannotLead"; readonly members: readonly number[] };

export type ReachabilityVerdict =
  /** Oldest term first. Empty when all logs are empty. */
  | { readonly kind: "possible"; readonly acts: readonly Act[] }
  | { readonly kind: "impossible"; readonly because: Reason }
  /** `shouldContinue` ended the search. */
  | { readonly kind: "undecided" };

/** @param shouldContinue asked from time to time; false ends the search. */
export function checkPicture(picture: Picture, shouldContinue: () => boolean): ReachabilityVerdict {
  const contradiction = contradictionIn(picture);
  if (contradiction !== null) return { kind: "impossible", because: contradiction };
  const tree = new LogTree(picture.logs);
  const result = searchRun(picture, tree, shouldContinue);
  switch (result.kind) {
    case "found":
      return { kind: "possible", acts: buildStory(picture, tree, result.reigns) };
    case "ended":
      return { kind: "undecided" };
    case "none": {
      const because = reasonFor(picture, shouldContinue);
      return because === null ? { kind: "undecided" } : { kind: "impossible", because };
    }
  }
}

/**
 * Why no run leads to a picture in which no two entries contradict each other; null when `shouldContinue`
 * ended the search.
 */
function reasonFor(picture: Picture, shouldContinue: () => boolean): Reason | null {
  const { logs, leads } = picture;
  const has = (part: Picture): boolean | null => {
    const { kind } = searchRun(part, new LogTree(part.logs), shouldContinue);
    return kind === "ended" ? null : kind === "found";
  };
  if (leads.length > 0) {
    const isPossibleWithoutLeaders = has({ ...picture, leads: [] });
    if (isPossibleWithoutLeaders === null) return null;
    if (isPossibleWithoutLeaders) {
      const one = leads.find((member) =>
        has({ ...picture, leads: leads.filter((other) => other !== member) })
      );
      return { kind: "cannotLead", members: one === undefined ? leads : [one] };
    }
  }
  const { terms } = new LogTree(logs);
  for (const term of terms) {
    const until = logs.map((log) => log.filter((other) => other <= term));
    const isPossible = has({ ...picture, logs: until, leads: [] });
    if (isPossible === null) return null;
    if (!isPossible || term === terms[terms.length - 1]) return restrictionAt(picture, term);
  }
  return null;
}

function restrictionAt({ logs }: Picture, term: Term): Reason {
  const member = logs.findIndex((log) => log.includes(term));
  const elected = logs[member]!.indexOf(term);
  const lastTerm = logs[member]![elected - 1] ?? 0;
  const newer = logs.flatMap((log, other): readonly Cell[] => {
    const earlier = log.filter((one) => one < term);
    const last = earlier[earlier.length - 1] ?? 0;
    const isNewer = last > lastTerm || (last === lastTerm && earlier.length > elected);
    return isNewer ? [{ member: other, index: earlier.length }] : [];
  });
  return { kind: "electionRestriction", term, elected, first: { member, index: elected + 1 }, newer };
}
