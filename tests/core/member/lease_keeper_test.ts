// Leases on a cluster in virtual time: when they expire, which member answers requests about them, and the
// effect of a new leader.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { ETCD_ERRORS, isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { putRequest, rangeRequest, txnRequest } from "#core/member/kv/requests.ts";
import type { ClientRequest, ClientResponse, ClientResult } from "#core/member/io.ts";
import { ETCD_RULES } from "#core/member/options.ts";
import { type SimObserver, Simulator } from "#core/cluster/sim/simulator.ts";
import { LeaseKeeper } from "#core/member/clients/lease_keeper.ts";
import type { Lease } from "#core/member/kv/lease_store.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { decodeLogCommand, encodeLogCommand } from "#core/member/wire/request_codec.ts";
import { ManualMember, memberOptions } from "./manual_member.ts";

const TIMING = { tickMs: 20, heartbeatTicks: 1, electionTicks: 10, requestTimeoutTicks: 150 };
const LINK = { delayMsMin: 1, delayMsMax: 5, lossPerMille: 0, duplicatePerMille: 20 };
const ELECTION_MS = TIMING.tickMs * TIMING.electionTicks;
const LEASE = "00000000000000aa";

class Cluster implements SimObserver {
  readonly sim: Simulator;
  readonly #answers = new Map<number, ClientResponse>();

  constructor(size: number, seed = 3) {
    this.sim = new Simulator({
      seed,
      size,
      timing: TIMING,
      rules: ETCD_RULES,
      link: LINK,
      diskDelayMsMin: 0,
      diskDelayMsMax: 3,
      clockDriftPerMille: 0,
      snapshotCount: 1_000,
      catchUpEntries: 100,
      segmentBytesMax: 65_536,
    }, [this]);
    this.settle();
  }

  onResponse(requestId: number, response: ClientResponse): void {
    this.#answers.set(requestId, response);
  }

  settle(): MemberId {
    assert(this.sim.runUntil((sim) => sim.leader() !== null, 20_000));
    this.sim.runFor(300);
    return this.sim.leader()!;
  }

  get followers(): readonly MemberId[] {
    return this.sim.ids.filter((id) => id !== this.sim.leader() && this.sim.member(id).state === "running");
  }

