// The clock's speed until the user chooses one. At teaching speed, a first election takes 14 to 26 seconds,
// in which there is nothing to learn. So the clock runs in real time until the cluster has its first leader.
// Then it slows down to a speed at which the eye can follow a message. A speed that the user chooses stays
// from then on.

import type { ProfileName } from "#core/cluster/plan.ts";

/** Virtual seconds per real second before the first leader. */
export const OPENING_SCALE = 1;
/**
 * The fast phase ends after this much virtual time even without a leader, for example when most members
 * refuse to run.
 */
const OPENING_VIRTUAL_MS_MAX = 20_000;

/**
 * The speed after the first leader. A teaching message of 12 ms takes a second; the etcd profile runs in real
 * time.
 */
export const SETTLED_SCALE: Readonly<Record<ProfileName, number>> = { teaching: 1 / 80, etcd: 1 };

export class AutoSpeed {
  #chosen: number;
  #openedAtMs: number | null;

  /** @param nowMs virtual time at which the cluster starts. */
  constructor(profile: ProfileName, nowMs: number) {
    this.#chosen = SETTLED_SCALE[profile];
    this.#openedAtMs = nowMs;
  }

  get scale(): number {
    return this.#openedAtMs === null ? this.#chosen : OPENING_SCALE;
  }

  choose(scale: number): void {
    this.#chosen = scale;
    this.#openedAtMs = null;
  }

  /** Ends the fast phase when there is a leader or the time is over. */
  observe(hasLeader: boolean, nowMs: number): void {
    if (this.#openedAtMs === null) return;
    if (hasLeader || nowMs - this.#openedAtMs > OPENING_VIRTUAL_MS_MAX) this.#openedAtMs = null;
  }
}
