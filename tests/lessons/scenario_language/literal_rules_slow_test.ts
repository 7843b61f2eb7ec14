// Tests members that follow the Raft paper literally, in scripted runs, exam cases and random membership
// changes.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { MOMENTS, scriptedRun } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { literalPlan } from "#core/cluster/timeline/classic_scenarios/paper.ts";
import { RunBuilder } from "#core/cluster/timeline/classic_scenarios/run_builder.ts";
import { caseRun } from "#core/teaching/lessons/exam/case_runs.ts";
import { drawCases, isScripted, isYes } from "#core/teaching/lessons/exam/cases.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";

const at = (slug: string) => new RunBuilder(scriptedRun(MOMENTS.find((one) => one.slug === slug)!));
const answersOf = ({ run }: RunBuilder) =>
  run.events.flatMap(({ event }) => event.kind === "responded" ? [event.outcome] : []);

Deno.test("a crash resets the commit index in the paper, but not in etcd", () => {
  const [paper, etcd] = [at("commit-index-forgotten").view(3), at("commit-index-kept").view(3)];

  assert.deepEqual([paper.lastIndex, paper.commit, paper.keyCount], [4, 0, 0]);
  assert.deepEqual([etcd.commit, etcd.keyCount], [etcd.lastIndex - 1, 1]);
});

Deno.test("a follower redirects a write in the paper, but forwards it in etcd", () => {
  const [paper, etcd] = [at("follower-refuses"), at("follower-forwards")];

  for (const one of [paper, etcd]) one.wait(100);

  assert.equal(answersOf(paper).at(-1), "not the leader: ask infra1");
  assert.deepEqual([paper, etcd].map((one) => one.view(1).log.at(-1)!.label), ["x=1", "x=2"]);
});

Deno.test("an uncommitted configuration takes effect in the paper, but not in etcd", () => {
  const views = [at("list-counts-at-once").view(2), at("list-counts-when-applied").view(2)];

  assert.ok(views.every(({ commit, lastIndex }) => commit < lastIndex));
  assert.deepEqual(views.map(({ config }) => config.voters.length), [3, 4]);
});

Deno.test("joint consensus waits for both majorities, and its leader steps down when the new configuration is committed", () => {
  const joint = at("joint-consensus");
  assert.deepEqual(joint.view(3).log.map(({ label }) => label), ["x=1", "old+new"]);
  assert.equal(joint.view(1).commit, 1);

  joint.until("the second entry", () => joint.view(1).lastIndex === 3);
  assert.deepEqual([joint.view(1).commit, joint.view(1).log.at(-1)!.label], [2, "new"]);
  joint.until("it steps down", () => !joint.leads(1));

  assert.equal(joint.view(1).commit, 3);
});

Deno.test("a new leader changes no voter before it has committed an entry of its term", () => {
  const builder = at("read-waits-for-an-entry");

  builder.voters(2, [2, 3]);
  builder.wait(1);

  assert.match(answersOf(builder).at(-1)!, /entry of its term/);
});

Deno.test("the simulation of each exam case confirms its answer", () => {
  const prng = new Prng(1);
  for (const one of Array.from({ length: 24 }, () => drawCases(prng)).flat().filter(isScripted)) {
    const builder = new RunBuilder(caseRun(one)), { run } = builder;
    const [before, first] = [run.eventNumber, builder.view(1)];
    if (one.topic === "snapshot") {
      assert.deepEqual([first.firstIndex, builder.view(3).lastIndex], [one.firstIndex, one.lastIndex]);
    }
    if (one.topic === "preVote") {
      assert.deepEqual([first.role, first.term], ["leader", one.term]);
      assert.equal(builder.view(5).term, one.term + (one.hasPreVote ? 0 : one.timeouts));
    }

    run.advanceTo(run.nowMs + 400);

    const happened = {
      oneAtATime: run.violation?.invariant === "oneLeaderPerTerm",
      joint: run.sim.leader() !== null,
      snapshot: run.events.some(({ number, event }) =>
        number > before && event.kind === "snapshot" && event.what === "installed"
      ),
      preVote: builder.view(1).term > first.term,
    }[one.topic];
    assert.equal(happened, isYes(one), JSON.stringify(one));
  }
});

Deno.test("changes of voters among crashes, cuts and snapshots break no invariant", () => {
  const seedCount = IS_LONG_FORM ? 60 : 20;
  let changeCount = 0;
  for (let seed = 1; seed <= seedCount; seed++) {
    const prng = new Prng(seed);
    const limits = { snapshotCount: 6, catchUpEntries: 1 };
    const builder = new RunBuilder({ ...literalPlan(5, 3), profile: "teaching", seed, limits });
    const { run, all } = builder;
    const some = () => all.filter(() => prng.below(2) === 0);
    for (let turn = 0; turn < 120 && run.violation === null; turn++) {
      const leader = prng.pick([...all.filter((number) => builder.leads(number)), prng.pick(all)]);
      const [member, side] = [builder.id(prng.pick(all)), some()];
      prng.pick([
        () => builder.put(leader, "x", `${turn}`),
        () => builder.put(leader, "x", `${turn}`),
        () => builder.voters(leader, side),
        () => builder.voters(leader, side),
        () => builder.partition(side, builder.others(...side)),
        () => builder.heal(),
        () => builder.heal(),
        () => run.act({ kind: prng.pick(["crash", "restart", "restart", "elect"] as const), member }),
      ])();
      run.advanceTo(run.nowMs + prng.between(1, 80));
    }
    assert.equal(run.violation, null, `seed ${seed}`);
    changeCount += run.events.filter(({ event }) => event.kind === "config" && event.config.autoLeave).length;
  }
  assert.ok(changeCount > seedCount * 5 / 6, `${changeCount}`);
});
