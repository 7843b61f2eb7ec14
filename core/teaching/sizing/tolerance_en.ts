// The words of the fault tolerance table, for the page and the terminal. tolerance_zh.ts has the same shape.

import { listed } from "../../base/language.ts";
import type { ForcedRestart } from "./tolerance_table.ts";

const COUNTS = ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
const counted = (count: number, noun: string) => `${COUNTS[count]} ${noun}${count === 1 ? "" : "s"}`;

export interface VoterChange {
  readonly moved: number;
  readonly added: number;
  readonly removed: number;
  /** The existing sites that lose voters, and those that gain some. */
  readonly sources: readonly string[];
  readonly targets: readonly string[];
  readonly newSites: number;
}

export const TOLERANCE_EN = {
  members: "Members",
  quorum: "Quorum",
  tolerated: "Failures tolerated",
  quorumOf: (quorum: number, voters: number) => `${quorum} of ${voters}`,
  quorumNote: "A write needs a quorum: more than half of all voters. Failed voters still count in the total.",
  roundTrips: "Round trips",
  local: "same site",
  loss: "If you lose",
  losses: {
    "none": "Nothing",
    "member": "Any one member",
    "two-members": "Any two members",
    "site": (name: string) => `Site ${name}`,
    "link": (a: string, b: string) => `The link ${a}–${b}`,
    "site+member": (name: string) => `Site ${name} and any member`,
  },
  writes: "Writes",
  continue: "continue",
  stop: "stop",
  latency: "Latency (ms)",
  leaderIn: "by leader site",
  latencyFrom: (site: string) => `Latency (ms), leader in ${site}`,
  moreTolerated: "Further failures tolerated",
  forcedRestart: "If you force a new cluster",
  risks: {
    "can-lose": "risks data loss",
    "copy-survives": "a copy survives*",
    "one-side": "one side only*",
    "backup-only": "backup only",
  } satisfies Record<ForcedRestart, string>,

  /** A term, and the rest of its explanation. */
  notes: {
    latency: [
      "Latency",
      " is the network time to commit a write. A range gives the best and worst case. A dash means that the " +
      "site is down or cannot reach a quorum.",
    ],
    writes: [
      "Writes continue",
      " as long as a quorum is left. Losing the leader causes a pause of 1 to 2 s for an election. " +
      "Clients must use a member that can reach the leader.",
    ],
    forced: [
      "Forcing a new cluster",
      " (--force-new-cluster) turns one survivor into a single-member cluster. Wipe the other members " +
      "before you restart them, so that they cannot revive the old cluster.",
    ],
    canLose: [
      "Risks data loss:",
      " a majority has failed, so some committed writes may be missing from every survivor. " +
      "To keep those writes, repair the failed members instead of forcing a new cluster.",
    ],
    newest: [
      "* Force only the survivor with the most up-to-date log.",
      " Even then etcd drops entries beyond its commit index, so it can lose the last acknowledged writes.",
    ],
  } satisfies Record<string, [string, string]>,

  verdict: {
    noTolerance: (voters: number): string =>
      voters === 1 ? "Stops if its only voter fails." : "Stops if either voter fails.",
    stopsWithEither: (names: readonly string[]) => `Stops if either site ${names.join(" or site ")} fails.`,
    oneSite: (members: number) =>
      `Survives losing any ${counted(members, "member")}, but not the whole site.`,
    notSite: (members: number, name: string) =>
      `Survives losing any ${counted(members, "member")}, but not site ${name}.`,
    anySite: (members: number, besides: number) =>
      `Survives losing any ${counted(members, "member")}, or any one site${
        besides > 0 ? ` plus ${counted(besides, "member")}` : ""
      }.`,
  },
  detail: {
    learner: (name: string) => `A learner in ${name} does not vote and cannot take over.`,
    commitsAlone: (name: string) => `Site ${name} holds a majority, so recent writes may exist only there.`,
    storedInBoth: "In return, every acknowledged write is stored in both sites.",
    even: (voters: number) => `${voters} voters tolerate no more failures than ${voters - 1}.`,
    slower: (names: readonly string[], ms: number) =>
      `If site ${listed(names, "or")} fails, writes take at least ${ms} ms.`,
    quorum: (quorum: number, voters: number) =>
      voters === 1
        ? "A write is acknowledged as soon as one disk has it."
        : `Every write needs ${quorum} of the ${voters} voters.`,
  },
  better: {
    nearest: "Suggested placement: ",
    enough: "To also survive losing a site and one more member, use ",
    none: "It survives every loss in this table.",
    period: ". ",
    promote: (count: number, names: readonly string[]) =>
      `Promote ${counted(count, "learner")} in ${listed(names, "and")}.`,
    change: ({ moved, added, removed, sources, targets, newSites }: VoterChange) => {
      const fresh = newSites === 0 ? [] : [newSites === 1 ? "a new site" : counted(newSites, "new site")];
      const [from, to] = [listed(sources, "and"), listed([...targets, ...fresh], "and")];
      if (moved === 0) {
        return added > 0
          ? `Add ${counted(added, "voter")} in ${to}.`
          : `Remove ${counted(removed, "voter")} from ${from}.`;
      }
      const rest = added > 0
        ? `, and add ${COUNTS[added]}`
        : removed > 0
        ? `, and remove ${COUNTS[removed]}`
        : "";
      return `Move ${counted(moved, "voter")} from ${from} to ${to}${rest}.`;
    },
  },
};

export type ToleranceStrings = typeof TOLERANCE_EN;
