// Simulates one possible future on a branch of a run, with the cluster's own timing. To elect a certain member, it
// chooses among the possible timeouts, and loses the messages that would let another one win.

import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import { BuildError, RunBuilder } from "../../cluster/timeline/classic_scenarios/run_builder.ts";
import type { SimRun } from "../../cluster/timeline/run.ts";
import type { Future, Step } from "./question.ts";
import type { LogPosition } from "../../member/raft/log_position.ts";
import { Prng } from "../../base/prng.ts";
import { areLinked, canCommit, hasMajorities, workingLeaderIn } from "../../cluster/facts/cluster_facts.ts";
import { keepsLeading, withStopped } from "../../cluster/facts/outlook.ts";
import { factsOfSim } from "../../cluster/sim/cluster_reader.ts";
import { longestReplyMsOf, SteeredTimers } from "./steered_timers.ts";

/** A future waits for each step for this many of the longest election timeouts and round trips. */
const PATIENCE = 15;
/** How often the clients of a trial write during that time. */
const CLIENT_WRITE_COUNT = 30;
/** Between events, only the ticks change a timer, and they are further apart than this. */
const STEER_EVERY_MS = 10;

export class FuturePlay {
  readonly #fromMs: number;
  readonly #builder: RunBuilder;
  readonly #steps: { readonly step: Step; readonly atMs: number }[] = [];

  readonly #timers: SteeredTimers;
  readonly #hasClients: boolean;
  /** The member that is to win every election. */
  #favourite: MemberId | null = null;
  /** The others that have campaigned. They share one step. */
  readonly #rivals: MemberId[] = [];

  /** @param trial 0 keeps the timeouts that are running. Any other number draws them again, and adds clients that
   * keep writing: a leader without a quorum keeps their entries, and then refuses candidates that lack them. */
  constructor(run: SimRun, trial = 0) {
    this.#fromMs = run.nowMs;
    this.#hasClients = trial > 0;
    this.#builder = new RunBuilder(run.branch());
    this.#timers = new SteeredTimers(this.run);
    this.#timers.draw(new Prng(trial), { isHeldOnly: trial === 0 });
  }

  get run(): SimRun {
    return this.#builder.run;
  }

