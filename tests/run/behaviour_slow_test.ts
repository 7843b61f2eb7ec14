// The fuzzer's seeds keep the old behaviour, so the current one is searched here.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { runPlan } from "#core/cluster/verification/gallery.ts";
import { drawHuntPlan } from "#core/cluster/verification/hunt_plan.ts";
import { played } from "./played.ts";

Deno.test("Raft's invariants hold under random faults, as long as no disk is wiped", () => {
  for (let seed = 1; seed <= 20; seed++) {
    const { cluster, faults, ...plan } = drawHuntPlan(seed);
    const kinds = [...faults.kinds.filter((kind) => kind !== "wipe"), "slowDisk" as const];

    const { failure } = runPlan({
      ...plan,
      cluster: { ...cluster, behaviour: BEHAVIOUR },
      faults: { ...faults, kinds },
    });

    assert.equal(failure, null, `seed ${seed}`);
  }
});

Deno.test("whatever wiped members do to each other, the run goes on", async () => {
  const steps = [
    "crash N",
    "restart N",
    "restart N",
    "crash N\nwipe N\nrestart N",
    "put x N",
    "partition n1,n2 | n3\ncrash n3\nwipe n3\nrestart n3\nheal",
    "heal",
  ];
  for (let seed = 1; seed <= 40; seed++) {
    const prng = new Prng(seed);
    const lines = Array.from(
      { length: 20 },
      () => prng.pick(steps).replaceAll("N", `n${prng.between(1, 3)}`),
    );
    const text = [`cluster seed=${seed} snapshot-count=5 catch-up=1`, ...lines].join("\nrun for=400ms\n");

    const { code, output } = await played(text);

    assert.equal(code, 0, output);
  }
});
