// `cluster run restart A B` stops B only once A has caught up, so that the cluster keeps its quorum.

import { catchingUp } from "#core/etcd/story.ts";
import type { Reason } from "#core/base/reason.ts";
import { whyNotAllServing } from "../client/probes.ts";
import { waitFor, type WaitOptions } from "../client/waiting.ts";
import type { Cluster } from "../cluster.ts";
import { lacksQuorum, namesNear, voterShortage } from "../readiness.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { RUN } from "../text/sentences.ts";

const CATCH_UP_TIMEOUT_MS = 30_000;

/** @throws ClusterError if a restarted member does not catch up, although there is a leader. */
export async function waitForTurn(
  cluster: Cluster,
  { process, restarted }: { readonly process: string; readonly restarted: readonly string[] },
  options: WaitOptions,
): Promise<void> {
  // A member that is stopped or paused adds nothing to the quorum.
  const { members } = cluster.status;
  if (!members.some((one) => one.process === process && one.running && !one.paused)) return;
  for (const { name } of members.filter((one) => restarted.includes(one.process))) {
    try {
      await waitFor(RUN.toCatchUp(name), () => whyBehind(cluster, name), {
        timeoutMs: CATCH_UP_TIMEOUT_MS,
        ...options,
      });
    } catch (error) {
      if (!(error instanceof ClusterError)) throw error;
      if (cluster.status.leader === null) return;
      throw new ClusterError(RUN.notRestarted(process, error.reason));
    }
  }
}

/** Null once the member has caught up, or if it cannot: without a quorum, or cut off from the leader. */
async function whyBehind(cluster: Cluster, name: string): Promise<Reason | string | null> {
  await cluster.refresh();
  const { status } = cluster, { leader, members } = status;
  if (!members.some((one) => one.name === name && one.running)) {
    if (voterShortage(status) !== null) return null;
    throw new ClusterError(RUN.hasExited(name));
  }
  const near = namesNear(status, name);
  if (near.every((one) => lacksQuorum(status, one))) return null;
  if (leader === null) return RUN.lacksLeader();
  if (!namesNear(status, leader).includes(name)) return null;
  const lag = (await cluster.findLagging([leader, name])).find(({ member }) => member === name);
  if (lag !== undefined && lag.applied !== null) return RUN.itLags(catchingUp(lag));
  // It may tell no position because it is still starting.
  return await whyNotAllServing(cluster.probed.filter((one) => one.name === name));
}
