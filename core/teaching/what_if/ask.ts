// Answers what-if questions about a cluster, such as "can this entry still be lost?". An answer is either
// demonstrated by simulation or proven from the logs. If neither succeeds, it is "undecided".

import type { MemberId } from "../../base/ids.ts";
import { isQuorum, majorityOf } from "../../member/raft/quorum.ts";
import { BuildError } from "../../cluster/timeline/classic_scenarios/run_builder.ts";
import type { SimRun } from "../../cluster/timeline/run.ts";
import { type Candidacy, findAnchor, hasEntry, type VoterLog, winners, wouldVote } from "./logs.ts";
import { captureMoment, isContested, isRunning, type Moment, viewOf } from "./moment.ts";
import { FuturePlay, patienceMsOf } from "./play.ts";
import type { Ballot, Because, Election, Future, Majority, Question, WhatIfAnswer } from "./question.ts";
import { choices } from "../../base/subsets.ts";
import type { LogPosition } from "../../member/raft/log_position.ts";
import {
  areLinked,
  canCommit,
  type ClusterFacts,
  isQuorumFor,
  type MemberFacts,
  memberIn,
  usableVoters,
  votersIn,
  workingLeaderIn,
} from "../../cluster/facts/cluster_facts.ts";
import { bestLeaderIn, keepsLeading, withStopped } from "../../cluster/facts/outlook.ts";

/** Answers the question without modifying the run. */
export function ask(run: SimRun, question: Question): WhatIfAnswer {
  const moment = captureMoment(run);
  const answer = answerOf(run, moment, question);
  // A "no" that comes with a future was demonstrated by simulation, so it holds under any rules.
  if (answer.answer !== "no" || answer.future !== null) return answer;
  const { broken, learner } = run.plan;
  // The proofs assume correct Raft, not deliberately broken or student-written rules.
  return broken === undefined && learner === undefined ? answer : undecided({ kind: "otherRules" });
}

function answerOf(run: SimRun, moment: Moment, question: Question): WhatIfAnswer {
  switch (question.kind) {
    case "lost":
      return lost(run, moment, question);
    case "lead":
      return lead(run, moment, question.member);
    case "stop":
      return stop(run, moment, question.member);
    case "read":
      return read(run, moment, question);
  }
}

// ── Can this entry still be lost? ──

function lost(run: SimRun, moment: Moment, entry: LogPosition): WhatIfAnswer {
  const { logs, members, leader } = moment;
  const holders = logs.filter((log) => hasEntry(log, entry));
  const hidden = logs.some((log) => log.termAt(entry.index) === null && hasEntry(log, entry));
  const shown = logs.filter((log) => log.termAt(entry.index) !== null);
  if (hidden && shown.length > 0) {
    // A snapshot covers this index but does not record its term. Only a log that has it committed can supply
    // that.
    const knowing = shown.find(({ id }) => viewOf(moment, id)!.commit >= entry.index);
    if (knowing === undefined) return undecided({ kind: "inSnapshot" });
    const term = knowing.termAt(entry.index)!;
    if (term !== entry.term) return yes({ kind: "gone", replacedBy: { member: knowing.id, term } });
  }
  if (holders.length === 0) {
    const other = logs.find((log) => log.id === leader?.id) ??
      logs.find((log) => log.termAt(entry.index) !== null);
    const term = other?.termAt(entry.index) ?? null;
    return yes({
      kind: "gone",
      replacedBy: other === undefined || term === null ? null : { member: other.id, term },
    });
  }
  const isCommitted = members.some(({ id, view }) =>
    view !== null && view.commit >= entry.index && holders.some((holder) => holder.id === id)
  );
  if (isCommitted) return no(everyMajority(logs, findAnchor(logs, entry) ?? entry, true));
  if (moment.membersChange) return undecided({ kind: "membersChange" });
  const without = winners(logs).filter(({ candidate }) => !hasEntry(candidate, entry));
  for (const { candidate, voters } of easiestFirst(moment, without)) {
    const future = trySimulate(run, (play) => {
      if (!leadsNewestTerm(moment, candidate.id)) play.elect(candidate.id, voters.map(({ id }) => id));
      play.replace(candidate.id, entry);
      play.overwriteDownHolders(candidate.id, holders.map(({ id }) => id), entry);
    });
    if (future === null) continue;
    const leaderTerm =
      leader !== null && leader.view!.term > entry.term && hasEntry(logOf(moment, leader.id), entry)
        ? leader.view!.term
        : null;
    return yes({
      kind: "otherCanLead",
      election: electionOf(moment, candidate),
      holders: holders.map(({ id }) => id),
      leaderTerm,
    }, future);
  }
  if (without.length > 0) return undecided({ kind: "notPlayed" });
  const anchor = findAnchor(logs, entry);
  return anchor !== null && !isContested(moment, anchor)
    ? no(everyMajority(logs, anchor, false))
    : undecided({ kind: "laterElections" });
}

const MAJORITIES_SHOWN_MAX = 10;

