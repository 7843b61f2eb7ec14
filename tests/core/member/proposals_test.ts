// A proposal is applied once; or never, if its client got a timeout before any leader received it.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import type { ClientResponse } from "#core/member/io.ts";
import { ETCD_RULES, TEACHING_TIMING } from "#core/member/options.ts";
import { BufferedProposals } from "#core/member/replication/buffered_proposals.ts";
import { message } from "#core/member/raft/mod.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import { A, B, C } from "./manual_member.ts";

const KEY = utf8("x");

class World {
  readonly answers = new Map<number, ClientResponse>();
  readonly sim = new Simulator({
    seed: 7,
    size: 3,
    timing: TEACHING_TIMING,
    rules: ETCD_RULES,
    link: { delayMsMin: 5, delayMsMax: 15, lossPerMille: 0, duplicatePerMille: 0 },
    diskDelayMsMin: 1,
    diskDelayMsMax: 2,
    clockDriftPerMille: 0,
    snapshotCount: 1_000,
    catchUpEntries: 100,
    segmentBytesMax: 65_536,
  }, [{ onResponse: (requestId, response) => void this.answers.set(requestId, response) }]);

  elect(): MemberId {
    assert.ok(this.sim.runUntil((sim) => sim.leader() !== null, 5_000));
    this.sim.runFor(500);
    return this.sim.leader()!;
  }

  versionOfKey(): number {
    const answer = this.sim.member(this.sim.leader()!).member!.read(
      rangeRequest({ key: KEY, serializable: true }),
    );
    assert.ok(answer.kind === "range");
    return answer.kvs[0]?.version ?? 0;
  }
}

// Applied twice, a put would overwrite what another client has written in between.
Deno.test("a forwarded proposal that the network delivers twice is applied once", () => {
  const world = new World();
  const leader = world.elect();
  const follower = world.sim.ids.find((id) => id !== leader)!;
  world.sim.act({ kind: "link", from: follower, to: leader, settings: { duplicatePerMille: 1_000 } });

  const requestId = world.sim.request(follower, putRequest({ key: KEY, value: utf8("1") }));
  world.sim.runFor(500);

  assert.equal(world.answers.get(requestId)?.kind, "ok");
  assert.equal(world.versionOfKey(), 1);
});

Deno.test("a second copy of a proposal has no effect after a change of leaders either", () => {
  const world = new World();
  const leader = world.elect();
  const [follower, successor] = world.sim.ids.filter((id) => id !== leader) as [MemberId, MemberId];
  // The copy reaches the first leader long after the leadership transfer, and is forwarded to the new one.
  world.sim.act({
    kind: "link",
    from: follower,
    to: leader,
    settings: { duplicatePerMille: 1_000, delayMsMin: 10, delayMsMax: 1_500 },
  });
  world.sim.request(follower, putRequest({ key: KEY, value: utf8("1") }));
  assert.ok(world.sim.runUntil(() => world.versionOfKey() === 1, 2_000));

  world.sim.act({ kind: "transfer", to: successor });
  world.sim.runFor(3_000);

  assert.equal(world.sim.leader(), successor);
  assert.equal(world.versionOfKey(), 1);
});

Deno.test("a proposal that no leader received before its client got a timeout is never applied", () => {
  const world = new World();
  const leader = world.elect();
  const followers = world.sim.ids.filter((id) => id !== leader);
  for (const id of [leader, followers[1]!]) world.sim.act({ kind: "crash", member: id });
  world.sim.runFor(1_000);

  const requestId = world.sim.request(followers[0]!, putRequest({ key: KEY, value: utf8("1") }));
  world.sim.runFor(5_000);
  const answer = world.answers.get(requestId);
  for (const id of [leader, followers[1]!]) world.sim.act({ kind: "restart", member: id });
  world.elect();

  assert.ok(answer?.kind === "error" && answer.message === "context deadline exceeded");
  assert.equal(world.versionOfKey(), 0);
});

Deno.test("forwarded proposals that wait for a leader are dropped only when they are old", () => {
  const buffer = new BufferedProposals(20);
  const [old, recent] = [A, B].map((from) => message({ kind: "propose", from, to: C, term: 0 }));
  buffer.add(old!, 0);
  buffer.add(recent!, 15);

  assert.deepEqual(buffer.take(25), [recent]);
  assert(buffer.isEmpty);
});
