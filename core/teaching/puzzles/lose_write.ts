// "Lose a write": five simulated members, whose leader has crashed with a write on some of their disks. Their
// clocks stand still, so every election is one that the reader forces, and each move runs to its end.

import { assert } from "#core/base/assert.ts";
import { utf8 } from "#core/base/bytes.ts";
import type { MemberId, Term } from "#core/base/ids.ts";
import { defaultMemberName } from "#core/cluster/identity.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import type { LogPosition } from "#core/member/raft/log_position.ts";
import { findAnchor, hasEntry } from "../what_if/logs.ts";
import { captureMoment } from "../what_if/moment.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";

/** Members are numbered from 0. */
export interface Move {
  readonly kind: "crash" | "restart" | "isolate" | "rejoin" | "campaign";
  readonly member: number;
}

export interface WriteSetting {
  /** The write is on the disks of the first so many members. */
  readonly copyCount: number;
  /** Loses the write if that is possible, and otherwise shows the vote that prevents it. */
  readonly example: readonly Move[];
}

export const WRITES: Readonly<Record<string, WriteSetting>> = {
  uncommitted: { copyCount: 2, example: [{ kind: "restart", member: 0 }, { kind: "campaign", member: 3 }] },
  committed: { copyCount: 3, example: [{ kind: "crash", member: 1 }, { kind: "campaign", member: 3 }] },
};

export const WRITE = { key: "y", value: "2" };
export const MEMBER_COUNT = 5;
export const QUORUM = 3;

/** "olderLog": it refused, because the candidate's log is older than its own. */
export type Vote = "itself" | "granted" | "olderLog" | "down" | "unreachable";

export interface Election {
  readonly candidate: number;
  /** By member. */
  readonly votes: readonly Vote[];
  readonly isWon: boolean;
  /** By member: whether it had the write when it was asked. */
  readonly hadWrite: readonly boolean[];
}

export interface WriteState {
  readonly members: readonly {
    readonly name: string;
    readonly role: "leader" | "candidate" | "follower" | "stopped";
    readonly term: Term;
    readonly isIsolated: boolean;
    /** On its disk, whether or not it runs. */
    readonly hasWrite: boolean;
  }[];
  /** "safe": every future leader must have it. "doomed": another entry is safe in its place. */
  readonly fate: "open" | "safe" | "doomed" | "lost";
  /** The latest move, and its election if it was a campaign. */
  readonly move: Move | null;
  readonly election: Election | null;
}

/** Enough for a vote, an append that is rejected, its repetition and the commit, with their disk writes. */
const SETTLE_MS = 250;
const STOPPED_CLOCK_MS = 1e9;

export class LoseWrite {
  readonly run: SimRun;
  readonly #ids: readonly MemberId[];
  readonly #entry: LogPosition;
  readonly #isolated = new Set<number>();
  /** The votes of the running campaign, by voter. */
  readonly #votes = new Map<MemberId, Vote>();
  #state: WriteState;

