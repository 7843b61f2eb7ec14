// How often the election after a leader's crash needs a second term. The sizing guide quotes these figures.

import assert from "node:assert/strict";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import { ETCD_RULES, ETCD_TIMING } from "#core/member/options.ts";
import { essayQuestions } from "#lessons/course.ts";

Deno.test("the guide quotes the simulated rates of split votes", () => {
  const [near, far] = [2, 70].map((roundTripMs) =>
    [3, 4, 5, 6].map((size) => splitVotePercent({ size, roundTripMs, runCount: 2_000 }))
  );

  assert.ok(near!.every((percent) => percent < 0.5), `${near}`);
  for (const questions of Object.values(essayQuestions())) {
    const quoted = questions.find(({ id }) => id === "even")!.paragraphs.join(" ").match(/[\d.]+(?=%)/g)!.map(
      Number,
    );
    assert.deepEqual(quoted, [0.5, ...far!.map(Math.round)]);
  }
});

/** With etcd's default timeouts and PreVote, and an fsync of 1 to 2 ms. Each run is a new cluster. */
function splitVotePercent(
  { size, roundTripMs, runCount }: { size: number; roundTripMs: number; runCount: number },
): number {
  let splitCount = 0;
  for (let seed = 1; seed <= runCount; seed++) {
    const sim = new Simulator({
      seed,
      size,
      timing: ETCD_TIMING,
      rules: ETCD_RULES,
      link: {
        delayMsMin: Math.round(0.45 * roundTripMs),
        delayMsMax: Math.round(0.55 * roundTripMs),
        lossPerMille: 0,
        duplicatePerMille: 0,
      },
      diskDelayMsMin: 1,
      diskDelayMsMax: 2,
      clockDriftPerMille: 0,
      snapshotCount: 1_000,
      catchUpEntries: 100,
      segmentBytesMax: 65_536,
    });
    const termOfNextLeader = () => {
      assert.ok(sim.runUntil(() => sim.leader() !== null, 60_000));
      return sim.view(sim.leader()!)!.term;
    };
    termOfNextLeader();
    sim.runFor(1_000);
    const before = termOfNextLeader();
    sim.act({ kind: "crash", member: sim.leader()! });
    if (termOfNextLeader() > before + 1) splitCount++;
  }
  return 100 * splitCount / runCount;
}
