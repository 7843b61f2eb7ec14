import assert from "node:assert/strict";
import {
  fileOf,
  openRun,
  readRunText,
  runFileToText,
  type RunReading,
} from "#core/cluster/timeline/saved_runs/run_file.ts";
import { parseCommand, RecordedRun, ScenarioRunner } from "#core/teaching/lessons/mod.ts";
import { readRunQuery, runQuery } from "#workers/share/run_link.ts";

/** @returns a function that plays commands, and returns the result of the last. */
function clusterOf(sites: string, runner = new ScenarioRunner()) {
  const play = (...lines: string[]) => lines.map((line) => runner.run(parseCommand(line))).at(-1)!;
  play(`cluster sites=${sites}`, "run until=converged", "put x 1", "run for=1s");
  return play;
}

function replayed(reading: RunReading) {
  assert(reading.kind === "run");
  const opened = openRun(reading.file);
  assert(opened.kind === "open" && opened.agrees);
  return opened.run;
}

for (const [where, options] of [["a scenario", {}], ["a lesson", { carry: RecordedRun.carry }]] as const) {
  Deno.test(`in ${where}, a learner cannot be forced, running or not, but its snapshot can be restored`, () => {
    const play = clusterOf("3+1L", new ScenarioRunner(options));

    assert.match(play("site fail A", "force-new-cluster n4"), /^nothing done: .*removed all voters/);
    assert.match(play("put x 2 at=n4"), /not supported for learner/);
    assert.match(play("crash n4", "force-new-cluster n4"), /^nothing done: .*removed all voters/);
    assert.match(play("restore-snapshot n4", "run until=leader", "get x"), /^x=1/);
  });

  Deno.test(`in ${where}, a member moves only while there is a quorum`, () => {
    const play = clusterOf("2+2", new ScenarioRunner(options));
    const links = play("site cut A B", "links");

    assert.match(play("site move n3 A"), /^nothing done: .*needs a quorum/);
    assert.equal(play("links"), links);
    assert.match(play("heal", "site fail A", "site move n1 B"), /needs a quorum/);
    assert.equal(play("restart n2", "site move n1 B", "sites"), "A: n2\nB: n1, n3, n4");
  });
}

Deno.test("a promoted learner can be forced", () => {
  const play = clusterOf("3+1L");

  play("member promote n4", "run for=1s", "site fail A", "force-new-cluster n4", "run until=leader");

  assert.match(play("get x"), /^x=1/);
});

Deno.test("a restored cluster and the old one keep running side by side, also in a saved run", async () => {
  const runner = new ScenarioRunner({ carry: RecordedRun.carry });
  const play = clusterOf("3+2", runner);

  play("restore-snapshot n4", "run for=20s", "put x old at=n1");

  assert.match(play("get x at=n1"), /^x=old/);
  assert.match(play("get x at=n4"), /^x=1/);
  const run = runner.cluster!.run.moment!();
  const text = runFileToText(fileOf(run));
  const copies = [
    run.at(run.nowMs),
    replayed(readRunText(text)),
    replayed(await readRunQuery(await runQuery(fileOf(run)))),
  ];
  for (const { sim } of copies) assert.equal(sim.views().filter(({ role }) => role === "leader").length, 2);
});

Deno.test("runs of format 8 replay the actions that are now refused", () => {
  const open = (name: string) =>
    replayed(readRunText(Deno.readTextFileSync(new URL(`format_8/${name}.txt`, import.meta.url)))).sim;

  const [forced, moved] = [open("forced_learner"), open("moved_without_quorum")];

  assert.equal(forced.leader(), forced.idOf("infra4"));
  assert(moved.network.layout!.sites[1]!.members.includes("infra1"));
});

Deno.test("the proxy stays with an isolated member, and leaves a crashed one", () => {
  const play = clusterOf("3");
  play("proxy start at=n2", "watch w x at=proxy", "watch v y at=proxy");

  assert.match(play("partition n1,n3 | n2", "run for=5s", "proxy show"), /at n2/);
  assert.match(play("crash n2", "run for=1s", "proxy show"), /at n3/);
});

Deno.test("a saved run keeps its quota", () => {
  const runner = new ScenarioRunner({ carry: RecordedRun.carry });
  clusterOf("2+1 quota=1048576", runner);

  const text = runFileToText(fileOf(runner.cluster!.run.moment!()));

  assert.equal(replayed(readRunText(text)).plan.limits?.quotaBytes, 1048576);
});
