// Whether a cluster can commit, and if not, why: for `cluster run wait` and `status`.

import type { MemberId } from "#core/base/ids.ts";
import type { Reason } from "#core/base/reason.ts";
import { contactsOf, reachesQuorum } from "#core/cluster/facts/cluster_facts.ts";
import { type KnownStatus, localFacts } from "#core/cluster/facts/local_facts.ts";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { catchingUp } from "#core/etcd/story.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import { raftStatusOf, whyNotAllServing } from "./client/probes.ts";
import { waitFor, type WaitOptions } from "./client/waiting.ts";
import type { Cluster } from "./cluster.ts";
import { RUN } from "./text/sentences.ts";

export const WAIT_TIMEOUT_MS = 30_000;

/** Waits for a leader that reaches a quorum, and until the members that it reaches serve clients. */
export async function waitForLeader(cluster: Cluster, options: WaitOptions): Promise<void> {
  await waitFor(RUN.aLeader(), async () => {
    await cluster.refresh();
    const { status } = cluster, { leader } = status;
    if (leader === null) return whyNoneIsElected(status);
    // A leader that has just lost its quorum does not know it yet.
    if (lacksQuorum(status, leader)) return RUN.lacksQuorum(leader);
    const near = namesNear(status, leader);
    const probed = cluster.probed.filter(({ name }) => near.includes(name));
    const statuses = await Promise.all(probed.map(raftStatusOf));
    const leads = new Set(statuses.flatMap((one) => typeof one === "string" ? [] : one.lead));
    if (leads.size > 1) return RUN.leaderUnknown();
    const problem = await whyNotAllServing(probed);
    if (problem !== null) return problem;
    const [lag] = await cluster.findLagging(near);
    return lag === undefined ? null : RUN.lags(lag.member, catchingUp(lag));
  }, { timeoutMs: WAIT_TIMEOUT_MS, ...options });
}

/** The status, with the members that the leader reaches and that have not caught up with it. */
export async function statusWithProgress(cluster: Cluster): Promise<LocalStatus> {
  await cluster.refresh();
  const { status } = cluster;
  if (status.leader === null) return status;
  return { ...status, catchingUp: await cluster.findLagging(namesNear(status, status.leader)) };
}

/** The status, without a leader unless that one has just served a read, which takes a quorum's answers. */
export async function statusWithProvenLeader(cluster: Cluster): Promise<LocalStatus> {
  await cluster.refresh();
  const { status } = cluster, { leader } = status;
  // A read could take as long as the delays.
  if (leader === null || lacksQuorum(status, leader) || status.delays.length > 0) return status;
  const problem = await whyNotAllServing(cluster.probed.filter(({ name }) => name === leader));
  return problem === null ? status : { ...status, leader: null };
}

/** False if the voters are not all known. */
export function lacksQuorum(status: KnownStatus, name: string): boolean {
  const facts = localFacts(status);
  return facts.config !== undefined && !reachesQuorum(facts, name as MemberId);
}

/** The running members that exchange messages with this one. No link to an unmanaged member can be cut. */
export function namesNear(status: KnownStatus, name: string): string[] {
  const facts = localFacts(status);
  const isUnmanaged = status.unmanaged?.includes(name);
  const near = isUnmanaged ? facts.members.filter(({ isUp }) => isUp) : contactsOf(facts, name as MemberId);
  return near.map(({ id }) => id);
}

/** Null if enough voters run, or if they are not all known. */
export function voterShortage(status: KnownStatus): Reason | null {
  const facts = localFacts({ ...status, cuts: [] });
  if (facts.config === undefined) return null;
  const { voters } = facts.config;
  const up = facts.members.filter(({ id, isUp }) => isUp && voters.includes(id));
  if (up.some(({ id }) => reachesQuorum(facts, id))) return null;
  return RUN.tooFewRun(up.length, voters.length, majorityOf(voters.length));
}

function whyNoneIsElected(status: LocalStatus): Reason {
  if (status.lacksMemberList) return RUN.noMemberList();
  const shortage = voterShortage(status);
  return shortage === null ? RUN.noneElected() : RUN.withFaults(RUN.noneElected(), shortage);
}
