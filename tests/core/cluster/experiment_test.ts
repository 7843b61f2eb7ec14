// The simulator as docs/core.md teaches it.

import assert from "node:assert/strict";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { Experiment } from "#core/cluster/experiment.ts";
import { prefixEnd, putRequest, rangeRequest } from "#core/member/kv/requests.ts";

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

const valueAt = (cluster, member, key = "x") => fromUtf8(cluster.get(member, key).result.kvs[0].value);

function started(size) {
  const cluster = new Experiment({ size });
  cluster.runFor(5_000);
  return cluster;
}

Deno.test("a second partition replaces the first, and a cut of its own stays", () => {
  const cluster = started(5);
  cluster.act({ kind: "partition", groups: [["infra1", "infra2"], ["infra3", "infra4", "infra5"]] });
  cluster.act({ kind: "cut", from: "infra4", to: "infra5" });
  cluster.runFor(5_000);

  cluster.act({ kind: "partition", groups: [["infra1", "infra2", "infra3"], ["infra4", "infra5"]] });
  cluster.runFor(10_000);

  const isCut = (from, to) => cluster.network.isCut(cluster.idOf(from), cluster.idOf(to));
  assert.equal(cluster.put("infra1", "x", "1").kind, "ok");
  assert.deepEqual(
    [isCut("infra4", "infra5"), isCut("infra5", "infra4"), isCut("infra3", "infra4")],
    [true, false, true],
  );
});

Deno.test("an experiment takes text for bytes, also inside a transaction", () => {
  const cluster = started(3);
  cluster.call("infra1", putRequest({ key: KEY, value: "hello" }));

  const isHello = { key: "x", target: { kind: "value", value: "hello" } };
  cluster.call("Infra2", {
    kind: "txn",
    compare: [isHello],
    success: [{ kind: "put", key: "名字", value: "小明" }],
  });

  assert.deepEqual([valueAt(cluster, "infra3"), valueAt(cluster, "infra3", "名字")], ["hello", "小明"]);
});

Deno.test("a learner that is added during a partition joins the leader's side, and can be promoted", () => {
  const cluster = started(3);
  const apart = cluster.ids.find((id) => id !== cluster.leader());
  cluster.act({ kind: "add", learner: true });
  cluster.act({ kind: "promote", member: "infra4" });
  assert.equal(cluster.view("infra4").config.voters.length, 4);
  cluster.act({ kind: "remove", member: "infra4" });
  cluster.act({ kind: "partition", groups: [[apart], cluster.ids.filter((id) => id !== apart)] });

  const learner = cluster.add({ learner: true });

  assert(cluster.network.isCut(learner, apart));
  assert.equal(cluster.view(learner).leader, cluster.leader());
});

Deno.test("an added learner knows its role at once, and its watch gives text", () => {
  const cluster = started(3);
  const learner = cluster.add({ learner: true });
  const { role, config } = cluster.view(learner);
  assert.deepEqual([role, config.learners, config.voters.length], ["learner", [learner], 3]);

  cluster.act({ kind: "promote", member: learner });
  const { events } = cluster.watch(learner, "x");
  cluster.put(learner, "x", "1");
  cluster.runFor(1_000);

  assert.deepEqual(events, [{ kind: "put", key: "x", value: "1", revision: 2 }]);
  assert.throws(() => fromUtf8(events[0].value), /already a string/);
});

Deno.test("a watch gets every event, stalls behind a partition, and ends with its member", () => {
  const cluster = started(3);
  const leader = cluster.leader();
  const [follower, other] = cluster.ids.filter((id) => id !== leader);
  const watch = cluster.watch(follower, "k/", { prefix: true });
  const values = Array.from({ length: 40 }, (_, at) => `${at}`);

  for (const value of values) cluster.put(leader, `k/${value}`, value);
  cluster.runFor(1_000);
  cluster.act({ kind: "partition", groups: [[follower], [leader, other]] });
  cluster.put(leader, "k/last", "last");
  assert.deepEqual(watch.events.map(({ value }) => value), values);
  cluster.act({ kind: "heal" });
  cluster.runFor(5_000);
  cluster.act({ kind: "crash", member: follower });

  assert.equal(watch.events.at(-1).key, "k/last");
  assert.match(watch.ended, /connection lost/);
});

Deno.test("what an experiment cannot do, it refuses with the cause", () => {
  const cluster = started(3);
  const mistakes = [
    [() => new Experiment({ members: 5 }), /no setting is named members/],
    [() => new Experiment().put(null, "x", "1"), /while there is no leader/],
    [() => cluster.put("n1", "x", "1"), /no member is named "n1"; they are infra1, infra2, infra3/],
    [() => cluster.put("infra1", "x", 1), /text or bytes for its value/],
    [() => cluster.act({ kind: "kill", member: "infra1" }), /no action has the kind "kill"/],
    [() => cluster.act({ kind: "slowDisk", member: "infra1", delay: 5 }), /a valid delayMs/],
    [() => cluster.act({ kind: "partition", groups: ["infra1", "infra2"] }), /a list of groups/],
    [() => cluster.act({ kind: "wipe", member: "infra1" }), /"wipe" failed/],
    [() => cluster.act({ kind: "promote", member: "infra1" }), /cannot promote infra1: .*learner/],
    [() => cluster.act({ kind: "watch", member: "infra1" }), /call watch/],
    [() => cluster.runFor("5s"), /needs milliseconds/],
    [() => prefixEnd("k/"), /bytes/],
  ];

  for (const [mistake, cause] of mistakes) assert.throws(mistake, cause);
  assert.notEqual(cluster.act({ kind: "restart", member: "infra1" }), null);
});
