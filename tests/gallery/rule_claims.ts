// What the gallery's texts say about each rule's run, and how the run bears it out.

import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import type { Claims } from "./claims.ts";
import type { PlayedRun } from "./played_run.ts";

/** Each gets the run without the rule at its end, and correct Raft at the same moment. */
export const RULE_CLAIMS: Readonly<Record<BrokenRuleKey, (run: PlayedRun, sound: PlayedRun) => Claims>> = {
  oneVotePerTerm: (run) => ({
    "two members win the same term": winners(run, 2) === "1 2",
    "Two members request votes in one term": run.roles("candidate").map(({ term }) => term).join() === "2,2",
    "The third votes for both": run.votesFor(1, 2).includes("3") && run.votesFor(2, 2).includes("3"),
    "Both win the same term": run.leaders === "1 2",
    "its own vote and the third member's: two leaders in one term": [1, 2].every((leader) =>
      counted(run, leader).join() === `${leader},3`
    ),
  }),
  voteOnDiskFirst: (run) => ({
    "loses power before the vote is on disk": run.events("recovered", 1).at(-1)!.term === 1,
    "It can vote again, for another member": run.votesFor(2, 2) === "1" && run.votesFor(3, 2) === "1",
    "the member voted twice": winners(run, 2) === "2 3",
  }),
  candidateNotBehind: (run) => ({
    "It wins without entries that were committed": run.view(2).commit < run.view(1).commit,
    "infra2 won without the committed entries 4 to 7": run.leaders === "2" && run.view(1).commit === 7 &&
      run.termAt(2, 3) === run.termAt(1, 3) &&
      [4, 5, 6, 7].every((at) => run.termAt(2, at) !== run.termAt(1, at)),
  }),
  lastTermBeforeLength: (run) => {
    const [candidate, voter] = [run.roles("candidate", 2), run.events("voteCast", 3)].map((all) =>
      all.at(-1)!.facts!.last
    );
    return {
      "Two logs have 9 entries each": candidate!.index === 9 && voter!.index === 9,
      "ends in term 2": candidate!.term === 2,
      "the other in term 3": voter!.term === 3,
      "The one that ends in term 3": run.votesFor(2, 6) === "3",
      "won, without the entry committed in term 3": winners(run, 6) === "2" && run.view(1).commit === 9 &&
        run.termAt(1, 9) === 3 && run.termAt(2, 9) === 2,
    };
  },
  oneVotePerMember: (run) => ({
    "delivers one vote twice, and each copy counts": counted(run, 4).join() === "4,3,3",
    "A leader without a majority of votes": run.all.length === 5 && run.votesFor(4, 3) === "3",
    "The second copy was counted as another member's vote": run.leaders.includes("4"),
  }),
  moreThanHalf: (run) => ({
    "both sides of a partition decide": run.leaders === "1 3",
    "Four members are partitioned two and two": run.all.map((one) => run.hears(one)).join() === "4,3,2,1",
    "two votes are now enough": counted(run, 1).length === 2 && counted(run, 3).length === 2,
    "Two leaders in one term, one on each side": winners(run, 2) === "1 3",
  }),
  higherTermEndsLeadership: (run) => ({
    "A leader was isolated": run.at(run.times("partition")[0]!).hears(2) === "" && winners(run, 2) === "2",
    "It returns, receives a higher term from a candidate":
      run.roles("candidate", 1)[0]!.atMs > run.times("heal")[0]!,
    "Two leaders share a term": run.who(({ role, term }) => role === "leader" && term === 3) === "1 2",
    "It adopted the new term and stayed leader, alongside the elected leader": run.votesFor(2, 3) === "" &&
      run.votesFor(1, 3) === "3",
  }),
  stepDownKeepsVote: (run) => {
    const [first, second] = run.events("voteCast", 3).filter((vote) =>
      vote.granted && !vote.pre && vote.term === 3
    );
    const between = run.events("role", 3).filter(({ atMs }) => atMs > first!.atMs && atMs < second!.atMs);
    return {
      "It loses a pre-vote, steps down within the same term": between.every(({ term }) => term === 3) &&
        /preCandidate,follower/.test(between.map(({ role }) => role).join()),
      "it votes a second time in that term": first!.for !== second!.for,
      "the member voted twice": winners(run, 3) === "1 2",
    };
  },
  appendNamesPrevious: (run) => ({
    "A follower has an entry from an old leader": run.termAt(2, 5) === 2 && run.view(2).term === 4,
    "Two logs differ below an entry they share": run.termAt(1, 5) !== run.termAt(2, 5),
    "One entry in common": run.termAt(1, 6) === 4 && run.termAt(2, 6) === 4,
  }),
  cutOnlyWhereTermsDiffer: (run) => ({
    "infra2 had acknowledged entry 8, and the leader had committed it":
      run.events("committed", 1).at(-1)!.facts!.match[run.view(2).id] === 8 && run.view(1).commit === 8,
    "a late append made infra2 delete it": run.view(2).lastIndex < 8 && run.roles("leader").length === 1,
  }),
  countOnlyOwnTerm: (run) => {
    const { index, facts } = run.events("committed", 2).at(-1)!;
    return {
      "an entry of an older term to a majority, and marks it as committed":
        facts!.term < run.roles("leader", 2).at(-1)!.term &&
        run.who((_, one) => run.termAt(one, index) === facts!.term) === "1 2",
      "Another member wins without it": run.leaders === "3",
      "The winner's last term was higher":
        run.roles("candidate", 3).at(-1)!.facts!.last.term > run.view(1).log.at(-1)!.term,
      "It has another entry in the counted one's place": ![undefined, facts!.term].includes(
        run.termAt(3, index),
      ),
    };
  },
  commitWhatWasCompared: (run) => ({
    "differs from the leader's from entry 5 on": run.termAt(2, 4) === run.termAt(1, 4) &&
      run.termAt(2, 5) !== run.termAt(1, 5),
    "It receives commit index 6": run.view(2).commit === 6,
    "All up to entry 6": run.view(2).applied === 6,
  }),
  onDiskBeforeAcknowledged: (run) => {
    const cutMs = run.times("crash")[0]!;
    return {
      "Then the power fails": run.times("crash").join() === run.all.map(() => cutMs).join(),
      "replaced by others": run.termAt(2, 5) === 3,
      "The leader committed entry 5 while it was in memory only": run.at(cutMs - 1).view(1).commit === 5 &&
        run.at(cutMs - 1).who(({ durableIndex }) => durableIndex >= 5) === "",
      "no disk had it": run.all.every((one) => run.at(cutMs).view(one).lastIndex < 5),
    };
  },
  snapshotBeforeCut: (run, sound) => ({
    "A log with a hole, and no snapshot for it": /names no snapshot/.test(run.run.violation!.message),
    "It cannot start": run.state(2) === "refused" && sound.state(2) === "running",
  }),
  readAsksQuorum: (run, sound) => ({
    "The old leader is isolated": run.hears(2) === "" && run.leaders === "2 3",
    "created the key k0":
      run.who(({ log, keyCount }) => keyCount === 1 && log.some(({ label }) => label.startsWith("k0="))) ===
      "1 3",
    "a read of k0 at the old leader": run.events("requested", 2).at(-1)!.facts!.summary.key === "k0",
    "It returned “not found”": run.reads(2).length === 1 && run.reads(2)[0] === null &&
      sound.reads(2).length === 0,
    "after the write had been acknowledged":
      run.putResponses(1)[0]!.atMs < run.events("requested", 2).at(-1)!.atMs,
  }),
  oneChangeAtATime: (run) => {
    const { index, facts } = run.events("committed", 2).at(-1)!;
    const holders = Object.keys(facts!.match).filter((id) => facts!.match[id]! >= index).map((id) =>
      run.numberOf(id)
    );
    return {
      "two majorities share no member": !holders.some((one) => counted(run, 3).includes(one)),
      "A second member is removed before the first removal is committed": run.times("remove").length === 2 &&
        run.at(run.times("remove")[1]!).voters(2) === "1 2 3 4 5",
      "Two groups each count as a majority": run.voters(2) !== run.voters(3),
      "infra2 and infra4 committed as 2 of the 3 remaining voters": holders.sort().join() === "2,4" &&
        facts!.config.voters.length === 3,
      "infra1, infra3 and infra5 elected a leader as 3 of the original 5": run.leaders === "3" &&
        counted(run, 3).sort().join() === "1,3,5" && run.voters(3) === "1 2 3 4 5",
    };
  },
  randomTimeouts: (run) => ({
    "In each round all members become candidates":
      run.roles("candidate").length === 3 * (run.view(1).term - 1),
    "each votes for itself": run.events("voteCast").every((vote) =>
      !vote.granted || run.numberOf(vote.for) === vote.by
    ),
    "No leader in 4 s": run.roles("leader").length === 0 && run.run.nowMs === 4_000,
  }),
  askBeforeTerm: (run, sound) => {
    const deposes = (healMs: number) => {
      const leader = Number(run.at(healMs).leaders);
      const next = run.events("role", leader).find(({ atMs }) => atMs > healMs);
      return next?.role === "follower" && next.term > run.at(healMs).view(leader).term;
    };
    return {
      "Each time the link is back, the higher term makes a healthy leader step down": run.times("heal").every(
        deposes,
      ),
      "Each of four reconnections": run.times("heal").length === 4,
      "Entries 9 to 12 are only the new leaders' no-ops": run.view(1).lastIndex === 12 &&
        run.roles("leader").slice(1).map(({ term }) => term).join() ===
          [9, 10, 11, 12].map((index) => run.termAt(1, index)).join(),
      "With the rule, infra1 leads term 2 throughout": sound.roles("leader").length === 1 &&
        sound.leaders === "1" &&
        sound.view(1).term === 2,
    };
  },
  onlyPresentLeaderHoldsOff: (run) => ({
    "A leader of an old term can send, but receives nothing": run.leaders === "1" && run.hears(1) === "" &&
      run.view(1).term < run.view(2).term,
    "Both followers wait": run.who(({ role }) => role === "follower") === "2 3",
    "No election in the last 4 s": run.roles("candidate").at(-1)!.atMs <= run.run.nowMs - 4_000,
  }),
};

/** The members that have won this term. */
function winners(run: PlayedRun, term: number): string {
  return run.roles("leader").filter((one) => one.term === term).map(({ by }) => by).sort().join(" ");
}

/** The senders of the votes that this member has counted in its last campaign, in order. */
function counted(run: PlayedRun, number: number): number[] {
  const sinceMs = run.roles("candidate", number).at(-1)!.atMs;
  return run.events("voteCounted", number)
    .filter(({ atMs, granted }) => granted && atMs >= sinceMs)
    .map(({ from }) => run.numberOf(from));
}
