// Measures whether a write still commits. A client of one group of members sends puts to each of them in turn
// until one succeeds or the time is over. A single request would not be enough: a follower that has not
// noticed the loss of its leader forwards the request to it, and the request is lost.

import { utf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import type { ClientResponse } from "#core/member/io.ts";
import type { SimObserver, Simulator } from "#core/cluster/sim/simulator.ts";
import { ELECTION_MS_MAX } from "./stable_cluster.ts";

/** A quarter of the longest election timeout, so that a new leader gets a request soon. */
const ASK_EVERY_MS = ELECTION_MS_MAX / 4;
/**
 * The time after which no write is expected any more: seven of the longest election timeouts. Elections with
 * split votes delay a success; the slowest in a few thousand took less than half of this.
 */
export const PATIENCE_MS = 7 * ELECTION_MS_MAX;

/**
 * Milliseconds from the first request to the first success; null when there was none within `PATIENCE_MS`.
 */
export type CommitDelay = number | null;

/** Gets one result for each group, all at the same time. */
export class Probe implements SimObserver {
  readonly #groups: readonly (readonly MemberId[])[];
  readonly #results: CommitDelay[];
  /** The group of each request, by request number. */
  readonly #asked = new Map<number, number>();
  #sim: Simulator | null = null;
  #sinceMs = 0;

  constructor(groups: readonly (readonly MemberId[])[]) {
    this.#groups = groups;
    this.#results = groups.map(() => null);
  }

  onResponse(requestId: number, response: ClientResponse): void {
    const group = this.#asked.get(requestId);
    if (group === undefined || isEtcdError(response)) return;
    this.#results[group] ??= this.#sim!.nowMs - this.#sinceMs;
  }

  /** @param sim a run that this probe observes. */
  ask(sim: Simulator): readonly CommitDelay[] {
    this.#sim = sim;
    this.#sinceMs = sim.nowMs;
    for (let round = 0; round * ASK_EVERY_MS < PATIENCE_MS && !this.#settled; round++) {
      this.#askEach(sim, round);
      const untilMs = this.#sinceMs + (round + 1) * ASK_EVERY_MS;
      if (!sim.runUntil(() => this.#settled, untilMs - sim.nowMs)) sim.runFor(untilMs - sim.nowMs);
    }
    return this.#results;
  }

  /** True when every group has a result. An empty group never gets one. */
  get #settled(): boolean {
    return this.#groups.every((group, i) => group.length === 0 || this.#results[i] !== null);
  }

  #askEach(sim: Simulator, round: number): void {
    this.#groups.forEach((group, i) => {
      if (group.length === 0 || this.#results[i] !== null) return;
      const key = utf8(`group-${i}`);
      const requestId = sim.request(
        group[round % group.length]!,
        putRequest({ key, value: utf8(`${round}`) }),
      );
      this.#asked.set(requestId, i);
    });
  }
}
