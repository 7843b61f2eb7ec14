// A torn write from before a run began may hold values, although no key of it can be read.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { utf8 } from "#core/base/bytes.ts";
import { filteredMoment } from "#core/cluster/timeline/held_values/filtered_runs.ts";
import { heldIn } from "#core/cluster/timeline/held_values/held.ts";
import { withoutMarked } from "#core/cluster/timeline/held_values/leave_out.ts";
import { typedItems } from "#core/cluster/timeline/held_values/typed_items.ts";
import { Experiment } from "#core/cluster/experiment.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { putRequest, txnRequest } from "#core/member/kv/requests.ts";

const holdsSecret = (run: SimRun) =>
  [...run.sim.member(run.sim.ids[0]).disk.image().values()].some((bytes) =>
    Buffer.from(bytes).includes("sesame")
  );

Deno.test("whatever a torn transaction has left of a value is named, and the moment without it lacks the value", () => {
  const named = new Set<string>();
  for (let seed = 0; seed < 40; seed++) {
    const cluster = new Experiment({ size: 1, seed }), [member] = cluster.ids;
    cluster.runFor(3_000);
    cluster.act({ kind: "slowDisk", member, delayMs: 500 });
    const success = ["a", "b", "c"].map((key) =>
      putRequest({ key: utf8(key), value: utf8("sesame".repeat(20)) })
    );
    cluster.request(member, txnRequest({ success }));
    cluster.runFor(100);
    cluster.act({ kind: "crash", member });
    const from = cluster.capture();
    const run = new SimRun({
      plan: { size: 1, profile: "teaching", rules: "etcd", seed, behaviour: 6 },
      from,
    });
    if (!holdsSecret(run)) continue;

    const held = heldIn(from), items = typedItems(held, { run, events: [] });

    assert.notDeepEqual(items, [], `seed ${seed}`);
    const isStored = items.some(({ mark }) => mark === null);
    assert(isStored || !holdsSecret(filteredMoment(run, withoutMarked(items, held))), `seed ${seed}`);
    items.forEach(({ kind }) => named.add(kind));
  }
  assert(named.has("unreadable"));
});
