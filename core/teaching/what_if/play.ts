// Simulates one possible future on a branch of a run. Election timers are suspended to force the order of the
// steps, which random timeouts could also produce.

import type { LogIndex, MemberId } from "../../base/ids.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import { BuildError, RunBuilder } from "../../cluster/timeline/classic_scenarios/run_builder.ts";
import type { SimRun } from "../../cluster/timeline/run.ts";
import type { Future, Step } from "./question.ts";
import type { LogPosition } from "../../member/raft/log_position.ts";

/**
 * Several campaigns may be needed: members reject votes for an election timeout after hearing from a leader.
 */
const CAMPAIGNS_MAX = 12;

export class FuturePlay {
  readonly #fromMs: number;
  readonly #builder: RunBuilder;
  readonly #steps: { readonly step: Step; readonly atMs: number }[] = [];

  constructor(run: SimRun) {
    this.#fromMs = run.nowMs;
    this.#builder = new RunBuilder(run.branch());
    this.#builder.hold(this.#builder.all);
  }

  get run(): SimRun {
    return this.#builder.run;
  }

  end(): Future {
    return { run: this.run.at(this.#fromMs), steps: this.#steps };
  }

  /** Makes the candidate win with these voters, restarting and reconnecting them as needed. */
  elect(candidate: MemberId, voters: readonly MemberId[]): void {
    // A leader does not campaign, so the candidate too begins as a follower.
    for (const id of this.#leaders()) this.stop(id);
    this.#bringBack(candidate);
    this.#dropAppends(candidate, voters);
    const needed = this.#chooseVoters(candidate, voters);
    for (const id of needed) this.#bringBack(id);
    this.#connect(candidate, needed);
    const number = this.#numberOf(candidate);
    const { electionTicks, tickMs } = this.run.sim.timing.timers;
    for (let count = 0; count < CAMPAIGNS_MAX && !this.#builder.leads(number); count++) {
      this.#builder.elect(number);
      // The result is known within one election timeout.
      for (let ms = 0; ms < electionTicks * tickMs && !this.#builder.leads(number); ms++) {
        this.#builder.wait(1);
      }
    }
    this.#builder.until("it leads", () => this.#builder.leads(number));
    this.#noteElection(candidate);
  }

  /** Makes the leader overwrite this entry on all running members. */
  replace(leader: MemberId, { index, term }: LogPosition): void {
    const number = this.#numberOf(leader);
    const from = this.#builder.view(number).lastIndex;
    for (const id of this.#running()) this.#connect(leader, [id]);
    if (this.run.plan.rules === "paper") this.#builder.put(number, "x", "new");
    this.#builder.until("the entry is replaced", () => {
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
      this.#builder.hold(members.map((id) => this.#numberOf(id)));
      this.#connect(leader, members);
      this.#builder.until(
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
    for (const id of writers) {
      if (running().length < majorityOf(this.#builder.all.length)) this.#bringBack(id);
    }
    const { network } = this.run.sim;
    const reached = (id: MemberId) =>
      running().filter((to) => !network.isCut(id, to) && !network.isCut(to, id));
    const leader = this.#leaders().find((id) => writers.includes(id));
    if (leader !== undefined && reached(leader).length >= majorityOf(this.#builder.all.length)) return;
    for (const id of running()) this.#connect(id, running());
  }

  /** Records a stale read, after checking that the member has not applied the latest commit. */
  expectStaleRead(member: MemberId): void {
    const commit = Math.max(...this.#running().map((id) => this.#viewOf(id).commit));
    if (this.#viewOf(member).applied >= commit) throw new RangeError("the member has the newest value");
    this.note({ kind: "readsOld", member });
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
    this.#builder.release();
    const leader = (): MemberId | undefined => {
      const ids = this.#leaders().filter((id) => through.includes(id));
      return ids.toSorted((a, b) => this.#viewOf(b).term - this.#viewOf(a).term)[0];
    };
    const before = leader();
    this.#builder.until("a member leads", () => leader() !== undefined);
    const id = leader()!;
    if (before !== id) this.note({ kind: "leads", member: id, term: this.#viewOf(id).term });
    const { lastIndex } = this.#viewOf(id);
    this.#builder.put(this.#numberOf(id), "x", "new");
    this.#builder.until("the write is committed", () => this.#viewOf(id).commit > lastIndex);
    this.note({ kind: "writes", member: id, index: this.#viewOf(id).commit });
  }

  /** Sends a write, and checks that it does not commit within the request timeout. */
  expectWriteTimeout(): void {
    this.#builder.release();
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
    const effort = (id: MemberId): number => {
      const { state } = this.run.sim.member(id);
      const isCut = this.run.sim.network.isCut(id, candidate) || this.run.sim.network.isCut(candidate, id);
      return (state === "running" ? 0 : state === "paused" ? 2 : 4) + (isCut ? 1 : 0);
    };
    const others = voters.filter((id) => id !== candidate).sort((a, b) => effort(a) - effort(b));
    const voterCount = this.#builder.all.length;
    return [candidate, ...others.filter((id, at) => at < majorityOf(voterCount) - 1 || effort(id) === 0)];
  }

  #bringBack(member: MemberId): void {
    const { state } = this.run.sim.member(member);
    const number = this.#numberOf(member);
    if (state === "paused") {
      this.#builder.act({ kind: "resume", member });
      this.note({ kind: "resumes", member });
    } else if (state === "stopped") {
      this.#builder.restart(number);
      this.#builder.until("it runs", () => this.run.sim.view(member) !== null);
      this.note({ kind: "starts", member });
    }
  }

  #connect(member: MemberId, others: readonly MemberId[]): void {
    const { network } = this.run.sim;
    const isCut = others.some((other) => network.isCut(member, other) || network.isCut(other, member));
    if (!isCut) return;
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
