// A short storm on real processes, and in the long form one of five members. It also verifies that the storm
// catches false answers, and members whose Raft is broken.

import assert from "node:assert/strict";
import { checkRecord } from "./check.ts";
import { drawFaults, type Fault, FAULT_KINDS, type FaultKind } from "./fault_plan.ts";
import { LIES, secondWatch } from "./lies.ts";
import { runStorm } from "./storm.ts";
import { releaseTests } from "../support/etcd_releases.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

/** Enough of everything that the checks are not empty. A storm that cannot reach these fails. */
const ENOUGH = {
  ok: 2_000,
  pacedAppends: 20,
  pacedReads: 100,
  compactions: 3,
  progressReports: 50,
  leases: 4,
  renewals: 2,
  sizeComparisons: 10,
  hashComparisons: 1,
};

function atLeader(kinds: readonly FaultKind[]): Fault[] {
  return kinds.map((kind, at) => ({ kind, member: null, atMs: 1_500 + 2_500 * at, forMs: 900 }));
}

Deno.test("the faults of a seed are always the same, and include every kind in the long run", () => {
  const how = { members: 3, seconds: 600 };
  const faults = drawFaults(5, how);

  assert.deepEqual(faults, drawFaults(5, how));
  assert.deepEqual(new Set(faults.map(({ kind }) => kind)), new Set(FAULT_KINDS));
});

Deno.test("three processes under faults and load agree with one history", async (test) => {
  const faults = atLeader(["kill", "depose", "deaf", "wipe"]);

  const { verdict, record } = await runStorm(1, faults, {
    members: 3,
    seconds: 12,
    release: "3.6",
    atLeast: ENOUGH,
  });

  assert.equal(verdict, "linearizable");
  await test.step("a true copy of the history passes", () => {
    const copy = structuredClone(record);
    secondWatch(copy);

    assert.deepEqual(checkRecord(copy), []);
  });
  for (const [name, [kind, plant]] of Object.entries(LIES)) {
    await test.step(`the checks notice ${name}`, () => {
      const copy = structuredClone(record);
      plant(copy);

      const kinds = new Set(checkRecord(copy).map(({ kind }) => kind));
      assert(kinds.has(kind), `only: ${[...kinds]}`);
    });
  }
});

for (const members of IS_LONG_FORM ? [3, 5] : [3]) {
  Deno.test(`a leader of ${members} that confirms reads with one member too few is caught`, async () => {
    const faults = atLeader(["depose", "depose", "depose"]);

    const { violations } = await runStorm(1, faults, { members, seconds: 7, defect: "smallReadQuorum" });

    assert(violations.some(({ kind }) => kind === "staleAnswer"), violations[0]?.text ?? "no violation");
  });
}

releaseTests(
  "a mixed cluster with etcd RELEASE stays linearizable under random faults",
  async ({ program }) => {
    const etcd = { count: 2, programs: [program] };

    const report = await runStorm(1, atLeader(["kill", "apart"]), {
      members: 3,
      seconds: 6,
      etcd,
      atLeast: { ok: 500 },
    });

    assert.equal(report.verdict, "linearizable");
  },
  [...IS_LONG_FORM ? ["3.4"] : [], "3.5", "3.6", "3.7"],
);

if (IS_LONG_FORM) {
  for (const [seed, release] of [[1, "3.4"], [2, "3.6"]] as const) {
    Deno.test(`five processes of release ${release} agree with one history under all kinds of fault`, async () => {
      const how = { members: 5, seconds: 150 }, faults = drawFaults(seed, how);

      const report = await runStorm(seed, faults, { ...how, release, atLeast: { ...ENOUGH, snapshots: 1 } });

      console.log(report.counts);
      assert.equal(report.verdict, "linearizable");
      assert.equal(report.faults.size, FAULT_KINDS.length);
    });
  }

  Deno.test("members that accept half the votes as a quorum are caught: each side of a partition continues alone", async () => {
    const faults = atLeader(["apart", "apart", "apart", "apart"]).map((fault) => ({
      ...fault,
      forMs: 1_500,
    }));

    const { violations } = await runStorm(1, faults, { members: 2, seconds: 11, defect: "moreThanHalf" });

    assert.notEqual(violations.length, 0);
  });
}
