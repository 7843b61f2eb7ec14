// The capacity model against runs of `sizing --measure` on etcd 3.4 and 3.5.

import assert from "node:assert/strict";
import { describeText } from "#core/teaching/sizing/model/description.ts";
import { advisedWorkload } from "#core/teaching/sizing/model/advice.ts";
import { capacityOf } from "#core/teaching/sizing/model/capacity.ts";
import { footprintOf } from "#core/teaching/sizing/model/footprint.ts";
import { presetWorkload } from "#core/teaching/sizing/model/workload.ts";

/** Release, keys, key bytes, value bytes, writes per second, retention; then live size, peak and memory. */
const COMPACTED = [
  ["3.5", 4000, 32, 450, 80, 12, 2789376, 7008256, 63750144],
  ["3.5", 900, 80, 9000, 40, 10, 9342976, 23871488, 147025920],
  ["3.5", 200, 40, 40000, 6, 15, 8388608, 21987328, 122630144],
  ["3.4", 2500, 64, 1800, 60, 10, 5226496, 9371648, 80220160],
  ["3.5", 6000, 140, 700, 70, 15, 6234112, 11874304, 80797696],
  ["3.4", 1200, 50, 5500, 30, 12, 7524352, 15896576, 103018496],
] as const;
/**
 * The same with a quota instead of the retention, and the seconds until it was reached instead of the peak.
 */
const FILLED = [
  ["3.5", 50000, 48, 120, 100, 13500000, 12193792, 53.8, 99901440],
  ["3.5", 500, 40, 12000, 8, 14000000, 6221824, 77.9, 82771968],
  ["3.4", 3000, 60, 3200, 50, 24000000, 12419072, 52.0, 97419264],
  ["3.5", 1000, 40, 24000, 40, 80000000, 25018368, 54.5, 258146304],
  ["3.5", 20000, 36, 90, 120, 5500000, 3973120, 64.8, 65380352],
  ["3.5", 1500, 24, 1200, 15, 4000000, 3158016, 27.9, 49627136],
] as const;
/** Release, keys, value bytes, writes per second, retention, snapshot count, seconds; then the peak on disk. */
const DEFRAGMENTED = [
  ["3.5", 2000, 400, 20, 10, null, 40.0, 146898944],
  ["3.5", 300000, 1500, 19.9, 10, null, 40.1, 1840349528],
  ["3.4", 20000, 10000, 49.9, 15, null, 70.2, 775210136],
  ["3.5", 200, 200000, 25, 10, null, 120.1, 1096117496],
  ["3.5", 500, 100000, 39.9, 15, 1000, 200.6, 900821186],
  ["3.4", 300, 150000, 27.6, 20, 3000, 240.5, 1144679752],
  ["3.5", 1000, 50000, 56.8, "none", null, 81.4, 991956568],
  ["3.5", 900, 300000, 7.99, 25, 400, 240.3, 1400150868],
  ["3.4", 60000, 2600, 39.9, 20, null, 60.1, 761456600],
  ["3.5", 3000, 30000, 50, 30, 2000, 240.2, 856137847],
] as const;

function assertNear(predicted: number | null, measured: number, share: number): void {
  assert.ok(Math.abs(predicted! / measured - 1) <= share, `predicted ${predicted}, measured ${measured}`);
}

Deno.test("with compaction, live size, peak and memory are as on etcd", () => {
  for (
    const [release, keys, keyBytes, valueBytes, writesPerSecond, retention, live, peak, memory] of COMPACTED
  ) {
    const workload = { ...presetWorkload(), release, keys, keyBytes, valueBytes, writesPerSecond, retention };

    const { liveBytes, peakBytes, secondsUntilQuota } = capacityOf(workload);

    assertNear(liveBytes, live, 0.03);
    assertNear(peakBytes, peak, 0.2);
    assert.equal(secondsUntilQuota, null);
    assert.ok(memory <= footprintOf(workload, 100).memoryBytes.max);
  }
});

Deno.test("without compaction, the quota fills when it does on etcd", () => {
  for (
    const [release, keys, keyBytes, valueBytes, writesPerSecond, quotaBytes, live, seconds, memory] of FILLED
  ) {
    const load = { release, keys, keyBytes, valueBytes, writesPerSecond, quotaBytes };
    const workload = { ...presetWorkload(), ...load, retention: "none" } as const;

    const capacity = capacityOf(workload);

    assertNear(capacity.liveBytes, live, 0.03);
    assertNear(capacity.secondsUntilQuota, seconds, 0.1);
    assert.ok(memory <= footprintOf(workload).memoryBytes.max);
  }
});

Deno.test("the disk estimate is at least the peak of a defragmentation on etcd, and at most twice that", () => {
  for (
    const [release, keys, valueBytes, writesPerSecond, retention, snapshotCount, seconds, peak]
      of DEFRAGMENTED
  ) {
    const load = { release, keys, valueBytes, writesPerSecond, retention, snapshotCount };

    const { diskBytes } = footprintOf({ ...presetWorkload(), ...load }, seconds);

    assert.ok(peak <= diskBytes && diskBytes <= 2 * peak, `predicted ${diskBytes}, measured ${peak}`);
  }
});

Deno.test("the advised flags make a workload fit, unless nothing can", () => {
  const verdicts = [0, 1, 300, 3_000, 30_000].map((writesPerSecond) => {
    const advised = advisedWorkload(describeText("3", { writes: `${writesPerSecond}`, retention: "none" }));
    return capacityOf(advised).verdict;
  });

  assert.deepEqual(verdicts, ["fits", "fits", "fits", "fits", "full"]);
});
