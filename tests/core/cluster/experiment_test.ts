// The simulator as docs/core.md teaches it.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { Experiment } from "#core/cluster/experiment.ts";
import { putRequest } from "#core/member/kv/requests.ts";

const PUT = putRequest({ key: utf8("x") });

Deno.test("in an experiment, five members survive two crashes, but not a third", () => {
  const cluster = new Experiment({ size: 5 });

  const outcomes = ["infra1", "infra2", "infra3"].map((name) => {
    cluster.act({ kind: "crash", member: cluster.idOf(name) });
    cluster.runFor(5_000);
    return cluster.call(cluster.idOf("infra5"), PUT)?.kind;
  });

  assert.deepEqual(outcomes, ["ok", "ok", "error"]);
});

Deno.test("an experiment's call to a paused member ends without a response", () => {
  const cluster = new Experiment();
  const member = cluster.idOf("infra1");
  cluster.act({ kind: "pause", member });

  assert.equal(cluster.call(member, PUT), null);
});

Deno.test("an experiment names the setting that is invalid", () => {
  assert.throws(() => new Experiment({ size: 10 }), /invalid size/);
});
