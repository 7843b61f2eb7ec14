// The legend in English, in the order in which it is shown.

type Groups = typeof legendEn;
export type Mark = { [Name in keyof Groups]: keyof Groups[Name]["marks"] }[keyof Groups];

export const legendEn = {
  real: {
    title: "A real cluster",
    marks: {
      rate: "Messages of that kind per second",
      clients:
        "The programs that use a member. Dashed: they are in trouble. etcd does not report its clients",
      unheard: "No response: stopped or unreachable",
      noTimer: "Dotted ring: the timer is not reported",
      older: "An older report: the member has moved on since",
      unreported: "Entries that it holds, but does not report",
    },
  },
  members: {
    title: "Members",
    marks: {
      term: "Its term, as a number and a colour",
      value: "The value that it has applied",
      timer: "Ring: the time until it starts an election",
      contact: "The leader’s arcs: one for each follower, which fades while that one is silent",
      nextHeartbeat: "Inner ring: the time until the next heartbeat",
      votes: "Vote dots: granted, on its way, awaited, refused, cut off",
      leader: "Leader",
      follower: "Follower",
      candidate: "Candidate or pre-candidate",
      learner: "Learner, which has no vote",
      paused: "Paused",
      stopped: "Stopped",
    },
  },
  network: {
    title: "The network",
    marks: {
      quorum: "Shaded area: these members form a quorum",
      minority: "Outlined area: too few for a quorum",
      cut: "A cut link. An arrow shows a direction that still works",
      busy: "Messages that are too fast or too many to draw",
    },
  },
  messages: {
    title: "Messages",
    marks: {
      heartbeat: "Heartbeat",
      write: "A client’s write",
      append: "Append: other entries, or a new commit index",
      vote: "Vote request",
      preVote: "Pre-vote request",
      reply: "A reply, in its request’s shape: yes, no",
      read: "A follower asks the leader for a read index",
      client: "A follower forwards a request",
      snapshot: "Snapshot",
      lead: "Leadership transfer",
      lost: "Lost on the way",
      held: "Held back by you",
    },
  },
  log: {
    title: "The log: each cell has a term and a command",
    marks: {
      memory: "In that member’s memory only",
      disk: "On its disk, but not known to be committed",
      committed: "Committed",
      applied: "Committed and applied",
      coming: "An entry that is on its way to this member",
      fold: "Several entries, folded. Press to open them",
      setup: "The entries that set up the cluster",
      snapshotBar: "Entries that a snapshot has replaced",
      signs: "A leader’s empty entry, a member’s address, the cluster version",
      next: "next: the entry that the leader sends next",
      match: "match: the leader knows that the logs agree up to here",
    },
  },
};
