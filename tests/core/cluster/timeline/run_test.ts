// Runs can be replayed: any event is reached again, branches are separate from their run, and a run is saved
// as text and read back.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import {
  fileOf,
  openRun,
  readRunText,
  RUN_VERSION,
  runFileToText,
} from "#core/cluster/timeline/saved_runs/run_file.ts";
import { readRunQuery, runQuery } from "#workers/share/run_link.ts";

const PLAN: ClusterPlan = { size: 3, profile: "teaching", rules: "etcd", seed: 0x7c1f };

/** A cluster that elects a leader, applies writes, loses its leader, and gets it back. */
function failoverRun(plan: ClusterPlan = PLAN): SimRun {
  const run = new SimRun({ plan });
  run.advanceTo(1_000);
  for (let count = 1; count <= 5; count++) {
    const leader = run.sim.leader()!;
    run.act({
      kind: "request",
      member: leader,
      request: putRequest({ key: utf8("x"), value: utf8(`${count}`) }),
    });
    run.advanceTo(run.nowMs + 70);
  }
  const leader = run.sim.leader()!;
  run.act({ kind: "crash", member: leader });
  run.advanceTo(run.nowMs + 1_500);
  run.act({ kind: "restart", member: leader });
  const other = run.sim.ids.find((id) => id !== leader)!;
  run.act({ kind: "cut", from: leader, to: other });
  run.advanceTo(run.nowMs + 2_000);
  return run;
}

Deno.test("every event of a run can be reached again, with the same hash", () => {
  const run = failoverRun();
  const hashes = new Map<number, string>();
  const second = new SimRun({ plan: PLAN, actions: run.actions });
  while (second.nowMs < run.nowMs) {
    second.advanceTo(second.nowMs + 1);
    hashes.set(second.eventNumber, second.hash);
  }

  assert.equal(second.hash, run.hash);
  assert.equal(second.eventNumber, run.eventNumber);
  const numbers = [...hashes.keys()].filter((_, at) => at % 7 === 0);
  assert.ok(numbers.length > 10);
  for (const number of numbers) assert.equal(run.atEvent(number).hash, hashes.get(number), `event ${number}`);
});

Deno.test("reading the past leaves the run's newest state unchanged", () => {
  const run = failoverRun();
  const before = run.hash;
  const past = run.at(1_200);
  past.advanceTo(1_900);

  assert.equal(run.hash, before);
  run.advanceTo(run.nowMs + 500);
  assert.equal(run.hash, replayed(run));
});

/** The same run, played from its beginning without a break. */
function replayed(run: SimRun): string {
  const again = new SimRun({ plan: run.plan, actions: run.actions });
  again.advanceTo(run.nowMs);
  return again.hash;
}

Deno.test("an action in the past makes a branch, which is reproducible and leaves the run unchanged", () => {
  const run = failoverRun();
  const before = run.hash;

  const branches = [1, 2].map(() => {
    const branch = run.at(1_400).branch();
    branch.act({ kind: "elect", member: branch.sim.ids[0]! });
    branch.advanceTo(3_000);
    return branch;
  });

  assert.equal(branches[0]!.hash, branches[1]!.hash);
  assert.notEqual(branches[0]!.hash, run.at(3_000).hash);
  assert.equal(run.hash, before);
  assert.equal(replayed(branches[0]!), branches[0]!.hash);
});

Deno.test("a run saved as text opens at the same event with the same hash", () => {
  const run = failoverRun({ ...PLAN, size: 5, rules: "textbook", seed: 99 });
  const text = runFileToText(fileOf(run));

  const reading = readRunText(text);

  assert.equal(reading.kind, "run");
  if (reading.kind !== "run") return;
  const opening = openRun(reading.file);
  assert.equal(opening.kind, "open");
  if (opening.kind !== "open") return;
  assert.ok(opening.agrees);
  assert.equal(opening.run.eventNumber, run.eventNumber);
  assert.equal(opening.run.hash, run.hash);
  // It continues as the original run does.
  run.advanceTo(run.nowMs + 1_000);
  opening.run.advanceTo(run.nowMs);
  assert.equal(opening.run.hash, run.hash);
});

Deno.test("a captured live cluster with a large value can be saved in a file", () => {
  const run = new SimRun({ plan: PLAN });
  run.advanceTo(1_000);
  const request = putRequest({ key: utf8("x"), value: new Uint8Array(1_000_000) });
  run.act({ kind: "request", member: run.sim.leader()!, request });
  run.advanceTo(2_000);
  const branch = new SimRun({ plan: PLAN, from: run.sim.capture() });

  const reading = readRunText(runFileToText(fileOf(branch)));

  assert.equal(reading.kind, "run");
});

Deno.test("text that is not a run, a broken run and a run of a newer version are distinguished", () => {
  const whole = runFileToText(fileOf(failoverRun()));
  const cases: readonly (readonly [string, string])[] = [
    ["", "notARun"],
    ["hello", "notARun"],
    ["[]", "notARun"],
    ["{}", "notARun"],
    [whole.slice(0, -20), "broken"],
    [whole.replace(`"flotillaRun":${RUN_VERSION}`, `"flotillaRun":${RUN_VERSION + 1}`), "newer"],
    [whole.replace('"size":3', '"size":30'), "broken"],
    [whole.replace('"kind":"crash"', '"kind":"explode"'), "broken"],
  ];
  for (const [text, kind] of cases) assert.equal(readRunText(text).kind, kind, text.slice(0, 60));

  const foreign = readRunText(whole.replaceAll(/"member":"[0-9a-f]{16}"/g, '"member":"0000000000000000"'));
  assert.equal(foreign.kind, "run");
  if (foreign.kind === "run") assert.equal(openRun(foreign.file).kind, "broken");
});

Deno.test("a run without empty first entries replays from its file and its link", async () => {
  const run = new SimRun({ plan: { size: 3, profile: "teaching", rules: "paper", seed: 4 } });
  run.advanceTo(2_000);
  assert.deepEqual(run.sim.views().map(({ lastIndex }) => lastIndex), [0, 0, 0]);
  assert.ok(run.sim.leader() !== null);

  const text = runFileToText(fileOf(run));
  const query = await runQuery(fileOf(run));

  for (const reading of [readRunText(text), await readRunQuery(query)]) {
    assert.equal(reading.kind, "run");
    if (reading.kind !== "run") continue;
    const opening = openRun(reading.file);
    assert.ok(opening.kind === "open" && opening.agrees);
  }
});

Deno.test("an event that cannot come within the hour is refused after a minute, and a late one is reached", () => {
  const [far, late] = [new SimRun({ plan: PLAN }), new SimRun({ plan: PLAN })];

  assert.equal(far.advanceToEvent(999_999_999), false);

  assert.ok(far.nowMs < 61_000, `${far.nowMs} ms`);
  assert.equal(late.advanceToEvent(3 * far.eventNumber, 200_000), true);
});
