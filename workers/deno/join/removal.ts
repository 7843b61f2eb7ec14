// Finds out whether a stopped member was removed from its cluster. That needs only one peer, and no quorum.

import { type MemberId, shortId } from "#core/base/ids.ts";
import { probe } from "../diagnosis/probe.ts";
import { askPeer } from "../peer/ask_peer.ts";

const ANSWER_MS_MAX = 2_000;
const GONE = 410;

/**
 * A member list without this member proves nothing: all members that start without flags found clusters with the
 * same ID, so the peer may belong to another one. Only a cluster that has removed the member answers a request for
 * its message stream with "410 Gone". (etcd, rafthttp: streamHandler)
 */
export async function wasRemoved(id: MemberId, peerUrls: readonly string[]): Promise<boolean> {
  const saysRemoved = async (url: string) => {
    const peer = await probe(url, { tls: null, peerUrls: [] }, { msMax: ANSWER_MS_MAX });
    if (peer.kind !== "member" || peer.members.some((one) => one.id === id)) return false;
    const answer = await askPeer(url, {
      path: `/raft/stream/message/${shortId(id)}`,
      tls: null,
      headers: { "X-Etcd-Cluster-ID": shortId(peer.clusterId) },
      msMax: ANSWER_MS_MAX,
    });
    return answer.kind === "response" && answer.status === GONE;
  };
  const answers = await Promise.all([...new Set(peerUrls)].map(saysRemoved));
  return answers.includes(true);
}
