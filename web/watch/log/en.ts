// The texts of the logs in English.

export const logEn = {
  matrix: {
    label: "Log matrix",
    index: "index",
    onDisk: "on disk",
    key: (earlier: string) =>
      `Each column is a log index, and the number in a cell is that entry’s term. ${earlier}`,
    before: {
      setup: (last: number) => `Entries 1 to ${last} only set up the cluster.`,
      scrolled: (last: number) => `Entries up to ${last} are further left.`,
      dropped: (last: number) => `Entries up to ${last} are too old to show.`,
    },
    legendTitle: "One member’s copy of an entry",
    memory: "in memory only",
    disk: "on its disk",
    committed: "known committed",
    applied: "applied",
    match: "match",
    next: (leader: string | null) => (leader === null ? "next" : `next (${leader}’s view)`),
    snapshot: (index: number) => `≤ ${index}`,
    start: "setup",
    replaced: "Overwritten by another leader’s entry",
    onItsWay: "in flight",
    endsAt: (index: number) => `This member has nothing after entry ${index}`,
    snapshotTitle: (index: number) => `Entries up to ${index} are not shown`,
    fold: (last: number) => `Hide the ${last} entries that set up the cluster`,
    unfold: (last: number) =>
      `Show the ${last} entries that set up the cluster: members, addresses and version`,
    foldShort: "Hide setup",
    unfoldShort: "Show setup",
    earlier: "Earlier",
    newest: "Newest",
    edges: "What the borders mean",
    follow: (index: number) => `Follow entry ${index}`,
    cellLabel: (c: { name: string; index: number; term: number; label: string; safety: string }) =>
      `${c.name}, entry ${c.index}, term ${c.term}, ${c.label}, ${c.safety}`,
    member: "member",
    inSnapshot: "in its snapshot",
    noEntry: "no entry",
    spokenCell: (term: number, label: string, safety: string) => `term ${term}, ${label}, ${safety}`,
  },
};
