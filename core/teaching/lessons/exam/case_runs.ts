// Builds a simulator run that demonstrates an exam question, with the question's members, terms and indexes.

import type { ClusterPlan } from "#core/cluster/plan.ts";
import { literalPlan } from "#core/cluster/timeline/classic_scenarios/paper.ts";
import { RunBuilder } from "#core/cluster/timeline/classic_scenarios/run_builder.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import { membersIn, twoLeaders } from "../../puzzles/lists.ts";
import type { ExamCase, ScriptedCase } from "./cases.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";

type CaseOfTopic<Topic> = Extract<ExamCase, { readonly topic: Topic }>;

/** Long enough for a request and its answers. */
const ROUND_MS = 50;

/** Returns the run at the point that the question describes, just before the events that answer it. */
export function caseRun(one: ScriptedCase): SimRun {
  switch (one.topic) {
    case "oneAtATime":
      return configChange(one);
    case "joint":
      return jointElection(one);
    case "snapshot":
      return returningFollower(one);
    case "preVote":
      return returningCandidate(one);
  }
}

function clusterLedBy(leader: number, plan: Omit<ClusterPlan, "profile">): RunBuilder {
  const builder = new RunBuilder({
    ...plan,
    ...(plan.rules !== "paper" && { behaviour: BEHAVIOUR }),
    profile: "teaching",
  });
  builder.settle(leader);
  return builder;
}

function write(builder: RunBuilder, leader: number, count = 1): void {
  for (let left = count; left > 0; left--) {
    builder.put(leader, "x", String(builder.view(leader).lastIndex + 1));
    builder.waitForConvergence();
  }
}

/**
 * The whole change reaches a majority of the new configuration. Then each side of a partition holds an
 * election.
 */
function configChange({ change }: CaseOfTopic<"oneAtATime">): SimRun {
  const [[old], [next], members] = [change.earlier, change.later, membersIn(change)];
  const split = twoLeaders(change);
  const side = split ?? [1, ...next.slice(1 - majorityOf(next.length))];
  const others = members.filter((number) => !side.includes(number));
  const leader = side.find((number) => old.includes(number) && next.includes(number))!;
  const plan = literalPlan(members.length, old.length);
  const builder = clusterLedBy(leader, split === null ? plan : { ...plan, broken: "oneChangeAtATime" });
  write(builder, leader);
  builder.partition(side, others);
  for (let size = old.length; size !== next.length;) {
    size += Math.sign(next.length - old.length);
    builder.voters(leader, members.slice(0, size));
  }
  builder.wait(2 * ROUND_MS);
  builder.moment();
  builder.elect(side.find((number) => number !== leader && next.includes(number))!);
  builder.wait(ROUND_MS);
  builder.elect(others.find((number) => old.includes(number))!);
  return builder.build();
}

/** The joint configuration reaches every member, but their responses are lost, so the cluster stays in it. */
function jointElection({ old, next, votes }: CaseOfTopic<"joint">): SimRun {
  const builder = clusterLedBy(1, literalPlan(next.at(-1)!, old.length));
  write(builder, 1);
  for (const number of builder.others(1)) builder.mute(number, [1]);
  builder.voters(1, next);
  builder.wait(ROUND_MS);
  builder.leave(1);
  builder.hold(builder.all);
  builder.restart(1);
  builder.partition(votes, builder.others(...votes));
  builder.wait(1);
  builder.elect(votes.at(-1)!);
  builder.wait(4);
  builder.moment();
  return builder.build();
}

function returningFollower({ firstIndex, lastIndex }: CaseOfTopic<"snapshot">): SimRun {
  const limits = { snapshotCount: firstIndex - 1, catchUpEntries: 0 };
  const builder = clusterLedBy(1, { ...literalPlan(3), limits });
  write(builder, 1, lastIndex);
  builder.crash(3);
  write(builder, 1, firstIndex + 5 - lastIndex);
  builder.restart(3);
  builder.moment();
  return builder.build();
}

function returningCandidate({ hasPreVote, term, timeouts }: CaseOfTopic<"preVote">): SimRun {
  const builder = clusterLedBy(term % 2 === 0 ? 1 : 2, {
    size: 5,
    rules: hasPreVote ? "etcd" : "textbook",
    seed: 3,
  });
  while (builder.view(1).term < term) {
    const to = builder.leads(1) ? 2 : 1;
    builder.act({ kind: "transfer", to: builder.id(to) });
    builder.until("the next term", () => builder.leads(to));
    builder.waitForConvergence();
  }
  builder.hold(builder.others(1));
  builder.partition([1, 2, 3, 4], [5]);
  for (let count = 0; count < timeouts; count++) {
    builder.elect(5);
    builder.wait(ROUND_MS);
  }
  builder.moment();
  builder.heal();
  builder.release();
  return builder.build();
}
