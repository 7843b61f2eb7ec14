// The simulator as docs/core.md teaches it.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { Experiment } from "#core/cluster/experiment.ts";
import { putRequest, rangeRequest } from "#core/member/kv/requests.ts";

const KEY = utf8("x");
const PUT = putRequest({ key: KEY, value: utf8("1") });

Deno.test("in an experiment, five members survive two crashes, but not a third", () => {
  const cluster = new Experiment({ size: 5 });

  const outcomes = ["infra1", "infra2", "infra3"].map((name) => {
    cluster.act({ kind: "crash", member: cluster.idOf(name) });
    cluster.runFor(5_000);
    return cluster.call(cluster.idOf("infra5"), PUT)?.kind;
  });

  assert.deepEqual(outcomes, ["ok", "ok", "error"]);
});

const OUTCOMES = [
  ["commits if the next leader has it", true],
  ["is overwritten if the next leader lacks it", false],
] as const;

for (const [outcome, survives] of OUTCOMES) {
  Deno.test(`a write that timed out ${outcome}`, () => {
    const cluster = new Experiment({ size: 3 });
    cluster.runFor(5_000);
    const leader = cluster.leader();
    const [stopped, other] = cluster.ids.filter((id) => id !== leader);
    const holdsWrite = (id) => cluster.view(id).log.some(({ label }) => label === "x=1");

    cluster.act({ kind: "partition", groups: [[leader], [stopped, other]] });
    // Without a majority, the other side cannot elect a leader that lacks the write.
    if (survives) cluster.act({ kind: "crash", member: stopped });
    assert.match(cluster.call(leader, PUT).message, /request timed out/);
    assert.deepEqual([leader, other].map(holdsWrite), [true, false]);
    cluster.act({ kind: "heal" });
    cluster.runFor(10_000);

    assert.deepEqual([leader, other].map(holdsWrite), [survives, survives]);
    assert.equal(cluster.call(leader, rangeRequest({ key: KEY })).result.kvs.length, Number(survives));
  });
}

Deno.test("an experiment's call to a paused member ends without a response", () => {
  const cluster = new Experiment();
  const member = cluster.idOf("infra1");
  cluster.act({ kind: "pause", member });

  assert.equal(cluster.call(member, PUT), null);
});

Deno.test("an experiment names the setting that is invalid", () => {
  assert.throws(() => new Experiment({ size: 10 }), /invalid size/);
});
