// Tests the replay of a live session, where a simulated commit can take longer than the live one.

import assert from "node:assert/strict";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { newcomers } from "#core/cluster/member_list.ts";
import { replayLive } from "#core/cluster/timeline/live_replay.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf, openRun } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { additionTo } from "#workers/browser/leader_requests.ts";

const ADDED_MS = 1_000;

/** The actions that add a learner, and a run in which it has been added but not started. */
function addition(seed: number) {
  const plan = { size: 3, profile: "teaching", rules: "etcd", seed, behaviour: BEHAVIOUR } as const;
  const run = new SimRun({ plan });
  run.advanceTo(ADDED_MS);
  const known = run.sim.ids.map((id, place) => ({ place, info: { id } }));
  const leader = run.sim.leader()!;
  const { request } = additionTo(known, { learner: true, unixSeconds: 1 });
  const add = { kind: "request", member: leader, request } as const;
  run.act(add);
  run.advanceTo(ADDED_MS + 200);
  const [{ info, bootstrap: { members } }] = newcomers(run.sim.view(leader)!.members, known);
  return { plan, run, add: { atMs: ADDED_MS, action: add }, join: { kind: "join", info, members } as const };
}

Deno.test("an added member joins, however soon it started live, and later actions keep their distance", () => {
  for (let seed = 1; seed <= 5; seed++) {
    const { plan, add, join } = addition(seed), member = join.info.id;
    for (const afterMs of [1, 15, 25, 200]) {
      const joinMs = ADDED_MS + afterMs;
      const run = replayLive({ plan }, [
        add,
        { atMs: joinMs, action: join },
        { atMs: joinMs + 300, action: { kind: "pause", member } },
      ], joinMs + 400)!;

      assert.equal(run.sim.member(member).state, "paused", `seed ${seed}, after ${afterMs} ms`);
      const [, joined, paused] = run.actions.map(({ atMs }) => atMs);
      assert.deepEqual([paused - joined, run.nowMs - joined], [300, 400]);
      if (afterMs === 200) assert.equal(joined, joinMs);
      assert.equal(openRun(fileOf(run)).run.hash, run.hash);
    }
  }
});

Deno.test("a member that was added before the replay begins is started", () => {
  const { plan, run, join } = addition(1), member = join.info.id;
  run.act(join);
  run.act({ kind: "crash", member });

  const actions = [{ atMs: run.nowMs + 10, action: join }];
  const replay = replayLive({ plan, from: run.sim.capture() }, actions, run.nowMs + 100)!;

  assert.equal(replay.sim.member(member).state, "running");
});

Deno.test("a member whose addition is never committed is refused", () => {
  const { plan, join } = addition(1);
  const run = replayLive({ plan }, [{ atMs: ADDED_MS, action: join }], ADDED_MS)!;
  assert.equal(run.sim.member(join.info.id).state, "refused");
});

Deno.test("there is no replay if a link of a member is cut before its first start", () => {
  const { plan, add, join } = addition(1);
  const cut = { kind: "cutBoth", a: join.info.id, b: add.action.member } as const;
  assert.equal(replayLive({ plan }, [add, { atMs: ADDED_MS + 200, action: cut }], 2_000), null);
});
