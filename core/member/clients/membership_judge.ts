// Holds a client's membership change until it is refused or proposed. It is judged by facts of one term:
//
//   1. The member catches up, as for a linearizable read. Its list then has every acknowledged change.
//   2. The quorum must survive the change, by the peers that were connected when it arrived (membership_rules.ts).
//   3. It must also survive by those of them that were heard in this term. A leader that hangs or is cut off closes
//      no connection, so it still looks connected after it has been replaced.
//
// A change is refused if the term changes meanwhile. etcd proposes at once, and loses the proposal with its leader.

import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import type { MemberId } from "../../base/ids.ts";
import type { MembershipChange } from "../membership/cluster_members.ts";
import {
  hasConnectedQuorum,
  isLearnerBehind,
  refusalByConnections,
  votersOf,
} from "../membership/membership_rules.ts";
import type { MemberOptions } from "../options.ts";
import type { IncomingRequest, PendingRequest } from "./pending_requests.ts";
import { isQuorumQuery, membershipChangeOf } from "./request_kinds.ts";
import { type JudgeParts, MembershipQueue } from "./membership_queue.ts";

/** Where the network reports no connections, a peer counts for this many election timeouts after its last message. */
const SILENT_ELECTIONS_MAX = 2;

export interface Judge {
  begin(incoming: IncomingRequest): void;
  /** The read round of a waiting change has ended. */
  onCaughtUp(change: PendingRequest): void;
  tick(): void;
  /** Call this at the end of a step. It returns whether a change was proposed since the last call. */
  serve?(): boolean;
  /** The error for a change that was still waiting at its deadline. */
  timeoutOf(change: PendingRequest): EtcdError;
}

export class MembershipJudge implements Judge {
  readonly #options: MemberOptions;
  readonly #parts: JudgeParts;
  readonly #queue: MembershipQueue;
  /** False between steps. */
  #hasProposed = false;

  constructor(options: MemberOptions, parts: JudgeParts) {
    this.#options = options;
    this.#parts = parts;
    this.#queue = new MembershipQueue(options, parts);
  }

  begin(incoming: IncomingRequest): void {
    const { consensus: { leads, raft, ticks }, reads, responder } = this.#parts;
    // Only the leader knows how much of the log a learner has.
    if (incoming.request.kind === "memberPromote" && !leads) return this.#queue.forward(incoming);
    const refusal = this.#refusalWithoutQuorum(incoming);
    if (refusal) return responder.respond(incoming.requestId, refusal);
    this.#queue.hold({ ...incoming, catchesUp: true, asked: { term: raft.term, tick: ticks } });
    reads.add(incoming.requestId);
  }

  onCaughtUp(change: PendingRequest): void {
    const isDecided = this.#decide(change);
    if (isDecided) return;
    this.#parts.pending.add({ ...change, awaitsPeers: true });
    this.#probeUnheard(change);
  }

  tick(): void {
    const { ticks } = this.#parts.consensus;
    const { electionTicks, heartbeatTicks } = this.#options.timing;
    for (const change of this.#queue.changes()) {
      if (!change.awaitsPeers) {
        // A leader that has lost its quorum steps down, and only then does its follower know.
        const refusal = this.#refusalWithoutQuorum(change);
        if (refusal) this.#refuse(change, refusal);
      } else if (ticks - change.asked!.tick > SILENT_ELECTIONS_MAX * electionTicks) {
        this.#refuse(change, ETCD_ERRORS.unhealthy);
      } else if (ticks % heartbeatTicks === 0) {
        this.#probeUnheard(change);
      }
    }
  }

