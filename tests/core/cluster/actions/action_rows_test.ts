// Tests the table of operator actions: their scenario commands and their equivalent shell commands.

import assert from "node:assert/strict";
import { ACTION_ROWS, equivalentCommand, MEMBER_ACTIONS } from "#core/cluster/actions/action_rows.ts";
import { HEALTHY_LINKS, linksAfter } from "#core/cluster/actions/link_changes.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import { settingsOf } from "#core/cluster/sim/sim_settings.ts";
import { parseCommand, ScenarioRunner } from "#core/teaching/lessons/mod.ts";

Deno.test("each member action's scenario command performs that action", () => {
  for (const { word, takes, done } of MEMBER_ACTIONS) {
    if (word === undefined) continue;
    const runner = new ScenarioRunner();
    const runCommand = (words: string) => runner.run(parseCommand(words));
    runCommand("cluster members=3 seed=7");
    runCommand("run until=leader");
    if (word === "restart" || word === "wipe") runCommand("crash n2");
    if (word === "resume") runCommand("pause n2");
    if (word === "free-disk") runCommand("fill-disk n2");

    const output = runCommand(`${word} n2${takes === "delay" ? " 20ms" : ""}`);

    if (done !== undefined) assert.equal(output, `n2 ${done}`);
  }
});

Deno.test("a slow network card delays outgoing messages but not incoming ones", () => {
  const sim = new Simulator(settingsOf({ size: 3, profile: "teaching", rules: "etcd", seed: 7 }));
  const members = sim.ids;
  const [slow, ...others] = members;
  const { base } = sim.network;
  const action = { kind: "slowNetwork", member: slow!, delayMs: 50 } as const;
  const delayedLinks = others.map((to) => ({ from: slow, to, delayMs: 50 }));

  sim.act(action);
  const live = linksAfter(HEALTHY_LINKS, action, { members, base });

  const simulated = sim.network.settings()
    .map(([from, to, own]) => ({ from, to, delayMs: own.delayMsMin! - base.delayMsMin }));
  assert.deepEqual(simulated, delayedLinks);
  assert.deepEqual(live.troubles.map(({ from, to, delayMs }) => ({ from, to, delayMs })), delayedLinks);
  assert.deepEqual(linksAfter(live, { ...action, delayMs: 0 }, { members, base }), HEALTHY_LINKS);
});

Deno.test("the command that heals a real network deletes the rule that was added, and nothing else", () => {
  const pairs = [["cut", "mend"], ["partition", "heal"]] as const;
  const shellCommand = (verb: string) => equivalentCommand(verb, ["infra1", "infra2"]).split("#")[0]!;

  for (const [fault, repair] of pairs) {
    assert.equal(shellCommand(repair), shellCommand(fault).replace(" -I ", " -D "));
  }
  assert.match(equivalentCommand("slowNetwork", ["infra1", "0"]), /^tc qdisc del dev eth0 root netem /);
  for (const [verb, { hint = "" }] of Object.entries(ACTION_ROWS)) {
    assert.doesNotMatch(`${hint} ${shellCommand(verb)}`, /iptables (-F|-X|-P|--flush)|qdisc replace/, verb);
  }
});

Deno.test("a command for one member matches no other member's process or row", () => {
  const [, process = ""] = /pgrep -f -- '(.*?)'/.exec(equivalentCommand("crash", ["infra1"])) ?? [];
  const [, row = ""] = /grep '(.*?)'/.exec(equivalentCommand("remove", ["infra1"])) ?? [];

  const commandLines = ["etcd --name infra1", "etcd --name=infra1 --debug", "etcd --name infra10"];
  assert.deepEqual(commandLines.map((line) => new RegExp(process).test(line)), [true, true, false]);
  const rows = ["1, started, infra1, http://a:2380", "2, started, infra10, http://infra1:3380"];
  assert.deepEqual(rows.map((line) => new RegExp(row).test(line)), [true, false]);
  assert.match(equivalentCommand("slowDisk", ["infra1", "300"]), /^strace .*delay_enter=300000 -p /);
});
