// What an observer of the messages and the timers sees of a run. It reads no trace event and no note of a delivery,
// so it shares no evidence with the account.

import type { MemberId } from "#core/base/ids.ts";
import type { RunListener, SimRun } from "#core/cluster/timeline/run.ts";
import type { Message } from "#core/member/raft/message.ts";
import { decodeMessage } from "#core/member/wire/peer_codec.ts";

export interface Sent extends Message {
  readonly sentAtMs: number;
  readonly isLost: boolean;
  arrivedAtMs: number | null;
}

/** The requests that a candidate sent together. */
export interface Round {
  readonly member: MemberId;
  readonly term: number;
  readonly kind: "vote" | "preVote";
  readonly atMs: number;
  readonly requests: Sent[];
  /** Its timeout, in whole ticks. */
  readonly timeoutMs: number;
}

interface Timer {
  readonly role: string;
  readonly term: number;
  readonly votedFor: MemberId | null;
  readonly elapsedTicks: number;
}

export const isFromLeader = ({ kind }: Message) => ["heartbeat", "append", "snapshot"].includes(kind);

export class Wire {
  run!: SimRun;
  readonly sent: Sent[] = [];
  readonly rounds: Round[] = [];
  /** When each member's election timer started from zero. */
  readonly restarts: { readonly member: MemberId; readonly atMs: number }[] = [];
  readonly stepDowns: { readonly member: MemberId; readonly term: number; readonly atMs: number }[] = [];
  readonly #byFrame = new WeakMap<Uint8Array, Sent>();
  readonly #timers = new Map<MemberId, Timer>();
  readonly #touched = new Set<MemberId>();

  readonly listener: RunListener = {
    onSend: (from, _to, frame, sentAtMs, isLost) => {
      const sent: Sent = { ...decodeMessage(frame) as Message, sentAtMs, isLost, arrivedAtMs: null };
      this.sent.push(sent);
      this.#byFrame.set(frame, sent);
      if (sent.kind === "vote" || sent.kind === "preVote") this.#roundOf(from, sent).requests.push(sent);
    },
    onArrive: ({ event, atMs }) => {
      if (event.kind !== "frame") return;
      const { sim } = this.run, { member, state } = sim.member(event.to);
      if (state !== "running" || sim.network.isCut(event.from, event.to)) return;
      const sent = this.#byFrame.get(event.frame.bytes)!;
      sent.arrivedAtMs ??= atMs;
      this.#touched.add(event.to);
      if (isFromLeader(sent) && sent.term >= member!.term) this.restarts.push({ member: event.to, atMs });
    },
  };

  /** Advances the run by one millisecond, and reads the timers that can have changed. */
  step(): void {
    const { run } = this, nextMs = run.nowMs + 1;
    const timesMs = new Map<MemberId, number>(), ticked: MemberId[] = [];
    for (const { atMs, event } of run.sim.planned()) {
      if (atMs <= nextMs && event.kind !== "frame") this.#touched.add(event.member);
      if (atMs <= nextMs && event.kind === "tick") ticked.push(event.member);
      if (event.kind !== "request" || event.request.kind !== "pinElection" || !event.request.restarts) {
        continue;
      }
      // It is handled in the millisecond that has just ended, and leaves no trace on a timer that is at zero.
      timesMs.set(event.member, atMs);
      this.restarts.push({ member: event.member, atMs });
    }
    run.advanceTo(nextMs);
    for (const member of this.#touched) this.read(member, timesMs.get(member));
    this.#touched.clear();
    // After a timeout of one tick, a pre-candidate looks as it did before, although a tick has passed.
    for (const member of ticked) {
      const { role, elapsedTicks } = this.#timers.get(member) ?? {};
      const isRunning = run.sim.member(member).state === "running";
      if (isRunning && role === "preCandidate" && elapsedTicks === 0) {
        this.restarts.push({ member, atMs: nextMs });
      }
    }
  }

  read(member: MemberId, atMs = this.run.nowMs): void {
    const [before, view] = [this.#timers.get(member), this.run.sim.view(member)];
    if (view === null) return void this.#timers.delete(member);
    const { role, term, votedFor, timer: { elapsedTicks } } = view;
    this.#timers.set(member, { role, term, votedFor, elapsedTicks });
    const hasChanged = role !== before?.role || term !== before.term || votedFor !== before.votedFor;
    if (hasChanged || elapsedTicks < before.elapsedTicks) this.restarts.push({ member, atMs });
    if (before?.role === "leader" && role !== "leader") {
      this.stepDowns.push({ member, term: before.term, atMs });
    } else if (before?.role === "candidate" && role !== "leader" && this.#hasJustLed(member, atMs)) {
      this.stepDowns.push({ member, term: before.term, atMs });
    }
  }

  /** With very short timeouts, a leader can be elected and deposed between two readings. */
  #hasJustLed(member: MemberId, atMs: number): boolean {
    const last = this.sent.findLast((one) => one.from === member && isFromLeader(one));
    return last?.sentAtMs === atMs;
  }

  /** A leader sends its first append at once. */
  electedAtMs(term: number): number | undefined {
    return this.sent.find((one) => isFromLeader(one) && one.term === term)?.sentAtMs;
  }

  replyTo({ kind, from, to, arrivedAtMs }: Sent): Sent | undefined {
    if (arrivedAtMs === null) return undefined;
    return this.sent.find((one) =>
      one.kind === `${kind}Reply` && one.from === to && one.to === from && one.sentAtMs >= arrivedAtMs &&
      one.sentAtMs <= arrivedAtMs + 2 * DISK_MS
    );
  }

  #roundOf(member: MemberId, { kind, term, sentAtMs: atMs }: Sent): Round {
    const last = this.rounds.findLast((one) => one.member === member);
    if (last?.atMs === atMs && last.kind === kind && last.term === term) return last;
    const { sim } = this.run;
    const timeoutMs = sim.view(member)!.timer.deadlineTicks * sim.tickEveryMs(member);
    const round = { member, term, kind: kind as Round["kind"], atMs, requests: [], timeoutMs };
    this.rounds.push(round);
    return round;
  }
}

/** The longest write. Votes and their requests wait for one, or for two if another is under way. */
export const DISK_MS = 3;
