// Scripted log scenarios: divergent logs, figures 7 and 8 of the paper, stale reads and catch-up by snapshot.

import type { RunBuilder } from "./run_builder.ts";
import { moment } from "./moment.ts";

const lastIndex = (builder: RunBuilder, number: number): number => builder.view(number).lastIndex;

export const overwritten = moment("an-entry-given-up", { size: 3, rules: "etcd", seed: 3 }, (builder) => {
  builder.settle(1);
  builder.put(1, "x", "1");
  builder.waitForConvergence();
  builder.mute(1, [2, 3]);
  builder.put(1, "x", "2");
  builder.until("it is on the leader's own disk", () => builder.view(1).durableIndex > lastIndex(builder, 2));
  builder.leave(1);
  builder.hold([3]);
  builder.until("infra2 leads", () => builder.leads(2));
  builder.put(2, "x", "3");
  builder.until(
    "the next entry is committed",
    () => builder.view(2).revision === builder.view(3).revision + 1,
  );
  builder.hold([1, 3]);
  builder.restart(1);
  builder.untilEvent("infra1 gives its entry up", 1, ({ kind }) => kind === "overwritten");
  // The entry is still in the log, and the append that replaces it is about to arrive.
  builder.moment({ earlierMs: 1 });
  builder.wait(300);
});

/** Raft paper, figure 8: an entry of an older term is not committed yet, even when a majority has it. */
export const figure8 = moment("figure-8", {
  size: 5,
  rules: "textbook",
  seed: 5,
  limits: { appendBytesMax: 1 },
}, (builder) => {
  builder.settle(1);
  const [base, term] = [lastIndex(builder, 1), builder.view(1).term];
  // (a) S1 leads and replicates its entry to S2 only.
  builder.beginAct();
  builder.mute(1, [3, 4, 5]);
  builder.put(1, "x", "old");
  builder.until("S2 has the entry", () => builder.view(2).durableIndex === base + 1);
  builder.leave(1);
  // (b) S5 is elected with the votes of S3 and S4, and writes another entry at the same index.
  builder.beginAct();
  builder.hold(builder.others(5));
  builder.elect(5);
  builder.until("S5's request is out", () => [2, 3, 4].every((number) => builder.view(number).term > term));
  builder.mute(5, [2, 3, 4]);
  builder.until("S5 leads", () => builder.leads(5));
  builder.until("its entry is on its disk", () => builder.view(5).durableIndex === base + 1);
  builder.leave(5);
  // (c) S1 restarts, is elected, and replicates its old entry to S3: three of five members have it now.
  builder.beginAct();
  builder.hold([2, 3, 4, 5]);
  builder.restart(1);
  builder.hold(builder.others(1));
  builder.elect(1);
  builder.until("S1 leads again", () => builder.leads(1));
  builder.mute(1, [2, 4]);
  builder.until("three of five have the old entry", () => builder.view(3).durableIndex === base + 1);
  builder.mute(1, [3]);
  builder.leave(1);
  // (d) S5 restarts and can be elected, because its last entry has a later term than theirs.
  builder.beginAct();
  builder.hold(builder.others(5));
  builder.restart(5);
  builder.elect(5);
  builder.until("S5 leads again", () => builder.leads(5));
  builder.untilEvent("the old entry goes", 3, ({ kind }) => kind === "overwritten");
  builder.moment();
  builder.wait(120);
  builder.restart(1);
  builder.wait(400);
});

// Long: the terms of the figure, one after the other.
/**
 * Raft paper, figure 7: the leader in the top row, and followers with missing entries, extra entries, or
 * both.
 */
