// Checks what the lessons on sites and the exam say about placements against the simulator.

import assert from "node:assert/strict";
import { Prng } from "#core/base/prng.ts";
import { printPlacement, printRoundTrips } from "#core/cluster/sites/placement_text.ts";
import { NEVER, sizingItems } from "#core/teaching/lessons/exam/sizing_items.ts";
import { parseCommand } from "#core/teaching/lessons/parse.ts";
import { ScenarioRunner } from "#core/teaching/lessons/scenario_runner.ts";

function cluster(words: string): (command: string) => string {
  const runner = new ScenarioRunner();
  const run = (command: string) => runner.run(parseCommand(command));
  for (const command of [`cluster ${words} disk=0ms`, "run for=1ms", "elect n1", "run for=1s"]) run(command);
  return run;
}

function writes(run: (command: string) => string): boolean {
  run("run for=3s");
  return run("put x 1").startsWith("ok");
}

/** The sites whose loss stops writes. */
function fatalSites(sites: string): string {
  return sites.split("+").map((_, at) => "ABCD"[at]).filter((site) => {
    const run = cluster(`sites=${sites}`);
    run(`site fail ${site}`);
    return !writes(run);
  }).join("");
}

Deno.test("the placements on the way of a move stop as the lesson's tables say", () => {
  const tables = {
    "3+2": "A",
    "3+2+1": "A",
    "2+2+1": "",
    "2+2": "AB",
    "1+1": "AB",
    "1+1+2": "C",
    "1+1+1+1": "",
  };

  for (const [sites, fatal] of Object.entries(tables)) assert.equal(fatalSites(sites), fatal, sites);
});

Deno.test("joint consensus replaces a member in one of three sites, and survives the loss of any site meanwhile", () => {
  for (const site of ["A", "B", "C"]) {
    const run = cluster("sites=1+1+2 rtt=30 rules=literal voters=3");
    run("put x 0");
    assert.match(run("voters n1,n2,n4"), /in the leader.s log/);
    // The joint configuration is in every log, and the leader has not heard yet that it is committed.
    run("run for=20ms");

    run(`site fail ${site}`);

    assert.ok(writes(run), site);
  }
});

Deno.test("the exam's answers on sizing are those of the simulator", () => {
  for (let seed = 1; seed <= 8; seed++) {
    for (const { asked, options, answer } of sizingItems(new Prng(seed))) {
      assert.ok(options.includes(answer) && new Set(options).size === 4);
      if (asked.topic === "placement") {
        assert.deepEqual(options.filter((sites) => fatalSites(sites) === ""), [answer]);
        continue;
      }
      const sites = `sites=${printPlacement(asked.placement)}`;
      if (asked.topic === "spare") {
        const run = cluster(sites);
        const downCount = asked.offCount + Number(answer);
        for (let n = 1; n <= downCount; n++) run(`crash n${n}`);
        assert.ok(writes(run));
        run(`crash n${downCount + 1}`);
        assert.ok(!writes(run));
        continue;
      }
      const run = cluster(`${sites} rtt=${printRoundTrips(asked.placement, "all")} profile=etcd`);
      run(`site fail ${"ABC"[asked.lostSite]}`);
      const nowMs = () => parseInt(run("run for=1ms").slice("at ".length));
      const [startMs, result, endMs] = [nowMs(), run("put x 1"), nowMs() - 1];
      assert.equal(result.startsWith("ok") ? `${endMs - startMs} ms` : NEVER, answer);
    }
  }
});

Deno.test("site commands explain invalid arguments", () => {
  const run = cluster("sites=fra=2,ams=1");

  assert.equal(run("sites"), "fra: n1, n2\nams: n3");
  assert.equal(run("site heal fra"), "nothing done: it is so already");
  assert.throws(() => run("site fail lon"), /there is no site lon; the sites are fra, ams/);
  assert.throws(() => run("cluster sites=2+2 members=3"), /"members=3" is not understood/);
});
