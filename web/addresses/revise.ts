// URLs of the revision pages (the paper-versus-etcd sheet and the free-answer questions), and of the runs
// that they link to.

import type { Topic } from "#core/teaching/lessons/exam/topics.ts";

export const SHEET_SLUG = "paper-and-etcd";
export const EXPLAIN_SLUG = "explain";

/** For each row of the sheet, the run that shows each side. */
export const SHEET_RUNS = {
  crash: { paper: "#/moments/commit-index-forgotten", etcd: "#/moments/commit-index-kept" },
  follower: { paper: "#/moments/follower-refuses", etcd: "#/moments/follower-forwards" },
  preVote: { paper: "#/moments/without-pre-vote", etcd: "#/moments/pre-vote-saves-a-term" },
  cutOff: { paper: "#/moments/stale-leader", etcd: "#/moments/half-switch" },
  emptyEntry: { paper: "#/moments/read-waits-for-an-entry", etcd: "#/moments/empty-entry-commits" },
  reads: { paper: "#/moments/read-asks-a-majority", etcd: "#/moments/stale-read" },
  leases: { paper: "#/moments/read-by-lease", etcd: "#/learn/leases/expire" },
  changes: { paper: "#/moments/joint-consensus", etcd: "#/learn/membership/learner" },
  newList: { paper: "#/moments/list-counts-at-once", etcd: "#/moments/list-counts-when-applied" },
  retries: { paper: "#/learn/exactly-once/saved", etcd: "#/learn/exactly-once/twice" },
} as const;

export type SheetRow = keyof typeof SHEET_RUNS;

/** Sizing is practised in "Your turn" instead. */
export type ExplainedTopic = Exclude<Topic, "sizing">;

/** For each of the three points of a full answer, the run that shows it. */
export const POINT_RUNS: Readonly<Record<ExplainedTopic, readonly [string, string, string]>> = {
  figure8: ["#/learn/figure-8/majority", "#/learn/figure-8/replaced", "#/moments/figure-8"],
  ownTerm: ["#/gallery/countOnlyOwnTerm", "#/learn/figure-8/own", "#/moments/empty-entry-commits"],
  preVote: ["#/moments/without-pre-vote", "#/moments/pre-vote-saves-a-term", "#/moments/pre-vote-refused"],
  reads: ["#/learn/stale-leader/two", "#/moments/read-asks-a-majority", "#/moments/read-waits-for-an-entry"],
  linearizable: [
    "#/learn/linearizable/points",
    "#/learn/linearizable/swapped",
    "#/learn/linearizable/old-leader",
  ],
  snapshot: ["#/moments/snapshot-catch-up", "#/learn/crash/snapshot", "#/learn/exactly-once/snapshot"],
  exactlyOnce: ["#/learn/exactly-once/twice", "#/learn/exactly-once/saved", "#/learn/exactly-once/snapshot"],
  oneAtATime: ["#/learn/two-majorities/breaks", "#/learn/two-majorities/one", "#/learn/two-majorities/waits"],
  joint: ["#/moments/joint-consensus", "#/learn/two-majorities/both", "#/learn/two-majorities/leave"],
};
