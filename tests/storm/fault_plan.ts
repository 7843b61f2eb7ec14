// Generates the fault schedule for storm.ts from a seed. The effect of a fault depends on the machine's
// timing, so a seed reproduces the faults but not the whole run.

import { Prng } from "#core/base/prng.ts";

export const FAULT_KINDS = [
  "kill",
  "stop",
  "deaf",
  "mute",
  "apart",
  "slow",
  "reset",
  "wipe",
  "full",
  "transfer",
  "depose",
] as const;
/**
 * `deaf`: one member receives nothing. `mute`: nothing that one member sends arrives. `apart`: no member
 * receives anything. `slow`: messages to one member arrive late. `transfer`: the leader hands its lead to the
 * member. `depose`: the member and the largest minority around it are suspended until the others have moved
 * on, and resume behind a partition.
 */
export type FaultKind = (typeof FAULT_KINDS)[number];

export interface Fault {
  readonly atMs: number;
  readonly kind: FaultKind;
  /** The index of the affected member, or null for the current leader. */
  readonly member: number | null;
  readonly forMs: number;
}

/** The shortest time between the starts of two faults: it gives a quorum the chance to form. */
const EVERY_MS_MIN = 2_000;
const EVERY_MS_MAX = 4_500;

/** @param kinds the kinds of fault that this machine supports. */
export function drawFaults(
  seed: number,
  { members, seconds, kinds = FAULT_KINDS }: {
    readonly members: number;
    readonly seconds: number;
    readonly kinds?: readonly FaultKind[];
  },
): readonly Fault[] {
  const prng = new Prng(seed);
  const faults: Fault[] = [];
  for (let atMs = 1_000; atMs < seconds * 1_000 - 2_000;) {
    const forMs = prng.between(400, 1_800);
    const member = prng.chance(500) ? null : prng.below(members);
    faults.push({ atMs, kind: prng.pick(kinds), member, forMs });
    atMs += Math.max(prng.between(EVERY_MS_MIN, EVERY_MS_MAX), forMs + 400);
  }
  return faults;
}
