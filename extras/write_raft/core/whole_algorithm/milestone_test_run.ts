// The API with which a milestone test drives a cluster and states its expectations. Every step is recorded as
// an action, so the page can replay the run.

import { utf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { RunViolation } from "#core/cluster/violation.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import type { Member } from "#core/member/member.ts";
import { type RunListener, SimRun } from "#core/cluster/timeline/run.ts";
import type { ExpectationKey } from "./milestones/expectations.ts";

/** What the test expected did not happen, or an invariant broke. */
export class ExpectationFailed extends Error {
  readonly expectation: ExpectationKey | null;
  readonly violation: RunViolation | null;

  constructor(expectation: ExpectationKey | null, violation: RunViolation | null) {
    super(violation?.message ?? expectation ?? "");
    this.expectation = expectation;
    this.violation = violation;
  }
}

/** A connected majority elects a leader within this time, even after several split votes. */
export const ELECTION_MS = 4_000;
const SETTLE_MS = 5_000;
/** How often a condition is looked at, in virtual milliseconds. */
const POLL_MS = 10;
/** A run with more events than this counts as a message storm. */
const EVENTS_MAX = 20_000;

export class MilestoneTestRun {
  readonly run: SimRun;
  readonly #answers = new Map<number, ClientResponse>();

  constructor(plan: ClusterPlan, listener: Pick<RunListener, "onSend"> = {}) {
    this.run = new SimRun(
      { plan },
      {
        ...listener,
        onResponse: (requestId, response) => {
          this.#answers.set(requestId, response);
        },
      },
    );
  }

  /** In the order of their names. */
  get ids(): readonly MemberId[] {
    const { sim } = this.run;
    return [...sim.ids].sort((a, b) => (sim.member(a).info.name < sim.member(b).info.name ? -1 : 1));
  }

  /** All members but these. */
  without(...away: readonly MemberId[]): readonly MemberId[] {
    return this.ids.filter((id) => !away.includes(id));
  }

  /** Null unless it runs. */
  member(id: MemberId): Member | null {
    const { state, member } = this.run.sim.member(id);
    return state === "running" ? member : null;
  }

  /** The leader of the highest term among these members. */
  leader(among: readonly MemberId[] = this.ids): MemberId | null {
    const leaders = among.filter((id) => this.member(id)?.leads === true);
    return leaders.sort((a, b) => this.member(b)!.term - this.member(a)!.term)[0] ?? null;
  }

  // ── time ──

  /** Lets time pass, and expects the condition to hold all the while. */
  pass(ms: number, expectation: ExpectationKey | null = null, holds: () => boolean = () => true): void {
    const untilMs = this.run.nowMs + ms;
    while (this.run.nowMs < untilMs) {
      this.#advance(Math.min(POLL_MS, untilMs - this.run.nowMs));
      if (!holds()) throw new ExpectationFailed(expectation, null);
    }
  }

  /** Expects the condition to hold within `ms`. */
  expect(expectation: ExpectationKey, ms: number, condition: () => boolean): void {
    if (!this.waitFor(ms, condition)) throw new ExpectationFailed(expectation, null);
  }

  /** Expects these members to elect a leader that all of them follow. */
  awaitLeader(among: readonly MemberId[] = this.ids): MemberId {
    this.expect("leader", ELECTION_MS, () => this.isLed(among));
    return this.leader(among)!;
  }

  /** Expects all members to come to the same log and the same keys. */
  settle(): void {
    this.expect("settled", SETTLE_MS, () => this.isSettled());
  }

  /** False when the condition does not hold within `ms`. */
  waitFor(ms: number, condition: () => boolean): boolean {
    const untilMs = this.run.nowMs + ms;
    while (!condition()) {
      if (this.run.nowMs >= untilMs) return false;
      this.#advance(POLL_MS);
    }
    return true;
  }

  #advance(ms: number): void {
    this.run.advanceTo(this.run.nowMs + ms);
    const { violation, sim } = this.run;
    if (violation !== null) throw new ExpectationFailed(null, violation);
    if (sim.eventCount > EVENTS_MAX) throw new ExpectationFailed("calm", null);
  }

  // ── actions ──

  act(action: ClusterAction): void {
    this.run.act(action);
    if (this.run.violation !== null) throw new ExpectationFailed(null, this.run.violation);
  }

  crash(...members: readonly MemberId[]): void {
    for (const member of members) this.act({ kind: "crash", member });
  }

  restart(...members: readonly MemberId[]): void {
    for (const member of members) this.act({ kind: "restart", member });
  }

  /** Members of different groups exchange no messages. Members in no group are alone. */
  separate(...groups: readonly (readonly MemberId[])[]): void {
    this.act({ kind: "heal" });
    this.act({ kind: "partition", groups });
  }

  heal(): void {
    this.act({ kind: "heal" });
  }

  /** Fires this member's election timer until it becomes leader. Returns false if it is not elected. */
  elect(member: MemberId): boolean {
    for (let i = 0; i < 6; i++) {
      if (this.member(member)?.leads === true) return true;
      this.act({ kind: "elect", member });
      if (this.waitFor(150, () => this.member(member)?.leads === true)) return true;
    }
    return false;
  }

  // ── clients ──

  write(value: string, at: MemberId): number {
    return this.#request(at, putRequest({ key: utf8("x"), value: utf8(value) }));
  }

  read(at: MemberId): number {
    return this.#request(at, rangeRequest({ key: utf8("x") }));
  }

  /** Whether the request was carried out and answered. */
  isAnswered(requestId: number): boolean {
    const answer = this.#answers.get(requestId);
    return answer !== undefined && !isEtcdError(answer);
  }

  /** Writes values one after the other, each as soon as the one before it is answered. */
  writeAll(values: readonly string[], at: () => MemberId): void {
    for (const value of values) {
      let requestId = this.write(value, at());
      this.expect("answered", 4_000, () => {
        // A request that was lost on its way is sent again, as clients do.
        if (this.#answers.has(requestId) && !this.isAnswered(requestId)) requestId = this.write(value, at());
        return this.isAnswered(requestId);
      });
    }
  }

  #request(member: MemberId, request: ClientRequest): number {
    const requestId = this.run.nextRequestId;
    this.act({ kind: "request", member, request });
    return requestId;
  }

  /** Whether one of these members leads, and all others follow it. */
  isLed(among: readonly MemberId[] = this.ids): boolean {
    const leader = this.leader(among);
    return leader !== null && among.every((id) => this.member(id)?.leader === leader);
  }

  /** Whether a member leads, and all have applied its whole log. */
  isSettled(): boolean {
    const leader = this.leader();
    if (leader === null) return false;
    const { term, lastIndex, kvHash } = this.member(leader)!;
    return this.ids.every((id) => {
      const member = this.member(id);
      return member?.term === term && member.applied === lastIndex && member.kvHash === kvHash;
    });
  }
}
