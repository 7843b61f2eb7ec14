// Some short runs of the fault search in each test run: after every kind of fault and a calm period, every
// invariant holds. `deno task hunt` plays all seeds, for as long as requested. What such a search finds gets
// a test of its own.

import assert from "node:assert/strict";
import type { MemberId } from "#core/base/ids.ts";
import { runHunt } from "#core/cluster/verification/hunt.ts";
import type { SimObserver, Simulator, TraceRecord } from "#core/cluster/sim/simulator.ts";

/** The seeds up to 200 that cover each fault and recovery outcome eight times with few events, and some more. */
// deno-fmt-ignore
const SEEDS = [
  3, 4, 6, 8, 9, 10, 13, 14, 19, 20, 21, 22, 24, 27, 29, 30, 34, 41, 43, 48, 51, 60, 63, 67, 74, 77, 80, 82, 88,
  108, 114, 117, 126, 142, 155, 157, 158, 165, 171, 172, 177, 185, 190, 192, 197,
];
/** Each fault and recovery outcome must occur in this many seeds. Add a seed if a change makes one rarer. */
const OCCURRENCES_MIN = 5;

/** The faults that can be injected. */
const FAULTS: readonly string[] = [
  "crash",
  "restart",
  "pause",
  "resume",
  "cut",
  "partition",
  "heal",
  "link",
  "slowDisk",
  "fillDisk",
  "tightenDisk",
  "freeDisk",
  "corruptDisk",
  "wipe",
  "clock",
  "leap",
  "timing",
  "transfer",
  "elect",
  "memberAdd",
  "memberRemove",
  "memberPromote",
  "join",
];

/** What a member may find on its disk when it starts. (core/member/wal/recovery_rules.ts) */
const RECOVERY_OUTCOMES = [
  /** The log ends after a whole write. */
  "whole",
  /** The last write was incomplete: it is cut off. */
  "torn",
  /** Bytes that were durable have changed: the member refuses to start. */
  "damaged",
  /** The member continues from a snapshot. */
  "snapshot",
  /** An emptied disk: the member refuses to start under its old id. */
  "emptied",
] as const;

/** Records what members found on their disks. */
class RecoveryMarks implements SimObserver {
  readonly seen = new Set<(typeof RECOVERY_OUTCOMES)[number]>();

  onTrace({ event }: TraceRecord): void {
    if (event.kind !== "recovered" || event.entryCount === 0) return;
    this.seen.add(event.tornBytes > 0 ? "torn" : "whole");
    if (event.snapshotIndex > 0) this.seen.add("snapshot");
  }

  onRestart(sim: Simulator, member: MemberId): void {
    const { state, why } = sim.member(member);
    if (state !== "refused") return;
    this.seen.add(why?.includes("already been bootstrapped") ? "emptied" : "damaged");
  }
}

Deno.test(`${SEEDS.length} clusters with every kind of fault keep every invariant, and converge afterwards`, () => {
  const failures: string[] = [];
  const occurrences = new Map<string, number>([...FAULTS, ...RECOVERY_OUTCOMES].map((mark) => [mark, 0]));
  for (const seed of SEEDS) {
    const marks = new RecoveryMarks();
    const { failure, faultCounts } = runHunt(seed, undefined, { observers: [marks] });
    if (failure) failures.push(`seed ${seed}, event ${failure.atEvent}: ${failure.message}`);
    for (const mark of [...faultCounts.keys(), ...marks.seen]) {
      occurrences.set(mark, (occurrences.get(mark) ?? 0) + 1);
    }
  }

  assert.deepEqual(failures, []);
  assert.deepEqual([...occurrences].filter(([, count]) => count < OCCURRENCES_MIN), []);
});

Deno.test("a bare majority behind links that lose messages elects its leader late, and that is not reported as a failure", () => {
  assert.equal(runHunt(308821).failure, null);
});
