// Finds out whether a stopped member was removed from its cluster. That needs only one peer, and no quorum.

import { type MemberId, shortId } from "#core/base/ids.ts";
import { probe } from "../diagnosis/probe.ts";
import { askPeer } from "../peer/ask_peer.ts";

const ANSWER_MS_MAX = 2_000;
const GONE = 410;

export async function wasRemoved(id: MemberId, peerUrls: readonly string[]): Promise<boolean> {
  const distinctUrls = [...new Set(peerUrls)];
  const answers = await Promise.all(distinctUrls.map((url) => peerHasRemoved(id, url)));
  return answers.includes(true);
}

/**
 * A member list without this member proves nothing: every cluster that is started without flags has the same ID, so
 * the peer may belong to another one. Only a cluster that has removed the member answers a request for its message
 * stream with "410 Gone". (etcd, rafthttp: streamHandler)
 */
async function peerHasRemoved(id: MemberId, url: string): Promise<boolean> {
  const peer = await probe(url, { tls: null, peerUrls: [] }, { msMax: ANSWER_MS_MAX });
  if (peer.kind !== "member") return false;
  const isListed = peer.members.some((member) => member.id === id);
  if (isListed) return false;
  const answer = await askPeer(url, {
    path: `/raft/stream/message/${shortId(id)}`,
    tls: null,
    headers: { "X-Etcd-Cluster-ID": shortId(peer.clusterId) },
    msMax: ANSWER_MS_MAX,
  });
  return answer.kind === "response" && answer.status === GONE;
}