export const figure7 = moment("figure-7", {
  size: 7,
  rules: "textbook",
  seed: 7,
  limits: { appendBytesMax: 1 },
}, (builder) => {
  const [leader, a, b, c, d, e, f] = builder.all as readonly [
    number,
    number,
    number,
    number,
    number,
    number,
    number,
  ];
  /**
   * Elects a member with the votes of all that its request reaches. After the request, none of its messages
   * arrive.
   */
  const electMuted = (number: number) => {
    const { term } = builder.view(number);
    builder.hold(builder.others(number));
    builder.elect(number);
    const voters = builder.others(number).filter((other) => builder.run.sim.view(builder.id(other)) !== null);
    builder.until("its request is out", () => voters.every((voter) => builder.view(voter).term > term));
    builder.mute(number, builder.others(number));
    builder.until(`infra${number} leads`, () => builder.leads(number));
  };
  const write = (number: number, count: number) => {
    for (let written = 0; written < count; written++) builder.put(number, `${number}`, `${written + 1}`);
  };
  /** Waits until each of these logs is this many entries longer than the common beginning. */
  const grown = (lengths: readonly (readonly [number: number, length: number])[]) =>
    builder.until(
      `logs of ${lengths.map(([number, length]) => `infra${number}: ${length}`).join(", ")}`,
      () => lengths.every(([number, length]) => builder.view(number).durableIndex === base + length),
    );
  // Term 1: three entries that all members have.
  builder.settle(leader);
  const base = lastIndex(builder, leader);
  write(leader, 3);
  builder.waitForConvergence();
  builder.leave(leader);

  // Terms 2 and 3: f leads twice, and its entries reach no other member. Each term begins with an empty
  // entry.
  electMuted(f);
  write(f, 2);
  grown([[f, 6]]);
  builder.leave(f);
  builder.restart(f);
  electMuted(f);
  write(f, 4);
  grown([[f, 11]]);
  builder.leave(f);

  // Term 4: e leads. b receives only the first entry, most members receive two, and e alone has four.
  builder.restart(leader);
  builder.hold(builder.others(e));
  builder.elect(e);
  builder.until("e leads", () => builder.leads(e));
  grown([leader, a, b, c, d, e].map((number) => [number, 4] as const));
  builder.mute(e, [b]);
  write(e, 1);
  grown([leader, a, c, d, e].map((number) => [number, 5] as const));
  builder.mute(e, builder.others(e, b));
  write(e, 2);
  grown([[e, 7]]);
  builder.leave(e);
  builder.crash(b);

  // Term 5: the leader of the top row leads for the first time, with a, c and d.
  builder.hold(builder.others(leader));
  builder.elect(leader);
  builder.until("it leads", () => builder.leads(leader));
  write(leader, 1);
  grown([leader, a, c, d].map((number) => [number, 7] as const));

  // Term 6: c leads. a does not receive the third entry, and no member receives the fourth.
  builder.hold(builder.others(c));
  builder.elect(c);
  builder.until("c leads", () => builder.leads(c));
  write(c, 1);
  grown([leader, a, c, d].map((number) => [number, 9] as const));
  builder.mute(c, [a]);
  write(c, 1);
  grown([leader, c, d].map((number) => [number, 10] as const));
  builder.mute(c, [leader, d]);
  write(c, 1);
  grown([[c, 11]]);
  builder.leave(c);

  // Term 7: d leads, and its entries reach no other member.
  builder.restart(b);
  electMuted(d);
  write(d, 1);
  grown([[d, 12]]);
  builder.leave(d);

  // Term 8: all members run again, and the leader of the top row requests votes.
  for (const number of [c, d, e, f]) builder.restart(number);
  builder.hold(builder.others(leader));
  builder.wait(30);
  builder.elect(leader);
  builder.untilEvent(
    "it asks for votes",
    leader,
    (event) => event.kind === "role" && event.role === "candidate",
  );
  builder.moment();
  builder.until("it leads", () => builder.leads(leader));
  builder.waitForConvergence();
  builder.wait(200);
});

export const staleRead = moment("stale-read", { size: 3, rules: "etcd", seed: 13 }, (builder) => {
  builder.settle(1);
  builder.put(1, "x", "old");
  builder.waitForConvergence();
  builder.hold([2, 3]);
  builder.partition([1, 2], [3]);
  builder.put(1, "x", "new");
  builder.until("two of three have the new value", () => builder.view(2).revision > builder.view(3).revision);
  builder.read(3, "x", true);
  builder.wait(2);
  builder.moment();
  // The same read, linearizable: it gets no response until the network is healed.
  builder.read(3, "x", false);
  builder.wait(500);
  builder.heal();
  builder.wait(400);
});

export const snapshotCatchUp = moment("snapshot-catch-up", {
  size: 3,
  rules: "etcd",
  seed: 17,
  limits: { snapshotCount: 8, catchUpEntries: 2 },
}, (builder) => {
  builder.settle(1);
  const missed = lastIndex(builder, 3) + 1;
  builder.crash(3);
  for (let count = 1; count <= 16; count++) {
    builder.put(1, `k${count % 4}`, String(count));
    builder.wait(20);
  }
  builder.until("the entry it needs next is cut", () => builder.view(1).firstIndex > missed);
  builder.hold([2, 3]);
  builder.restart(3);
  builder.untilEvent("a snapshot is sent", 1, (event) => event.kind === "snapshot" && event.what === "sent");
  builder.moment();
  builder.untilEvent(
    "infra3 takes its place",
    3,
    (event) => event.kind === "snapshot" && event.what === "installed",
  );
  builder.waitForConvergence();
  builder.wait(200);
});
