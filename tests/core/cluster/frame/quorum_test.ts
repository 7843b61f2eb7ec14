// The page's text where members are up and connected, and still no leader can commit.

import assert from "node:assert/strict";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { clusterActions } from "#web/watch/drawings/menus/action_table.ts";
import { quorumFact, situationOf } from "#core/cluster/frame/situation.ts";
import { en } from "#web/text/en.ts";
import { plain, splitAfterSentence } from "#web/text/rich.ts";
import { quorum, situation } from "#web/watch/text/situation_en.ts";
import { situation as situationZh } from "#web/watch/text/situation_zh.ts";
import { FaultyCluster } from "../faulty_cluster.ts";

function settledCluster(plan: Partial<ClusterPlan>): FaultyCluster {
  const cluster = new FaultyCluster({ size: 3, profile: "teaching", rules: "etcd", seed: 1, ...plan });
  cluster.sim.runFor(1000);
  return cluster;
}

function statusText(cluster: FaultyCluster): string {
  const frame = cluster.frame();
  return `${plain(quorum(quorumFact(frame)))} / ${plain(situation(situationOf(frame)))}`;
}

Deno.test("members that reach each other only through a crashed one have no quorum", () => {
  const cluster = settledCluster({});
  const { sim } = cluster;
  const leader = sim.leader()!;
  const [a, b] = sim.ids.filter((id) => id !== leader) as [typeof leader, typeof leader];

  sim.act({ kind: "crash", member: a });
  sim.act({ kind: "cutBoth", a: leader, b });
  const [addMember] = clusterActions(cluster.frame(), en);
  assert.match(addMember!.disabledReason!, /has no quorum/);
  sim.runFor(1000);

  assert.equal(
    statusText(cluster),
    "Quorum is 2 of 3. No group has it. No member reaches 1 other voter. / " +
      "No quorum. No member can get 2 of 3 votes. Nothing can commit.",
  );
});

Deno.test("a partition of four into halves leaves no side with a quorum, and no member campaigns", () => {
  const cluster = settledCluster({ size: 4 });
  const { sim } = cluster;

  sim.act({ kind: "partition", groups: [sim.ids.slice(0, 2), sim.ids.slice(2)] });
  sim.runFor(1000);

  assert.equal(
    statusText(cluster),
    "Quorum is 3 of 4. No group has it. No member reaches 2 other voters. / " +
      "No quorum. No member can get 3 of 4 votes. Nothing can commit.",
  );
});

Deno.test("without CheckQuorum, a leader that receives no messages prevents elections until its disk is full", () => {
  const cluster = settledCluster({ rules: "textbook" });
  const { sim } = cluster;
  const leader = sim.leader()!;
  for (const from of sim.ids) if (from !== leader) sim.act({ kind: "cut", from, to: leader });
  assert.equal(quorumFact(cluster.frame()).lostBecause, "heartbeats");
  assert(!cluster.copy().commits(3000));

  sim.act({ kind: "fillDisk", member: leader });

  assert.equal(quorumFact(cluster.frame()).lostBecause, null);
  assert(cluster.commits(3000));
});

Deno.test("a crashed member with an empty disk has no log, and the others keep the quorum", () => {
  const cluster = settledCluster({});
  const { sim } = cluster;
  const member = sim.ids.find((id) => id !== sim.leader())!;
  cluster.frame();
  sim.act({ kind: "crash", member });
  assert((cluster.frame().members.find(({ id }) => id === member)!.view?.log.length ?? 0) > 3);

  sim.act({ kind: "wipe", member });

  const shown = cluster.frame().members.find(({ id }) => id === member)!;
  assert.deepEqual([shown.view, shown.wiped], [null, true]);
  assert.match(statusText(cluster), /have it, with none to spare\. \/ infra\d is the leader/);
});

Deno.test("the headline ends after its first sentence, in both languages", () => {
  const leads = { kind: "leads", name: "infra1", term: 2, size: 3, reach: null } as const;

  const parts = [situation(leads), situationZh(leads), ["no stop"]].map((rich) =>
    splitAfterSentence(rich).map(plain)
  );

  assert.deepEqual(parts, [
    ["infra1 is the leader in term 2.", " Its heartbeats prevent an election."],
    ["任期 2 的领导者是 infra1。", "它的心跳阻止其他成员发起选举。"],
    ["no stop", ""],
  ]);
});

Deno.test("right after a large rise in round trip, the headline does not promise that no election follows", () => {
  const cluster = settledCluster({});
  const { sim } = cluster;
  const term = sim.view(sim.leader()!)!.term;
  assert.match(statusText(cluster), /prevent an election/);

  sim.act({ kind: "timing", settings: { roundTripMs: 900 } });

  assert.doesNotMatch(statusText(cluster), /prevent an election/);
  sim.runFor(3000);
  assert.ok(
    sim.ids.some((id) =>
      sim.view(id)!.term > term || sim.view(id)!.role !== "leader" && sim.view(id)!.leader === null
    ),
  );
});
