// Forwards the requests that only the leader can answer, and serves those that other members forward.
// `ForwardedRequests` records where each request was sent, or where it came from.

import { ETCD_ERRORS, isEtcdError } from "../../base/etcd_error.ts";
import type { Credentials } from "../auth/requests.ts";
import { predates } from "../behaviour.ts";
import type { ClientRequest, ReceivedPeerRequest } from "../io.ts";
import type { MemberOptions } from "../options.ts";
import type { Outbox } from "../outbox.ts";
import type { Consensus } from "../replication/consensus.ts";
import type { PeerResponse } from "../wire/peer_request_codec.ts";
import type { EarlierMembershipJudge } from "./earlier_membership_judge.ts";
import type { ForwardedRequests } from "./forwarded_requests.ts";
import type { LocalRequests } from "./local_requests.ts";
import type { PendingRequest, PendingRequests } from "./pending_requests.ts";
import { isForLeader, isQuorumQuery, type LeaderRequest } from "./request_kinds.ts";
import type { Responder } from "./responder.ts";

interface Parts {
  readonly outbox: Outbox;
  readonly consensus: Consensus;
  readonly pending: PendingRequests;
  readonly forwarded: ForwardedRequests;
  /** Answers requests from this member's own state. */
  readonly local: LocalRequests;
  /** Only stored runs have one. Their followers may ask the leader to approve a membership change. */
  readonly earlierJudge: EarlierMembershipJudge | null;
  readonly responder: Responder;
  /** Handles a request as if it had just arrived at this member. */
  readonly serveHere: (requestId: number, request: ClientRequest, credentials: Credentials | null) => void;
  /** Proposes a membership change that the leader has approved. */
  readonly submit: (approved: PendingRequest) => void;
}

export class Forwarder {
  readonly #options: MemberOptions;
  readonly #parts: Parts;

  constructor(options: MemberOptions, parts: Parts) {
    this.#options = options;
    this.#parts = parts;
  }

  /** Sends a pending request to the leader, now or once there is one. */
  forward(requestId: number, request: LeaderRequest): void {
    this.#parts.forwarded.add(requestId);
    this.#send(requestId, request);
  }

  /** Repeats the requests that have no response, and serves them itself if this member leads by now. */
  tick(): void {
    const { consensus, pending, forwarded, serveHere } = this.#parts;
    const { raft, ticks, leads } = consensus;
    const sentBeforeTick = ticks - this.#options.timing.electionTicks;
    for (const requestId of forwarded.overdue(sentBeforeTick, raft.leader)) {
      // A promotion is not repeated. If the first one has succeeded, a second would be refused, because the member
      // is a voter already.
      const isPromotion = pending.get(requestId)?.request.kind === "memberPromote";
      if (!isPromotion) forwarded.markUnsent(requestId);
    }
    for (const requestId of forwarded.unsent()) {
      const request = pending.get(requestId)?.request;
      if (!request || !isForLeader(request)) {
        forwarded.remove(requestId);
      } else if (leads) {
        forwarded.remove(requestId);
        const credentials = pending.get(requestId)?.credentials ?? null;
        const keepsDeadline = request.kind === "memberPromote" && !this.#parts.earlierJudge;
        if (!keepsDeadline) pending.take(requestId);
        serveHere(requestId, request, credentials);
      } else {
        this.#send(requestId, request);
      }
    }
  }

  /** Handles a request that another member forwards, or the response to one of this member's. */
  receive(message: ReceivedPeerRequest | PeerResponse): void {
    if (this.#parts.consensus.machine.members.isRemoved(message.from)) return;
    if (message.kind === "peerRequest") this.#serve(message);
    else this.#onResponse(message);
  }

  #send(requestId: number, request: LeaderRequest): void {
    const { consensus, pending, forwarded, outbox } = this.#parts;
    const { raft, ticks } = consensus;
    if (raft.leader === null || raft.leader === this.#options.id) return;
    const route = forwarded.send(requestId, raft.leader, ticks);
    // A lease's keys can be too many for one message. This member then reads them from its own store.
    const readsKeysHere = pending.get(requestId)?.readsKeysHere;
    const forLeader = readsKeysHere ? { ...request, keys: false } : request;
    outbox.push({ ...route, kind: "peerRequest", request: forLeader });
  }

  #serve(message: ReceivedPeerRequest): void {
    const { consensus, forwarded, local, earlierJudge, responder, serveHere } = this.#parts;
    const requestId = forwarded.receive(message);
    if (requestId === null) return;
    const { request } = message;
    if (!consensus.leads) return responder.sendLast(requestId, ETCD_ERRORS.notLeader);
    // The forwarding member has checked its client's permissions.
    const credentials: Credentials = { kind: "member" };
    if (!earlierJudge || !isQuorumQuery(request)) return serveHere(requestId, request, credentials);
    // The leader only checks that a quorum survives this membership change. "done" is its approval.
    const asked = predates(this.#options, "judgesByCurrentList") ? { request } : message;
    const refusal = local.answerLocally(request, credentials) ?? earlierJudge.refusalOf(asked);
    responder.respond(requestId, refusal ?? { kind: "done" });
  }

  #onResponse(message: PeerResponse): void {
    const { pending, forwarded, local, responder, submit } = this.#parts;
    if (!forwarded.awaits(message)) return;
    const { response, requestNumber: requestId } = message;
    const isFromNonLeader = isEtcdError(response) && response.message === ETCD_ERRORS.notLeader.message;
    if (isFromNonLeader) return forwarded.markUnsent(requestId);
    forwarded.remove(requestId);
    const waiting = pending.take(requestId);
    if (!waiting) return;
    // The leader has approved a membership change, which this member proposes itself.
    if (response.kind === "done") return submit(waiting);
    // A negative TTL means that the lease has expired or does not exist, so it has no keys to add.
    if (waiting.readsKeysHere && response.kind === "leaseTimeToLive" && response.ttl >= 0) {
      return responder.respond(requestId, local.keysOfLease(response));
    }
    // A renewal reports the revision of the member that the client asked.
    const answer = response.kind === "leaseKeepAlive"
      ? { ...response, revision: waiting.revision }
      : response;
    responder.sendLast(requestId, answer);
  }
}
