/// <reference lib="dom" />
// Records a cluster in a tab, in a worker of its own. It receives every step of every member, keeps the
// journals, and can rebuild any moment. It is separate from the members' workers for two reasons: a crashed
// member's worker loses all its data, and rebuilding the past must not slow down the running members.

import type { EtcdError } from "#core/base/etcd_error.ts";
import { withOwnBytes } from "#core/base/own_bytes.ts";
import type { RangeRequest, RangeResponse } from "#core/member/kv/requests.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { ClientRequest } from "#core/member/io.ts";
import type { MemberJournal } from "#core/member/journal/member_journal.ts";
import { stateToText } from "#core/cluster/timeline/saved_runs/state_text.ts";
import type { TimedAction } from "#core/cluster/actions/actions.ts";
import type { JournalReport } from "./member_protocol.ts";
import type { Reason } from "#core/base/reason.ts";
import { TAB_REASONS } from "../reasons.ts";
import {
  type ForkOptions,
  MemberHistory,
  type MemberInputs,
  type PastMoment,
} from "#core/cluster/recording/member_history.ts";
import type { LeaseView } from "#core/member/view/lease_view.ts";

/** How long to wait for a member that is busy or just stopping, in real milliseconds. */
const ANSWER_MS_MAX = 5_000;
/** Requests that are not replayed as separate actions. */
const NO_ACTIONS: ReadonlySet<ClientRequest["kind"]> = new Set(["campaign", "pinElection", "watch"] as const);

export interface HistorianControl {
  /** Records a new start of a member, which reports its steps on this port. */
  listen(member: MemberId, life: MessagePort): void;
  /**
   * Resolves when these running members, and all that have stopped, have reported their steps until now.
   * With only some of the journals up to date, the rebuilt cluster would never have existed: one member would
   * lack what it had already sent to another.
   */
  catchUp(living: readonly MemberId[]): Promise<void>;
  /** Virtual times between which moments can be rebuilt; null before the first member started. */
  span(): { readonly fromMs: number; readonly toMs: number } | null;
  /** The requests that the members got after this moment, by time, as actions of a replay. */
  requestsSince(ms: number): readonly TimedAction[];
  /** Null when the moment is too long ago. */
  momentAt(ms: number): PastMoment | null;
  /**
   * The cluster at this moment, as text for `stateFromText`; null when it is too long ago. Rejects when its
   * members hold too much data.
   */
  forkAt(ms: number, how: ForkOptions): string | Reason | null;
  inputsUntil(ms: number): MemberInputs | null;
  /** Reads the store of a member's newest start; null if there was none. */
  readStore(member: MemberId, request: RangeRequest): RangeResponse | EtcdError | null;
  readLeases(member: MemberId): readonly LeaseView[];
}

/** A start of a member, and the calls that wait until it has reported everything, in order. */
interface MemberSource {
  readonly port: MessagePort;
  readonly waiting: (() => void)[];
}

export class Historian implements HistorianControl {
  readonly #sources = new Map<MemberId, MemberSource>();
  /** Sources that have not reported their end. */
  readonly #open = new Set<MemberSource>();
  readonly #history = new MemberHistory();
  #startCount = 0;

  listen(member: MemberId, life: MessagePort): void {
    // Ports are read in no particular order, so a restart can be reported before the start that it follows.
    const order = this.#startCount++;
    let current: MemberJournal | null = null;
    const source: MemberSource = { port: life, waiting: [] };
    this.#open.add(source);
    this.#sources.set(member, source);
    life.onmessage = ({ data }: MessageEvent<JournalReport>) => {
      switch (data.kind) {
        case "began":
          current = this.#history.journal.begin(member, data.life, order);
          return;
        case "page":
          if (current !== null) this.#history.journal.add(current, data.steps);
          this.#history.flights.add(data.flights);
          return this.#history.flights.addLost(data.lost);
        case "toldAll":
          return source.waiting.shift()?.();
        case "ended":
          this.#open.delete(source);
          return source.waiting.splice(0).forEach((resolve) => resolve());
      }
    };
  }

  async catchUp(living: readonly MemberId[]): Promise<void> {
    const asked = [...this.#open];
    const answers = asked.map(({ port, waiting }) =>
      new Promise<void>((resolve) => {
        waiting.push(resolve);
        port.postMessage(null);
      })
    );
    await Promise.race([Promise.all(answers), pause(ANSWER_MS_MAX)]);
    // A worker that was stuck and then terminated never marks its end. It is waited for only once.
    const running = living.map((member) => this.#sources.get(member));
    for (const source of asked) {
      if (source.waiting.length > 0 && !running.includes(source)) this.#open.delete(source);
    }
  }

  span(): { readonly fromMs: number; readonly toMs: number } | null {
    return this.#history.journal.span();
  }

  requestsSince(ms: number): readonly TimedAction[] {
    const actions: TimedAction[] = [];
    for (const [member, life] of this.#history.journal.lives()) {
      for (const { atMs, inputs } of life.stepsSince(ms)) {
        for (const input of inputs) {
          // The first two are parts of other actions, and watches change nothing.
          if (input.kind !== "request" || NO_ACTIONS.has(input.request.kind)) continue;
          const { request } = input;
          actions.push({ atMs: Math.ceil(atMs), action: { kind: "request", member, request } });
        }
      }
    }
    return actions.sort((a, b) => a.atMs - b.atMs);
  }

  momentAt(ms: number): PastMoment | null {
    return this.#history.momentAt(ms);
  }

  forkAt(ms: number, options: ForkOptions): string | Reason | null {
    const state = this.#history.forkAt(ms, options);
    return state === "tooLarge" ? TAB_REASONS.tooMuchForBranch() : state && stateToText(state);
  }

  inputsUntil(ms: number): MemberInputs | null {
    return this.#history.inputsUntil(ms);
  }

  readStore(member: MemberId, request: RangeRequest): RangeResponse | EtcdError | null {
    return withOwnBytes(this.#history.journal.lifeAt(member, Infinity)?.head.read(request) ?? null);
  }

  readLeases(member: MemberId): readonly LeaseView[] {
    return this.#history.journal.lifeAt(member, Infinity)?.head.leaseViews() ?? [];
  }
}

function pause(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}
