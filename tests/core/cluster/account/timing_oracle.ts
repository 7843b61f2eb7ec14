// Checks the times, causes and vote dots that the page states against the wire.

import assert from "node:assert/strict";
import type { MemberId } from "#core/base/ids.ts";
import type { ElectionFailure, HeartbeatFailure, Line } from "#core/cluster/account/lines.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { voteMarks } from "#core/cluster/frame/reading.ts";
import { accountEn } from "#web/watch/text/account/en.ts";
import { plain } from "#web/text/rich.ts";
import { DISK_MS, isFromLeader, type Round, type Sent, type Wire } from "./wire.ts";

const NAMES = { one: String, all: String, reason: String };
/** Two round trips over one link differ by up to this much. */
const JITTER_MS = 12 + 2 * DISK_MS;

export class TimingOracle {
  readonly #wire: Wire;
  /** The kinds of claims that were checked. */
  readonly #checked: Set<string>;
  /** The faults that took a leader's work away, by its term. The test knows them, since it caused them. */
  readonly faults = new Map<number, number>();

  constructor(wire: Wire, checked: Set<string>) {
    this.#wire = wire;
    this.#checked = checked;
  }

  check(line: Line): void {
    const { outcome } = line;
    const [text, why] = [plain(accountEn.line(line, NAMES)), accountEn.why(outcome, NAMES)];
    if (outcome.kind === "election") {
      // The first line, and one of repeats, begin before their latest campaign.
      if (line.fromMs > 0 && outcome.count === 1) {
        this.#wait(outcome.member, { why, expiredAtMs: line.fromMs });
      }
      if (outcome.result.kind === "won") this.#leaderless(outcome.term, text);
      if (outcome.result.kind === "won" && outcome.result.tieBreak) this.checkTieBreak(line);
    } else if (outcome.kind === "failedElections") {
      const rounds = this.#wire.rounds.filter(({ atMs }) => line.fromMs <= atMs && atMs < line.atMs);
      assertStates(text, line.atMs - rounds[0]!.atMs, 2 * DISK_MS);
      for (const term of [outcome.firstTerm, outcome.lastTerm]) {
        assert(rounds.some((one) => one.term === term));
      }
      assert(3 <= outcome.count && outcome.count <= rounds.length);
      assert(this.#wire.electedAtMs(outcome.lastTerm) === undefined || !line.isOpen);
      this.#checked.add(`votes ${outcome.cause?.kind ?? "mixed"}`);
      if (outcome.cause) this.#votes(outcome.cause, rounds.filter((one) => this.#isOver(one)));
    } else if (outcome.kind === "replacedLeaders") {
      const led = new Set(this.#wire.sent.filter(isFromLeader).map(({ term }) => term));
      const terms = [...led].filter((term) => outcome.firstTerm <= term && term <= outcome.lastTerm);
      assert.equal(outcome.count, terms.length);
      assertStates(text, this.#endOf(outcome.lastTerm) - this.#endOf(outcome.firstTerm));
      this.#checked.add(`heartbeats ${outcome.cause?.kind ?? "mixed"}`);
      if (outcome.cause) this.#heartbeats(outcome.cause, terms);
    }
  }

  /** A full dot is a reply that has arrived, and half a dot one that is on its way. */
  checkDots(frame: ClusterFrame): void {
    for (const candidate of frame.members) {
      const { role, term = 0 } = candidate.view ?? {};
      if (candidate.state !== "running" || (role !== "candidate" && role !== "preCandidate")) continue;
      const [kind, asked] = role === "candidate" ? ["voteReply", term] : ["preVoteReply", term + 1];
      for (const [at, mark] of voteMarks(frame, candidate, frame.flights).entries()) {
        const voter = frame.members[at]!.id;
        if (voter === candidate.id || mark === "no") continue;
        const grants = this.#wire.sent.filter((one) =>
          one.kind === kind && one.from === voter && one.to === candidate.id && !one.reject && !one.isLost
        );
        // As in etcd, a pre-candidate also counts a pre-vote that it asked for in the term before.
        const hasArrived = grants.some((one) =>
          one.arrivedAtMs !== null && term <= one.term && one.term <= asked
        );
        if (mark === "yes") assert(hasArrived, `${voter} has cast no such vote`);
        const isOnItsWay = grants.some((one) => one.term === asked && one.arrivedAtMs === null);
        if (mark === "coming") assert(isOnItsWay, `${voter} has sent no such vote`);
        this.#checked.add(`dot ${mark}`);
      }
    }
  }

  #wait(member: MemberId, { why, expiredAtMs }: { why: string; expiredAtMs: number }): void {
    const waitedMs = /timer ran out after (\d+) ms/.exec(why)?.[1];
    if (waitedMs === undefined) return;
    const restarts = this.#wire.restarts.filter((one) => one.member === member);
    assert(restarts.some(({ atMs }) => atMs === expiredAtMs), "no timer ran out then");
    assert.equal(Number(waitedMs), expiredAtMs - restarts.findLast(({ atMs }) => atMs < expiredAtMs)!.atMs);
    this.#checked.add(this.#wire.run.sim.tickEveryMs(member) < 30 ? "wait under a fast clock" : "wait");
  }

  checkTieBreak({ outcome, fromMs: expiredAtMs }: Line): void {
    const { member: winner, term, result: { tieBreak: tie } } = outcome;
    const { restarts, sent } = this.#wire;
    const startOf = (member: MemberId) =>
      restarts.findLast((one) => one.member === member && one.atMs < expiredAtMs)!.atMs;
    const hasTied = restarts.some(({ member, atMs }) => member === tie.voter && atMs === expiredAtMs) &&
      sent.some(({ kind, from, sentAtMs }) =>
        kind === "preVote" && from === tie.voter && sentAtMs === expiredAtMs
      );
    assert(
      sent.some((one) =>
        one.kind === "voteReply" && one.from === tie.voter && one.term === term && !one.reject
      ),
    );
    assert.equal(hasTied, tie.kind === "preVote");
    if (tie.kind === "headStart") assert.equal(tie.ms, startOf(tie.voter) - startOf(winner));
    this.#checked.add(`tie ${tie.kind}`);
  }

  #leaderless(term: number, text: string): void {
    const electedAtMs = this.#wire.electedAtMs(term)!;
    const earlier = this.#wire.sent.filter((one) => isFromLeader(one) && one.sentAtMs < electedAtMs);
    const formerTerm = Math.max(0, ...earlier.map((one) => one.term));
    const steppedDownAtMs = this.#wire.stepDowns.find((one) => one.term === formerTerm)?.atMs;
    const sinceMs = Math.min(this.faults.get(formerTerm) ?? Infinity, steppedDownAtMs ?? Infinity);
    const isKnown = formerTerm < term && sinceMs < electedAtMs;
    if (isKnown) assertStates(text, electedAtMs - sinceMs);
    else if (sinceMs !== electedAtMs) assert.doesNotMatch(text, /without a/);
    this.#checked.add(
      !isKnown ? "no time" : sinceMs === steppedDownAtMs ? "since a step-down" : "since a fault",
    );
  }

  /** When a leader stepped down, or a later one was elected. */
  #endOf(term: number): number {
    const steppedDownAtMs = this.#wire.stepDowns.find((one) => one.term === term)?.atMs ?? Infinity;
    const next = this.#wire.sent.find((one) => isFromLeader(one) && one.term > term);
    return Math.min(steppedDownAtMs, next?.sentAtMs ?? Infinity);
  }

  /** Whether its candidate has given up. A pre-vote that led to an election has not failed. */
  #isOver({ member, term, kind, atMs }: Round): boolean {
    const next = this.#wire.rounds.find((one) => one.member === member && one.atMs > atMs);
    if (kind === "preVote" && next?.kind === "vote" && next.term === term) return false;
    // A rival's request can end it in its first millisecond.
    if (this.#wire.run.sim.view(member)?.role === "follower") return true;
    return this.#wire.restarts.some((one) => one.member === member && one.atMs > atMs);
  }

  /** The cause must hold for at least half of the rounds, and its figures for one. */
  #votes(cause: ElectionFailure, ended: readonly Round[]): void {
    const wire = this.#wire, { sim } = wire.run;
    const othersNeeded = Math.floor(sim.ids.length / 2);
    const askedIn = ({ requests }: Round) =>
      requests.filter(({ from, to }) =>
        sim.member(to).state === "running" && !sim.network.isCut(from, to) && !sim.network.isCut(to, from)
      );
    // Campaigns without a quorum have a line of their own.
    const rounds = ended.filter((round) => askedIn(round).length >= othersNeeded);
    const assertMost = (holds: (round: Round) => boolean) => {
      const count = rounds.filter(holds).length;
      assert(2 * count >= rounds.length, `${cause.kind} holds for ${count} of ${rounds.length} rounds`);
    };
    switch (cause.kind) {
      case "late": {
        const roundTripsMs = (round: Round) =>
          askedIn(round).map(({ from, to }) => this.#delayMs(from, to) + this.#delayMs(to, from));
        const quorumMs = (round: Round) => roundTripsMs(round).sort((a, b) => a - b)[othersNeeded - 1]!;
        assertMost((round) => quorumMs(round) + JITTER_MS > round.timeoutMs - sim.tickEveryMs(round.member));
        assert(cause.roundTripMs > cause.timeoutMs);
        return assert(
          rounds.some((round) =>
            roundTripsMs(round).some((ms) => Math.abs(ms - cause.roundTripMs) <= JITTER_MS) &&
            round.timeoutMs - sim.tickEveryMs(round.member) <= cause.timeoutMs &&
            cause.timeoutMs <= round.timeoutMs
          ),
        );
      }
      case "lost": {
        const isLost = (request: Sent) => request.isLost || wire.replyTo(request)?.isLost === true;
        assertMost((round) => askedIn(round).some(isLost));
        const asked = rounds.flatMap(askedIn);
        assert(cause.askedCount <= asked.length && cause.lostCount <= asked.filter(isLost).length);
        return assert(cause.askedCount - cause.lostCount <= asked.filter((one) => !isLost(one)).length);
      }
      case "together": {
        const crossing = (round: Round) =>
          wire.rounds.filter((rival) =>
            rival.term === round.term && rival.kind === "vote" && rival.member !== round.member &&
            Math.abs(rival.atMs - round.atMs) <= this.#firstDelayMs(round, rival) + JITTER_MS
          );
        assertMost((round) => crossing(round).length > 0);
        const hasFigures = (round: Round, rival: Round) =>
          Math.abs(this.#firstDelayMs(round, rival) - cause.delayMs) <= JITTER_MS &&
          Math.abs(Math.abs(this.#expiryOf(round) - this.#expiryOf(rival)) - cause.apartMs) <= 2 * DISK_MS;
        return assert(rounds.some((round) => crossing(round).some((rival) => hasFigures(round, rival))));
      }
      case "behind": {
        const { candidate, voter } = cause;
        assert((voter.term - candidate.term || voter.index - candidate.index) > 0);
        assert(
          rounds.some(({ requests: [one] }) =>
            one!.index === candidate.index && one!.logTerm === candidate.term
          ),
        );
        return assertMost((round) =>
          askedIn(round).some(({ to, index, logTerm }) => {
            const { lastIndex } = sim.member(to).member!;
            return (sim.member(to).member!.termAt(lastIndex)! - logTerm || lastIndex - index) > 0;
          })
        );
      }
    }
  }

  /** The requests of a campaign leave just after its timer has run out: with pre-votes, the first ones do. */
  #expiryOf(round: Round): number {
    const before = this.#wire.rounds.findLast(({ member, atMs }) =>
      member === round.member && atMs < round.atMs
    );
    return before?.kind === "preVote" && before.term === round.term ? before.atMs : round.atMs;
  }

  /** From the earlier of two rivals to the later. */
  #firstDelayMs(a: Round, b: Round): number {
    return a.atMs <= b.atMs ? this.#delayMs(a.member, b.member) : this.#delayMs(b.member, a.member);
  }

  #delayMs(from: MemberId, to: MemberId): number {
    const last = this.#wire.sent.findLast((one) =>
      one.from === from && one.to === to && one.arrivedAtMs !== null
    );
    return last ? last.arrivedAtMs! - last.sentAtMs : 0;
  }

  #heartbeats({ kind, isReply, waitedMs, tookMs }: HeartbeatFailure, terms: readonly number[]): void {
    const wire = this.#wire;
    const traffic = wire.sent.filter((one) =>
      terms.includes(one.term) && (isFromLeader(one) || /^(heartbeat|append)Reply$/.test(one.kind))
    );
    const isAboutIt = (one: Sent) => isFromLeader(one) !== isReply;
    const waits = isReply
      ? wire.stepDowns.filter(({ term }) => terms.includes(term))
        .filter(({ member }) =>
          waitedMs === wire.run.sim.timing.timers.electionTicks * wire.run.sim.tickEveryMs(member)
        )
      : wire.restarts.filter(({ member, atMs }) =>
        wire.restarts.findLast((one) => one.member === member && one.atMs < atMs)?.atMs === atMs - waitedMs
      );
    const fits = ({ member, atMs }: { member: MemberId; atMs: number }) => {
      const fromMs = atMs - waitedMs;
      const own = traffic.filter((one) => one.to === member || (isReply && one.from === member));
      const lost = own.filter((one) => one.isLost && one.sentAtMs <= atMs);
      if (kind === "lost") {
        return lost.some((one) => one.sentAtMs > fromMs - 2 * this.#delayMs(one.from, one.to) - JITTER_MS);
      }
      const dueMs = (one: Sent) => one.sentAtMs + this.#delayMs(one.from, one.to);
      const wasDue = (one: Sent) =>
        isAboutIt(one) && fromMs + JITTER_MS < dueMs(one) && dueMs(one) < atMs - JITTER_MS;
      // A leader that the test has cut off keeps sending, long after it was replaced.
      if (!isReply && lost.some((one) => wasDue(one) && !this.faults.has(one.term))) return false;
      return tookMs === null || own.some((one) => isAboutIt(one) && one.arrivedAtMs === fromMs + tookMs);
    };
    assert(waits.some(fits), `no member waited ${waitedMs} ms for ${kind} heartbeats`);
    if (kind === "late" && tookMs !== null) assert(tookMs > waitedMs);
  }
}

/** The first duration in a text, such as "412 ms" or "1.26 s", must be the true one, rounded. */
function assertStates(text: string, trueMs: number, slackMs = 0): void {
  const { number, unit } = /(?<number>[\d.]+) (?<unit>m?s)\b/.exec(text)?.groups ?? {};
  const [statedMs, roundingMs] = unit === "s"
    ? [1000 * Number(number), trueMs < 10_000 ? 5 : 50]
    : [Number(number), 0];
  assert(Math.abs(statedMs - trueMs) <= roundingMs + slackMs + 1e-6, `"${text}" took ${trueMs} ms`);
}