function everyMajority(logs: readonly VoterLog[], entry: LogPosition, committed: boolean): Because {
  const holders = logs.filter((log) => hasEntry(log, entry)).map(({ id }) => id);
  const majorities = choices(logs.map(({ id }) => id), majorityOf(logs.length)).map((members): Majority => ({
    members,
    holders: members.filter((id) => holders.includes(id)),
  })).sort((a, b) => a.holders.length - b.holders.length);
  const lastTerms = logs.filter((log) => !hasEntry(log, entry)).map(({ lastTerm }) => lastTerm);
  const isProof = lastTerms.length > 0 && Math.max(...lastTerms) <= entry.term;
  return {
    kind: "everyMajorityHasIt",
    committed,
    anchor: { index: entry.index, term: entry.term },
    holders,
    othersLastTerm: isProof ? Math.max(...lastTerms) : null,
    majorities: majorities.slice(0, MAJORITIES_SHOWN_MAX),
  };
}

// ── Can this member be elected next? ──

function lead(run: SimRun, moment: Moment, member: MemberId): WhatIfAnswer {
  const { voters, members, facts } = moment;
  if (canCommit(facts, member)) return yes({ kind: "leadsAlready" });
  if (!voters.includes(member)) return no({ kind: "noVote" });
  const election = electionOf(moment, logOf(moment, member));
  const granting = election.ballots.filter(({ vote }) => vote !== "no").map(({ member }) => member);
  if (granting.length < election.needed) {
    if (moment.membersChange) return undecided({ kind: "membersChange" });
    return no({ kind: "refused", election, mayCatchUp: mayCatchUp(moment, member) });
  }
  const elect = (ids: readonly MemberId[]) => (play: FuturePlay) => {
    play.elect(member, ids);
    play.leads(member);
  };
  const running = granting.filter((id) => isRunning(moment, id));
  if (!isRunning(moment, member) || running.length < election.needed) {
    const future = trySimulate(run, elect(granting));
    return future === null ? undecided({ kind: "notPlayed" }) : no({ kind: "staysDown", election }, future);
  }
  const future = trySimulate(run, elect(running));
  if (future === null) {
    return areVotesLate(run, facts, member)
      ? no(votesTooLate(run, member))
      : undecided({ kind: "notElected" });
  }
  const { leads, view } = members.find(({ id }) => id === member)!;
  return yes({
    kind: "hasVotes",
    election,
    needsLinks: running.filter((id) => areLinked(facts, member, id)).length < election.needed,
    leadsAloneIn: leads ? view!.term : null,
    hasRivals: winners(moment.logs).some(({ candidate: { id } }) => id !== member && isRunning(moment, id)),
  }, future);
}

function electionOf(moment: Moment, candidate: VoterLog): Election {
  const ballots = moment.logs.map((log): Ballot => ({
    member: log.id,
    lastTerm: log.lastTerm,
    lastIndex: log.lastIndex,
    vote: log === candidate ? "own" : wouldVote(log, candidate) ? "yes" : "no",
    isDown: !isRunning(moment, log.id),
  }));
  return { candidate: candidate.id, ballots, needed: majorityOf(ballots.length) };
}

/** Whether every election timeout of this member ends before the votes of a quorum can be back. */
function areVotesLate({ sim }: SimRun, facts: ClusterFacts, member: MemberId): boolean {
  const delayMs = (from: MemberId, to: MemberId) => sim.network.linkOf(from, to).delayMsMin;
  const timeoutMs = sim.timing.current.electionTicks[1] * sim.tickEveryMs(member);
  const near = facts.members.filter(({ id }) =>
    id === member || delayMs(member, id) + delayMs(id, member) <= timeoutMs
  );
  return !isQuorumFor(facts, memberIn(facts, member)!, near);
}

function votesTooLate({ sim }: SimRun, member: MemberId): Because {
  return { kind: "votesTooLate", timeoutMs: sim.timing.current.electionTicks[1] * sim.tickEveryMs(member) };
}

function leadsNewestTerm({ leader, members }: Moment, id: MemberId): boolean {
  return leader?.id === id && members.every(({ view }) => (view?.term ?? 0) <= leader.view!.term);
}

function mayCatchUp({ members, messages }: Moment, member: MemberId): boolean {
  return members.some(({ id, view }) => id !== member && view?.role === "leader") ||
    messages.some(({ kind, to, entries }) => kind === "append" && to === member && entries.length > 0);
}

// ── May this member be stopped now? ──

/** Where an election can follow, a stop is tried this many times, each time a little later and with other timeouts. */
const TRIAL_COUNT = 5;

