// Offers a steady rate of writes to a simulated cluster whose leader has a limited link. Clients do not wait for
// responses, so writes pile up once the link is full.

import { assert } from "#core/base/assert.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { utf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import { Simulator } from "#core/cluster/sim/simulator.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { ETCD_RULES, ETCD_TIMING } from "#core/member/options.ts";

/** Slow enough to fill with a number of writes that a phone can simulate. */
export const SLOW_LINK_MBIT = 10;
const BYTES_PER_MBIT = 125_000;
const VALUE = new Uint8Array(1_024);
export const LOAD_MS = 2_000;
export const SAMPLE_MS = 100;

/** The writes that are still waiting for their acknowledgement, at the start and after every `SAMPLE_MS`. */
export function backlogUnderLoad(
  { size, writesPerSecond, seed, linkMbit = SLOW_LINK_MBIT }: {
    readonly linkMbit?: number;
    readonly size: number;
    readonly writesPerSecond: number;
    readonly seed: number;
  },
): number[] {
  let [sentCount, acknowledgedCount] = [0, 0];
  const sim = new Simulator({
    seed,
    size,
    timing: ETCD_TIMING,
    rules: ETCD_RULES,
    behaviour: BEHAVIOUR,
    link: { delayMsMin: 1, delayMsMax: 1, lossPerMille: 0, duplicatePerMille: 0 },
    diskDelayMsMin: 1,
    diskDelayMsMax: 1,
    clockDriftPerMille: 0,
    snapshotCount: 100_000,
    catchUpEntries: 5_000,
    segmentBytesMax: 1024 * 1024,
  }, [{ onResponse: (_, response) => void (acknowledgedCount += Number(!isEtcdError(response))) }]);
  assert(sim.runUntil(() => sim.leader() !== null, 60_000), `${size} members elected no leader`);
  sim.runFor(SAMPLE_MS);
  const leader = sim.leader()!;
  // The followers' connections carry the same data, so each gets an equal share of the link.
  const settings = { bytesPerSecond: Math.floor(linkMbit * BYTES_PER_MBIT / Math.max(1, size - 1)) };
  for (const to of sim.ids) if (to !== leader) sim.act({ kind: "link", from: leader, to, settings });

  const backlog = [0];
  for (let ms = 1; ms <= LOAD_MS; ms++) {
    for (; sentCount < (writesPerSecond * ms) / 1_000; sentCount++) {
      sim.request(leader, putRequest({ key: utf8("x"), value: VALUE }));
    }
    sim.runFor(1);
    if (ms % SAMPLE_MS === 0) backlog.push(sentCount - acknowledgedCount);
  }
  return backlog;
}

/** Less than one sample's worth of writes is waiting at the end. */
export function keepsUp(backlog: readonly number[], writesPerSecond: number): boolean {
  return backlog.at(-1)! < (writesPerSecond * SAMPLE_MS) / 1_000;
}
