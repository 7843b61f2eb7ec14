// Groups of client requests that are served in the same way.

import {
  isReadOnlyTxn,
  isSerializableTxn,
  type RangeRequest,
  type RequestOp,
  type TxnRequest,
} from "../kv/requests.ts";
import { memberIdFor } from "../wire/etcd_ids.ts";
import type { ClientRequest, RewrittenTxn } from "../io.ts";
import type { ClusterMembers, MembershipChange } from "../membership/cluster_members.ts";

/** The request as its client sent it. */
export function originalOf(request: RequestOp | RewrittenTxn): RequestOp {
  return "original" in request ? request.original : request;
}

/** Answered from the store, once a quorum has confirmed which index must be applied first. */
export function isRead(request: ClientRequest): request is RangeRequest | TxnRequest {
  return request.kind === "range" || (request.kind === "txn" && isReadOnlyTxn(request));
}

/** Answered from this member's state, under the same condition as a read. */
export function isQuorumRead(request: ClientRequest): boolean {
  return isRead(request) || ["passwordOf", "authStatus", "downgrade"].includes(request.kind);
}

/** Answered from this member's state alone, however old that is. */
export function isLocalRead(request: ClientRequest): boolean {
  if (request.kind === "range") return request.serializable;
  if (request.kind === "txn") return isReadOnlyTxn(request) && isSerializableTxn(request);
  return ["memberList", "leaseLeases", "status", "hash", "hashKv"].includes(request.kind);
}

type RequestOf<Kind extends ClientRequest["kind"]> = Extract<ClientRequest, { readonly kind: Kind }>;

/** Only the leader can answer these. Other members forward them. */
export type LeaderRequest = LeaseQuery | RequestOf<"memberPromote"> | QuorumQuery;

export function isForLeader(request: ClientRequest): request is LeaderRequest {
  return request.kind === "memberPromote" || isLeaseQuery(request) || isQuorumQuery(request);
}

/** Answered by the leader's clock, once a quorum has confirmed that it still leads. */
export type LeaseQuery = RequestOf<"leaseKeepAlive" | "leaseTimeToLive">;

export function isLeaseQuery(request: ClientRequest): request is LeaseQuery {
  return request.kind === "leaseKeepAlive" || request.kind === "leaseTimeToLive";
}

/** A quorum must survive these changes. Only followers in stored runs forward them, for the leader's approval. */
export type QuorumQuery = RequestOf<"memberAdd" | "memberRemove">;

export function isQuorumQuery(request: ClientRequest): request is QuorumQuery {
  return request.kind === "memberAdd" || request.kind === "memberRemove";
}

export function changesMembers(request: ClientRequest): boolean {
  return isQuorumQuery(request) || request.kind === "memberPromote" || request.kind === "memberUpdate";
}

/** The membership change that a request asks for; null for all other requests. */
export function membershipChangeOf(
  request: ClientRequest,
  members: Pick<ClusterMembers, "get">,
): MembershipChange | null {
  switch (request.kind) {
    case "memberAdd": {
      const peerUrls = [...request.peerUrls].sort();
      // etcd hashes the cluster token only into the ids of a cluster's first members.
      const id = memberIdFor(peerUrls, "", request.unixSeconds);
      return {
        kind: "add",
        member: { id, name: "", peerUrls, clientUrls: [], isLearner: request.isLearner },
      };
    }
    case "memberRemove":
      return { kind: "remove", id: request.member };
    case "memberPromote":
      return { kind: "promote", id: request.member };
    case "memberUpdate":
      return {
        kind: "update",
        id: request.member,
        peerUrls: request.peerUrls,
        isLearner: members.get(request.member)?.isLearner ?? false,
      };
    default:
      return null;
  }
}
