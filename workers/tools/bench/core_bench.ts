// Benchmarks of the core, each measured alone: the simulator, the log, the keys. Each figure is the median of
// five rounds after some seconds of warm-up: a hunt runs for minutes, and by then the engine has compiled
// everything.
//
// Time is the CPU time of this process on all processors. On a quiet machine that equals real time; on a
// shared one, other processes distort it less. Work that the engine does on other threads (compilation,
// garbage collection) counts as if there were one core.

import process from "node:process";
import { utf8 } from "#core/base/bytes.ts";
import { clusterId, memberIdOf } from "#core/base/ids.ts";
import { drawHuntPlan, type HuntResult, runHunt } from "#core/cluster/verification/hunt.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { KvStore } from "#core/member/kv/kv_store.ts";
import type { Entry } from "#core/member/raft/types.ts";
import { WalWriter } from "#core/member/wal/wal_writer.ts";

const ROUND_COUNT = 5;
const WARM_UP_MS = 6_000;
const VALUE = utf8("v".repeat(256));
// The target is 500 times real time for five members under mixed faults, on one core. Only the storms are
// measured: swarm faults and a mixed load throughout, without the calm that follows, and with every checker
// of a hunt enabled.
//
// The cost of a storm depends on its events. Clients that never pause, on links of a millisecond, cause
// thirty times the events of others, so a few seeds take most of the time of a long hunt. Hence two figures:
// the storms of the middle half by event count, and all storms.
const STORMS_OF_FIVE = Array.from({ length: 100 }, (_, i) => i + 1)
  .filter((seed) => drawHuntPlan(seed).cluster.size === 5)
  .map((seed) => ({ seed, eventCount: runStorm(seed).eventCount }))
  .sort((a, b) => a.eventCount - b.eventCount)
  .map(({ seed }) => seed);
const QUARTER = STORMS_OF_FIVE.length >> 2;

row("simulator, 5 members, ordinary storms, x real time", () => {
  return stormSeconds(STORMS_OF_FIVE.slice(QUARTER, -QUARTER));
});
row("simulator, 5 members, all storms, x real time", () => stormSeconds(STORMS_OF_FIVE));
row("simulator, all sizes, events/s", () => {
  let events = 0;
  for (let seed = 1; seed <= 12; seed++) events += runHunt(seed).eventCount;
  return events;
});
row("simulator, all sizes, x real time", () => {
  let virtualMs = 0;
  for (let seed = 1; seed <= 12; seed++) virtualMs += runHunt(seed).virtualMs;
  return virtualMs / 1000;
});
row("WAL, appends/s (256 B, one per write)", () => appendEntries(20_000, 1).entries);
row("WAL, appends/s (256 B, 64 per write)", () => appendEntries(200_000, 64).entries);
row("WAL, MB/s (256 B, 64 per write)", () => appendEntries(200_000, 64).bytes / 1e6);
row("keys, puts/s (256 B over 10,000 keys)", () => {
  const store = new KvStore();
  const count = 100_000;
  for (let i = 0; i < count; i++) store.apply(putRequest({ key: utf8(`key-${i % 10_000}`), value: VALUE }));
  return count;
});

function runStorm(seed: number): HuntResult {
  return runHunt(seed, undefined, { stormOnly: true });
}

/**
 * Runs the storms of these seeds.
 * @returns the virtual time that passed for the members.
 */
function stormSeconds(seeds: readonly number[]): number {
  return seeds.reduce((sum, seed) => sum + runStorm(seed).virtualMs / 1000, 0);
}

/** Prints how many units of `work`'s result were done in a second. */
function row(name: string, work: () => number): void {
  const rates: number[] = [];
  for (const begin = performance.now(); performance.now() - begin < WARM_UP_MS;) work();
  for (let round = 0; round < ROUND_COUNT; round++) {
    const before = process.cpuUsage();
    const done = work();
    const { user, system } = process.cpuUsage(before);
    rates.push((done / (user + system)) * 1e6);
  }
  rates.sort((a, b) => a - b);
  const [low, median, high] = [rates[0]!, rates[ROUND_COUNT >> 1]!, rates.at(-1)!].map((rate) =>
    Math.round(rate).toLocaleString("en")
  );
  console.log(`${name.padEnd(50)} ${median!.padStart(10)}   (${low} to ${high})`);
}

function appendEntries(count: number, perWrite: number): { entries: number; bytes: number } {
  const identity = { clusterId: clusterId("00000000000000aa"), memberId: memberIdOf(1) };
  const { writer } = WalWriter.create(identity, { segmentBytesMax: 64 * 1024 * 1024 });
  let bytes = 0;
  for (let first = 1; first <= count; first += perWrite) {
    const entries = Array.from({ length: perWrite }, (_, i): Entry => {
      return { index: first + i, term: 1, kind: "normal", data: VALUE };
    });
    const ops = writer.append({
      hardState: { term: 1, vote: null, commit: first - 1 },
      entries,
      snapshot: null,
    });
    for (const op of ops) if (op.kind === "append") bytes += op.bytes.length;
  }
  return { entries: count, bytes };
}
