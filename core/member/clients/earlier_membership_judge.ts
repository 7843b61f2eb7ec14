// Judges the membership changes of stored runs from before `judgesWithinTerm`. New runs use membership_judge.ts.

import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import type { MemberId } from "../../base/ids.ts";
import { predates } from "../behaviour.ts";
import type { MembershipChange } from "../membership/cluster_members.ts";
import { refusalBySilence } from "../membership/earlier_membership_rules.ts";
import { hasConnectedQuorum, refusalByConnections } from "../membership/membership_rules.ts";
import type { MemberOptions } from "../options.ts";
import { DEFAULT_RELEASE } from "../release.ts";
import type { Consensus } from "../replication/consensus.ts";
import type { Judge } from "./membership_judge.ts";
import type { IncomingRequest, PendingRequest } from "./pending_requests.ts";
import { isForLeader, isQuorumQuery, membershipChangeOf } from "./request_kinds.ts";
import { type JudgeParts, MembershipQueue } from "./membership_queue.ts";

/** A request of one of the four kinds that change the members. */
type AskedChange = Pick<PendingRequest, "request" | "connectedPeers">;

export class EarlierMembershipJudge implements Judge {
  readonly #options: MemberOptions;
  readonly #consensus: Consensus;
  readonly #parts: JudgeParts;
  readonly #queue: MembershipQueue;
  /** The changes that may still wait until this member has caught up. */
  readonly #catchingUp: Set<number>;

  constructor(options: MemberOptions, parts: JudgeParts) {
    this.#options = options;
    this.#consensus = parts.consensus;
    this.#parts = parts;
    this.#queue = new MembershipQueue(options, parts);
    this.#catchingUp = new Set(
      parts.pending.capture().filter((one) => one.catchesUp).map((one) => one.requestId),
    );
  }

  begin(incoming: IncomingRequest): void {
    const { reads, responder } = this.#parts;
    if (!this.mustCatchUp(incoming)) return this.onCaughtUp(incoming);
    const refusal = this.refusalWithoutQuorum(incoming);
    if (refusal) return responder.respond(incoming.requestId, refusal);
    this.#queue.hold({ ...incoming, catchesUp: true });
    this.#catchingUp.add(incoming.requestId);
    reads.add(incoming.requestId);
  }

  onCaughtUp(asked: IncomingRequest): void {
    const { pending, responder } = this.#parts;
    const { requestId, request, credentials, connectedPeers } = asked;
    const refusal = this.refusalOf(asked);
    if (refusal) return responder.respond(requestId, refusal);
    const incoming = { requestId, request, credentials };
    pending.take(requestId);
    if (this.#consensus.leads || connectedPeers || !isForLeader(request)) return this.#queue.submit(incoming);
    this.#queue.forward(incoming);
  }

  tick(): void {
    const { pending, reads, responder } = this.#parts;
    for (const requestId of this.#catchingUp) {
      const change = pending.get(requestId);
      if (!change?.catchesUp) {
        this.#catchingUp.delete(requestId);
        continue;
      }
      const refusal = this.refusalWithoutQuorum(change);
      if (refusal === null) continue;
      reads.remove(requestId);
      responder.respond(requestId, refusal);
    }
  }

  /** Whether the member must catch up before `refusalOf` counts. */
  mustCatchUp(asked: AskedChange): boolean {
    if (predates(this.#options, "judgesByCurrentList")) return false;
    const { leads, raft, machine } = this.#consensus;
    if (!leads) return asked.request.kind !== "memberPromote";
    // A leader that has been replaced cannot commit what it accepts, so only its refusals need a quorum's word.
    const hasAppliedAll = machine.applied === raft.commit && raft.termAt(machine.applied) === raft.term;
    return !hasAppliedAll || this.refusalOf(asked) !== null || this.refusalWithoutQuorum(asked) !== null;
  }

  /** By this member's list as it is now; null if it has no objection. */
  refusalOf(asked: AskedChange): EtcdError | null {
    const { machine, raft, leads } = this.#consensus;
    const { id, release = DEFAULT_RELEASE, strictReconfigCheck, learnerCountMax } = this.#options;
    const change = this.#changeOf(asked);
    if (change.kind === "promote" && !leads) return null;
    if (asked.connectedPeers && change.kind !== "update") {
      const trustsList = leads || !predates(this.#options, "judgesByCurrentList");
      return this.#refusalByConnections(change, asked.connectedPeers) ??
        (trustsList ? machine.members.check(change, learnerCountMax) : null);
    }
    return refusalBySilence(change, {
      addsWithQuorum: release !== "3.4",
      self: id,
      members: machine.members,
      strict: strictReconfigCheck,
      learnerCountMax,
      leads,
      lastIndex: raft.lastIndex,
      matchOf: (peer) => raft.status().progress.get(peer)?.match ?? 0,
      isConnected: (peer) => !this.#isSilent(peer),
    });
  }

  /**
   * Ends the wait of a member that cannot catch up, because it is connected to neither a quorum nor a leader. Its
   * list may be outdated, so it never answers that a member exists or is missing.
   */
  refusalWithoutQuorum(asked: AskedChange): EtcdError | null {
    const { machine: { members }, raft: { leader } } = this.#consensus;
    const { id, strictReconfigCheck } = this.#options;
    // Without reports of connections, any member that has ever started may be connected.
    const started = members.list().filter(({ name }) => name !== "").map((member) => member.id);
    const peers = (asked.connectedPeers ?? started).filter((peer) => peer !== id);
    if (peers.some((peer) => peer === leader) || hasConnectedQuorum(members, [id, ...peers])) return null;
    const change = this.#changeOf(asked);
    const refusal = this.#refusalByConnections(change, peers);
    if (refusal || !asked.connectedPeers) return refusal;
    if (!this.#callsUnhealthy(asked)) return leader === null ? ETCD_ERRORS.noLeader : null;
    const removesVoter = change.kind === "remove" && started.includes(change.id) &&
      !members.get(change.id)!.isLearner;
    return strictReconfigCheck && removesVoter ? ETCD_ERRORS.unhealthy : null;
  }

  /** The error when the member has not caught up in time. */
  timeoutOf(asked: AskedChange): EtcdError {
    return this.#callsUnhealthy(asked) ? ETCD_ERRORS.unhealthy : ETCD_ERRORS.timeout;
  }

  /** Without a quorum, etcd lets such a request time out. Clusters that name no release imitate that. */
  #callsUnhealthy({ request, connectedPeers }: AskedChange): boolean {
    const imitatesEtcd = connectedPeers !== undefined && this.#options.release === undefined;
    return isQuorumQuery(request) && !imitatesEtcd;
  }

  #changeOf({ request }: AskedChange): MembershipChange {
    return membershipChangeOf(request, this.#consensus.machine.members)!;
  }

  #refusalByConnections(change: MembershipChange, connectedPeers: readonly MemberId[]): EtcdError | null {
    const { id, release, strictReconfigCheck } = this.#options;
    if (!strictReconfigCheck) return null;
    return refusalByConnections(change, {
      members: this.#consensus.machine.members,
      connected: [id, ...connectedPeers],
      release,
    });
  }

  /** Only a leader can tell, because followers send each other nothing. */
  #isSilent(peer: MemberId): boolean {
    const silentTicks = this.#consensus.receivedTicksAgo(peer) ?? Infinity;
    return this.#consensus.leads && silentTicks > 2 * this.#options.timing.electionTicks;
  }
}
