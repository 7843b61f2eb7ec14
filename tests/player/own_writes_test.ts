// What Share lists for the runs that come with the page, and for a file from elsewhere.

import assert from "node:assert/strict";
import { Experiment } from "#core/cluster/experiment.ts";
import { MOMENTS, scriptedRun } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { galleryFile } from "#core/cluster/timeline/gallery/mod.ts";
import gallery from "#core/cluster/timeline/gallery/runs.json" with { type: "json" };
import { heldIn } from "#core/cluster/timeline/held_values/held.ts";
import { typedItems } from "#core/cluster/timeline/held_values/typed_items.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf } from "#core/cluster/timeline/saved_runs/run_file.ts";

Deno.test("the classic scenarios and the gallery have only the page's own writes", () => {
  const scenarios = MOMENTS.map(scriptedRun).map((run) => ({ ...fileOf(run), actions: run.actions }));

  for (const { plan, actions, from } of [...scenarios, ...Object.values(gallery).map(galleryFile)]) {
    const run = new SimRun({ plan, from });

    assert.deepEqual(typedItems(heldIn([actions, from]), { run, events: [] }), []);
  }
});

Deno.test("a user's name and password hash are listed", () => {
  const cluster = new Experiment({ size: 1 });
  cluster.runFor(3_000);
  cluster.call(cluster.ids[0], {
    kind: "userAdd",
    name: "alice",
    passwordHash: "$2a$hash",
    noPassword: false,
  });
  const from = cluster.capture();
  const run = new SimRun({
    plan: { size: 1, profile: "teaching", rules: "etcd", seed: 1, behaviour: 6 },
    from,
  });

  assert.deepEqual(typedItems(heldIn(from), { run, events: [] }), [
    { kind: "account", key: "alice", detail: "$2a$hash", mark: null },
  ]);
});
