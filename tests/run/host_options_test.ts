// Every new cluster has the same member. A host may set only what `HostOptions` lists, and the user's settings.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { MOMENTS } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { SimRun } from "#core/cluster/timeline/run.ts";
import { drawHuntPlan, Hunt } from "#core/cluster/verification/hunt.ts";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import { memberOptions } from "#core/etcd/start/member_options.ts";
import { Member } from "#core/member/member.ts";
import type { MemberOptions } from "#core/member/options.ts";
import { parseCommand, ScenarioRunner } from "#core/teaching/lessons/mod.ts";
import { ScenarioDraft } from "#core/teaching/run/scenario_draft.ts";
import { Drill } from "#extras/incidents/core/drill.ts";
import { readIncident } from "#extras/incidents/core/incident.ts";
import { defaultPlan } from "#workers/browser/cluster_host.ts";
import { SimulatedCluster } from "#workers/browser/simulated/simulated_cluster.ts";
import { readRunQuery } from "#workers/share/run_link.ts";
import { LINK_PLANS } from "#core/teaching/sizing/links.ts";
import { backlogUnderLoad } from "#core/teaching/sizing/measured/heavy_load.ts";
import { stableCluster } from "#core/teaching/sizing/measured/stable_cluster.ts";
import { tryWrites } from "#core/teaching/sizing/measured/writes.ts";
import { SimulatedTab } from "../support/simulated_tab/tab.ts";

/** What a host can or cannot do. core/member/options.ts gives the reason for each. */
const HOST_OPTIONS = ["reportsSnapshots", "holdsEarlyReads", "hashesPlainPasswords", "trace", "tracesFacts"];
const IDENTITY = ["id", "clusterId", "name", "clientUrls", "bootstrap", "seed", "startId"];
/** What a user chooses, by a flag or in a plan. */
// deno-fmt-ignore
const SETTINGS = [
  "timing", "rules", "raft", "snapshotCount", "catchUpEntries", "catchUpBytes", "segmentBytesMax", "maxTxnOps",
  "maxRequestBytes", "quotaBackendBytes", "autoCompaction", "leaseCheckpointMs", "watchProgressMs", "tokenTtlMs",
  "release", "strictReconfigCheck", "learnerCountMax", "startDefragBytesMin",
];

const planOfLink = async (query: string) => (await readRunQuery(new URLSearchParams(query))).file.plan;

/** Each starts members, or returns their options. */
const HOSTS: Readonly<Record<string, (seen: MemberOptions[]) => unknown>> = {
  "the server": (seen) => {
    const first = {
      id: "0000000000000001",
      clusterId: "00000000000000c1",
      bootstrap: { kind: "new", members: [] },
    };
    seen.push(memberOptions(parseCommandLine([], new Map()), { identity: null, first, seed: 1, startId: 1 }));
  },
  "a tab": async () => {
    using tab = new SimulatedTab(1);
    await tab.load();
    await tab.untilStarted();
  },
  "a link that names no run": async () => new SimRun({ plan: await planOfLink("sites=2+2+1") }),
  "an old run that is started over": async (seen) => {
    using _tab = new SimulatedTab(1);
    const plan = await planOfLink("v=2"), cluster = SimulatedCluster.of(new SimRun({ plan }));
    seen.length = 0;
    await cluster.startOver(plan);
    cluster.close();
  },
  "the fuzzer": () => Array.from({ length: 32 }, (_, seed) => new Hunt(drawHuntPlan(seed))),
  "a classic scenario": () =>
    MOMENTS.filter(({ plan }) => plan.rules !== "paper").map(({ plan }) => new SimRun({ plan })),
  "a lesson": () => {
    for (const file of readdirSync("lessons", { recursive: true }).filter((name) => name.endsWith(".txt"))) {
      const lines = readFileSync(`lessons/${file}`, "utf8").split("\n");
      const clusters = lines.filter((line) =>
        line.startsWith("cluster ") && !/rules=(paper|literal)/.test(line)
      );
      for (const line of clusters) new ScenarioRunner().run(parseCommand(line));
    }
  },
  "Sizing's failures and cuts": () => stableCluster(3, 1),
  "Sizing's writes": () => [...tryWrites({ size: 1, seed: 1, links: LINK_PLANS.lan, from: 0, to: 1 })],
  "Sizing's heavy load": () => backlogUnderLoad({ size: 1, writesPerSecond: 1, seed: 1 }),
  "an exported scenario": () => new ScenarioDraft({ ...defaultPlan(), behaviour: 2 }, undefined),
  "an incident": () => new Drill(readIncident("machines infra1\nwait 1 s"), "2026-01-31"),
};

for (const [host, start] of Object.entries(HOSTS)) {
  Deno.test(`${host} has the newest member, and sets only the listed options`, async () => {
    const seen: MemberOptions[] = [], { recover } = Member;
    Member.recover = (options, disk) => {
      seen.push(options);
      return recover(options, disk);
    };

    try {
      await start(seen);
    } finally {
      Member.recover = recover;
    }

    assert(seen.length > 0);
    for (const { behaviour, raft = {}, ...options } of seen) {
      const unlisted = Object.keys(options).filter((name) =>
        ![HOST_OPTIONS, IDENTITY, SETTINGS].flat().includes(name)
      );
      const ofRaft = Object.keys(raft).filter((name) =>
        !["rules", "messageBytesMax", "onStep"].includes(name)
      );
      assert.deepEqual([behaviour, unlisted, ofRaft], [BEHAVIOUR, [], []]);
    }
  });
}

Deno.test("a scenario with a behaviour that this release lacks is refused", () => {
  for (
    const [behaviour, message] of [[1, /from 2 to \d+ /], [BEHAVIOUR + 1, /needs a newer Flotilla/]] as const
  ) {
    assert.throws(() => new ScenarioRunner().run(parseCommand(`cluster behaviour=${behaviour}`)), message);
  }
});
