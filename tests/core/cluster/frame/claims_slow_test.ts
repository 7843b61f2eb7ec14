// The page's statements about a cluster, compared with the cluster itself: by reading the simulator's state,
// and by continuing the run.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { factsOf, quorumIn } from "#core/cluster/frame/quorum.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { isStale, nextToTimeOut, workingLeader } from "#core/cluster/frame/reading.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { EventDescriber } from "#core/cluster/sentences/event_describer.ts";
import { quorumFact, situationOf } from "#core/cluster/frame/situation.ts";
import { pictureOf } from "#web/watch/parts/inspector/disk_picture.ts";
import { FaultyCluster } from "../faulty_cluster.ts";
import { failureMarginIn } from "#core/cluster/facts/outlook.ts";

const SIZES = [3, 3, 5, 5, 4, 1, 2, 7];
/** Virtual time in which leaders without answers step down, and possible elections succeed. */
const SETTLED_MS = 1500;
/**
 * Time in which a write commits, if any can. Without PreVote it takes longer, because candidates disturb each
 * other.
 */
const COMMIT_MS = { etcd: 2500, textbook: 6000 } as const;

function planForSeed(seed: number): ClusterPlan {
  const rules = seed % 4 === 0 ? "textbook" : "etcd";
  return { size: SIZES[seed % SIZES.length]!, profile: "teaching", rules, seed };
}

/** Calls `check` with clusters after each of many random faults. */
function eachState(
  { seeds, troubles }: { readonly seeds: number; readonly troubles: number },
  check: (cluster: FaultyCluster, where: string) => void,
): void {
  for (let seed = 0; seed < seeds; seed++) {
    const cluster = new FaultyCluster(planForSeed(seed));
    cluster.sim.runFor(500);
    for (let step = 0; step < troubles; step++) {
      cluster.fault();
      check(cluster, `seed ${seed}, step ${step}`);
    }
  }
}

/** The same cluster after some time without faults, when its state no longer changes. */
function settled(cluster: FaultyCluster): FaultyCluster {
  const copy = cluster.copy();
  copy.sim.runFor(SETTLED_MS);
  return copy;
}

function commits(cluster: FaultyCluster): boolean {
  return cluster.copy().commits(COMMIT_MS[cluster.plan.rules]);
}

/** Indexes of the entries on a member's disk. */
function entriesOnDisk(
  { sim }: FaultyCluster,
  id: MemberId,
): { readonly last: number; readonly isEmpty: boolean } {
  const image = sim.member(id).disk.image();
  const { segments, snapshots } = pictureOf(image, []);
  const entries = segments.flatMap(({ records }) =>
    records.flatMap(({ header, state }) =>
      state === "whole" && header?.kind.startsWith("entry") ? [header.index] : []
    )
  );
  const isEmpty = [...image.values()].every((bytes) => bytes.length === 0);
  return { last: Math.max(0, ...entries, ...snapshots.map(({ index }) => index)), isEmpty };
}

Deno.test("the page shows a quorum exactly when a leader can be elected and a write commits", () => {
  const seen = new Set<string | null>();
  let step = 0;
  eachState({ seeds: 90, troubles: 24 }, (cluster, where) => {
    if (step++ % 8 !== 7) return;
    const later = settled(cluster);

    const { lostBecause } = quorumIn(later.frame());

    seen.add(lostBecause);
    assert.equal(lostBecause === null, commits(later), `${where}: lost because of ${lostBecause}`);
  });
  for (const reason of [null, "stopped", "links", "fullDisks"]) assert(seen.has(reason), `never: ${reason}`);
});

Deno.test("the fault tolerance shown is accurate, and losing any member shown as vital loses the quorum", () => {
  let [step, checked] = [0, 0];
  eachState({ seeds: 60, troubles: 20 }, (cluster, where) => {
    if (step++ % 10 !== 9) return;
    const later = settled(cluster);
    const frame = later.frame();
    const { holders } = quorumIn(frame);
    const { count, vital: vitalIds } = failureMarginIn(factsOf(frame));
    const vital = vitalIds.map((id) => frame.members.findIndex((one) => one.id === id));
    if (holders.length === 0) return;
    const commitsWithout = (places: readonly number[]) => {
      const copy = later.copy();
      for (const place of places) copy.sim.act({ kind: "crash", member: frame.members[place]!.id });
      return commits(settled(copy));
    };
    checked += 1;

    assert(commitsWithout(holders.slice(0, count)), `${where}: ${count} can fail`);
    if (vital.length > 0) assert(!commitsWithout(vital.slice(0, 1)), `${where}: ${vital[0]} is vital`);
    assert(
      subsetsOf(holders, count + 1).some((places) => !commitsWithout(places)),
      `${where}: any ${count + 1} can fail, and not just ${count}`,
    );
  });
  assert(checked > 30);
});

