// Operators' actions in the simulator: each has its effect, returns the reason when it would have none, and
// is replayed.

import assert from "node:assert/strict";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf, openRun, readRunText, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { utf8 } from "#core/base/bytes.ts";

const PLAN: ClusterPlan = { size: 3, profile: "teaching", rules: "etcd", seed: 11 };

function runWithLeader(): SimRun {
  const run = new SimRun({ plan: PLAN });
  while (run.sim.leader() === null && run.nowMs < 5_000) run.advanceTo(run.nowMs + 10);
  assert.ok(run.sim.leader() !== null, "there is no leader after 5 s");
  run.advanceTo(run.nowMs + 100);
  return run;
}

/** A follower of the run after its first election. */
function followerOf(run: SimRun) {
  return run.sim.ids.find((id) => id !== run.sim.leader())!;
}

/** The first frame in flight, with its place. */
function nextFrameInFlight(run: SimRun) {
  for (let ms = 0; ms < 1_000; ms++) {
    const planned = run.sim.planned().filter(({ event }) => event.kind === "frame");
    planned.sort((a, b) => a.order - b.order);
    const first = planned.find(({ atMs }) => atMs > run.nowMs + 1);
    if (first?.event.kind === "frame") return { order: first.order, atMs: first.atMs, ...first.event };
    run.advanceTo(run.nowMs + 1);
  }
  throw new Error("nothing was sent for a second");
}

Deno.test("a run with every action is replayed from its file with the same hashes", () => {
  const run = runWithLeader();
  const member = followerOf(run);
  const { order, from, to } = nextFrameInFlight(run);

  run.act({ kind: "frame", order, from, to, fate: "duplicate" });
  run.act({ kind: "frame", order, from, to, fate: "hold" });
  run.advanceTo(run.nowMs + 40);
  run.act({ kind: "frame", order, from, to, fate: "deliver" });
  run.act({ kind: "slowDisk", member, delayMs: 50 });
  run.act({ kind: "crash", member });
  run.act({ kind: "wipe", member, keep: true });
  run.act({ kind: "restoreDisk", member });
  run.act({ kind: "restart", member });
  run.advanceTo(run.nowMs + 400);
  const reading = readRunText(runFileToText(fileOf(run)));

  assert.ok(reading.kind === "run");
  const opening = openRun(reading.file);
  assert.ok(opening.kind === "open");
  assert.ok(opening.agrees, `${opening.run.hash} is not ${run.hash}`);
});

Deno.test("a frame that is held stays in flight until it is delivered, also through a keyframe", () => {
  const run = runWithLeader();
  const { order, from, to, atMs } = nextFrameInFlight(run);

  assert.deepEqual(run.act({ kind: "frame", order, from, to, fate: "hold" }), null);
  run.advanceTo(atMs + 500);
  const later = run.branch();

  assert.ok(later.sim.planned().some((planned) => planned.order === order), "the held frame was delivered");
  assert.ok(later.act({ kind: "frame", order, from, to, fate: "hold" }) !== null, "held twice");
  assert.deepEqual(later.act({ kind: "frame", order, from, to, fate: "deliver" }), null);
  later.advanceTo(later.nowMs + 1);
  assert.deepEqual(later.sim.planned().filter((planned) => planned.order === order), []);
});

Deno.test("a dropped frame is gone, and a second action on it is refused with the reason", () => {
  const run = runWithLeader();
  const { order, from, to } = nextFrameInFlight(run);

  run.act({ kind: "frame", order, from, to, fate: "drop" });

  assert.deepEqual(run.sim.planned().filter((planned) => planned.order === order), []);
  assert.deepEqual(
    run.act({ kind: "frame", order, from, to, fate: "deliver" })?.text,
    "that message is no longer on its way",
  );
});

Deno.test("a duplicated frame arrives twice", () => {
  const run = runWithLeader();
  const { order, from, to, frame } = nextFrameInFlight(run);

  run.act({ kind: "frame", order, from, to, fate: "duplicate" });

  const copies = run.sim.planned().filter(({ event }) => event.kind === "frame" && event.frame === frame);
  assert.deepEqual(copies.length, 2);
});

Deno.test("a wiped member is refused, and restarts with all its data after its old disk is restored", () => {
  const run = runWithLeader();
  const leader = run.sim.leader()!;
  run.act({
    kind: "request",
    member: leader,
    request: putRequest({ key: utf8("x"), value: utf8("7") }),
  });
  run.advanceTo(run.nowMs + 300);
  const member = followerOf(run);

  run.act({ kind: "crash", member });
  run.act({ kind: "wipe", member, keep: true });
  assert.deepEqual(
    run.act({ kind: "wipe", member, keep: true })?.text,
    `the disk of ${run.sim.member(member).info.name} is empty already`,
  );
  run.act({ kind: "restart", member });
  assert.deepEqual(run.sim.member(member).state, "refused");
  assert.deepEqual(run.act({ kind: "restoreDisk", member }), null);
  run.act({ kind: "restart", member });
  run.advanceTo(run.nowMs + 600);

  assert.deepEqual(run.sim.member(member).state, "running");
  assert.deepEqual(run.sim.view(member)!.kvHash, run.sim.view(leader)!.kvHash);
  assert.ok(run.act({ kind: "restoreDisk", member }) !== null, "there is no second copy");
});
