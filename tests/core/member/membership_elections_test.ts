// A change of members is never judged by facts from before an election.

import assert from "node:assert/strict";
import { type MemberId, memberIdOf } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { DeliveryLog } from "#core/cluster/network/deliveries.ts";
import { drawHuntPlan } from "#core/cluster/verification/hunt_plan.ts";
import { BEHAVIOUR } from "#core/member/behaviour.ts";
import type { ClientRequest } from "#core/member/io.ts";
import { probe, probeReply } from "#core/member/membership/peer_probe.ts";
import { TraceCollector } from "#core/member/view/trace_line.ts";
import { Cluster, RELEASE_MINORS, UNHEALTHY } from "./changing_cluster.ts";

/** Each takes members out of the cluster, and returns how to bring them back. */
const FAULTS: Record<string, (cluster: Cluster, lost: MemberId[], rest: MemberId[]) => () => void> = {
  crash(cluster, lost) {
    for (const member of lost) cluster.act({ kind: "crash", member });
    return () => lost.forEach((member) => cluster.act({ kind: "restart", member }));
  },
  pause(cluster, lost) {
    for (const member of lost) cluster.act({ kind: "pause", member });
    return () => lost.forEach((member) => cluster.act({ kind: "resume", member }));
  },
  isolation(cluster, lost, rest) {
    cluster.act({ kind: "partition", groups: [lost, rest] });
    return () => cluster.act({ kind: "heal" });
  },
  deafness(cluster, lost, rest) {
    for (const to of lost) for (const from of rest) cluster.act({ kind: "cut", from, to });
    return () => cluster.act({ kind: "heal" });
  },
};

const leaderAmong = (cluster: Cluster, ids: MemberId[]) =>
  ids.find((id) => cluster.view(id)?.role === "leader");

function takesWrites(cluster: Cluster, ids: MemberId[]): boolean {
  return ids.some((id) => cluster.member(id).state === "running" && cluster.put(id, "k", "v")?.kind === "ok");
}

/** @returns the change's outcome, or "quorum lost". */
function play(seed: number, behaviour = BEHAVIOUR): string {
  const prng = new Prng(seed).fork();
  const size = prng.pick([3, 3, 4, 5, 5]);
  const cluster = new Cluster(size, prng.pick(RELEASE_MINORS), { seed, behaviour });
  const lost = [cluster.leader()!, ...cluster.followers.slice(0, size === 5 ? prng.below(2) : 0)];
  const rest = cluster.ids.filter((id) => !lost.includes(id));
  const fault = prng.pick(Object.keys(FAULTS));
  const mend = FAULTS[fault](cluster, lost, rest);
  const isAfterElection = prng.chance(500);
  if (isAfterElection) assert(cluster.runUntil(() => leaderAmong(cluster, rest) !== undefined, 30_000));
  cluster.runFor(prng.below(prng.pick([1, 30, 300, 3_000])));
  const asked = prng.pick(fault === "crash" || fault === "pause" ? rest : cluster.ids);
  const target = prng.pick(cluster.ids.filter((id) => id !== asked));
  const change: ClientRequest = prng.chance(400)
    ? cluster.addition("new", false)
    : { kind: "memberRemove", member: target };

  const outcome = cluster.outcomeAt(asked, change);

  cluster.runFor(10_000);
  if (!takesWrites(cluster, rest)) return "quorum lost";
  mend();
  cluster.runFor(10_000);
  // An added voter never starts, so it must go before another may come.
  const unstarted = cluster.listed.find(({ name }) => name === "");
  if (unstarted) cluster.change(prng.pick(cluster.voters), { kind: "memberRemove", member: unstarted.id });
  cluster.change(prng.pick(cluster.voters), cluster.addition("healthy", false));
  return outcome;
}

Deno.test("no change around an election costs the quorum, and valid ones succeed once the cluster is healthy", () => {
  const outcomes = Array.from({ length: 150 }, (_, seed) => play(seed));

  assert.deepEqual(outcomes.flatMap((outcome, seed) => outcome === "quorum lost" ? [seed] : []), []);
  for (const expected of ["ok", UNHEALTHY]) {
    assert(outcomes.filter((outcome) => outcome === expected).length >= 25, expected);
  }
});

Deno.test("a stored run of behaviour 5 still loses its quorum", () => {
  assert(Array.from({ length: 20 }).some((_, seed) => play(seed, 5) === "quorum lost"));
});

Deno.test("a removal that waits through an election is refused, and succeeds when it is sent again", () => {
  const cluster = new Cluster(3);
  const former = cluster.leader()!, [asked] = cluster.followers;
  cluster.act({ kind: "pause", member: former });
  const removal = { kind: "memberRemove", member: former } as const;

  assert.deepEqual([1, 2].map(() => cluster.outcomeAt(asked, removal)), [UNHEALTHY, "ok"]);
});

Deno.test("just after a healthy leader has handed over, every member accepts a change that needs all of them", () => {
  for (const releaseMinor of RELEASE_MINORS) {
    for (const place of [0, 1, 2]) {
      const cluster = new Cluster(3, releaseMinor);
      const [next] = cluster.followers, asked = cluster.ids[place];
      cluster.act({ kind: "transfer", to: next });
      assert(cluster.runUntil(() => cluster.view(asked)!.leader === next, 5_000));
      const beforeMs = cluster.nowMs;

      assert.equal(cluster.outcomeAt(asked, cluster.addition("new", false)), "ok");
      assert(cluster.nowMs - beforeMs < 500);
    }
  }
});

Deno.test("a change that a restarted member holds until it has a leader does not count the paused one", () => {
  for (let seed = 0; seed < 6; seed++) {
    const cluster = new Cluster(3, undefined, { seed });
    const former = cluster.leader()!, [asked, other] = cluster.followers;
    cluster.act({ kind: "crash", member: asked });
    cluster.act({ kind: "pause", member: former });
    cluster.act({ kind: "restart", member: asked });

    assert.notEqual(cluster.outcomeAt(asked, { kind: "memberRemove", member: other }), "ok");

    cluster.runFor(5_000);
    assert(takesWrites(cluster, [asked]));
  }
});

Deno.test("the fuzzer draws the membership rule and the timing faults independently", () => {
  const pairs = Array.from({ length: 35 }, (_, seed) => {
    const { cluster, faults } = drawHuntPlan(seed);
    return `${cluster.releaseMinor} ${faults.kinds.includes("timing")}`;
  });

  assert.equal(new Set(pairs).size, 4);
});

Deno.test("a probe and its reply are no part of an election, for the account or the live view", () => {
  const request = probe({ from: memberIdOf(1), to: memberIdOf(2) });
  const messages = [request, probeReply(request, 5)];
  const deliveries = new DeliveryLog(), trace = new TraceCollector(memberIdOf(2));

  for (const message of messages) deliveries.arrived(message, { atMs: 2, sentAtMs: 1 });
  trace.addStep([{ kind: "receive", message: request }], [{ kind: "send", message: messages[1] }]);

  assert.deepEqual(deliveries.notes, []);
  const counted = trace.takeLine(new Cluster(1).views()[0]).messages;
  assert.deepEqual(counted.map(({ kind, reject }) => [kind, reject]), [
    ["heartbeat", false],
    ["heartbeatReply", false],
  ]);
});
