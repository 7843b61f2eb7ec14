// What a member without a leader tells the clients of its streams and leases, and when.

import assert from "node:assert/strict";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import { BEHAVIOUR } from "#core/member/behaviour.ts";
import { ETCD_RULES } from "#core/member/options.ts";

const TIMING = { tickMs: 100, heartbeatTicks: 1, electionTicks: 10, requestTimeoutTicks: 70 };
const STREAM = { kind: "watch", requireLeader: true };
const RENEWAL = { kind: "leaseKeepAlive", id: "00000000000000aa" };
const SEEDS = Array.from({ length: 20 }, (_, at) => at + 1);

class Cluster {
  #responses = new Map();

  constructor(seed, behaviour = BEHAVIOUR) {
    const link = { delayMsMin: 1, delayMsMax: 3, lossPerMille: 0, duplicatePerMille: 0 };
    const disk = { diskDelayMsMin: 1, diskDelayMsMax: 3, snapshotCount: 1_000, segmentBytesMax: 65_536 };
    const plan = { seed, size: 3, timing: TIMING, rules: ETCD_RULES, link, ...disk, behaviour };
    const onResponse = (id, response) => this.#responses.set(id, response);
    this.sim = new Simulator({ ...plan, clockDriftPerMille: 0, catchUpEntries: 100 }, [{ onResponse }]);
    this.settle();
    this.await(this.sim.request(this.leader, { ...RENEWAL, kind: "leaseGrant", ttl: 600 }));
  }

  settle() {
    assert(this.sim.runUntil((sim) => sim.leader() !== null, 20_000));
    this.sim.runFor(1_000);
    this.leader = this.sim.leader();
    this.followers = this.sim.ids.filter((id) => id !== this.leader);
  }

  isolate(member) {
    this.sim.act({ kind: "partition", groups: [[member], this.sim.ids.filter((id) => id !== member)] });
  }

  /** @returns the time. */
  awaitNoLeader(member) {
    assert(this.sim.runUntil((sim) => sim.view(member).leader === null, 3_000));
    return this.sim.nowMs;
  }

  await(requestId) {
    assert(this.sim.runUntil(() => this.#responses.has(requestId), 10_000));
    return this.#responses.get(requestId);
  }

  responseTo(requestId) {
    return this.#responses.get(requestId);
  }
}

/** For each seed, how long after the loss of its leader an isolated follower fails the request. */
function failureTimesMs(request, behaviour) {
  return SEEDS.map((seed) => {
    const cluster = new Cluster(seed, behaviour), [member] = cluster.followers;
    cluster.isolate(member);
    const requestId = cluster.sim.request(member, request), lostAtMs = cluster.awaitNoLeader(member);
    assert.deepEqual(cluster.await(requestId), ETCD_ERRORS.noLeader);
    return cluster.sim.nowMs - lostAtMs;
  });
}

// etcd checks once in each election timeout, and acts at the third check.
Deno.test("a stream or a renewal that requires a leader fails two to three election timeouts after its loss", () => {
  for (const request of [STREAM, { ...RENEWAL, requireLeader: true }]) {
    const timesMs = failureTimesMs(request);

    assert(timesMs.every((ms) => ms >= 2_000 && ms <= 3_000), `${timesMs}`);
    assert(Math.min(...timesMs) < 2_400 && Math.max(...timesMs) > 2_600, `${timesMs}`);
  }
});

Deno.test("in a stored run of behaviour 6, such a stream still lasts three whole timeouts", () => {
  assert.deepEqual(new Set(failureTimesMs(STREAM, 6)), new Set([2_900]));
});

Deno.test("any other request about a lease waits for the request timeout, and then names the missing leader", () => {
  for (const [behaviour, error] of [[BEHAVIOUR, ETCD_ERRORS.noLeader], [6, ETCD_ERRORS.timeout]]) {
    for (const request of [RENEWAL, { ...RENEWAL, kind: "leaseTimeToLive", keys: false }]) {
      const cluster = new Cluster(1, behaviour), [member] = cluster.followers;
      cluster.isolate(member);
      const askedAtMs = cluster.awaitNoLeader(member);

      assert.deepEqual(cluster.await(cluster.sim.request(member, request)), error);
      assert.equal(cluster.sim.nowMs - askedAtMs, 7_000);
    }
  }
});

Deno.test("a leader that steps down sends away the renewals that require one, and keeps the others", () => {
  const cluster = new Cluster(1), { sim, leader } = cluster;
  cluster.isolate(leader);
  const [strict, patient, stream] = [{ ...RENEWAL, requireLeader: true }, RENEWAL, STREAM]
    .map((request) => sim.request(leader, request));

  cluster.awaitNoLeader(leader);
  assert.deepEqual(cluster.responseTo(strict), ETCD_ERRORS.noLeader);
  sim.act({ kind: "heal" });

  assert.equal(cluster.await(patient).result.ttl, 600);
  sim.runFor(5_000);
  assert.equal(cluster.responseTo(stream), undefined);
});

Deno.test("crashes of the leader and transfers end no stream and fail no renewal", () => {
  for (const seed of SEEDS) {
    const cluster = new Cluster(seed), { sim } = cluster;
    for (let round = 0; round < 10; round++) {
      const { leader, followers } = cluster, isCrash = round % 2 === 0;
      const members = isCrash ? followers : sim.ids;
      const streams = members.map((member) => sim.request(member, STREAM));
      sim.act(isCrash ? { kind: "crash", member: leader } : { kind: "transfer", to: followers[0] });
      const renewals = members.map((member) => sim.request(member, { ...RENEWAL, requireLeader: true }));

      assert(renewals.every((id) => cluster.await(id).kind === "ok"), `seed ${seed}, round ${round}`);
      if (isCrash) sim.act({ kind: "restart", member: leader });
      cluster.settle();
      assert(streams.every((id) => cluster.responseTo(id) === undefined), `seed ${seed}, round ${round}`);
    }
  }
});
