// Votes and requests for votes wait for the disk. Elections must still succeed where a sync takes as long as
// the election timeout: on a laptop's hard disk, or a cloud volume under load.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { ETCD_RULES } from "#core/member/options.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";

const SEED_COUNT = 20;
/** The timing and the rules are those of an etcd 3.4 without flags. */
const ETCD_TIMING = { tickMs: 100, heartbeatTicks: 1, electionTicks: 10, requestTimeoutTicks: 70 };

for (const size of [1, 3]) {
  for (const [syncMs, limitMs] of [[20, 4_000], [100, 5_000], [500, 15_000], [1_200, 40_000]] as const) {
    Deno.test(`${size} member${size > 1 ? "s" : ""} elect a leader when a sync takes ${syncMs} ms, at each start`, () => {
      for (let seed = 0; seed < SEED_COUNT; seed++) {
        const sim = clusterWithDisk({ seed, size, syncMs });

        const first = sim.runUntil(isLed, limitMs);
        for (const member of sim.ids) sim.act({ kind: "crash", member });
        for (const member of sim.ids) sim.act({ kind: "restart", member });
        const again = sim.runUntil(isLed, limitMs);

        assert.deepEqual({ first, again }, { first: true, again: true }, `seed ${seed}`);
      }
    });
  }
}

Deno.test("a lone member leads although campaigns are requested faster than its disk writes", () => {
  for (const syncMs of [20, 100, 500]) {
    const sim = clusterWithDisk({ seed: 1, size: 1, syncMs });
    const [member] = sim.ids;

    for (let ms = 0; ms < 4 * syncMs; ms += 10) {
      sim.act({ kind: "elect", member: member! });
      sim.runFor(10);
    }

    assert.equal(sim.leader(), member, `${syncMs} ms`);
  }
});

Deno.test("a leader that is blocked in a sync runs no timers, so it does not notice a silent quorum", () => {
  const leadsAfterSilence = (isBlocked: boolean) => {
    const sim = clusterWithDisk({ seed: 1, size: 3, syncMs: 20 });
    sim.runFor(10_000);
    const leader = sim.member(sim.leader()!).member!;
    leader.handle([{ kind: "request", requestId: 1, request: putRequest({ key: utf8("x") }) }]);
    if (isBlocked) leader.handle([{ kind: "slowWrite" }]);
    for (let tick = 0; tick < 3 * ETCD_TIMING.electionTicks; tick++) leader.handle([{ kind: "tick" }]);
    return leader.leads;
  };

  assert.deepEqual([true, false].map(leadsAfterSilence), [true, false]);
});

function isLed(sim: Simulator): boolean {
  const leader = sim.leader();
  return leader !== null && sim.ids.every((id) => sim.member(id).member?.leader === leader);
}

function clusterWithDisk({ seed, size, syncMs }: {
  readonly seed: number;
  readonly size: number;
  readonly syncMs: number;
}): Simulator {
  return new Simulator({
    seed,
    size,
    timing: ETCD_TIMING,
    rules: { ...ETCD_RULES, preVote: false },
    link: { delayMsMin: 1, delayMsMax: 3, lossPerMille: 0, duplicatePerMille: 0 },
    diskDelayMsMin: syncMs,
    diskDelayMsMax: syncMs,
    clockDriftPerMille: 0,
    snapshotCount: 1_000,
    catchUpEntries: 100,
    segmentBytesMax: 65_536,
  });
}
