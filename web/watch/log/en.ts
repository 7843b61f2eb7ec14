// The texts of the logs in English.

import { plural } from "../headline/situation_en.ts";

export const logEn = {
  matrix: {
    label: "Log matrix",
    index: "index",
    onDisk: "on disk",
    committedUpTo: (index: number) => `committed, up to entry ${index}`,
    conflict: {
      from: (index: number) => `the logs conflict from entry ${index}`,
      atOrBefore: (index: number) => `the logs conflict at or before entry ${index}`,
      possible: (index: number) => `the logs may conflict at or before entry ${index}`,
    },
    key: "A cell shows an entry’s term and command. Dashed: not known to be committed.",
    signs: {
      noOp: "“–” is a leader’s empty entry.",
      publish: "“@” is a member’s address.",
      clusterVersion: "“v” is the cluster version.",
      fold: "A stack folds (n) entries.",
      snapshot: "“snap” is a snapshot.",
      unreported: "“?” is held, but not reported.",
    },
    /** In place of a sign, where a cell is wide. */
    words: { noOp: "empty", publish: "address", clusterVersion: "version" },
    entries: {
      // Not only a new leader writes one: it also follows a snapshot transfer, or a refused membership change.
      noOp: "an empty entry by the leader",
      clusterVersion: "the leader sets the cluster version",
      publish: (name: string) => `${name} publishes its client address`,
    },
    memory: "in memory only",
    disk: "on its disk",
    committed: "known committed",
    applied: "applied",
    match: "match",
    next: (leader: string | null) => (leader === null ? "next" : `next (${leader}’s view)`),
    setup: "setup",
    snapshot: "snap",
    unreported: "not reported",
    replaced: "Overwritten by another leader’s entry",
    fold: "Fold",
    unfold: (first: number, last: number) => `Show entries ${first} to ${last}`,
    edges: "What the borders mean",
    follow: (index: number) => `Follow entry ${index}`,
    member: "member",
    noEntry: "no entry",
    folded: {
      fold: (count: number) => plural(count, "entry", "entries"),
      setup: (count: number) => `${count} entries that set up the cluster`,
      snapshot: (count: number) => `${plural(count, "entry", "entries")} in its snapshot`,
    },
    spokenCell: (term: string, label: string, safety: string) => `term ${term}, ${label}, ${safety}`,
  },
};
