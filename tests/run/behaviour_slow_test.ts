// Wiped members that start empty, which the fuzzer avoids because no invariant holds for them.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { played } from "./played.ts";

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
    const text = [`cluster seed=${seed} snapshot-count=5 catch-up=1 behaviour=${BEHAVIOUR}`, ...lines].join(
      "\nrun for=400ms\n",
    );

    const { code, output } = await played(text);

    assert.equal(code, 0, output);
  }
});
