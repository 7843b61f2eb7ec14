// Before behaviour 3, a member's fixes depended on its host and its plan. Saved runs and drills replay with
// these sets, so never change one, and never add one. All other members of that time had none of the fixes.

const WITH_BANDWIDTH = ["sendsPresentState", "toleratesSlowLinks", "snapshotsWaitForDisk"] as const;

export const FROZEN_BEHAVIOURS = {
  /** A simulated cluster whose links have a bandwidth (run format 8). */
  withBandwidth: WITH_BANDWIDTH,
  /** The same with the limit `catchUpBytes` (run format 11). */
  withCatchUpBytes: [...WITH_BANDWIDTH, "limitsLogBytes", "keepsForwarded", "defragmentsDisk"],
  /** A drill of an incident. */
  inDrill: [
    "snapshotsWaitForDisk",
    "limitsLogBytes",
    "keepsForwarded",
    "compactsInBackground",
    "defragmentsDisk",
  ],
} as const;

export type FrozenBehaviour = keyof typeof FROZEN_BEHAVIOURS;

/** The members of a simulated run with behaviour 1 or 2. */
export function frozenBehaviourOf(
  behaviour: number,
  limits: { readonly bytesPerSecond: number | undefined; readonly catchUpBytes: number | undefined },
): number | FrozenBehaviour {
  if (limits.catchUpBytes !== undefined) return "withCatchUpBytes";
  return limits.bytesPerSecond === undefined ? behaviour : "withBandwidth";
}
