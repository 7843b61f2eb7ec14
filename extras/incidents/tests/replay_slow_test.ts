// A drill repeats exactly, so one can go back to any moment of it, and a run without a command differs by
// that command alone.

import assert from "node:assert/strict";
import { Drill, replay } from "../core/drill.ts";
import { playWay } from "./play_way.ts";
import { readCases } from "../content/cases.ts";
import { StateHash } from "#core/base/bytes.ts";

const DAY = "2026-01-31";

/** All that people see of a drill, and what its members have. */
function stateOf(drill: Drill): unknown {
  return {
    nowMs: drill.nowMs,
    lines: drill.lines,
    commands: drill.commands,
    tallies: structuredClone(drill.clients.tallies),
    health: structuredClone(drill.health),
    solvedAtMs: drill.solvedAtMs,
    machines: drill.site.machines.map(({ name, logLines, services, etcd, files }) => ({
      name,
      unit: services.get("etcd")?.unit.texts,
      log: [...logLines],
      files: files.list("/srv/etcd"),
      member: etcd === null ? null : [etcd.member.term, etcd.member.commit, etcd.member.machine.kv.revision],
    })),
  };
}

for (const { slug, incident, ways } of readCases(["removed-member", "slow-disk", "silent-watchers"])) {
  const [way] = ways.filter(({ kind }) => kind === "worse");

  Deno.test(`${slug}: the same commands at the same moments give the same drill`, () => {
    const [first, second] = [playWay(incident, way!, DAY), playWay(incident, way!, DAY)];

    assert.deepEqual(stateOf(first), stateOf(second));
  });

  Deno.test(`${slug}: going back gives the drill as it was at that moment`, () => {
    const drill = new Drill(incident, DAY);
    const moments: { readonly atMs: number; readonly state: unknown }[] = [];
    for (const step of way!.steps) {
      drill.runFor(3_000);
      if (step.kind === "command") {
        drill.type(`ssh ${step.machine}`);
        drill.type(step.line);
      }
      drill.runFor(777);
      moments.push({ atMs: drill.nowMs, state: stateOf(drill) });
    }

    for (const { atMs, state } of moments) {
      assert.deepEqual(stateOf(replay(drill, { untilMs: atMs })), state);
    }
  });
}

// Release 0.6.0 saved these in the tab, without a behaviour. Never regenerate them.
for (
  const line of Deno.readTextFileSync(new URL("reports/saved_drills.txt", import.meta.url)).trim().split("\n")
) {
  const { saved, hash } = JSON.parse(line);

  Deno.test(`${saved.slug}: a drill of behaviour 2 has the same output, losses and logs as when it was saved`, () => {
    const [{ incident }] = readCases([saved.slug]);

    const { lines, clients, health, site } = replay({ ...saved, incident, behaviour: 2 }, saved);

    const logs = site.machines.map(({ logLines }) => [...logLines]);
    assert.equal(
      new StateHash().addText(JSON.stringify([lines, clients.tallies, health, logs])).digest(),
      hash,
    );
  });
}
