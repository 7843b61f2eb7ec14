// Opens the visitor's own cluster: a live one where the browser can host it, and a simulated one everywhere
// else.

import type { Cluster, HostingProblem } from "#workers/browser/cluster.ts";
import { ClusterHost, defaultPlan } from "#workers/browser/cluster_host.ts";

interface OpenedCluster {
  readonly cluster: Cluster;
  /** Why it is simulated. */
  readonly problem?: HostingProblem;
}

/** @param onDisksDeleted called when the live cluster has started over because the browser deleted its disks. */
export default async function openOwnCluster(onDisksDeleted: () => void): Promise<OpenedCluster> {
  const opened = await ClusterHost.open();
  if (opened.kind === "open") {
    opened.cluster.onDisksDeleted = onDisksDeleted;
    return opened;
  }
  const { SimulatedCluster, SimRun } = await import("../runs/run_modules.ts");
  return { cluster: SimulatedCluster.of(new SimRun({ plan: defaultPlan() })), problem: opened.error };
}