  ask(member: MemberId, request: ClientRequest): ClientResponse {
    const requestId = this.sim.request(member, request);
    assert(this.sim.runUntil(() => this.#answers.has(requestId), 10_000), `${request.kind} got no answer`);
    return this.#answers.get(requestId)!;
  }

  result<Kind extends ClientResult["kind"]>(member: MemberId, request: ClientRequest, kind: Kind) {
    const response = this.ask(member, request);
    assert(response.kind === "ok" && response.result.kind === kind, JSON.stringify(response));
    return response.result as Extract<ClientResult, { kind: Kind }>;
  }

  /**
   * Runs until the lease is gone everywhere; returns the virtual time at which the last member removed it.
   */
  goneAtMs(limitMs: number): number {
    const isGone = (id: MemberId) => this.sim.member(id).member?.machine.kv.lease(LEASE) == null;
    assert(this.sim.runUntil((sim) => sim.ids.every(isGone), limitMs), "the lease did not expire");
    return this.sim.nowMs;
  }
}

Deno.test("a lease and its keys expire on every member shortly after the TTL", () => {
  const cluster = new Cluster(3);
  const leader = cluster.sim.leader()!;
  const grantedAtMs = cluster.sim.nowMs;
  cluster.result(leader, { kind: "leaseGrant", id: LEASE, ttl: 2 }, "leaseGrant");
  cluster.result(leader, putRequest({ key: utf8("k"), lease: LEASE }), "put");

  const livedMs = cluster.goneAtMs(5_000) - grantedAtMs;

  assert(livedMs >= 2_000 && livedMs < 2_200, `${livedMs} ms`);
  assert.equal(cluster.result(leader, rangeRequest({ key: utf8("k") }), "range").count, 0);
  const ttl = cluster.result(leader, { kind: "leaseTimeToLive", id: LEASE, keys: true }, "leaseTimeToLive");
  assert.deepEqual([ttl.ttl, ttl.grantedTtl, ttl.keys], [-1, 0, []]);
});

Deno.test("followers forward requests about leases to the leader, even when messages are lost", () => {
  for (let seed = 1; seed <= 10; seed++) {
    const cluster = new Cluster(5, seed);
    const [follower, other] = cluster.followers as [MemberId, MemberId];
    cluster.result(follower, { kind: "leaseGrant", id: LEASE, ttl: 3 }, "leaseGrant");
    cluster.result(other, putRequest({ key: utf8("b"), lease: LEASE }), "put");
    cluster.result(other, putRequest({ key: utf8("a"), lease: LEASE }), "put");
    const grantedAtMs = cluster.sim.nowMs;
    cluster.sim.network.setBase({ ...LINK, lossPerMille: 100 });

    for (let i = 0; i < 8; i++) {
      cluster.sim.runFor(1_000);
      const kept = cluster.result(follower, { kind: "leaseKeepAlive", id: LEASE }, "leaseKeepAlive");
      assert.equal(kept.ttl, 3);
      const left = cluster.result(
        other,
        { kind: "leaseTimeToLive", id: LEASE, keys: true },
        "leaseTimeToLive",
      );
      assert.deepEqual([left.grantedTtl, left.keys.map((key) => key[0])], [3, [0x61, 0x62]]);
      assert(left.ttl >= 1 && left.ttl <= 2, `${left.ttl} s`);
    }
    cluster.sim.network.setBase(LINK);
    assert(cluster.goneAtMs(6_000) - grantedAtMs >= 8_000 + 3_000 - 100);
    assert.equal(cluster.result(follower, { kind: "leaseKeepAlive", id: LEASE }, "leaseKeepAlive").ttl, 0);
    assert.equal(cluster.ask(follower, { kind: "leaseRevoke", id: LEASE }), ETCD_ERRORS.leaseNotFound);
  }
});

Deno.test("for a lease with many keys, a follower reads the keys locally and asks the leader only for the TTL", () => {
  const cluster = new Cluster(3);
  const [follower] = cluster.followers as [MemberId];
  cluster.result(follower, { kind: "leaseGrant", id: LEASE, ttl: 60 }, "leaseGrant");
  const keys = Array.from({ length: 1_200 }, (_, i) => utf8(`k${i + 1_000}`));
  for (let from = 0; from < keys.length; from += 100) {
    const success = keys.slice(from, from + 100).map((key) => putRequest({ key, lease: LEASE }));
    cluster.result(follower, txnRequest({ success }), "txn");
  }
  const ask: ClientRequest = { kind: "leaseTimeToLive", id: LEASE, keys: true };

  const answer = cluster.result(follower, ask, "leaseTimeToLive");

  assert.deepEqual(answer.keys, keys);
  assert(answer.ttl > 50 && answer.grantedTtl === 60, `${answer.ttl}`);
  cluster.result(follower, { kind: "leaseRevoke", id: LEASE }, "leaseRevoke");
  assert.equal(cluster.result(follower, ask, "leaseTimeToLive").ttl, -1);
});

Deno.test("a new leader resets a lease to its full TTL, plus at most an election timeout", () => {
  for (let seed = 1; seed <= 10; seed++) {
    const cluster = new Cluster(3, seed);
    const first = cluster.sim.leader()!;
    cluster.result(first, { kind: "leaseGrant", id: LEASE, ttl: 2 }, "leaseGrant");
    cluster.sim.runFor(1_900);
    cluster.sim.act({ kind: "crash", member: first });
    assert(cluster.sim.runUntil((sim) => sim.leader() !== null, 20_000));
    const electedAtMs = cluster.sim.nowMs;
    cluster.sim.act({ kind: "restart", member: first });

    const livedOnMs = cluster.goneAtMs(20_000) - electedAtMs;

    assert(livedOnMs >= 2_000 + ELECTION_MS, `ended ${livedOnMs} ms after the election`);
    assert(livedOnMs <= 2_000 + 2 * ELECTION_MS, `lived on for ${livedOnMs} ms`);
  }
});

Deno.test("a deposed leader that has not learned of its successor renews no lease", () => {
  const cluster = new Cluster(3);
  const old = cluster.sim.leader()!;
  cluster.result(old, { kind: "leaseGrant", id: LEASE, ttl: 2 }, "leaseGrant");
  const others = cluster.sim.ids.filter((id) => id !== old);
  cluster.sim.act({ kind: "partition", groups: [[old], others] });

  const response = cluster.ask(old, { kind: "leaseKeepAlive", id: LEASE });

  assert(isEtcdError(response), "answered without a quorum");
});

Deno.test("leases survive the restart of a whole cluster", () => {
  const cluster = new Cluster(3);
  cluster.result(cluster.sim.leader()!, { kind: "leaseGrant", id: LEASE, ttl: 60 }, "leaseGrant");
  for (const member of cluster.sim.ids) cluster.sim.act({ kind: "crash", member });
  for (const member of cluster.sim.ids) cluster.sim.act({ kind: "restart", member });
  const leader = cluster.settle();

  for (const id of cluster.sim.ids) {
    assert.deepEqual(cluster.result(id, { kind: "leaseLeases" }, "leaseLeases").ids, [LEASE]);
  }
  const { ttl } = cluster.result(
    leader,
    { kind: "leaseTimeToLive", id: LEASE, keys: false },
    "leaseTimeToLive",
  );
  assert(ttl >= 58 && ttl <= 60, `${ttl}`);
});

Deno.test("a member is promoted through a follower, once it has caught up", () => {
  const cluster = new Cluster(3);
  const leader = cluster.sim.leader()!;
  const [follower] = cluster.followers as [MemberId];
  const peerUrls = ["http://127.0.0.1:42380"];
  const add: ClientRequest = { kind: "memberAdd", peerUrls, isLearner: true, unixSeconds: 1 };
  const { changed, members } = cluster.result(leader, add, "members");
  const learner = changed!.id;
  assert.deepEqual(
    cluster.ask(follower, { kind: "memberPromote", member: learner }),
    ETCD_ERRORS.learnerNotReady,
  );
  cluster.sim.join({ ...changed!, name: "infra4" }, members);
  cluster.sim.runFor(1_000);

  const promoted = cluster.result(follower, { kind: "memberPromote", member: learner }, "members");

  assert.equal(promoted.members.find(({ id }) => id === learner)?.isLearner, false);
  assert.deepEqual(
    cluster.ask(follower, { kind: "memberPromote", member: learner }),
    ETCD_ERRORS.memberNotLearner,
  );
});

Deno.test("a lease gets the requested id or an etcd-style one, and a TTL of at least an election timeout", () => {
  const member = ManualMember.alone();
  const grant = (id: string, ttl: number) => member.ask({ kind: "leaseGrant", id, ttl });

  const chosen = member.result({ kind: "leaseGrant", id: "", ttl: -5 }, "leaseGrant");
  assert.match(chosen.id, /^[0-7][0-9a-f]{15}$/);
  assert.equal(chosen.ttl, 2);
  assert.equal(grant(LEASE, 10).kind, "ok");
  assert.equal(grant(LEASE, 10), ETCD_ERRORS.leaseExists);
  assert.equal(grant("00000000000000ab", 9_000_000_001), ETCD_ERRORS.leaseTtlTooLarge);
  assert.equal(
    member.ask(putRequest({ key: utf8("k"), lease: "00000000000000ff" })),
    ETCD_ERRORS.leaseNotFound,
  );
  const ids = member.result({ kind: "leaseLeases" }, "leaseLeases").ids;
  assert.deepEqual(ids, [chosen.id, LEASE], "leases are sorted by expiry");
});

Deno.test("a lease that is renewed repeatedly is stored once, and expires on time", () => {
  const member = ManualMember.alone();
  const leaseCount = () => member.instance.machine.kv.leases().length;
  for (const id of [LEASE, "00000000000000ab"]) member.ask({ kind: "leaseGrant", id, ttl: 10 });
  for (let i = 0; i < 90; i++) {
    member.tick();
    member.ask({ kind: "leaseKeepAlive", id: LEASE });
  }

  assert(member.instance.capture().service.leases.queue.length <= 4);
  member.tick(20);
  assert.equal(leaseCount(), 1);
  member.tick(100);

  assert.equal(leaseCount(), 0);
});

Deno.test("no more than a thousand leases expire in a second", () => {
  const member = ManualMember.alone();
  for (let i = 1; i <= 250; i++) {
    member.ask({ kind: "leaseGrant", id: i.toString(16).padStart(16, "0"), ttl: 2 });
  }
  const leaseCount = () => member.instance.machine.kv.leases().length;

  member.tick(20);
  assert.equal(leaseCount(), 250);
  const counts = [1, 2, 3, 4].map(() => (member.tick(), leaseCount()));

  assert.deepEqual(counts, [150, 50, 0, 0]);
});

Deno.test("a revocation that was lost is proposed again", () => {
  const member = new ManualMember(memberOptions(1));
  member.ask({ kind: "campaign" });
  member.tick(2);
  member.ask({ kind: "leaseGrant", id: LEASE, ttl: 2 });
  member.tick(20);
  member.holdsWrites = true;
  member.tick();
  // The lease has expired although the revocation is not in the log yet: it can no longer be renewed.
  member.swapForCopy();
  const requestId = member.send({ kind: "leaseKeepAlive", id: LEASE });
  member.holdsWrites = false;
  member.finishWrite();

  const [answer] = member.responsesTo(requestId);
  assert(answer?.response.kind === "ok" && answer.response.result.kind === "leaseKeepAlive");
  assert.equal(answer.response.result.ttl, 0);
  assert.equal(member.instance.machine.kv.lease(LEASE), null);
});

Deno.test("a refused configuration change extends no lease, not even one that is being revoked", () => {
  const keeper = new LeaseKeeper(TIMING);
  const lease = { id: LEASE, grantedTtl: 2 } as Lease;
  keeper.promote([lease], 0, 5);
  const expiryTick = 2_000 / TIMING.tickMs + TIMING.electionTicks + 1;
  assert.deepEqual(keeper.takeDue(expiryTick), [LEASE]);

  // The empty entry that replaces a refused change looks like the first entry of a term.
  keeper.promote([lease], expiryTick + 1, 5);

  assert.equal(keeper.renew(lease, expiryTick + 2), false, "its revocation may be in the log already");
  keeper.promote([lease], expiryTick + 3, 6);
  assert.equal(keeper.renew(lease, expiryTick + 4), true, "a new term resets every lease's TTL");
});

Deno.test("the commit index of a configuration change is on disk without another write, so a crash reverts no removal", () => {
  const cluster = new Cluster(2);
  const leader = cluster.settle();
  const [other] = cluster.followers;
  cluster.ask(leader, { kind: "memberRemove", member: leader });
  assert(cluster.sim.runUntil((sim) => sim.member(leader).state === "removed", 10_000));
  cluster.sim.act({ kind: "crash", member: other! });
  cluster.sim.act({ kind: "restart", member: other! });

  // It does not need the vote of the removed member.
  assert(
    cluster.sim.runUntil((sim) => sim.leader() === other, 10_000),
    "the remaining member becomes leader",
  );
});

Deno.test("a leader that removed itself keeps running until the other member confirms it, however long that takes", () => {
  for (const crashes of [false, true]) {
    const cluster = new Cluster(2);
    const { sim } = cluster;
    const leader = sim.leader()!;
    const [other] = cluster.followers as [MemberId];
    sim.request(leader, { kind: "memberRemove", member: leader });
    assert(sim.runUntil(() => sim.member(leader).member!.isRemoved(leader), 10_000));
    sim.act({ kind: "partition", groups: [[leader], [other]] });
    assert(!sim.member(other).member!.isRemoved(leader), "the other does not know yet");
    if (crashes) {
      sim.act({ kind: "crash", member: leader });
      sim.act({ kind: "restart", member: leader });
    }

    sim.runFor(20_000);
    const { state } = sim.member(leader);
    sim.act({ kind: "heal" });

    assert.equal(state, "running", "the other member still needs its vote");
    assert(sim.runUntil(() => sim.leader() === other && sim.member(leader).state === "removed", 10_000));
  }
});

// As a follower it sends no heartbeats, and the other member, which leads without it, sends it nothing
// either.
Deno.test("a removed leader that crashed asks again until it stops, when the other member's confirmation is lost", () => {
  const cluster = new Cluster(2);
  const { sim } = cluster;
  const leader = sim.leader()!;
  const [other] = cluster.followers as [MemberId];
  sim.request(leader, { kind: "memberRemove", member: leader });
  assert(sim.runUntil(() => sim.member(leader).member!.isRemoved(leader), 10_000));
  sim.act({ kind: "partition", groups: [[leader], [other]] });
  sim.act({ kind: "crash", member: leader });
  sim.act({ kind: "restart", member: leader });
  sim.runFor(1_000);
  sim.act({ kind: "heal" });

  assert(sim.runUntil(() => sim.member(other).member!.isRemoved(leader), 10_000), "the other learns of it");
  sim.act({ kind: "cut", from: other, to: leader });
  sim.runFor(2_000);
  assert.equal(sim.member(leader).state, "running", "nothing has confirmed the removal");
  sim.act({ kind: "heal" });

  assert(sim.runUntil(() => sim.member(leader).state === "removed", 10_000));
  assert.equal(sim.leader(), other);
});

Deno.test("a lease granted by an etcd member lasts for the TTL that its client was given", () => {
  const keeper = new LeaseKeeper({ ...TIMING, electionTicks: 1_000 / TIMING.tickMs });
  const lease = { id: LEASE, grantedTtl: 1 } as Lease;
  keeper.promote([], 0, 5);

  keeper.onGranted(lease, 0);

  assert.equal(keeper.times.ttlOf(lease), 2);
  assert.deepEqual(keeper.takeDue(1_900 / TIMING.tickMs), []);
  assert.deepEqual(keeper.takeDue(2_100 / TIMING.tickMs), [LEASE]);
});

Deno.test("a long lease list is built incrementally, and shows the leases as of the request's arrival", () => {
  const member = ManualMember.alone();
  const idOf = (i: number) => (i + 1).toString(16).padStart(16, "0");
  for (let from = 0; from < 20_000; from += 2_000) {
    member.sendTogether(Array.from({ length: 2_000 }, (_, i) => {
      return { kind: "leaseGrant", id: idOf(from + i), ttl: (from + i) % 2 === 0 ? 60 : 30 };
    }));
  }

  const requestId = member.send({ kind: "leaseLeases" });
  let stepCount = 0;
  for (; member.responsesTo(requestId).length === 0; stepCount++) {
    assert(stepCount < 20, "it is not answered");
    member.ask({ kind: "leaseKeepAlive", id: idOf(19_999) });
    member.ask({ kind: "leaseRevoke", id: idOf(19_998) });
    if (stepCount === 1) member.swapForCopy();
    member.handle({ kind: "continue" });
  }
  const [answer] = member.responsesTo(requestId);

  assert(answer?.response.kind === "ok" && answer.response.result.kind === "leaseLeases");
  const expected = [1, 0].flatMap((odd) => Array.from({ length: 10_000 }, (_, i) => idOf(2 * i + odd)));
  assert.deepEqual(answer.response.result.ids, expected);
  assert(stepCount > 1, `${stepCount} steps`);
});

Deno.test("a new leader expires each of many leases once and never early, and respects renewals", () => {
  const timing = { ...TIMING, tickMs: 100 };
  const leases = Array.from({ length: 40_000 }, (_, i): Lease => {
    return { id: (i + 1).toString(16).padStart(16, "0"), grantedTtl: 3 };
  });
  let keeper = new LeaseKeeper(timing);
  keeper.promote(leases, 0, 5);
  const [first, last] = [leases[0]!, leases.at(-1)!];
  assert.equal(keeper.times.secondsLeft(last, 0), keeper.times.secondsLeft(first, 0));
  assert.equal(keeper.renew(last, 1), true);

  const ended = new Map<string, number>();
  const revoked = leases[30_000]!.id;
  for (let tick = 1; ended.size < leases.length - 1; tick++) {
    assert(tick < 1_000, `${ended.size} have ended`);
    if (tick === 2) keeper = LeaseKeeper.restore(timing, keeper.capture());
    if (tick === 20) assert.equal(keeper.renew(first, tick), true);
    for (const id of keeper.takeDue(tick, (id) => id !== revoked)) {
      assert(!ended.has(id), `${id} ends twice`);
      ended.set(id, tick);
      keeper.onRevoked(id);
    }
  }

  const fullTicks = 30 + 1;
  assert.equal(Math.min(...ended.values()), 1 + fullTicks, "the one that was renewed by its client");
  assert.equal(ended.get(leases[1]!.id), fullTicks + timing.electionTicks);
  assert(ended.get(first.id)! >= 20 + fullTicks);
  assert(!ended.has(revoked), "it had ended before");
  assert.equal(keeper.capture().queue.length, 0);
});

Deno.test("with checkpoints, a new leader keeps a lease's remaining TTL, and a renewal restores the full TTL", () => {
  const timing = { tickMs: 100, heartbeatTicks: 1, electionTicks: 10, requestTimeoutTicks: 70 };
  const everyMs = 300_000;
  const lease: Lease = { id: LEASE, grantedTtl: 700 };
  const leader = new LeaseKeeper(timing, everyMs);
  leader.promote([], 0, 2);
  leader.onGranted(lease, 0);
  const leaseOf = () => lease;

  assert.deepEqual(leader.takeCheckpoints(2_999, leaseOf), []);
  const again = LeaseKeeper.restore(timing, leader.capture(), everyMs);
  const written = leader.takeCheckpoints(3_000, leaseOf);
  assert.deepEqual(again.takeCheckpoints(3_000, leaseOf), written, "a copy writes the same");
  assert.deepEqual(written, [{ id: LEASE, remainingTtl: 401 }]);
  assert.deepEqual(leader.takeCheckpoints(3_001, leaseOf), []);

  const checkpointed: Lease = { ...lease, remainingTtl: 401 };
  const next = new LeaseKeeper(timing, everyMs);
  next.promote([checkpointed], 0, 3);
  assert.equal(next.times.secondsLeft(checkpointed, 100), 391);

  assert.equal(next.renew(checkpointed, 100), true);
  assert.equal(next.times.secondsLeft(checkpointed, 100), 699);
  assert.deepEqual([next.mustResetInLog(checkpointed), next.mustResetInLog(lease)], [true, false]);
});

Deno.test("a renewal completes only after the lease's checkpoint has been reset in the log", () => {
  const member = ManualMember.alone({ leaseCheckpointMs: 1_000 });
  member.ask({ kind: "leaseGrant", id: LEASE, ttl: 600 });
  member.tick(12);
  const inLog = () => member.instance.machine.kv.lease(LEASE)!.remainingTtl;
  assert.equal(inLog(), 600);
  member.holdsWrites = true;

  const renewal = member.send({ kind: "leaseKeepAlive", id: LEASE });
  member.tick();
  assert.deepEqual(member.responsesTo(renewal), []);
  member.finishWrite();

  const { response } = member.responsesTo(renewal)[0]!;
  assert(response.kind === "ok" && response.result.kind === "leaseKeepAlive", JSON.stringify(response));
  assert.equal(response.result.ttl, 600);
  assert.equal(inLog(), undefined);
});

Deno.test("a checkpoint entry changes a lease's remaining TTL, but no keys", () => {
  const request = {
    kind: "leaseCheckpoint",
    checkpoints: [{ id: LEASE, remainingTtl: 401 }, { id: "00000000000000bb", remainingTtl: 5 }],
  } as const;
  const command = decodeLogCommand(encodeLogCommand("0000000000000007", request));
  assert.ok(command.kind === "command");
  assert.deepEqual(command.request, request);

  const machine = new StateMachine();
  machine.applyRequest(1, { kind: "leaseGrant", id: LEASE, ttl: 700 });
  const before = machine.kv.hashKv();
  machine.applyRequest(2, command.request);
  assert.deepEqual(machine.kv.lease(LEASE), { id: LEASE, grantedTtl: 700, remainingTtl: 401 });
  assert.deepEqual(machine.kv.hashKv(), before);
  machine.applyRequest(3, { kind: "leaseCheckpoint", checkpoints: [{ id: LEASE, remainingTtl: 0 }] });
  assert.deepEqual(machine.kv.lease(LEASE), { id: LEASE, grantedTtl: 700 });
});

Deno.test("a deposed leader forgets its pending revocations, because the next leader extends those leases", () => {
  const keeper = new LeaseKeeper(TIMING), lease = { id: LEASE, grantedTtl: 2 } as Lease;
  keeper.promote([lease], 0, 5);
  assert.deepEqual(keeper.takeDue(200), [LEASE]);

  keeper.demote();

  assert.deepEqual(keeper.takeDue(300), []);
  keeper.promote([lease], 300, 7);
  assert.deepEqual(keeper.takeDue(301), []);
});
