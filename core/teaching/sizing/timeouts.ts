// Raft's timeouts for a placement. etcd's tuning guide asks for a heartbeat interval near the longest round
// trip between members, and an election timeout of at least ten round trips.

import type { Placement } from "../../cluster/sites/placement.ts";

export interface Timeouts {
  readonly heartbeatMs: number;
  readonly electionMs: number;
  /** Between any two of the members. */
  readonly longestRoundTripMs: number;
  /** They are etcd's defaults, so the flags can be left out. */
  readonly areDefaults: boolean;
}

const DEFAULT_HEARTBEAT_MS = 100;

export function timeoutsOf({ roundTripsMs }: Placement): Timeouts {
  const longestRoundTripMs = Math.max(...roundTripsMs.flat());
  const heartbeatMs = Math.max(DEFAULT_HEARTBEAT_MS, Math.ceil(longestRoundTripMs / 10) * 10);
  return {
    heartbeatMs,
    electionMs: 10 * heartbeatMs,
    longestRoundTripMs,
    areDefaults: heartbeatMs === DEFAULT_HEARTBEAT_MS,
  };
}

export function timeoutFlags({ heartbeatMs, electionMs }: Timeouts): string[] {
  return [`--heartbeat-interval=${heartbeatMs}`, `--election-timeout=${electionMs}`];
}
