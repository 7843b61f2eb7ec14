// An outage of a placement, on simulated members with etcd's rules and timing. The page plays these runs, and
// tests compare them with the fault tolerance table.

import { assert } from "#core/base/assert.ts";
import { utf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { defaultMemberName } from "#core/cluster/identity.ts";
import { placedMembers, type Placement } from "#core/cluster/sites/placement.ts";
import { placedPlan } from "#core/cluster/sites/sites.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { ETCD_TIMING } from "#core/member/options.ts";
import type { Outage } from "../losses.ts";
import { timeoutsOf } from "../timeouts.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";

export interface TriedWrite {
  readonly sentAtMs: number;
  /** The member that it went to, as an index into `placedMembers`; null if there was none. */
  readonly leader: number | null;
  /** Null until it is acknowledged. */
  latencyMs: number | null;
}

/** Writes count as stopped after this many election timeouts, which leaves time for several split votes. */
export const PATIENCE_TIMEOUTS = 10;
const ELECTION_TICKS_MAX = 100;

/** A cluster at rest, led by this member. Disks take no time, so a write's latency is the network's alone. */
export function settledRun(placement: Placement, leader: number, seed: number): SimRun {
  const electionTicks = Math.min(ELECTION_TICKS_MAX, timeoutsOf(placement).electionMs / ETCD_TIMING.tickMs);
  const limits = { electionTicks, delayMsMin: 0, delayMsMax: 0, diskDelayMsMin: 0, diskDelayMsMax: 0 };
  const run = new SimRun({
    plan: { ...placedPlan(placement), profile: "etcd", rules: "etcd", seed, limits, behaviour: BEHAVIOUR },
  });
  const members = placedMembers(placement).map(({ site }, index) => ({
    site,
    id: run.sim.idOf(defaultMemberName(index)),
  }));
  for (const from of members) {
    // The simulator's clock has whole milliseconds.
    const delayMs = Math.round(placement.roundTripsMs[from.site]![from.site]! / 2);
    for (const to of members.filter((to) => delayMs > 0 && to !== from && to.site === from.site)) {
      run.act({
        kind: "link",
        from: from.id,
        to: to.id,
        settings: { delayMsMin: delayMs, delayMsMax: delayMs },
      });
    }
  }
  const timeoutMs = electionTicks * ETCD_TIMING.tickMs;
  const { id } = members[leader]!;
  for (let round = 0; run.sim.leader() !== id; round++) {
    assert(round < PATIENCE_TIMEOUTS, `member ${leader} was not elected from seed ${seed}`);
    run.advanceTo(run.nowMs + 1);
    run.act(run.sim.leader() === null ? { kind: "elect", member: id } : { kind: "transfer", to: id });
    run.advanceTo(run.nowMs + timeoutMs / 2);
  }
  // Each member publishes its name through the log.
  run.advanceTo(run.nowMs + timeoutMs);
  return run;
}

/** A branch of a settled run, with a client that writes to the current leader. */
export class OutageRun {
  readonly run: SimRun;
  readonly writes: TriedWrite[] = [];
  /** In the order of `placedMembers`. */
  readonly ids: readonly MemberId[];
  readonly electionTimeoutMs: number;
  readonly #placement: Placement;
  readonly #pending = new Map<number, TriedWrite>();

  constructor(placement: Placement, settled: SimRun) {
    this.#placement = placement;
    this.run = settled.branch({
      onResponse: (requestId, response) => {
        const write = this.#pending.get(requestId);
        if (write && !isEtcdError(response)) write.latencyMs = this.run.sim.nowMs - write.sentAtMs;
      },
    });
    const { sim } = this.run;
    this.ids = placedMembers(placement).map((_, index) => sim.idOf(defaultMemberName(index)));
    this.electionTimeoutMs = sim.plan.timing.electionTicks * sim.plan.timing.tickMs;
  }

  fail({ down, cut }: Outage): void {
    for (const index of down) this.run.act({ kind: "crash", member: this.ids[index]! });
    if (cut === null) return;
    const members = placedMembers(this.#placement);
    const [near, far] = cut.map((site) => this.ids.filter((_, index) => members[index]!.site === site));
    for (const a of near!) for (const b of far!) this.run.act({ kind: "cutBoth", a, b });
  }

  /** Sends one write to the leader, then lets this much time pass. */
  write(waitMs: number): TriedWrite {
    const { run } = this;
    const write = this.send(run.sim.leader(), this.writes.length + 1);
    run.advanceTo(run.nowMs + waitMs);
    assert(run.violation === null, `an outage broke an invariant: ${run.violation?.message}`);
    return write;
  }

  /** Sends a write of x. Without a member to ask, it is never acknowledged. */
  send(member: MemberId | null, value: number): TriedWrite {
    const { run } = this;
    const leader = member === null ? null : this.ids.indexOf(member);
    const write = { sentAtMs: run.nowMs, leader, latencyMs: null };
    this.writes.push(write);
    if (member !== null) {
      this.#pending.set(run.nextRequestId, write);
      run.act({ kind: "request", member, request: putRequest({ key: utf8("x"), value: utf8(`${value}`) }) });
    }
    return write;
  }
}
