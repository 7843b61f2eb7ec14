// The sets of fixes with which old saved runs replay. behaviour.ts describes each fix, and numbers the versions
// (behaviours) of a member's logic. Below behaviour 3, the number does not say which fixes a member has: that depends
// on the run's settings, and it has one of these sets or no fix at all. Never change a set, and never add one.

const WITH_BANDWIDTH = ["sendsPresentState", "toleratesSlowLinks", "snapshotsWaitForDisk"] as const;

export const FROZEN_BEHAVIOURS = {
  /** A simulated cluster whose links have a bandwidth (run format 8). */
  withBandwidth: WITH_BANDWIDTH,
  /** The same with the limit `catchUpBytes` (run format 11). */
  withCatchUpBytes: [...WITH_BANDWIDTH, "limitsLogBytes", "keepsForwarded", "defragmentsDisk"],
  /** An incident drill, the exercise in which the user repairs a broken cluster. */
  inDrill: [
    "snapshotsWaitForDisk",
    "limitsLogBytes",
    "keepsForwarded",
    "compactsInBackground",
    "defragmentsDisk",
  ],
} as const;

export type FrozenBehaviour = keyof typeof FROZEN_BEHAVIOURS;

/** The set for a simulated run with behaviour 1 or 2. A run without either limit keeps its number. */
export function frozenBehaviourOf(
  behaviour: number,
  limits: { readonly bytesPerSecond: number | undefined; readonly catchUpBytes: number | undefined },
): number | FrozenBehaviour {
  if (limits.catchUpBytes !== undefined) return "withCatchUpBytes";
  return limits.bytesPerSecond === undefined ? behaviour : "withBandwidth";
}
