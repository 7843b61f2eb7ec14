// The search for harmful advice at length, and a sample of it on members that are processes.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { withBench } from "../support/tools.ts";
import { playMishaps, playRestarts } from "./histories.ts";
import { RealSite } from "./real_site.ts";
import { search } from "./search.ts";

for (const [kind, count] of [["mishaps", 2_600], ["restarts", 940]] as const) {
  Deno.test(`no history of ${kind} breaks the rule`, async () => {
    assert.deepEqual(await search(kind, { first: kind === "mishaps" ? 400 : 60, count }), []);
  });
}

for (let seed = 0; seed < 30; seed++) {
  Deno.test(`real members' advice keeps every write, in history ${seed}`, () =>
    withBench(async (bench) => void await playMishaps(new RealSite(bench), new Prng(seed))));
}

for (let seed = 0; seed < 5; seed++) {
  Deno.test(`real members are neither stopped nor accused by restarts ${seed}`, () =>
    withBench(async (bench) => void await playRestarts(new RealSite(bench), new Prng(seed), 12)));
}
