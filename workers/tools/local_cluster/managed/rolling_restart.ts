// `cluster run restart A B` stops B only once A has caught up, so that the cluster keeps its quorum.

import { catchingUp } from "#core/etcd/story.ts";
import type { Reason } from "#core/base/reason.ts";
import { findLagging } from "#workers/deno/diagnosis/lagging.ts";
import { ClusterError, type LocalCluster, type LocalMember } from "./local_cluster.ts";
import { positionOf, whyNotServing } from "../client/probes.ts";
import { quorumNote } from "./startup.ts";
import { waitFor, type WaitOptions } from "../client/waiting.ts";
import { RUN } from "../text/sentences.ts";

const CATCH_UP_TIMEOUT_MS = 30_000;

/** @throws ClusterError if a restarted member does not catch up, although there is a leader. */
export async function waitForTurn(
  cluster: LocalCluster,
  { process, restarted }: { readonly process: string; readonly restarted: readonly string[] },
  options: WaitOptions,
): Promise<void> {
  // A member that is stopped or paused adds nothing to the quorum.
  if (!cluster.awake.some((member) => member.process === process)) return;
  for (const member of cluster.members.filter((one) => restarted.includes(one.process))) {
    try {
      await waitFor(RUN.toCatchUp(member.name), () => whyBehind(cluster, member), {
        timeoutMs: CATCH_UP_TIMEOUT_MS,
        ...options,
      });
    } catch (error) {
      if (!(error instanceof ClusterError)) throw error;
      if (await cluster.leader() === null) return;
      throw new ClusterError(RUN.notRestarted(process, error.reason));
    }
  }
}

/** Null once the member has caught up, or if it cannot: without a quorum, or cut off from the leader. */
async function whyBehind(cluster: LocalCluster, member: LocalMember): Promise<Reason | string | null> {
  const near = cluster.awake.filter(({ name }) => cluster.network.areConnected(name, member.name));
  if (quorumNote({ members: cluster.members, awake: near }) !== "") return null;
  if (!cluster.isRunning(member.name)) throw new ClusterError(RUN.hasExited(member.name));
  const leader = await cluster.leader();
  if (leader === null) return RUN.lacksLeader();
  if (!near.includes(leader)) return null;
  const lagging = await findLagging([leader, member], positionOf);
  const lag = lagging.find((one) => one.member === member);
  if (lag !== undefined && lag.applied !== null) return RUN.itLags(catchingUp(lag));
  // It may tell no position because it is still starting, or because it is a proxy in a Procfile.
  return await whyNotServing(member);
}