  constructor({ copyCount }: WriteSetting) {
    // Without PreVote, a forced election is a real one, and members do not ignore it for a leader's sake.
    const run = this.run = new SimRun({
      plan: { size: MEMBER_COUNT, seed: 2, profile: "teaching", rules: "textbook", behaviour: BEHAVIOUR },
    }, {
      onEvent: ({ member, event }) => {
        if (event.kind !== "voteCast") return;
        if (event.granted) this.#votes.set(member!, "granted");
        else if (event.reason.kind === "newerLog") this.#votes.set(member!, "olderLog");
      },
    });
    this.#ids = Array.from({ length: MEMBER_COUNT }, (_, at) => run.sim.idOf(defaultMemberName(at)));
    const leader = this.#ids[0]!;
    while (run.sim.leader() === null) run.advanceTo(run.nowMs + SETTLE_MS);
    run.advanceTo(run.nowMs + SETTLE_MS);
    for (const member of this.#ids) run.act({ kind: "clock", member, tickEveryMs: STOPPED_CLOCK_MS });
    this.#settle();
    if (run.sim.leader() !== leader) this.#campaign(0);

    run.act({ kind: "partition", groups: [this.#ids.slice(0, copyCount), this.#ids.slice(copyCount)] });
    const request = putRequest({ key: utf8(WRITE.key), value: utf8(WRITE.value) });
    run.act({ kind: "request", member: leader, request });
    this.#settle();
    const { lastIndex, term } = run.sim.view(leader)!;
    this.#entry = { index: lastIndex, term };
    run.act({ kind: "crash", member: leader });
    run.act({ kind: "heal" });
    this.#state = this.#read(null, null);
  }

  get state(): WriteState {
    return this.#state;
  }

  /** Makes the move, unless `movesOf` does not offer it. */
  play(move: Move): WriteState {
    const { kind, member } = move;
    if (!movesOf(this.#state, member).includes(kind)) return this.#state;
    const hadWrite = this.#state.members.map(({ hasWrite }) => hasWrite);
    let election: Election | null = null;
    if (kind === "campaign") election = { ...this.#campaign(member), hadWrite };
    else if (kind === "crash" || kind === "restart") this.run.act({ kind, member: this.#ids[member]! });
    else this.#setIsolated(member, kind === "isolate");
    this.#settle();
    return this.#state = this.#read(move, election);
  }

  #setIsolated(member: number, isIsolated: boolean): void {
    if (isIsolated) this.#isolated.add(member);
    else this.#isolated.delete(member);
    const a = this.#ids[member]!;
    for (const [other, b] of this.#ids.entries()) {
      if (other !== member) {
        this.run.act({ kind: this.#areLinked(member, other) ? "mendBoth" : "cutBoth", a, b });
      }
    }
  }

  #areLinked(one: number, other: number): boolean {
    return !this.#isolated.has(one) && !this.#isolated.has(other);
  }

  /**
   * A candidate whose term is behind would be turned away for that alone. It times out again, as it would by
   * itself, until its term is new to every member that it reaches. Then only the logs decide.
   */
  #campaign(candidate: number): Omit<Election, "hadWrite"> {
    const { run, run: { sim } } = this;
    const id = this.#ids[candidate]!;
    const reached = this.#ids.filter((other, at) =>
      other !== id && sim.view(other) !== null && this.#areLinked(candidate, at)
    );
    const isAnswered = () => reached.every((voter) => this.#votes.has(voter));
    const roundCountMax = Math.max(...sim.views().map(({ term }) => term)) + 1;
    let roundCount = 0;
    do {
      assert(roundCount++ < roundCountMax, `no full ballot after ${roundCountMax} campaigns`);
      this.#votes.clear();
      run.act({ kind: "elect", member: id });
      run.advanceTo(run.nowMs + SETTLE_MS);
    } while (!isAnswered() && sim.view(id)!.role !== "leader");
    const votes = this.#ids.map((voter): Vote =>
      voter === id ? "itself" : this.#votes.get(voter) ?? (sim.view(voter) === null ? "down" : "unreachable")
    );
    return { candidate, votes, isWon: sim.view(id)!.role === "leader" };
  }

  /** Gives each leader two heartbeats, with which it finds and repairs the followers that have returned. */
  #settle(): void {
    const { run } = this;
    for (let beat = 0; beat < 2; beat++) {
      for (const { id: member, role } of run.sim.views()) {
        if (role === "leader") run.act({ kind: "leap", member, ticks: run.sim.plan.timing.heartbeatTicks });
      }
      run.advanceTo(run.nowMs + SETTLE_MS);
    }
    assert(run.violation === null, `a move broke an invariant: ${run.violation?.message}`);
  }

  #read(move: Move | null, election: Election | null): WriteState {
    const { logs, members: all } = captureMoment(this.run);
    const members = this.#ids.map((id, at) => {
      const { state, view } = all.find((member) => member.id === id)!;
      const { name, role, term } = view!;
      return {
        name,
        role: state !== "running" ? "stopped" : role === "leader" || role === "candidate" ? role : "follower",
        term,
        isIsolated: this.#isolated.has(at),
        hasWrite: hasEntry(logs.find((log) => log.id === id)!, this.#entry),
      } as const;
    });
    const { index } = this.#entry;
    const isSafe = (term: Term | null) => term !== null && findAnchor(logs, { index, term }) !== null;
    const fate = !members.some(({ hasWrite }) => hasWrite)
      ? "lost"
      : isSafe(this.#entry.term)
      ? "safe"
      : logs.some((log) => isSafe(log.termAt(index)))
      ? "doomed"
      : "open";
    return { members, fate, move, election };
  }
}

/** A stopped member cannot campaign, and a leader need not. */
export function movesOf({ members }: WriteState, member: number): readonly Move["kind"][] {
  const { role, isIsolated } = members[member]!;
  return [
    role === "stopped" ? "restart" : "crash",
    isIsolated ? "rejoin" : "isolate",
    ...role === "stopped" || role === "leader" ? [] : ["campaign"] as const,
  ];
}
