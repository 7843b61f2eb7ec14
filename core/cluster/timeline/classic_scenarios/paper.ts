// Scripted scenarios that contrast etcd with the Raft paper, mostly in pairs, and that show reads and
// PreVote.

import type { ClusterPlan } from "../../plan.ts";
import type { RunBuilder } from "./run_builder.ts";
import { moment } from "./moment.ts";

const etcd = (size: number) => ({ size, rules: "etcd", seed: 3 }) as const;

/** A cluster that follows the paper to the letter. */
export function literalPlan(size: number, voterCount = size): Omit<ClusterPlan, "profile"> {
  return { size, rules: "paper", seed: 3, literal: { voterCount } };
}

/** Elects infra1, and waits until all members have applied `writeCount` writes of x. */
function begin(builder: RunBuilder, writeCount = 1): void {
  builder.settle(1);
  for (let value = 1; value <= writeCount; value++) {
    builder.put(1, "x", String(value));
    builder.waitForConvergence();
  }
}

const hasAll = (builder: RunBuilder, number: number) =>
  builder.view(number).durableIndex === builder.view(1).lastIndex;

function restart(builder: RunBuilder): void {
  begin(builder, 4);
  builder.crash(3);
  builder.wait(20);
  builder.restart(3);
  builder.moment();
  builder.waitForConvergence();
}

function askFollower(builder: RunBuilder): void {
  begin(builder);
  builder.put(2, "x", "2");
  builder.wait(3);
  builder.moment();
  builder.wait(100);
}

/** Removes infra4, and stops when the change is on all disks but the acknowledgements are still in flight. */
function dropFourth(builder: RunBuilder): void {
  begin(builder);
  if (builder.run.plan.literal) builder.voters(1, [1, 2, 3]);
  else {
    const request = { kind: "memberRemove", member: builder.id(4) } as const;
    const { lastIndex } = builder.view(1);
    builder.act({ kind: "request", member: builder.id(1), request });
    builder.until("the leader has appended it", () => builder.view(1).lastIndex > lastIndex);
  }
  builder.until("all have the entry", () => builder.all.every((number) => hasAll(builder, number)));
  builder.moment();
  builder.wait(100);
}

/** Makes infra2 the leader while it holds an entry from infra1 that it does not know to be committed. */
function takeOver(builder: RunBuilder): void {
  begin(builder);
  builder.put(1, "x", "2");
  builder.until("all have the entry", () => hasAll(builder, 2) && hasAll(builder, 3));
  builder.mute(1, [2, 3]);
  builder.until("it is confirmed", () => builder.view(1).applied === builder.view(1).lastIndex);
  builder.leave(1);
  builder.wait(200);
  builder.elect(2);
  builder.until("infra2 leads", () => builder.leads(2));
}

export const PAPER_MOMENTS = [
  moment("commit-index-forgotten", literalPlan(3), restart),
  moment("commit-index-kept", etcd(3), restart),
  moment("follower-refuses", literalPlan(3), askFollower),
  moment("follower-forwards", etcd(3), askFollower),
  moment("list-counts-at-once", literalPlan(4), dropFourth),
  moment("list-counts-when-applied", etcd(4), dropFourth),

  moment("joint-consensus", literalPlan(5, 3), (builder) => {
    begin(builder);
    builder.partition([1, 2, 3], [4, 5]);
    builder.voters(1, [3, 4, 5]);
    builder.wait(50);
    builder.moment();
    builder.wait(30);
    builder.heal();
    builder.until("infra1 steps down", () => !builder.leads(1));
    builder.release();
    builder.until("the new list has a leader", () => builder.run.sim.leader() !== null);
  }),

  moment("empty-entry-commits", etcd(3), (builder) => {
    takeOver(builder);
    builder.wait(4);
    builder.moment();
    builder.waitForConvergence();
  }),

  moment("read-waits-for-an-entry", literalPlan(3), (builder) => {
    takeOver(builder);
    builder.read(2, "x", false);
    builder.wait(80);
    builder.moment();
    builder.wait(30);
    builder.put(2, "y", "1");
    builder.waitForConvergence();
  }),

  moment("read-asks-a-majority", literalPlan(3), (builder) => {
    begin(builder);
    builder.read(1, "x", false);
    builder.wait(5);
    builder.moment();
    builder.wait(60);
  }),

  // A leader with CheckQuorum that asks no quorum for its reads is what etcd's Raft library calls
  // ReadOnlyLeaseBased.
  moment("read-by-lease", { ...etcd(3), broken: "readAsksQuorum" }, (builder) => {
    begin(builder);
    builder.partition([1], [2, 3]);
    builder.read(1, "x", false);
    builder.wait(2);
    builder.moment();
    builder.act({ kind: "clock", member: builder.id(1), tickEveryMs: 600 });
    builder.release();
    builder.until("infra2 leads", () => builder.leads(2));
    builder.put(2, "x", "2");
    builder.wait(80);
    builder.read(1, "x", false);
  }),

  moment("pre-vote-refused", etcd(3), (builder) => {
    begin(builder);
    builder.act({ kind: "cutBoth", a: builder.id(1), b: builder.id(3) });
    builder.hold([2]);
    builder.untilEvent("infra2 turns it down", 2, ({ kind }) => kind === "refused");
    builder.moment();
    builder.wait(300);
  }),
];
