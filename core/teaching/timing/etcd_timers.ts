// Whether etcd can have a cluster's timers, and with which flags.

import type { TimingInMs } from "../../cluster/actions/timing_changes.ts";

/** etcd refuses to start with fewer: `Config.Validate` in its server/embed/config.go. */
const HEARTBEATS_PER_TIMEOUT_MIN = 5;

export type EtcdTimers =
  | { readonly kind: "flags"; readonly flags: string }
  | { readonly kind: "tooFewHeartbeats" | "otherSpread" };

export function etcdTimersOf({ heartbeatMs, electionMs: [minMs, maxMs] }: TimingInMs): EtcdTimers {
  if (minMs < HEARTBEATS_PER_TIMEOUT_MIN * heartbeatMs) return { kind: "tooFewHeartbeats" };
  // etcd ticks once per heartbeat, and its longest timeout is one tick short of twice the shortest.
  if (maxMs < 2 * minMs - heartbeatMs || maxMs > 2 * minMs) return { kind: "otherSpread" };
  return { kind: "flags", flags: `--heartbeat-interval=${heartbeatMs} --election-timeout=${minMs}` };
}
