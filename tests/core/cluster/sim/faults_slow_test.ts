// Tests the simulator's disk and network faults.

import assert from "node:assert/strict";
import { drawHuntPlan, type HuntPlan, runHunt } from "#core/cluster/verification/hunt.ts";
import { utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import type { OperatorAction, TimedAction } from "#core/cluster/actions/actions.ts";
import { initialMembers } from "#core/cluster/identity.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import { drawPartition } from "#core/cluster/sim/partition_shapes.ts";

const CALM = {
  ...drawHuntPlan(3).cluster,
  seed: 3,
  size: 3,
  link: { delayMsMin: 1, delayMsMax: 5, lossPerMille: 0, duplicatePerMille: 0 },
};

function clusterWithLeader(): Simulator {
  const sim = new Simulator(CALM);
  assert(sim.runUntil(() => sim.leader() !== null, 5_000));
  sim.runFor(500);
  return sim;
}

Deno.test("replaying a random run from its list of actions gives the same trace", () => {
  for (const seed of [2, 5, 11]) {
    const drawn = runHunt(seed);
    const replayed = runHunt(seed, drawHuntPlan(seed), { script: drawn.actions });

    assert.equal(replayed.traceHash, drawn.traceHash, `seed ${seed}`);
    assert.deepEqual(replayed.actions, drawn.actions);
  }
});

/** Five members whose disks are wiped, at random or by a script, and replaced. */
const WIPES: HuntPlan = {
  ...drawHuntPlan(1),
  cluster: { ...CALM, size: 5 },
  faults: { ...drawHuntPlan(1).faults, kinds: ["wipe", "members"], everyMsMin: 100, everyMsMax: 400 },
};

Deno.test("after a member with a lost disk is removed, another one may lose its disk", () => {
  const { faultCounts, failure } = runHunt(3, { ...WIPES, stormMs: 40_000 });

  assert(faultCounts.get("wipe")! > 1, `${faultCounts.get("wipe")} disks lost`);
  assert.equal(failure, null);
});

Deno.test("a script without the removals wipes one disk, not those of a quorum", () => {
  const ids = initialMembers(5).map(({ id }) => id);
  const script = ids.slice(0, 3).flatMap((member, at): TimedAction<OperatorAction>[] => [
    { atMs: 2_000 * (at + 1), action: { kind: "crash", member } },
    { atMs: 2_000 * (at + 1), action: { kind: "wipe", member } },
    { atMs: 2_000 * (at + 1) + 500, action: { kind: "restart", member } },
  ]);
  const { faultCounts, failure } = runHunt(3, WIPES, { script });

  assert.equal(faultCounts.get("wipe"), 1);
  assert.equal(failure, null);
});

Deno.test("a full disk stops its member at the next write, and with free space it restarts and has lost nothing", () => {
  const sim = clusterWithLeader();
  const leader = sim.leader()!;
  const committed = sim.member(leader).member!.commit;

  sim.act({ kind: "fillDisk", member: leader });
  sim.request(leader, putRequest({ key: utf8("k"), value: utf8("v") }));
  sim.runFor(2_000);
  const { state, why } = sim.member(leader);
  const restartRefusal = sim.act({ kind: "restart", member: leader });
  sim.runFor(1_000);
  const stillFull = sim.member(leader).state;
  sim.act({ kind: "freeDisk", member: leader });
  sim.act({ kind: "restart", member: leader });
  sim.runFor(2_000);

  assert.equal(state, "stopped");
  assert.match(why!, /no space left/);
  assert.equal(restartRefusal, null);
  assert.equal(stillFull, "stopped");
  assert.equal(sim.member(leader).state, "running");
  assert(sim.member(leader).member!.commit >= committed);
});

Deno.test("damage to durable data is detected at the next start, and the member refuses to run", () => {
  let refusedCount = 0;
  for (let draw = 1; draw <= 20; draw++) {
    const sim = clusterWithLeader();
    const member = sim.ids[0]!;
    sim.act({ kind: "corruptDisk", member, how: draw % 2 === 0 ? "rot" : "misdirect", draw });
    sim.act({ kind: "crash", member });
    sim.act({ kind: "restart", member });
    if (sim.member(member).state === "refused") refusedCount += 1;
    assert(sim.member(member).damaged);
  }

  // A range overwritten with equal bytes has not changed.
  assert(refusedCount >= 18, `${refusedCount} of 20`);
});

Deno.test("a ring connects each member to its two neighbours, a bridge connects one member to both sides", () => {
  const ids = initialMembers(5).map(({ id }) => id).sort();
  const inboundLinkCounts = (shape: "ring" | "bridge") => {
    const cuts = new Set(
      drawPartition(shape, ids, null, new Prng(1)).map((action) =>
        action.kind === "cut" ? `${action.from}${action.to}` : ""
      ),
    );
    return ids.map((to) => ids.filter((from) => from !== to && !cuts.has(`${from}${to}`)).length);
  };

  assert.deepEqual(inboundLinkCounts("ring"), [2, 2, 2, 2, 2]);
  assert.deepEqual(inboundLinkCounts("bridge").sort(), [2, 2, 2, 2, 4]);
});

Deno.test("message reordering causes a bounded number of rejections", () => {
  const ENTRIES = 400;
  const sim = new Simulator({
    ...CALM,
    link: { ...CALM.link, delayMsMin: 0, delayMsMax: 3 },
    appendBytesMax: 1,
    snapshotCount: 10_000,
  });
  assert(sim.runUntil(() => sim.leader() !== null, 5_000));
  const leader = sim.leader()!;
  const lagging = sim.ids.find((id) => id !== leader)!;
  sim.act({ kind: "crash", member: lagging });
  for (let i = 0; i < ENTRIES; i++) sim.request(leader, putRequest({ key: utf8("k"), value: utf8(`${i}`) }));
  sim.runFor(1_000);
  const { lastIndex } = sim.member(leader).member!;
  const sentBefore = sim.network.counts.sent;
  sim.act({ kind: "restart", member: lagging });

  assert(sim.runUntil(() => sim.member(lagging).member!.applied >= lastIndex, 20_000));

  // Expect one append and one response per entry, plus a few for reordered messages. Without the in-flight
  // window there would be a thousand per entry.
  const sentCount = sim.network.counts.sent - sentBefore;
  assert(sentCount < 10 * ENTRIES, `${sentCount} messages for ${ENTRIES} entries`);
});
