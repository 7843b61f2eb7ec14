// Measures write latency and message counts in the simulator, one write at a time. Writes come in blocks,
// each with its own cluster and seed, so that any number of workers can share them.
//
// One simulator millisecond stands for 10 microseconds. The cluster goes idle between writes, as the formula
// assumes: no disk has a queue, and every follower knows the commit index. Ticks are so slow that a block
// fits between two heartbeats. Otherwise a heartbeat response would make the leader resend in-flight appends,
// and inflate the count.

import { assert } from "#core/base/assert.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { utf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import type { ClientResponse } from "#core/member/io.ts";
import { ETCD_RULES, ETCD_TIMING } from "#core/member/options.ts";
import type { SimSettings } from "#core/cluster/sim/sim_settings.ts";
import { type SimObserver, Simulator } from "#core/cluster/sim/simulator.ts";
import type { SimFrame } from "#core/cluster/sim/frame.ts";
import { diskSpanOf, type LinkPlan, placesOf, spanBetween, type Units } from "../links.ts";
import type { SizingRun } from "../progress.ts";

export const WRITES_PER_BLOCK = 50;

/** The messages sent from the first write until the cluster is idle after the last one. */
export interface MessageCounts {
  /** Appends with the write. */
  readonly appends: number;
  /** The first acknowledgement of each of these appends. */
  readonly acknowledgements: number;
  /** Appends without entries, which carry the new commit index, and their answers. */
  readonly commitUpdates: number;
  /** All others. There are none unless frames are reordered so much that something is sent again. */
  readonly others: number;
}

export interface BlockOfWrites {
  readonly block: number;
  /** From the request's arrival at the leader to its response, in units, in the order of the writes. */
  readonly latencies: readonly Units[];
  readonly counts: MessageCounts;
}

/**
 * Runs the blocks `from` to `to - 1`.
 * @param links must be valid (`refusalOfLinks`).
 */
export function* tryWrites(
  { size, seed, links, from, to }: {
    readonly size: number;
    readonly seed: number;
    readonly links: LinkPlan;
    readonly from: number;
    readonly to: number;
  },
): SizingRun<readonly BlockOfWrites[]> {
  const blocks: BlockOfWrites[] = [];
  for (let block = from; block < to; block++) {
    blocks.push(writeBlock({ size, links, seed: (seed % 0x1_0000_0000) * BLOCKS_MAX + block, block }));
    yield { doneCount: block + 1 - from, totalCount: to - from };
  }
  return blocks;
}

/** Each user seed expands to this many block seeds. The product stays a safe integer. */
const BLOCKS_MAX = 0x10_0000;

function writeBlock(
  { size, links, seed, block }: {
    readonly size: number;
    readonly links: LinkPlan;
    readonly seed: number;
    readonly block: number;
  },
): BlockOfWrites {
  const meter = new WriteMeter();
  const sim = new Simulator(planOf(size, links, seed), [meter]);
  const first = sim.idOf("infra1");
  applyDelays(sim, links, size);
  electLeader(sim, first, tickUnitsOf(links));
  // A heartbeat was just sent, so the next one is a whole tick away.
  const beat = meter.heartbeats;
  if (size > 1) sim.runUntil(() => meter.heartbeats > beat, 2 * tickUnitsOf(links));
  sim.runFor(settlingTime(links));
  meter.begin(sim);
  for (let i = 0; i < WRITES_PER_BLOCK; i++) {
    const requestId = sim.request(first, putRequest({ key: utf8("x"), value: utf8(`${i}`) }));
    meter.await(requestId);
    const answered = sim.runUntil(() => !meter.waits, tickUnitsOf(links));
    assert(answered, `write ${i} of block ${block} got no answer`);
    sim.runFor(settlingTime(links));
  }
  return { block, latencies: meter.latencies, counts: meter.counts };
}

/** Decodes every frame, and times one request at a time. */
class WriteMeter implements SimObserver {
  readonly latencies: Units[] = [];
  readonly counts = { appends: 0, acknowledgements: 0, commitUpdates: 0, others: 0 };
  heartbeats = 0;
  /** The last acknowledged index of each member. A higher one is a new acknowledgement. */
  readonly #acknowledged = new Map<MemberId, number>();
  #sim: Simulator | null = null;
  #askedAt: Units = 0;
  #requestId = 0;

  begin(sim: Simulator): void {
    this.#sim = sim;
  }