Deno.test("the page's statements about leaders, disks and commits agree with the members' state", () => {
  let [commitCount, wipedCount] = [0, 0];
  eachState({ seeds: 60, troubles: 50 }, (cluster, where) => {
    const { sim } = cluster;
    const frame = cluster.frame();
    // A member that was added and has not started is shown, and has neither a disk nor a process.
    const started = frame.members.filter(({ id }) => sim.ids.includes(id));
    const situation = situationOf(frame);
    const fact = quorumFact(frame);

    const newest = sim.views().filter(({ config }) => config.voters.length > 0)
      .toSorted((a, b) => b.applied - a.applied)[0];
    if (newest !== undefined) assert.equal(fact.size, newest.config.voters.length, `${where}: voters`);
    const running = started.filter(({ id }) => sim.member(id).state === "running");
    assert(fact.upCount <= running.length && fact.holders.length <= fact.upCount, where);
    assert.notEqual(situation.kind, "starting", where);
    if (situation.kind === "leads" || situation.kind === "stale") {
      const { member } = sim.member(sim.idOf(situation.name));
      assert(member?.leads && member.term === situation.term, `${where}: ${situation.name} leads`);
    }
    if (fact.led) assert.equal(workingLeader(frame)!.id, sim.leader(), where);

    for (const { id, name, view, state, wiped } of started) {
      if (state !== "stopped" && state !== "refused") continue;
      const disk = entriesOnDisk(cluster, id);
      assert.equal(wiped === true, disk.isEmpty, `${where}: the disk of ${name} is empty`);
      // Also a write that was in flight at the crash, whose completion was never reported.
      if (!wiped && !sim.member(id).damaged && view !== null) {
        assert.equal(view.durableIndex, disk.last, `${where}: entries on the disk of ${name}`);
      }
      if (wiped) wipedCount += 1;
    }

    for (const event of cluster.commitEvents) {
      const description = new EventDescriber().describe(event, frame);
      if (description.key !== "write.committed") continue;
      const { index, disks, size } = description.values;
      const holding = started.filter(({ id }) => entriesOnDisk(cluster, id).last >= index);
      assert(disks > size / 2 && disks <= holding.length, `${where}: on ${disks} disks`);
      commitCount += 1;
    }
  });
  assert(commitCount > 50 && wipedCount > 50, `${commitCount} commits, ${wipedCount} empty disks`);
});

Deno.test("the election timer that the page shows as next runs out first", () => {
  let [step, checked] = [0, 0];
  eachState({ seeds: 60, troubles: 24 }, (cluster, where) => {
    if (step++ % 2 === 0) return;
    const frame = cluster.frame();
    // A heartbeat in flight would reset a timer.
    if (situationOf(frame).kind !== "waiting" || frame.flights.length > 0) return;
    const { member, ticksLeft } = nextToTimeOut(frame)!;
    const copy = cluster.copy();
    const campaigning = () =>
      copy.sim.views().find(({ role }) =>
        role === "candidate" || role === "preCandidate" || role === "leader"
      );

    copy.sim.runUntil(() => campaigning() !== undefined, 1000);

    checked += 1;
    const first = frame.members.find(({ id }) => id === campaigning()?.id)!;
    const { timer } = first.view!;
    // Clocks tick at different moments: with one tick between them, either can be first.
    const difference = timer.deadlineTicks - timer.elapsedTicks - ticksLeft;
    assert(Math.abs(difference) <= 1, `${where}: ${first.name} before ${member.name}`);
  });
  assert(checked > 10, String(checked));
});

Deno.test("a leader shown as stale commits nothing, and any other leader does", () => {
  const counts = { stale: 0, working: 0 };
  let step = 0;
  eachState({ seeds: 60, troubles: 40 }, (cluster, where) => {
    const now = cluster.frame();
    const stale = now.members.find((member) => isStale(now, member));
    if (stale === undefined && step++ % 6 !== 0) return;
    // A leader with newly restored links can still step down, because earlier answers are missing.
    const later = stale === undefined ? settled(cluster) : cluster.copy();
    const { sim } = later;
    const leader = stale ?? workingLeader(later.frame());
    if (leader === null) return;
    const { term, lastIndex } = sim.view(leader.id)!;
    const leads = () => sim.view(leader.id)?.role === "leader" && sim.view(leader.id)!.term === term;

    sim.request(leader.id, putRequest({ key: utf8("x"), value: utf8("7") }));
    const committed = sim.runUntil(() => !leads() || sim.view(leader.id)!.commit > lastIndex, 400) && leads();

    counts[stale === undefined ? "working" : "stale"] += 1;
    assert.equal(committed, stale === undefined, `${where}: ${leader.name}`);
  });
  assert(counts.stale > 20 && counts.working > 50, JSON.stringify(counts));
});

function subsetsOf(items: readonly number[], size: number): readonly (readonly number[])[] {
  if (size === 0) return [[]];
  return items.flatMap((item, at) => subsetsOf(items.slice(at + 1), size - 1).map((rest) => [item, ...rest]));
}
