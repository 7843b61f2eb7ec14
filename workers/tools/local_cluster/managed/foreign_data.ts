// Finds the members whose data directory was written by another cluster. A member ignores its flags once it
// has data, so such a member runs, and may even lead, without being part of this cluster.

import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { listOf, urlsOf } from "#core/etcd/diagnosis/evidence.ts";
import { isEmpty } from "#core/etcd/diagnosis/holdings.ts";
import { SAY } from "#core/etcd/diagnosis/sentences.ts";
import { directoryOf } from "#core/etcd/diagnosis/ways.ts";
import type { ClusterAnswer } from "#core/etcd/start/first_start.ts";
import type { LocalCluster } from "./local_cluster.ts";
import { type LocalMember, memberAt } from "../processes/members.ts";
import { clusterOf, hasIdIn, holdingsAt, isAtPort } from "../client/probes.ts";

export interface ForeignMember extends ClusterAnswer {
  readonly member: LocalMember;
}

export interface ForeignFindings {
  /** Among the members that have answered. */
  readonly foreign: readonly ForeignMember[];
  /** The running members that have not. Their answers may still change `foreign`. */
  readonly silent: readonly LocalMember[];
}

export async function findForeign({ awake, template }: LocalCluster): Promise<ForeignFindings> {
  if (template === null) return { foreign: [], silent: [] };
  const answers = (await Promise.all(awake.map((member) => answerOf(member, awake))))
    .filter((answer) => answer !== null);
  const role = { isLearner: false, isFounder: false };
  const ports = Array.from({ length: MEMBER_COUNT_MAX }, (_, at) => memberAt(at, template, role).relay!.port);
  const relayCount = ({ members }: ClusterAnswer) =>
    ports.filter((port) => members.some((entry) => isAtPort(entry, port)))
      .length;
  // Ours is the cluster whose member lists name our relays most often.
  const [ours] = [...Map.groupBy(answers, ({ clusterId }) => clusterId)]
    .map(([id, group]) => ({ id, score: group.reduce((sum, answer) => sum + relayCount(answer), 0) }))
    .filter(({ score }) => score > 0).sort((a, b) => b.score - a.score);
  return {
    foreign: answers.filter(({ clusterId, isDuplicate }) => isDuplicate || clusterId !== ours?.id),
    silent: awake.filter((one) => !answers.some(({ member }) => member === one)),
  };
}

/**
 * IDs derive from peer URLs and the token, so equal cluster IDs do not prove that two members belong together. A
 * duplicate was first started at another member's peer URL, and has that member's ID.
 */
async function answerOf(
  member: LocalMember,
  all: readonly LocalMember[],
): Promise<ForeignMember & { readonly isDuplicate: boolean } | null> {
  const answer = await clusterOf(member);
  if (answer === null || answer.members.length === 0) return null;
  const listed = answer.members.filter((entry) => all.some(({ relay }) => isAtPort(entry, relay!.port)));
  if (listed.length === 0 || listed.some((entry) => isAtPort(entry, member.relay!.port))) {
    return { ...answer, member, isDuplicate: false };
  }
  const isDuplicate = await hasIdIn(member, listed);
  return isDuplicate === null ? null : { ...answer, member, isDuplicate };
}

export async function describeForeign(
  foreign: readonly ForeignMember[],
  cluster: LocalCluster,
): Promise<string> {
  const ours = cluster.members.map(({ peerUrl }) => peerUrl).sort().join();
  const lines = await Promise.all(foreign.map(async ({ member, members }) => {
    const { name, dataDir } = member, holdings = await holdingsAt(member);
    const cause = urlsOf(members).join() === ours
      ? SAY.storedId(name, dataDir)
      : SAY.storedList(name, dataDir, listOf(members));
    const directory = directoryOf({ dataDir, holdings }).text;
    return isEmpty(holdings)
      ? `${cause.text} Rename ${directory}, and start the cluster again.`
      : `${cause.text} ${directory} may be the last copy of that data. To leave it as it is, start a cluster in ` +
        "another folder. Or rename it, and start this cluster again without those keys.";
  }));
  return lines.join("\n");
}
