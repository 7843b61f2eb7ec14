// For revision: the topics of exams with the points of a full answer, and the sheet that sets etcd beside the
// Raft paper. `zh.ts` has the same shape.

export const reviseEn = {
  map: {
    title: "Exam topics",
    count: (learned: number, all: number) => `${learned} of ${all} learned`,
    learned: "✓ learned",
    lesson: (place: number) => `Lesson ${place}`,
  },
  explain: {
    title: "Explain it",
    lede: "Answer in two or three sentences, as in an exam. Then mark your own answer: no program reads it.",
    placeholder: "Your answer. It stays in this browser.",
    reveal: "Show a model answer",
    giveUp: "I do not know: show the points",
    again: "Hide the points and try again",
    tick: "Tick what your answer says",
    see: "See it",
    had: (count: number) => `You had ${count} of 3 points`,
    next: "Next question",
    toExam: "To the final exam",
  },
  topics: {
    figure8: {
      name: "Figure 8",
      question: "An entry is on a majority of disks. How can it still be lost?",
      points: [
        "The entry is from an earlier term than the leader that replicated it, so it is not committed yet.",
        "A member without it has a last entry from a higher term. It wins the election, because voters compare last terms before log lengths.",
        "As the leader, that member replaces the entry in all other logs.",
      ],
    },
    ownTerm: {
      name: "The commit rule",
      question: "When does a leader count an entry as committed, and what about entries of earlier terms?",
      points: [
        "It counts replicas only for entries from its current term: an older one can be replaced even on a majority.",
        "When an entry of its own term is on a majority, all entries before it are committed with it. No candidate without them can win any more.",
        "A new leader therefore appends a no-op entry immediately, and need not wait for a client.",
      ],
    },
    preVote: {
      name: "Pre-vote",
      question: "Which problem does pre-vote solve, and how?",
      points: [
        "A member that is cut off raises its term again and again. When it returns, that term makes a working leader step down.",
        "With pre-vote it first asks whether it would get the votes. It raises its term only if a majority says yes.",
        "Members reject it while they hear from a leader, or if its log is behind theirs. So the leader stays.",
      ],
    },
    reads: {
      name: "Linearizable reads (ReadIndex)",
      question: "Why may a leader not simply serve a read from its local data, and what does it do instead?",
      points: [
        "Another leader may have been elected, and have committed newer writes, without its knowing.",
        "It records its commit index, confirms its leadership with a majority, and responds when it has applied that index. Or it puts the read into the log.",
        "A new leader first commits an entry of its own term: before that, it does not know how far the log is committed.",
      ],
    },
    linearizable: {
      name: "Linearizability",
      question: "What does linearizable mean? Give a history that is not.",
      points: [
        "Each operation takes effect at one point between its request and its response, and each read returns the latest write before its point.",
        "So an operation that has completed comes before all that start later, from any client. Only those that overlap may be in either order.",
        "An example: x=2 is acknowledged, or a client has read it. A read that begins after that returns the older x=1.",
      ],
    },
    snapshot: {
      name: "Snapshots",
      question:
        "A follower was down for a long time, and the leader has compacted its log. How does the follower catch up?",
      points: [
        "The entry that it needs next is gone, so the leader sends its snapshot: the state up to one committed entry.",
        "The follower replaces its state. It drops its log, unless that has the snapshot's last entry. Replication continues after that entry.",
        "Besides the data, a snapshot needs the index and term of its last entry, the configuration, and any client deduplication table.",
      ],
    },
    exactlyOnce: {
      name: "Exactly once",
      question: "How can a command take effect twice although Raft works, and what prevents it?",
      points: [
        "The leader crashes after the entry is safe and before it responds. The client retries, and both entries are committed.",
        "Clients number their commands. When a member applies one whose number it knows, it changes nothing and returns the saved result.",
        "The numbers and results are part of the replicated state: on every member, and in every snapshot.",
      ],
    },
    oneAtATime: {
      name: "One member at a time",
      question: "Why is it unsafe to go from three members to five in one step, and safe to add one?",
      points: [
        "Members learn of the change at different moments. Two of the old three and three of the new five can each elect a leader.",
        "If the configurations differ by one member, each majority of the old one shares a member with each majority of the new one.",
        "The next change must wait until this one is committed, or the two act as a single change of two members.",
      ],
    },
    joint: {
      name: "Joint consensus",
      question: "How does joint consensus change several members at once?",
      points: [
        "A first entry contains both configurations. From then on, every election and every commit needs a majority of each.",
        "Only when that entry is committed does the leader write a second one, with only the new configuration.",
        "So there is no moment at which the old and the new configuration can each decide alone.",
      ],
    },
    sizing: { name: "Cluster sizing" },
  },
  sheet: {
    title: "The Raft paper and etcd, side by side",
    lede: "Exams ask about the paper. The members here behave like etcd, unless a lesson says otherwise.",
    sides: { paper: "The paper", etcd: "etcd" },
    see: "See it",
    print: "Print this sheet",
    sources:
      "Sections are those of the extended paper by Ongaro and Ousterhout; the thesis is Ongaro's dissertation (both 2014).",
    rows: {
      crash: {
        what: "What survives a crash",
        paper:
          "Term, vote and log (Figure 2), and a snapshot. The commit index and the applied index begin again at 0, or at the snapshot.",
        etcd:
          "The same. It also saves the commit index with the term and vote, and its database knows the last entry that it has applied.",
      },
      follower: {
        what: "A request to a follower",
        paper:
          "The follower rejects it, and redirects the client to the leader that it last heard from (section 8).",
        etcd:
          "The follower forwards a write to the leader, and responds to the client when it has applied it.",
      },
      preVote: {
        what: "Pre-vote",
        paper:
          "None: every election timeout increments the term. A member that returns can depose a working leader. The thesis adds it (section 9.6).",
        etcd: "A member first asks whether it would win. The default since 3.5; in 3.4 with --pre-vote.",
      },
      cutOff: {
        what: "A leader without a majority",
        paper: "It stays the leader of its term until it sees a higher one, and commits nothing.",
        etcd:
          "It steps down when no majority has responded for an election timeout (CheckQuorum; thesis, section 6.2).",
      },
      emptyEntry: {
        what: "The no-op entry",
        paper:
          "Not in Figures 2 and 8: older entries wait for a client's command. Section 8 adds one at the start of each term, for reads.",
        etcd: "Each new leader appends one immediately. It commits earlier entries, or overwrites them.",
      },
      reads: {
        what: "Reads",
        paper: "The leader responds after an exchange of heartbeats with a majority (section 8).",
        etcd:
          "Any member responds once it has applied the commit index that the leader has confirmed with a majority (ReadIndex). A serializable read skips that, and can be stale.",
      },
      leases: {
        what: "Leases",
        paper:
          "A period in which a leader may serve reads without contacting a majority. It is only mentioned: its safety would depend on clocks (section 8).",
        etcd: "Something else: a time to live for keys, which a client renews. Reads do not use it.",
      },
      changes: {
        what: "Membership changes",
        paper:
          "Any number at once, by joint consensus (section 6). The thesis prefers one at a time (section 4.1).",
        etcd: "One at a time, best as a learner first. Its Raft library has joint consensus, too.",
      },
      newList: {
        what: "When a new configuration takes effect",
        paper: "On each member, as soon as the entry is in its log, committed or not (section 6).",
        etcd: "On each member, when it applies the entry, and so only after the commit.",
      },
      retries: {
        what: "Client retries",
        paper:
          "Commands have sequence numbers. The state machine keeps each client's last number and result, and executes none twice (section 8).",
        etcd: "No such table: a retried write is applied twice. A client guards it with a transaction.",
      },
    },
  },
};

export type ReviseStrings = typeof reviseEn;