  serve(): boolean {
    if (this.#queue.isEmpty) return false;
    for (const change of this.#queue.changes()) if (change.awaitsPeers) this.#decide(change);
    const hasProposed = this.#hasProposed;
    this.#hasProposed = false;
    return hasProposed;
  }

  timeoutOf(change: PendingRequest): EtcdError {
    return this.#callsUnhealthy(change) ? ETCD_ERRORS.unhealthy : ETCD_ERRORS.timeout;
  }

  /** @returns false while the answer depends on peers that were not heard in this term. */
  #decide(waiting: PendingRequest): boolean {
    const { requestId, request, credentials } = waiting;
    const incoming = { requestId, request, credentials };
    const refusal = this.#refusalOf(waiting);
    if (refusal) this.#refuse(waiting, refusal);
    else if (request.kind === "memberPromote" && !this.#parts.consensus.leads) this.#queue.forward(incoming);
    else if (this.#survivesWithHeardPeers(waiting)) this.#submit(incoming);
    else return false;
    return true;
  }

  /** The checks come in etcd's order. */
  #refusalOf(waiting: PendingRequest): EtcdError | null {
    const { machine: { members }, raft, leads } = this.#parts.consensus;
    const change = this.#changeOf(waiting);
    if (this.#checksQuorum(waiting) && waiting.asked!.term !== raft.term) return ETCD_ERRORS.unhealthy;
    if (change.kind === "promote") {
      if (!leads) return null;
      const match = raft.status().progress.get(change.id)?.match ?? 0;
      const isBehind = members.get(change.id) && isLearnerBehind({ match, lastIndex: raft.lastIndex });
      if (isBehind) return ETCD_ERRORS.learnerNotReady;
    }
    return this.#refusalWith(waiting, this.#connectedPeers(waiting)) ??
      members.check(change, this.#options.learnerCountMax);
  }

  #survivesWithHeardPeers(waiting: PendingRequest): boolean {
    const change = this.#changeOf(waiting);
    const heard = this.#connectedPeers(waiting).filter((peer) => this.#isHeard(peer, waiting));
    // The removed member may be running, although it was not heard. The others must be a quorum in any case.
    return this.#refusalWith(waiting, change.kind === "remove" ? [...heard, change.id] : heard) === null;
  }

  /** A leader needs no probes, because its heartbeats ask already. */
  #probeUnheard(change: PendingRequest): void {
    const { consensus } = this.#parts;
    if (consensus.leads) return;
    for (const peer of this.#connectedPeers(change)) if (!this.#isHeard(peer, change)) consensus.probe(peer);
  }

  #isHeard(peer: MemberId, { connectedPeers }: IncomingRequest): boolean {
    const { consensus } = this.#parts;
    if (!consensus.isHeardInTerm(peer)) return false;
    const silentTicksMax = SILENT_ELECTIONS_MAX * this.#options.timing.electionTicks;
    return connectedPeers !== undefined || consensus.receivedTicksAgo(peer)! <= silentTicksMax;
  }

  /**
   * Ends the wait of a member that cannot catch up, because it is connected to neither a quorum nor a leader. Its
   * list may be outdated, so it never answers that a member exists or is missing.
   */
  #refusalWithoutQuorum(incoming: IncomingRequest): EtcdError | null {
    const { machine: { members }, raft: { leader } } = this.#parts.consensus;
    const peers = this.#connectedPeers(incoming);
    const reachesLeader = peers.some((peer) => peer === leader);
    if (reachesLeader || hasConnectedQuorum(members, [this.#options.id, ...peers])) return null;
    const refusal = this.#refusalWith(incoming, peers);
    if (refusal || !incoming.connectedPeers) return refusal;
    if (!this.#callsUnhealthy(incoming)) return leader === null ? ETCD_ERRORS.noLeader : null;
    const change = this.#changeOf(incoming);
    const removesVoter = change.kind === "remove" &&
      votersOf(members).started.some(({ id }) => id === change.id);
    return this.#checksQuorum(incoming) && removesVoter ? ETCD_ERRORS.unhealthy : null;
  }

  #refusalWith(incoming: IncomingRequest, peers: readonly MemberId[]): EtcdError | null {
    if (!this.#checksQuorum(incoming)) return null;
    const { id, release } = this.#options;
    const { members } = this.#parts.consensus.machine;
    return refusalByConnections(this.#changeOf(incoming), { members, connected: [id, ...peers], release });
  }

  /** Without reports of connections, any voter that has ever started may be connected. */
  #connectedPeers({ connectedPeers }: IncomingRequest): readonly MemberId[] {
    const { started } = votersOf(this.#parts.consensus.machine.members);
    return connectedPeers ?? started.map(({ id }) => id).filter((id) => id !== this.#options.id);
  }

  #checksQuorum({ request }: IncomingRequest): boolean {
    return this.#options.strictReconfigCheck && isQuorumQuery(request);
  }

  /** Without a quorum, etcd lets such a request time out. Clusters that name no release imitate that. */
  #callsUnhealthy({ request }: IncomingRequest): boolean {
    return isQuorumQuery(request) && this.#options.release !== undefined;
  }

  #changeOf({ request }: IncomingRequest): MembershipChange {
    return membershipChangeOf(request, this.#parts.consensus.machine.members)!;
  }

  #refuse({ requestId }: PendingRequest, refusal: EtcdError): void {
    this.#parts.reads.remove(requestId);
    this.#parts.responder.respond(requestId, refusal);
  }

  #submit(incoming: IncomingRequest): void {
    this.#hasProposed = true;
    this.#queue.submit(incoming);
  }
}
