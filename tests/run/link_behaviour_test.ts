// Which behaviour a link's run has.

import assert from "node:assert/strict";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { readRunQuery, runQuery, stateQuery } from "#workers/share/run_link.ts";

async function behaviourOf(query: string | URLSearchParams): Promise<number | string> {
  const reading = await readRunQuery(new URLSearchParams(query));
  if (reading.kind === "run") return reading.file.plan.behaviour ?? 1;
  return reading.kind === "broken" ? reading.why.text : reading.kind;
}

const BAD_B = 'its field "b" is missing or invalid';

Deno.test("a link has the behaviour that it names, or that its format or its seed implies", async () => {
  const expected = {
    "n=5": BEHAVIOUR,
    "s=7": 2,
    "s=7&at=3": 1,
    "s=7&b=4": 4,
    "v=2&s=7": 1,
    "v=10&s=7": 2,
    "v=14&s=7": 3,
    "v=15&s=7": 4,
    "v=18&s=7": 5,
    "v=19&s=7&b=1": 1,
    "v=19&s=7&b=3).": 3,
    "v=19&s=7": BAD_B,
    "v=19&s=7&b=": BAD_B,
    [`v=19&s=7&b=${BEHAVIOUR + 1}`]: BAD_B,
  };

  for (const [query, behaviour] of Object.entries(expected)) {
    assert.equal(await behaviourOf(query), behaviour, query);
  }
});

Deno.test("an edited behaviour applies to a whole run, and is refused for a moment", async () => {
  const run = new SimRun({ plan: { size: 3, profile: "teaching", rules: "etcd", seed: 1, behaviour: 3 } });
  run.act({ kind: "crash", member: run.sim.ids[0]! });
  const [whole, moment] = [await runQuery(fileOf(run)), stateQuery(run)!];
  assert.deepEqual([await behaviourOf(whole), await behaviourOf(moment)], [3, 3]);

  for (const query of [whole, moment]) query.set("b", "1");

  assert.deepEqual([await behaviourOf(whole), await behaviourOf(moment)], [1, BAD_B]);
});