  get waits(): boolean {
    return this.#requestId !== 0;
  }

  await(requestId: number): void {
    this.#requestId = requestId;
    this.#askedAt = this.#sim!.nowMs;
  }

  onResponse(requestId: number, response: ClientResponse): void {
    if (requestId !== this.#requestId) return;
    assert(!isEtcdError(response), () => `a healthy cluster rejected a write: ${JSON.stringify(response)}`);
    this.latencies.push(this.#sim!.nowMs - this.#askedAt);
    this.#requestId = 0;
  }

  onSend(from: MemberId, _to: MemberId, frame: SimFrame): void {
    const message = frame.read();
    assert(message.kind !== "malformed", "a member sent a malformed message");
    const isRepeatedAck = message.kind === "appendReply" && !message.reject &&
      message.index <= (this.#acknowledged.get(from) ?? 0);
    if (message.kind === "appendReply" && !message.reject && !isRepeatedAck) {
      this.#acknowledged.set(from, message.index);
    }
    if (message.kind === "heartbeat") this.heartbeats += 1;
    if (this.#sim === null) return;
    switch (message.kind) {
      case "append":
        this.counts[message.entries.length > 0 ? "appends" : "commitUpdates"] += 1;
        break;
      case "appendReply":
        if (message.reject) this.counts.others += 1;
        else this.counts[isRepeatedAck ? "commitUpdates" : "acknowledgements"] += 1;
        break;
      default:
        this.counts.others += 1;
    }
  }
}

function planOf(size: number, links: LinkPlan, seed: number): SimSettings {
  return {
    seed,
    size,
    timing: { ...ETCD_TIMING, tickMs: tickUnitsOf(links) },
    rules: ETCD_RULES,
    behaviour: BEHAVIOUR,
    link: {
      delayMsMin: links.within.min,
      delayMsMax: links.within.max,
      lossPerMille: 0,
      duplicatePerMille: 0,
    },
    diskDelayMsMin: links.disk.min,
    diskDelayMsMax: links.disk.max,
    clockDriftPerMille: 0,
    snapshotCount: 100_000,
    catchUpEntries: 5_000,
    segmentBytesMax: 1024 * 1024,
  };
}

/** Sets the delay between all pairs of members by their places, and the slow disk. */
function applyDelays(sim: Simulator, links: LinkPlan, size: number): void {
  const ids = Array.from({ length: size }, (_, i) => sim.idOf(`infra${i + 1}`));
  const places = placesOf(size, links);
  ids.forEach((from, i) =>
    ids.forEach((to, j) => {
      if (i === j) return;
      const { min, max } = spanBetween(links, places[i]!, places[j]!);
      sim.act({ kind: "link", from, to, settings: { delayMsMin: min, delayMsMax: max } });
    })
  );
  const last = diskSpanOf(links, size - 1, size);
  if (last.min === last.max) sim.act({ kind: "slowDisk", member: ids[size - 1]!, delayMs: last.min });
}

/** Waits for an election, makes `first` the leader, and waits until no messages are in flight. */
function electLeader(sim: Simulator, first: MemberId, tickUnits: Units): void {
  const limit = ELECTED_TICKS_MAX * tickUnits;
  assert(sim.runUntil((sim) => sim.leader() !== null, limit), "no leader was elected");
  if (sim.leader() !== first) sim.act({ kind: "transfer", to: first });
  assert(sim.runUntil((sim) => sim.leader() === first, limit), "leadership was not transferred");
  sim.runFor(PUBLISHED_TICKS * tickUnits);
}

/** Sixty times the longest election timeout. */
const ELECTED_TICKS_MAX = 60 * 2 * ETCD_TIMING.electionTicks;
/** Members publish their names after an election, and again after an election timeout if that was lost. */
const PUBLISHED_TICKS = 2 * ETCD_TIMING.electionTicks;

/** The time until the slowest acknowledgement and the slowest answer to the new commit index have arrived. */
function settlingTime(links: LinkPlan): Units {
  const flightMax = Math.max(links.within.max, ...links.between.map(({ max }) => max));
  return 4 * flightMax + 2 * Math.max(links.disk.max, links.stragglerDisk ?? 0) + 1;
}

/** A write takes no longer than the settling time after it, so a block fills at most half a tick. */
function tickUnitsOf(links: LinkPlan): Units {
  return 4 * WRITES_PER_BLOCK * settlingTime(links);
}