function stop(run: SimRun, moment: Moment, member: MemberId): WhatIfAnswer {
  const { voters, facts } = moment;
  if (!isRunning(moment, member)) return yes({ kind: "runsNot" });
  if (!votersIn(facts.config).includes(member)) return yes({ kind: "noVoteToMiss" });
  const after = withStopped(facts, [member]);
  const counts = { needed: majorityOf(voters.length), voterCount: voters.length };
  const next = bestLeaderIn(after);
  const left = (next ? usableVoters(after, next) : largestGroup(after, member)).map(({ id }) => id);
  const noneCommits = (because: Because) => {
    const future = trySimulate(run, (play) => {
      play.stop(member);
      play.expectWriteTimeout();
    });
    return future === null ? undecided({ kind: "notPlayed" }) : no(because, future);
  };
  // The reasons below count one list of voters.
  if (next === null && facts.config.votersOutgoing.length > 0) return undecided({ kind: "membersChange" });
  if (next === null && left.length >= counts.needed) return noneCommits({ kind: "noneElected", left });
  if (next === null) {
    const others = voters.filter((id) => id !== member && !left.includes(id));
    const down = others.filter((id) => !isRunning(moment, id));
    const fullDisks = others.filter((id) => !down.includes(id) && memberIn(facts, id)!.hasFullDisk);
    const missing = {
      down,
      cutOff: others.filter((id) => !down.includes(id) && !fullDisks.includes(id)),
      fullDisks,
    };
    const wasThere = largestGroup(facts, member).length >= counts.needed;
    return noneCommits({ kind: "majorityEnds", left, missing, ...counts, wasThere });
  }

  const trialCount = keepsLeading(after, next.id) ? 1 : TRIAL_COUNT;
  const futures = Array.from({ length: trialCount }, (_, trial) =>
    trySimulate(run, (play) => {
      play.waitHeartbeats(trial);
      play.stop(member);
      play.write(voters);
      play.expectMoreWrites(voters);
    }, trial)).filter((future) => future !== null);
  if (futures.length === trialCount) {
    const needsElection = futures[0]!.steps.some(({ step }) => step.kind === "leads");
    return yes({ kind: "majorityStays", left, ...counts, needsElection }, futures[0]);
  }
  const isHopeless = futures.length === 0 && workingLeaderIn(after) === null &&
    after.members.every(({ id, isUp }) => !isUp || areVotesLate(run, after, id));
  if (isHopeless) return noneCommits(votesTooLate(run, next.id));
  return undecided({
    kind: "trials",
    left,
    resumedCount: futures.length,
    trialCount,
    withinMs: patienceMsOf(run),
  });
}

/** The most voters that one member could use. Of equal groups, the one that `near` is connected to. */
function largestGroup(facts: ClusterFacts, near: MemberId): readonly MemberFacts[] {
  const isFar = ({ id }: MemberFacts) => Number(!areLinked(facts, near, id));
  const groups = facts.members.toSorted((a, b) => isFar(a) - isFar(b)).map((one) => usableVoters(facts, one));
  return groups.toSorted((a, b) => b.length - a.length)[0] ?? [];
}

// ── Can this member answer a read with an old value? ──

function read(
  run: SimRun,
  moment: Moment,
  { member, serializable }: Extract<Question, { kind: "read" }>,
): WhatIfAnswer {
  if (!serializable) return no({ kind: "asksMajority" });
  const others = moment.voters.filter((id) => id !== member);
  if (others.length === 0) return no({ kind: "alone" });
  return yesIfSimulated(run, { kind: "answersAlone" }, (play) => {
    if (isQuorum(others.length, moment.voters.length)) {
      play.ensureQuorum(member, others);
      play.cutOff(member);
      play.write(others);
    } else {
      // Of two members, both store each entry, but the follower learns later that it is committed.
      if (moment.leader?.id !== others[0]) play.elect(others[0]!, moment.voters);
      play.ensureQuorum(member, moment.voters);
      play.write(others);
      play.cutOff(member);
    }
    play.expectStaleRead(member);
  });
}

function yesIfSimulated(run: SimRun, because: Because, steps: (play: FuturePlay) => void): WhatIfAnswer {
  const future = trySimulate(run, steps);
  return future === null ? undecided({ kind: "notPlayed" }) : yes(because, future);
}

/** Simulates the steps. Returns null if the cluster does not behave as they expect. */
function trySimulate(run: SimRun, steps: (play: FuturePlay) => void, trial = 0): Future | null {
  try {
    const play = new FuturePlay(run, trial);
    steps(play);
    return play.run.violation === null ? play.end() : null;
  } catch (error) {
    if (error instanceof BuildError || error instanceof RangeError) return null;
    throw error;
  }
}

/** Running members first, then those with the most votes. */
function easiestFirst(moment: Moment, candidacies: readonly Candidacy[]): readonly Candidacy[] {
  const effort = ({ candidate, voters }: Candidacy): number =>
    (isRunning(moment, candidate.id) ? 0 : 100) - voters.length;
  return candidacies.toSorted((a, b) => effort(a) - effort(b));
}

function logOf({ logs }: Moment, id: MemberId): VoterLog {
  return logs.find((log) => log.id === id)!;
}

function yes(because: Because, future: Future | null = null): WhatIfAnswer {
  return { answer: "yes", because, future };
}

function no(because: Because, future: Future | null = null): WhatIfAnswer {
  return { answer: "no", because, future };
}

function undecided(because: Because): WhatIfAnswer {
  return { answer: "undecided", because, future: null };
}