  end(): Future {
    return { run: this.run.at(this.#fromMs), steps: this.#steps.toSorted((a, b) => a.atMs - b.atMs) };
  }

  /** Makes the candidate win with these voters, restarting and reconnecting them as needed. */
  elect(candidate: MemberId, voters: readonly MemberId[]): void {
    this.#favourite = candidate;
    // A leader does not campaign, so the candidate too begins as a follower.
    for (const id of this.#leaders()) this.stop(id);
    this.#bringBack(candidate);
    this.#dropAppends(candidate, voters);
    const needed = this.#chooseVoters(candidate, voters);
    for (const id of needed) this.#bringBack(id);
    this.#connect(candidate, needed);
    this.#steer();
    this.#until("a member leads", () => this.#leaders().length > 0);
    if (!this.#leaders().includes(candidate)) throw new BuildError("another member was elected");
    this.#noteElection(candidate);
  }

  /** Makes the leader overwrite this entry on all running members. */
  replace(leader: MemberId, { index, term }: LogPosition): void {
    const number = this.#numberOf(leader);
    const from = this.#builder.view(number).lastIndex;
    this.#favourite = leader;
    for (const id of this.#running()) this.#connect(leader, [id]);
    if (this.run.plan.rules === "paper") this.#builder.put(number, "x", "new");
    this.#until("the entry is replaced", () => {
      const { commit, log } = this.#builder.view(number);
      const isNew = log.some((cell) =>
        cell.index >= Math.min(index, from) && cell.index <= commit && cell.term > term
      );
      return isNew && this.#running().every((id) => this.#termAt(id, index) !== term);
    });
    this.note({ kind: "replaces", member: leader, index });
  }

  /** After `replace`, brings back the stopped or paused holders so that their copies are overwritten too. */
  overwriteDownHolders(leader: MemberId, holders: readonly MemberId[], { index, term }: LogPosition): void {
    const members = holders.filter((id) => ["stopped", "paused"].includes(this.run.sim.member(id).state));
    if (members.length === 0) return;
    const stepCount = this.#steps.length;
    try {
      for (const id of members) this.#bringBack(id);
      this.#connect(leader, members);
      this.#until(
        "they give it up",
        () =>
          members.every((id) =>
            this.#termAt(id, index) !== term && this.#viewOf(id).durableIndex === this.#viewOf(id).lastIndex
          ),
      );
      this.#steps.length = stepCount;
      this.note({ kind: "giveUp", members, index });
    } catch (error) {
      // A member with a full or damaged disk does not come back. The entry is lost all the same.
      if (!(error instanceof BuildError)) throw error;
      this.#steps.length = stepCount;
    }
  }

  /** Ensures that the member is running, and that enough `writers` for a quorum are running and connected. */
  ensureQuorum(member: MemberId, writers: readonly MemberId[]): void {
    this.#bringBack(member);
    const running = () => writers.filter((id) => this.#running().includes(id));
    const { config } = factsOfSim(this.run.sim);
    for (const id of writers.filter((id) => this.run.sim.ids.includes(id))) {
      if (!hasMajorities(config, running())) this.#bringBack(id);
    }
    const others = this.run.sim.ids.filter((id) => !writers.includes(id));
    if (workingLeaderIn(withStopped(factsOfSim(this.run.sim), others)) !== null) return;
    for (const id of running()) this.#connect(id, running());
  }

  /** Records a stale read, after checking that the member has not applied the latest commit. */
  expectStaleRead(member: MemberId): void {
    const commit = Math.max(...this.#running().map((id) => this.#viewOf(id).commit));
    if (this.#viewOf(member).applied >= commit) throw new RangeError("the member has the newest value");
    this.note({ kind: "readsOld", member });
  }

  /** Each wait also ends at another point between two heartbeats, which can decide a tie. */
  waitHeartbeats(count: number): void {
    const { heartbeatTicks, tickMs } = this.run.sim.timing.timers;
    this.#builder.wait(Math.round(count * 1.2 * heartbeatTicks * tickMs));
  }

  stop(member: MemberId): void {
    this.#builder.crash(this.#numberOf(member));
    this.note({ kind: "stops", member });
  }

  cutOff(member: MemberId): void {
    const number = this.#numberOf(member);
    this.#builder.partition([number], this.#builder.others(number));
    this.note({ kind: "cutOff", member });
  }

  /** Waits for one of these members to lead, then commits a write through it. */
  write(through: readonly MemberId[]): void {
    this.#favourite = null;
    const { sim } = this.run, memberOf = (id: MemberId) => sim.member(id).member;
    const termsBefore = new Map(this.#leaders().map((id) => [id, memberOf(id)!.term]));
    // A leader can be replaced before it commits, and the client then writes again.
    let sent = null as {
      readonly member: MemberId;
      readonly term: Term;
      readonly index: LogIndex;
      readonly atMs: number;
    } | null;
    this.#until("a write is committed", () => {
      const asked = sent && memberOf(sent.member);
      if (asked?.leads && asked.term === sent!.term && asked.commit >= sent!.index) return true;
      const isNew = (id: MemberId) => through.includes(id) && memberOf(id)!.term > (sent?.term ?? 0);
      const member = this.#leaders().filter(isNew).find((id) => canCommit(factsOfSim(sim), id));
      if (member === undefined) return false;
      const { term, lastIndex } = memberOf(member)!;
      sent = { member, term, index: lastIndex + 1, atMs: this.run.nowMs };
      this.#builder.put(this.#numberOf(member), "x", "new");
      return false;
    });
    const { member, term, atMs } = sent!;
    if (termsBefore.get(member) !== term) this.#noteAt(atMs, { kind: "leads", member, term });
    this.note({ kind: "writes", member, index: this.#viewOf(member).commit });
  }

  /**
   * Call this after `write`. Where leaders keep being replaced, an entry that one of them leaves behind can stop all
   * elections. So clients keep writing for a while, and a last write must commit too.
   */
  expectMoreWrites(through: readonly MemberId[]): void {
    const facts = factsOfSim(this.run.sim);
    if (this.#leaders().some((id) => keepsLeading(facts, id))) return;
    const later = new FuturePlay(this.run, 1), untilMs = this.run.nowMs + patienceMsOf(this.run) / 2;
    later.#until("the clients have written", () => later.run.nowMs >= untilMs);
    later.write(through);
  }

  /** Sends a write, and checks that it does not commit within the request timeout. */
  expectWriteTimeout(): void {
    const { requestTimeoutTicks, tickMs } = this.run.sim.timing.timers;
    const commit = (): number => Math.max(0, ...this.#running().map((id) => this.#viewOf(id).commit));
    // Entries from before the stop may still be committed.
    const before = Math.max(0, ...this.#running().map((id) => this.#viewOf(id).lastIndex));
    const leader = this.#leaders()[0] ?? null;
    const through = leader ?? this.#running()[0];
    if (through !== undefined) this.#builder.put(this.#numberOf(through), "x", "new");
    this.#builder.wait(requestTimeoutTicks * tickMs);
    if (commit() > before) throw new RangeError("a write was committed");
    this.note({ kind: "waits", leader });
  }

  note(step: Step): void {
    this.#steps.push({ step, atMs: this.run.nowMs });
  }

  #noteElection(candidate: MemberId): void {
    const { term } = this.#viewOf(candidate);
    const campaigned = this.run.events.findLast(({ member, event }) =>
      member === candidate && event.kind === "role" && event.role === "candidate" && event.term === term
    );
    const votes = this.run.events.filter(({ event }) =>
      event.kind === "voteCast" && !event.pre && event.granted && event.for === candidate &&
      event.term === term
    );
    const voters = votes.flatMap(({ member }) => member === null || member === candidate ? [] : [member]);
    this.#noteAt(campaigned?.atMs, { kind: "campaigns", member: candidate, term });
    if (voters.length > 0) this.#noteAt(votes[votes.length - 1]!.atMs, { kind: "votes", candidate, voters });
  }

  leads(member: MemberId): void {
    this.note({ kind: "leads", member, term: this.#viewOf(member).term });
  }

  #noteAt(atMs: number | undefined, step: Step): void {
    this.#steps.push({ step, atMs: Math.ceil(atMs ?? this.run.nowMs) });
  }

  /** Picks the candidate and enough voters for a quorum, preferring those already running and connected. */
  #chooseVoters(candidate: MemberId, voters: readonly MemberId[]): readonly MemberId[] {
    const facts = factsOfSim(this.run.sim);
    const effort = (id: MemberId): number => {
      const { state } = this.run.sim.member(id);
      const isCut = !areLinked(facts, id, candidate);
      return (state === "running" ? 0 : state === "paused" ? 2 : 4) + (isCut ? 1 : 0);
    };
    const others = voters.filter((id) => id !== candidate && this.run.sim.ids.includes(id)).sort((a, b) =>
      effort(a) - effort(b)
    );
    const voterCount = facts.config.voters.length;
    return [candidate, ...others.filter((id, at) => at < majorityOf(voterCount) - 1 || effort(id) === 0)];
  }

  #bringBack(member: MemberId): void {
    if (!this.run.sim.ids.includes(member)) throw new BuildError("it was added, and has never started");
    const { state } = this.run.sim.member(member);
    const number = this.#numberOf(member);
    if (state === "paused") {
      this.#builder.act({ kind: "resume", member });
      this.note({ kind: "resumes", member });
    } else if (state === "stopped") {
      this.#builder.restart(number);
      this.#until("it runs", () => this.run.sim.view(member) !== null);
      this.note({ kind: "starts", member });
    }
  }

  #connect(member: MemberId, others: readonly MemberId[]): void {
    const facts = factsOfSim(this.run.sim);
    if (others.every((other) => areLinked(facts, member, other))) return;
    this.#builder.heal();
    this.note({ kind: "linksHeal" });
  }

  /** Drops the appends in flight that would make a voter refuse the candidate. */
  #dropAppends(candidate: MemberId, voters: readonly MemberId[]): void {
    const own = this.#builder.view(this.#numberOf(candidate)).log.at(-1) ?? { term: 0, index: 0 };
    const lost = new Set<MemberId>();
    for (const { order, event } of this.run.sim.planned()) {
      if (event.kind !== "frame" || !voters.includes(event.to)) continue;
      const message = event.frame.read();
      if (!("entries" in message) || message.kind !== "append") continue;
      const last = message.entries[message.entries.length - 1];
      if (last === undefined) continue;
      const isNewer = last.term > own.term || (last.term === own.term && last.index > own.index);
      if (!isNewer) continue;
      this.#builder.act({ kind: "frame", order, from: event.from, to: event.to, fate: "drop" });
      lost.add(event.to);
    }
    if (lost.size > 0) this.note({ kind: "appendsLost", to: [...lost].sort() });
  }

  /** @throws BuildError if it takes too long. */
  #until(what: string, holds: () => boolean): void {
    const { run } = this, patienceMs = patienceMsOf(run), limitMs = run.nowMs + patienceMs;
    let writeAtMs = this.#hasClients ? run.nowMs : Infinity;
    do {
      if (run.nowMs >= writeAtMs) {
        for (const id of this.#leaders()) this.#builder.put(this.#numberOf(id), "x", "new");
        writeAtMs += patienceMs / CLIENT_WRITE_COUNT;
      }
      if (run.nowMs >= limitMs || run.violation !== null) throw new BuildError(`waited in vain: ${what}`);
      const { eventNumber } = run;
      run.advanceTo(run.nowMs + 1);
      if (run.eventNumber !== eventNumber || run.nowMs % STEER_EVERY_MS === 0) this.#steer();
    } while (!holds());
  }

  #steer(): void {
    const favourite = this.#favourite;
    if (favourite === null) return;
    this.#timers.favour(favourite);
    if (this.#timers.hasSpread) this.#loseRivalVotes(favourite);
  }

  /** Without a spread of timeouts, this would break a tie that no luck can break. */
  #loseRivalVotes(favourite: MemberId): void {
    for (const { order, event } of this.run.sim.planned()) {
      if (event.kind !== "frame") continue;
      const { from, to } = event, { kind } = event.frame.read();
      const rival: MemberId = kind === "vote" || kind === "preVote"
        ? from
        : kind === "voteReply"
        ? to
        : favourite;
      if (rival === favourite || !this.#running().includes(to)) continue;
      this.#builder.act({ kind: "frame", order, from, to, fate: "drop" });
      if (this.#rivals.length === 0) this.note({ kind: "campaignsInVain", members: this.#rivals });
      if (!this.#rivals.includes(rival)) this.#rivals.push(rival);
    }
  }

  #leaders(): readonly MemberId[] {
    return this.#running().filter((id) => this.run.sim.member(id).member!.leads);
  }

  #running(): readonly MemberId[] {
    return this.run.sim.ids.filter((id) => this.run.sim.member(id).state === "running");
  }

  #viewOf(id: MemberId) {
    return this.#builder.view(this.#numberOf(id));
  }

  #termAt(id: MemberId, index: LogIndex): number | null {
    return this.#viewOf(id).log.find((cell) => cell.index === index)?.term ?? null;
  }

  #numberOf(id: MemberId): number {
    return Number(this.run.sim.member(id).info.name.slice("infra".length));
  }
}

/** How long a future waits for each of its steps. */
export function patienceMsOf({ sim }: SimRun): number {
  const { electionTicks: [, longest] } = sim.timing.current;
  const timeoutMs = longest * Math.max(...sim.ids.map((id) => sim.tickEveryMs(id)));
  return 1000 * Math.ceil(PATIENCE * (timeoutMs + longestReplyMsOf(sim)) / 1000);
}
