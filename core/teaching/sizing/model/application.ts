// What the application behind each preset tolerates. docs/sizing-model.md gives the sources, and what was run.

import type { Preset, Workload } from "./workload.ts";

export type ApplicationName = Exclude<Preset, "general">;

export interface Application {
  readonly name: ApplicationName;
  /** The longest pause of writes that it can ride out, with its default settings. */
  readonly pauseMsMax: number;
  /** Whether some tens of milliseconds more for a write matter to it. This is a judgement. */
  readonly mindsSlowWrites: boolean;
  /**
   * What its client does about a member that has gone silent, or has no leader.
   * - "tries-all": it gives every member an equal share of `pauseMsMax`, one after the other.
   * - "waits": it keeps its stream to that member for longer than `pauseMsMax`.
   * - "unknown": it was not run.
   */
  readonly failover: "tries-all" | "waits" | "unknown";
}

const APPLICATIONS: Readonly<Record<ApplicationName, Application>> = {
  // The controllers' --leader-elect-renew-deadline.
  kubernetes: { name: "kubernetes", pauseMsMax: 10_000, mindsSlowWrites: true, failover: "unknown" },
  // retry_timeout.
  patroni: { name: "patroni", pauseMsMax: 10_000, mindsSlowWrites: false, failover: "tries-all" },
  // The leases' TTL, which is assumed, and etcd's Go client.
  discovery: { name: "discovery", pauseMsMax: 10_000, mindsSlowWrites: false, failover: "waits" },
};

/** Null without a preset. */
export function applicationOf({ preset }: Workload): Application | null {
  return preset === "general" ? null : APPLICATIONS[preset];
}

/** An unknown application is assumed to mind. */
export function mindsSlowWrites(workload: Workload): boolean {
  return applicationOf(workload)?.mindsSlowWrites ?? true;
}
