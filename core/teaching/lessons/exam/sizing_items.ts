// The exam's questions on cluster sizing. Each has four options, and the fault tolerance table's formulas
// give the answer.

import type { Prng } from "#core/base/prng.ts";
import { placedMembers, type Placement, placementOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { shuffled } from "../../possible/exam.ts";
import {
  commitLatencyMs,
  furtherFailuresTolerated,
  outagesOf,
  quorumOf,
  writesContinue,
} from "../../sizing/losses.ts";

export type SizingQuestion =
  /** How many more voters may fail, when some are switched off and not removed? */
  | {
    readonly topic: "spare";
    readonly placement: Placement;
    readonly offCount: number;
    readonly quorum: number;
  }
  /** Which placement survives the loss of any one site? */
  | { readonly topic: "placement" }
  /** How long does a write wait with the leader in site A? `lostSite` is an index. */
  | {
    readonly topic: "wait";
    readonly placement: Placement;
    readonly lostSite: number;
    readonly quorum: number;
  };

export interface SizingItem {
  readonly kind: "sizing";
  readonly lesson: "20-two-sites" | "21-tie-breaker" | "22-moving-members";
  readonly asked: SizingQuestion;
  readonly options: readonly string[];
  readonly answer: string;
}

/** The option for a write that never commits. */
export const NEVER = "never";

const PLACEMENTS = [
  [1, 1, 1],
  [2, 2, 1],
  [3, 2, 2],
  [2, 2, 2],
  [3, 3, 1],
  [2, 2],
  [3, 2],
  [4, 3],
  [2, 1, 1],
  [3, 1, 1],
  [3, 2, 1],
  [4, 2, 1],
].map((sites) => placementOf(sites));

export function sizingItems(prng: Prng): readonly SizingItem[] {
  return [spareItem(prng), placementItem(prng), waitItem(prng)];
}

function spareItem(prng: Prng): SizingItem {
  const placement = placementOf([{ voters: prng.between(4, 8), learners: 1 }]);
  const offCount = prng.between(1, furtherFailuresTolerated(placement, { down: [], cut: null })!);
  const down = placedMembers(placement).map((_, index) => index).slice(0, offCount);
  return {
    kind: "sizing",
    lesson: "22-moving-members",
    asked: { topic: "spare", placement, offCount, quorum: quorumOf(placement) },
    options: ["0", "1", "2", "3"],
    answer: String(furtherFailuresTolerated(placement, { down, cut: null })),
  };
}

function placementItem(prng: Prng): SizingItem {
  const survives = (placement: Placement) =>
    placement.sites.every((_, site) =>
      writesContinue(placement, outagesOf(placement, { kind: "site", site })[0]!)
    );
  const drawn = shuffled(PLACEMENTS, prng);
  const right = drawn.find(survives)!;
  const options = shuffled([right, ...drawn.filter((one) => !survives(one)).slice(0, 3)], prng);
  return {
    kind: "sizing",
    lesson: "20-two-sites",
    asked: { topic: "placement" },
    options: options.map((one) => printPlacement(one)),
    answer: printPlacement(right),
  };
}

function waitItem(prng: Prng): SizingItem {
  const [nearMs, farMs] = [prng.between(2, 5), 10 * prng.between(3, 8)];
  const sites = prng.pick([[2, 2, 1], [1, 1, 1], [1, 2, 1], [2, 1, 2]]);
  const placement = placementOf(sites, (a, b) => a === b ? 0 : b === 1 ? nearMs : farMs);
  const lostSite = prng.between(1, 2);
  const ms = commitLatencyMs(placement, outagesOf(placement, { kind: "site", site: lostSite })[0]!, 0);
  return {
    kind: "sizing",
    lesson: "21-tie-breaker",
    asked: { topic: "wait", placement, lostSite, quorum: quorumOf(placement) },
    options: [`${nearMs} ms`, `${farMs} ms`, `${nearMs + farMs} ms`, NEVER],
    answer: ms === null ? NEVER : `${ms} ms`,
  };
}
