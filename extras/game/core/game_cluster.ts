// A game's simulated five-member cluster, addressed by seat. It executes script steps, and handles each event
// with the rule overrides that implement the player's answer.

import { InvariantViolation } from "#core/base/assert.ts";
import { utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import type { PlannedEvent, SimEvent } from "#core/cluster/sim/event_queue.ts";
import { settingsOf } from "#core/cluster/sim/sim_settings.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import type { Message } from "#core/member/raft/message.ts";
import { CORRECT_RULES, type RaftRules } from "#core/member/raft/rules.ts";
import { type Incident, IncidentRecorder } from "./incident_recorder.ts";
import type { Question } from "./question.ts";
import { logCells, type OpenRead, questionsAt } from "./questions_at.ts";
import {
  type Flight,
  type Heard,
  type Scene,
  type SceneMember,
  type Seat,
  seatName,
  SEATS,
} from "./scene.ts";
import { DELAY_MS, DISK_MS, type Step } from "./script.ts";

/**
 * Uses the paper's rules, so every entry is a client write. Each append carries one entry to keep questions
 * simple.
 */
const PLAN: ClusterPlan = {
  size: SEATS.length,
  profile: "teaching",
  rules: "paper",
  seed: 1,
  limits: {
    appendBytesMax: 1,
    delayMsMin: DELAY_MS,
    delayMsMax: DELAY_MS,
    diskDelayMsMin: DISK_MS,
    diskDelayMsMax: DISK_MS,
  },
};

/** An election timeout that never fires, used while the script decides which member campaigns. */
const HELD_TICKS = 50_000;
const SLOW_LINK_MS = 220;
const KEY = utf8("x");

export class GameCluster {
  readonly #sim: Simulator;
  readonly #incidentRecorder = new IncidentRecorder((id) => this.#seatOf(id));
  readonly #ids: readonly MemberId[] = [];
  /** The rule overrides for the event that is being handled. */
  #ruleOverrides: Partial<RaftRules> = {};
  #isReleased = false;
  #groups: Scene["groups"] = [SEATS];
  readonly #stopped = new Map<Seat, SceneMember>();
  readonly #heard = SEATS.map(() => new Map<Seat, Heard>());
  readonly #reads = new Map<Seat, OpenRead>();
  #readCount = 0;

  constructor() {
    const own: RaftRules = {
      ...CORRECT_RULES,
      randomizedElectionTimeout: (ticks, draw) =>
        this.#isReleased ? CORRECT_RULES.randomizedElectionTimeout(ticks, draw) : HELD_TICKS,
    };
    const rules = new Proxy(own, {
      get: (_, name: keyof RaftRules) => this.#ruleOverrides[name] ?? own[name],
    });
    this.#sim = new Simulator(
      { ...settingsOf(PLAN), rulesOf: () => rules },
      this.#incidentRecorder.observers,
    );
    this.#ids = SEATS.map((seat) => this.#sim.idOf(seatName(seat)));
  }

  get nowMs(): number {
    return this.#sim.nowMs;
  }

  get nextAtMs(): number {
    return this.#sim.nextAtMs;
  }

  /** A hash of the trace, equal for identical runs. */
  get hash(): string {
    return this.#sim.traceHash;
  }

  /** The running leader of the highest term. */
  get leader(): Seat | null {
    const id = this.#sim.leader();
    return id === null ? null : this.#seatOf(id);
  }

  /** The events of the next millisecond that has any, in their order. */
  due(): readonly SimEvent[] {
    const { nextAtMs } = this;
    return this.#sim.planned().filter(({ atMs }) => atMs === nextAtMs).sort((a, b) => a.order - b.order)
      .map(({ event }) => event);
  }

  receiverOf(event: SimEvent): Seat {
    return this.#seatOf(event.kind === "frame" ? event.to : event.member);
  }

  /** What the receiver of this event has to decide, if it handles the event next. */
  questionsAt(event: SimEvent): readonly Question[] {
    const isRead = event.kind === "request" && event.request.kind === "range";
    if (!isRead && event.kind !== "frame" || !this.#arrives(event)) return [];
    const seat = this.receiverOf(event);
    const view = this.#view(seat)!;
    const receiver = { seat, view, read: this.#readAfter(event), seatOf: (id: MemberId) => this.#seatOf(id) };
    return questionsAt(receiver, event.kind === "frame" ? messageOf(event) : "read");
  }

  /**
   * Handles the next event.
   * @param event the first of `due`.
   */
  handle(event: SimEvent, rules: Partial<RaftRules>): readonly Incident[] {
    const seat = this.receiverOf(event);
    if (this.#arrives(event)) this.#remember(seat, event);
    this.#ruleOverrides = rules;
    try {
      this.#sim.step();
    } catch (error) {
      if (!(error instanceof InvariantViolation)) throw error;
      return [{ kind: "broken", invariant: "assertion" }];
    } finally {
      this.#ruleOverrides = {};
    }
    const incidents = this.#incidentRecorder.drain(this.#sim, this.#id(seat));
    if (incidents.some(({ kind }) => kind === "read") || !this.#leads(seat)) this.#reads.delete(seat);
    return incidents;
  }

  /** Lets time pass in which no event is due. */
  passTo(atMs: number): void {
    if (atMs > this.nowMs && atMs < this.nextAtMs) this.#sim.runFor(atMs - this.nowMs);
  }

  do(step: Exclude<Step, { readonly kind: "ask" }>): readonly Incident[] {
    const sim = this.#sim;
    switch (step.kind) {
      case "elect":
        sim.act({ kind: "elect", member: this.#id(step.seat) });
        return [];
      case "write":
      case "read": {
        const request = step.kind === "read"
          ? rangeRequest({ key: KEY })
          : putRequest({ key: KEY, value: utf8(String(step.value)) });
        if (this.#leads(step.seat)) sim.request(this.#id(step.seat), request);
        return [];
      }
      case "stop": {
        const { log, ...member } = this.#member(step.seat);
        if (sim.act({ kind: "crash", member: this.#id(step.seat) }) !== null) return [];
        const kept = log.filter(({ safety }) => safety !== "memory");
        this.#stopped.set(step.seat, { ...member, role: "stopped", leader: null, log: kept });
        this.#heard[step.seat - 1]!.clear();
        return [step];
      }
      case "start":
        return sim.act({ kind: "restart", member: this.#id(step.seat) }) === null ? [step] : [];
      case "connect":
        return this.#connect(step);
      case "link": {
        const settings = step.fault === "slow"
          ? { delayMsMin: SLOW_LINK_MS, delayMsMax: SLOW_LINK_MS }
          : { duplicatePerMille: 1_000 };
        sim.act({ kind: "link", from: this.#id(step.from), to: this.#id(step.to), settings });
        return [];
      }
      case "slowDisk":
        sim.act({ kind: "slowDisk", member: this.#id(step.seat), delayMs: step.delayMs });
        return [];
      case "release":
        return this.#release();
    }
  }

  scene(): Scene {
    return {
      atMs: this.nowMs,
      members: SEATS.map((seat) => this.#member(seat)),
      flights: this.flights(),
      groups: this.#groups,
    };
  }

  /** Returns the messages in flight, except those that will be dropped. */
  flights(): readonly Flight[] {
    return this.#sim.planned().flatMap((planned) => this.#flightOf(planned));
  }

  /** Returns the last message that this member received from each peer since it started. */
  heardBy(seat: Seat): ReadonlyMap<Seat, Heard> {
    return new Map(this.#heard[seat - 1]);
  }

  #flightOf({ atMs, order, event }: PlannedEvent): readonly Flight[] {
    if (event.kind !== "frame" || !this.#arrives(event)) return [];
    const { kind, reject, entries, context } = messageOf(event);
    const isRoutine = kind === "append"
      ? entries.length === 0
      : kind.startsWith("heartbeat") && context.length === 0;
    const [from, to] = [this.#seatOf(event.from), this.#seatOf(event.to)];
    return [{ order, from, to, kind, reject, isRoutine, leftMs: atMs - this.nowMs }];
  }

  #connect({ groups, delayMs }: Step & { readonly kind: "connect" }): readonly Incident[] {
    const sim = this.#sim;
    sim.act({ kind: "heal" });
    sim.act({ kind: "partition", groups: groups.map((group) => group.map((seat) => this.#id(seat))) });
    if (delayMs !== DELAY_MS) {
      for (const member of this.#ids) sim.act({ kind: "slowNetwork", member, delayMs: delayMs - DELAY_MS });
    }
    const isNew = JSON.stringify(groups) !== JSON.stringify(this.#groups);
    this.#groups = groups;
    return isNew ? [{ kind: "connect", groups }] : [];
  }

  /** Heals all faults and starts the election timers, staggered by seat. */
  #release(): readonly Incident[] {
    this.#isReleased = true;
    const incidents = [...this.#connect({ kind: "connect", groups: [SEATS], delayMs: DELAY_MS })];
    for (const seat of SEATS) {
      incidents.push(...this.do({ kind: "start", seat }));
      this.do({ kind: "slowDisk", seat, delayMs: DISK_MS });
      const { electionTicks, elapsedTicks } = this.#view(seat)!.timer;
      const deadlineTicks = Math.max(electionTicks, elapsedTicks) + seat;
      this.#sim.act({ kind: "pin", member: this.#id(seat), deadlineTicks });
    }
    return incidents;
  }

  #remember(seat: Seat, event: SimEvent): void {
    const read = this.#readAfter(event);
    if (read !== null) this.#reads.set(seat, read);
    this.#readCount = Math.max(this.#readCount, read?.number ?? 0);
    if (event.kind !== "frame") return;
    const { kind, term, reject } = messageOf(event);
    if (term > 0) {
      this.#heard[seat - 1]!.set(this.#seatOf(event.from), { kind, term, reject, atMs: this.nextAtMs });
    }
  }

  /** Returns the receiver's pending read as it will be after this event. */
  #readAfter(event: SimEvent): OpenRead | null {
    const seat = this.receiverOf(event);
    if (event.kind === "request" && event.request.kind === "range") {
      return { number: this.#readCount + 1, confirmers: [seat] };
    }
    const read = this.#reads.get(seat) ?? null;
    if (read === null || event.kind !== "frame") return read;
    const { kind, context } = messageOf(event);
    if (kind !== "heartbeatReply" || context.length === 0) return read;
    return { ...read, confirmers: [...new Set([...read.confirmers, this.#seatOf(event.from)])] };
  }

  #arrives(event: SimEvent): boolean {
    if (event.kind === "frame" && this.#sim.network.isCut(event.from, event.to)) return false;
    return this.#sim.member(this.#id(this.receiverOf(event))).state === "running";
  }

  #member(seat: Seat): SceneMember {
    const view = this.#view(seat);
    if (view === null) return this.#stopped.get(seat)!;
    const role = view.role === "leader" || view.role === "candidate" ? view.role : "follower";
    const leader = view.leader === null ? null : this.#seatOf(view.leader);
    return { seat, role, term: view.term, leader, log: logCells(view) };
  }

  #view(seat: Seat) {
    return this.#sim.member(this.#id(seat)).member?.view({ hashed: false }) ?? null;
  }

  #leads(seat: Seat): boolean {
    return this.#sim.member(this.#id(seat)).member?.leads ?? false;
  }

  #id(seat: Seat): MemberId {
    return this.#ids[seat - 1]!;
  }

  #seatOf(id: MemberId): Seat {
    return this.#ids.indexOf(id) + 1;
  }
}

/** The members of a game send no malformed frames. */
function messageOf({ frame }: SimEvent & { readonly kind: "frame" }): Message {
  return frame.read() as Message;
}
