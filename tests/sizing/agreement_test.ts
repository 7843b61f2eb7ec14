// A sample of placements, by formula and on simulated members. agreement_soak_test.ts has all of them.

import assert from "node:assert/strict";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { openRun, readRunText, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { writesContinue } from "#core/teaching/sizing/losses.ts";
import { recordOutage } from "#core/teaching/sizing/measured/outage_recording.ts";
import { toleranceRow, toleranceTable } from "#core/teaching/sizing/tolerance_table.ts";
import { assertTableAgrees, TableSimulator, withDistinctRoundTrips } from "./simulated_table.ts";

const SAMPLE = {
  "1": [1],
  "2+2": [2, 2],
  "3+2": [3, 2],
  "3+1L": [3, { learners: 1 }],
  "2,1L+2+1": [{ voters: 2, learners: 1 }, 2, 1],
  "2+1+1": [2, 1, 1],
};

for (const [name, sites] of Object.entries(SAMPLE)) {
  Deno.test(`${name}: the simulator agrees with the table on writes, tolerance and latency`, () => {
    assertTableAgrees(withDistinctRoundTrips(sites), 1);
  });
}

Deno.test("one member that reaches a quorum can lead, but not if its log is behind", () => {
  const placement = withDistinctRoundTrips([1, 1, 3]);
  const outage = { down: [2, 3], cut: [0, 1] } as const;
  const simulator = new TableSimulator(placement, 1);

  assert.equal(simulator.commitsAfter(outage, "up to date"), true);
  assert.equal(simulator.commitsAfter(outage, "lagging"), false);
  assert.equal(writesContinue(placement, outage), false);
});

Deno.test("the recording of each row ends as the row says", () => {
  const placement = placementOf([2, 1]);
  for (const row of toleranceTable(placement)) {
    const { outage, writes, loss } = row;
    const { steps, failedAt, resumedAt } = recordOutage(placement, row);

    assert.ok(steps.slice(0, failedAt).every(({ write }) => write.latencyMs !== null), loss.kind);
    assert.equal(resumedAt !== null, writes, loss.kind);
    assert.deepEqual(
      steps.at(-1)!.discs.flatMap(({ role }, i) => role === "stopped" ? [i] : []),
      outage.down.toSorted(),
    );
  }
});

Deno.test("a recording works at the longest round trip, with the timeouts tuned for it", () => {
  const placement = placementOf([1, 1, 1], (a, b) => a === b ? 0 : 2_000);
  const { steps, resumedAt } = recordOutage(
    placement,
    toleranceRow(placement, { kind: "site", site: 0 }),
  );

  assert.equal(steps[resumedAt! + 2]!.write.latencyMs, 2_000);
});

Deno.test("a recording opens just before its outage, which is still to come", () => {
  const placement = placementOf([2, 1]);
  const { file } = recordOutage(placement, toleranceRow(placement, { kind: "site", site: 0 }));

  const read = readRunText(runFileToText(file));
  assert.ok(read.kind === "run");
  const opened = openRun(read.file);
  assert.ok(opened.kind === "open" && opened.agrees);
  assert.equal(opened.run.sim.views().length, 3);
  opened.run.advanceTo(opened.run.nowMs + 500);
  assert.equal(opened.run.sim.views().length, 1);
});

Deno.test("a forced restart can lose an acknowledged write even where a copy survives, as in etcd", () => {
  for (const sites of [[3, 2], [2, 2], [3, { voters: 1, learners: 1 }]]) {
    const placement = placementOf(sites);
    const { forced, resumedAt } = recordOutage(
      placement,
      toleranceRow(placement, { kind: "site", site: 0 }),
      { isForced: true },
    );

    assert.deepEqual(forced, { site: 1, lostWrites: true }, JSON.stringify(sites));
    assert.notEqual(resumedAt, null, JSON.stringify(sites));
  }
});

Deno.test("with one member in each of three sites, replacing a member exposes a site in either order", () => {
  const survivesEverySite = (counts: number[]) =>
    toleranceTable(placementOf(counts)).every(({ loss, writes }) => loss.kind !== "site" || writes);
  const simulator = new TableSimulator(withDistinctRoundTrips([2, 1, 1]), 1);

  assert.deepEqual([[1, 1, 1], [1, 1], [2, 1, 1]].map(survivesEverySite), [true, false, false]);
  assert.equal(simulator.commits({ down: [0, 1], cut: null }), false);
});
