// The order of the moments on the page. A test checks that each moment is in one group.

import { PAPER_MOMENTS } from "#core/cluster/timeline/classic_scenarios/paper.ts";
import type { MomentsStrings } from "./en.ts";

export interface MomentGroup {
  readonly name: keyof MomentsStrings["groups"];
  readonly slugs: readonly string[];
}

export const MOMENT_GROUPS: readonly MomentGroup[] = [
  {
    name: "elections",
    slugs: [
      "split-vote",
      "stale-leader",
      "clean-cut-of-four",
      "chained-partition",
      "half-switch",
      "pre-vote-saves-a-term",
      "without-pre-vote",
      "leadership-handed-over",
    ],
  },
  {
    name: "logs",
    slugs: ["an-entry-given-up", "figure-7", "figure-8", "stale-read", "snapshot-catch-up"],
  },
  { name: "disks", slugs: ["torn-write", "disk-rot", "removed-leader"] },
  { name: "paper", slugs: PAPER_MOMENTS.map(({ slug }) => slug) },
];
