// The texts of the broken-Raft gallery in English, loaded on demand. `zh.ts` has the same shape. Rules
// have the same names as in core/cluster/broken_rules.ts. tests/gallery/rule_claims.ts checks each text against its run.

import { ALTERED_RAFT_EN } from "#core/cluster/sentences/altered_raft_en.ts";
import type { BrokenRuleGroup, BrokenRuleKey } from "#core/cluster/broken_rules.ts";

export interface RuleWords {
  /** The rule, as a sentence without its full stop. */
  readonly title: string;
  /** What happens without the rule: continues the title after "or". */
  readonly otherwise: string;
  /** The purpose of the rule. */
  readonly why: string;
  readonly ask: string;
  /** Three possible answers; web/pages/gallery/rule_facts.ts has the right one. */
  readonly options: readonly [string, string, string];
  /** What the run has shown, for the time after it was watched. */
  readonly outcome: string;
  /** The heading at the end of a run that violates no invariant. */
  readonly ending?: string;
}

const { titles } = ALTERED_RAFT_EN;

export const galleryEn = {
  title: "Raft bug gallery",
  lede:
    "We removed sixteen safety rules and three liveness rules from Raft, one at a time. For each safety rule, a fuzzer injected faults until an invariant was violated, then minimised the failing run. The liveness runs are scripted.",
  write: "Write a rule yourself",
  seen: "seen",
  notKept: (why: string) => `Your guesses cannot be saved: ${why}. Everything else works.`,
  seenOf: (seen: number, all: number) => `${seen} of ${all} seen`,
  seed: (seed: string, events: number) => `seed ${seed}, ${events} events`,
  rule: (number: number, all: number) => `Rule ${number} of ${all}`,
  members: (count: number) => `${count} members`,
  cutDown: (from: number, to: number) =>
    from === 0
      ? "a scripted run"
      : from > to
      ? `found by fault injection, reduced from ${from.toLocaleString("en")} events to ${to}`
      : "found by fault injection",
  before: "Shortly before the run ends",
  run: "Run it without the rule",
  runAgain: "Run it again",
  chooseFirst: "Choose an answer first.",
  beside: "Correct Raft runs alongside, with the same seed.",
  verdict: (said: string, right: string, isRight: boolean) =>
    isRight ? `You said ${said}. Correct.` : `You said ${said}. The answer is ${right}.`,
  back: "All rules",
  unknown: (name: string) => `There is no rule called “${name}”. Here are all of them.`,
  failed: (why: string) => `This run could not be opened: ${why}.`,
  code: "The rule in the code, and the code without it",
  function: "function",
  kept: "the rule",
  out: "replaced by",
  groups: {
    votes: "Votes",
    terms: "Terms",
    log: "Log",
    disk: "Disk",
    clients: "Clients",
    members: "Members",
    progress: "Liveness",
  } satisfies Record<BrokenRuleGroup, string>,
  progressNote: "Without these rules, data stays correct, but progress may stop.",
  rules: {
    oneVotePerTerm: {
      title: titles.oneVotePerTerm,
      otherwise: "or two members win the same term",
      why:
        "Any two majorities share a member. That member votes once in a term, so only one candidate can have a majority.",
      ask: "Two members request votes in one term. The third votes for both. What happens?",
      options: ["The second vote is ignored", "Both win the same term", "The term ends without a leader"],
      outcome: "Each counted its own vote and the third member's: two leaders in one term.",
    },
    voteOnDiskFirst: {
      title: titles.voteOnDiskFirst,
      otherwise: "or a restarted member votes again",
      why:
        "After a power cut, a member has only what its disk stores. If its vote was sent but not stored, it can vote again.",
      ask:
        "A member votes, loses power before the vote is on disk, and restarts in the same term. What happens?",
      options: [
        "It can vote again, for another member",
        "It waits for the next term",
        "The others store its vote",
      ],
      outcome: "Only a member's own disk stores its vote. This vote was lost, so the member voted twice.",
    },
    candidateNotBehind: {
      title: titles.candidateNotBehind,
      otherwise: "or a leader lacks committed entries",
      why:
        "A majority stores each committed entry. A leader needs votes from a majority. The two share a member, and it rejects a candidate that lacks the entry.",
      ask: "A member misses committed entries, then requests votes. No voter checks its log. What happens?",
      options: [
        "It wins, and first fetches the missing entries",
        "It cannot get a majority",
        "It wins without entries that were committed",
      ],
      outcome:
        "infra2 won without the committed entries 4 to 7. A leader never fetches entries: it overwrites them.",
    },
    lastTermBeforeLength: {
      title: titles.lastTermBeforeLength,
      otherwise: "or an outdated log wins",
      why:
        "Entries that were never committed can make a log long. The term of the last entry shows which log is more up-to-date.",
      ask: "Two logs have 9 entries each. One ends in term 2, the other in term 3. Which should win?",
      options: ["The one that ends in term 3", "The one that ends in term 2", "Either: the vote will decide"],
      outcome:
        "Only lengths were compared, and they were equal. The log that ends in term 2 won, without the entry committed in term 3.",
    },
    oneVotePerMember: {
      title: titles.oneVotePerMember,
      otherwise: "or a repeated vote elects a leader",
      why: "Networks deliver some messages twice. A majority is counted in members, never in responses.",
      ask: "The network delivers one vote twice, and each copy counts. What can follow?",
      options: [
        "Nothing: it is the same vote",
        "A leader without a majority of votes",
        "An election that takes longer",
      ],
      outcome: "The second copy was counted as another member's vote.",
    },
    moreThanHalf: {
      title: titles.moreThanHalf,
      otherwise: "or both sides of a partition decide",
      why: "Two groups of more than half always overlap. Two halves need not.",
      ask: "Four members are partitioned two and two, and two votes are now enough. What happens?",
      options: [
        "Each side elects a leader",
        "The side with the old leader continues alone",
        "There is no leader until the partition heals",
      ],
      outcome: "Two leaders in one term, one on each side of the partition.",
    },
    higherTermEndsLeadership: {
      title: titles.higherTermEndsLeadership,
      otherwise: "or an old leader stays alongside the new one",
      why:
        "An isolated leader receives no sign that it was replaced. It steps down at the first message with a higher term.",
      ask:
        "A leader was isolated. It returns, receives a higher term from a candidate, and does not step down. What happens?",
      options: [
        "The followers ignore it and nothing happens",
        "Two leaders share a term",
        "It waits for the next election",
      ],
      outcome: "It adopted the new term and stayed leader, alongside the elected leader.",
    },
    stepDownKeepsVote: {
      title: titles.stepDownKeepsVote,
      otherwise: "or the member votes again",
      why:
        "A vote counts for its whole term, whatever role the member takes afterwards. The member must not vote again in this term.",
      ask:
        "A member has voted. It loses a pre-vote, steps down within the same term, and deletes its vote. Is that harmful?",
      options: [
        "No, it lost anyway",
        "Only if it crashes as well",
        "Yes: it votes a second time in that term",
      ],
      outcome: "The vote was deleted within its term, so the member voted twice.",
    },
    appendNamesPrevious: {
      title: titles.appendNamesPrevious,
      otherwise: "or logs agree on one entry and differ before it",
      why:
        "A follower appends entries only after one that both logs share. By induction, all earlier entries match too.",
      ask:
        "A follower has an entry from an old leader. It appends new entries after it without a check. What happens?",
      options: [
        "The leader repairs it later",
        "Two logs differ below an entry they share",
        "The follower refuses to apply",
      ],
      outcome: "One entry in common, different entries before it: logs no longer match.",
    },
    cutOnlyWhereTermsDiffer: {
      title: titles.cutOnlyWhereTermsDiffer,
      otherwise: "or a late append erases newer entries",
      why:
        "Messages can arrive out of order. A late append has no information about newer entries, so entries that match stay.",
      ask: "An old append arrives late, and all entries after it are truncated. What may be lost?",
      options: [
        "Entries that were acknowledged, and counted",
        "Nothing: the leader sends them again",
        "Only entries that are not committed",
      ],
      outcome:
        "infra2 had acknowledged entry 8, and the leader had committed it. Then a late append made infra2 delete it.",
    },
    countOnlyOwnTerm: {
      title: titles.countOnlyOwnTerm,
      otherwise: "or a counted entry is overwritten",
      why:
        "An entry from an earlier term can be on a majority of disks and still be replaced. It is safe once a later entry of the leader's own term is committed. This is Figure 8 of the Raft paper.",
      ask:
        "A leader copies an entry of an older term to a majority, and marks it as committed. What can happen to the entry?",
      options: [
        "Nothing: a majority has it",
        "It must be committed again in the next term",
        "Another member wins without it, and can overwrite it",
      ],
      outcome:
        "The winner's last term was higher, so a majority voted for it. It has another entry in the counted one's place.",
    },
    commitWhatWasCompared: {
      title: titles.commitWhatWasCompared,
      otherwise: "or a member applies entries that were never committed",
      why:
        "A heartbeat contains the commit index. It does not prove that the follower's log matches the leader's. Only an append compares the logs.",
      ask:
        "A follower's log differs from the leader's from entry 5 on. It receives commit index 6. What does it apply?",
      options: [
        "Only entries that match the leader's",
        "All up to entry 6, as if they were committed",
        "Nothing for now",
      ],
      outcome: "Same index, different entry: it applied an entry that no leader had committed.",
    },
    onDiskBeforeAcknowledged: {
      title: titles.onDiskBeforeAcknowledged,
      otherwise: "or a power cut loses a committed entry",
      why: "“Committed” means: on a majority of disks. Entries in memory are lost in a power cut.",
      ask:
        "Followers acknowledge entries in memory. Then the power fails. What happens to entries that the leader has committed?",
      options: [
        "They come back from the leader",
        "They are in the others' memory",
        "They can be lost, and replaced by others",
      ],
      outcome:
        "The leader committed entry 5 while it was in memory only. After the power cut, no disk had it.",
    },
    snapshotBeforeCut: {
      title: titles.snapshotBeforeCut,
      otherwise: "or a restart finds neither",
      why:
        "The log may be compacted only after the snapshot that replaces it is on disk. The disk must have one of the two at every moment.",
      ask:
        "A member compacts its log first and crashes before its snapshot is stored. What does it find when it starts?",
      options: [
        "A log with a hole, and no snapshot for it",
        "Its old log, untouched",
        "The snapshot, a little older",
      ],
      outcome: "It cannot start: the entries before the rest of the log are lost.",
    },
    readAsksQuorum: {
      title: titles.readAsksQuorum,
      otherwise: "or an isolated leader returns stale values",
      why:
        "An isolated leader receives no sign that it was replaced. So before each linearizable read, it confirms its leadership with a quorum (ReadIndex).",
      ask:
        "The old leader is isolated. The others have elected a new one and created the key k0. What does a read of k0 at the old leader return?",
      options: ["A timeout", "“Not found”, as if that were still true", "The new value"],
      outcome: "It returned “not found” after the write had been acknowledged: a stale read.",
    },
    oneChangeAtATime: {
      title: titles.oneChangeAtATime,
      otherwise: "or two majorities share no member",
      why:
        "If two configurations differ by one member, their majorities overlap. With two changes at once, they can differ by more, and majorities may not overlap.",
      ask: "A second member is removed before the first removal is committed. What can go wrong?",
      options: [
        "The second is rejected",
        "The cluster stops for a while",
        "Two groups each count as a majority",
      ],
      outcome:
        "infra2 and infra4 committed as 2 of the 3 remaining voters. infra1, infra3 and infra5 elected a leader as 3 of the original 5.",
    },
    randomTimeouts: {
      title: titles.randomTimeouts,
      otherwise: "or votes are split for ever",
      why: "Equal timeouts fire at the same moment. With random timeouts, one member is usually first.",
      ask: "All members have the same election timeout. When is there a leader?",
      options: ["Immediately", "Perhaps never", "After the second round"],
      outcome:
        "In each round all members become candidates before any request for a vote arrives, and each votes for itself.",
      ending: "No leader in 4 s of cluster time",
    },
    askBeforeTerm: {
      title: titles.askBeforeTerm,
      otherwise: "or a flaky link deposes every leader",
      why:
        "A member behind a bad link keeps starting elections. With pre-vote, it first asks whether it could win. Its term does not grow, and the leader stays.",
      ask:
        "One member's link fails again and again. It begins a new term at each election timeout. What happens to the others?",
      options: ["Their leader steps down again and again", "Nothing: it is alone", "They exclude it"],
      outcome:
        "Each time the link is back, the higher term makes a healthy leader step down. Entries 9 to 12 are only the new leaders' no-ops. With the rule, infra1 leads term 2 throughout.",
      ending: "Each of four reconnections deposed a leader",
    },
    onlyPresentLeaderHoldsOff: {
      title: titles.onlyPresentLeaderHoldsOff,
      otherwise: "or an old leader blocks all elections",
      why: "A stale append comes from an old leader. If it resets the election timers, no election starts.",
      ask:
        "A leader of an old term can send, but receives nothing. Its messages reset all election timers. What happens?",
      options: ["It is elected once more", "No election ever starts", "The others soon replace it"],
      outcome: "Both followers wait for a leader that receives none of their messages.",
      ending: "No election in the last 4 s of cluster time",
    },
  } satisfies Record<BrokenRuleKey, RuleWords>,
};

export type GalleryStrings = Omit<typeof galleryEn, "rules" | "groups"> & {
  readonly groups: Readonly<Record<BrokenRuleGroup, string>>;
  readonly rules: Readonly<Record<BrokenRuleKey, RuleWords>>;
};
