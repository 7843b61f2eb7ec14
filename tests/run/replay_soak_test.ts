// Replays every step that carries the label "Checked against etcd", and the files in scenarios/.

import assert from "node:assert/strict";
import { CLAIMS } from "#core/teaching/lessons/evidence/mod.ts";
import { loadScenario } from "#workers/tools/run/scenario_source.ts";
import { played } from "./played.ts";
import { REFERENCE_ETCD, referenceTest } from "./reference_etcd.ts";

for (const step of Object.keys(CLAIMS)) {
  referenceTest(`etcd shows what ${step} claims`, async () => {
    const { code, output } = await played(loadScenario(`lesson:${step}`)!, { etcd: REFERENCE_ETCD });

    assert.equal(code, 0, output);
  });
}

const FOLDER = new URL("scenarios/", import.meta.url);

for (const { name } of Deno.readDirSync(FOLDER)) {
  referenceTest(`${name} agrees with etcd`, async () => {
    const { code, output } = await played(Deno.readTextFileSync(new URL(name, FOLDER)), {
      etcd: REFERENCE_ETCD,
    });

    assert.equal(code, 0, output);
  });
}
