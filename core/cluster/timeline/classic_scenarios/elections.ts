// Scripted election scenarios: split votes, stale leaders, PreVote, partitions and leadership transfer.

import { moment } from "./moment.ts";

export const splitVote = moment("split-vote", { size: 5, rules: "textbook", seed: 2 }, (builder) => {
  builder.settle(1);
  builder.crash(1);
  builder.wait(40);
  // Two election timers run out in the same millisecond. Each of the two candidates has one voter that its
  // request reaches first.
  for (const [from, to] of [[2, 3], [4, 5]] as const) {
    const [a, b] = [builder.id(from), builder.id(to)];
    builder.act({ kind: "link", from: a, to: b, settings: { delayMsMin: 5, delayMsMax: 5 } });
  }
  builder.elect(2);
  builder.elect(4);
  const votesOf = (number: number) => builder.view(number).votes;
  builder.until("both have their answers", () => [2, 4].every((number) => votesOf(number).length >= 4));
  builder.moment();
  builder.release();
  builder.until("a later term has a leader", () => builder.run.sim.leader() !== null);
  builder.wait(200);
});

export const staleLeader = moment("stale-leader", { size: 5, rules: "textbook", seed: 5 }, (builder) => {
  builder.settle(1);
  builder.put(1, "x", "1");
  builder.waitForConvergence();
  builder.partition([1, 2], [3, 4, 5]);
  builder.hold(builder.others(3));
  builder.put(1, "x", "2");
  builder.elect(3);
  builder.until("a second leader", () => builder.leads(3) && builder.leads(1));
  builder.put(3, "x", "3");
  builder.until("the newer one commits", () => builder.view(3).revision > builder.view(1).revision);
  builder.moment();
  builder.wait(400);
  builder.heal();
  builder.until("one leader again", () => !builder.leads(1));
  builder.waitForConvergence();
});

export const preVote = moment("pre-vote-saves-a-term", { size: 3, rules: "etcd", seed: 7 }, (builder) => {
  builder.settle(1);
  builder.hold([2]);
  builder.partition([1, 2], [3]);
  for (let asked = 0; asked < 4; asked++) {
    builder.untilEvent(
      "infra3 asks whether it would win",
      3,
      (event) => event.kind === "role" && event.role === "preCandidate",
    );
  }
  builder.moment();
  builder.wait(60);
  builder.heal();
  builder.until("it follows again", () => builder.view(3).leader === builder.id(1));
  builder.wait(200);
});

export const lostTerms = moment("without-pre-vote", { size: 3, rules: "textbook", seed: 7 }, (builder) => {
  builder.settle(1);
  builder.hold([2]);
  builder.partition([1, 2], [3]);
  const before = builder.view(3).term;
  builder.until("infra3 counts terms on its own", () => builder.view(3).term >= before + 4);
  builder.heal();
  builder.until("the leader hears of a higher term", () => !builder.leads(1));
  builder.moment();
  builder.release();
  builder.until("somebody leads again", () => builder.run.sim.leader() !== null);
  builder.wait(200);
});

export const chained = moment("chained-partition", { size: 5, rules: "etcd", seed: 11 }, (builder) => {
  builder.settle(3);
  // Each member exchanges messages only with its neighbours, so infra1 and infra5 cannot reach a majority.
  builder.partition([1, 2], [2, 3], [3, 4], [4, 5]);
  builder.release();
  builder.until(
    "both ends ask whether they would win",
    () => [1, 5].every((number) => builder.view(number).role === "preCandidate"),
  );
  builder.put(3, "x", "1");
  builder.until("the middle commits", () => [2, 3, 4].every((number) => builder.view(number).revision === 2));
  builder.moment();
  builder.wait(600);
  builder.heal();
  builder.waitForConvergence();
  builder.wait(200);
});

export const cleanCut = moment("clean-cut-of-four", { size: 4, rules: "etcd", seed: 4 }, (builder) => {
  builder.settle(1);
  builder.put(1, "x", "1");
  builder.waitForConvergence();
  builder.hold([]);
  builder.partition([1, 2], [3, 4]);
  builder.put(1, "x", "2");
  builder.until("the leader notices that nobody answers", () => !builder.leads(1));
  builder.wait(150);
  builder.moment();
  builder.wait(900);
  builder.heal();
  builder.until("somebody leads", () => builder.run.sim.leader() !== null);
  builder.wait(300);
});

export const transfer = moment("leadership-handed-over", { size: 3, rules: "etcd", seed: 21 }, (builder) => {
  builder.settle(1);
  builder.put(1, "x", "1");
  builder.waitForConvergence();
  builder.hold([3]);
  builder.act({ kind: "transfer", to: builder.id(2) });
  builder.untilEvent(
    "infra2 campaigns without waiting",
    2,
    (event) => event.kind === "role" && event.role === "candidate",
  );
  builder.moment();
  builder.until("infra2 leads", () => builder.leads(2));
  builder.wait(300);
});
