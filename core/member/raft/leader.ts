// A leader takes proposals and reads, brings the other logs up to date, commits what a quorum holds, and
// steps down when it loses contact with the quorum. (Paper §5.3, §5.4.2, §6; thesis §3.10, §6.2, §6.4)

import type { MemberId } from "../../base/ids.ts";
import { confChangeOf, LEAVE_JOINT_PROPOSAL, type Proposal, unplaced } from "./conf_change_codec.ts";
import { isJoint, leavesJoint } from "./membership.ts";
import type { Message } from "./message.ts";
import type { Progress } from "./progress.ts";
import type { RaftCore } from "./raft_core.ts";
import type { RaftRefusal } from "./reasons.ts";
import type { ReadIndexRequest } from "./read_index.ts";
import {
  broadcastAppend,
  broadcastHeartbeat,
  maybeSendAppend,
  noteProgress,
  repeatProbe,
} from "./replication.ts";
import type { ConfChange } from "./types.ts";

/** A leader handles clients' requests and its followers' replies. (§5.3) */
export function stepLeader(core: RaftCore, message: Message): void {
  switch (message.kind) {
    case "propose": {
      const dropped = proposeAsLeader(core, message.entries);
      if (dropped !== null) core.emit({ kind: "refused", what: "propose", why: dropped });
      return;
    }
    case "readIndex": {
      const named = message.entries[0];
      const dropped = named === undefined ? { kind: "noRead" } as const : readAsLeader(core, {
        from: message.from,
        context: named.data,
      });
      if (dropped !== null) core.emit({ kind: "refused", what: "readIndex", why: dropped });
      return;
    }
    case "transferLeader":
      transferLeadership(core, message.from);
      return;
    case "appendReply":
    case "heartbeatReply": {
      const progress = core.tracker.progress.get(message.from);
      if (progress === undefined) return;
      progress.recentActive = true;
      if (message.kind === "heartbeatReply") handleHeartbeatReply(core, message, progress);
      else if (message.reject) handleRejection(core, message, progress);
      else handleAcknowledgement(core, message.from, message.index, progress);
      noteProgress(core, message.from, progress);
      return;
    }
    default:
      return;
  }
}

/** One tick of a leader: heartbeats, the quorum check, and the timeout of a leadership transfer. */
export function tickLeader(core: RaftCore): void {
  core.heartbeatElapsed += 1;
  core.electionElapsed += 1;
  if (core.electionElapsed >= core.options.electionTicks) {
    core.electionElapsed = 0;
    if (core.options.checkQuorum) checkQuorum(core);
    if (core.transferee !== null) {
      core.transferee = null;
      maybeLeaveJoint(core);
    }
  }
  if (core.role === "leader" && core.heartbeatElapsed >= core.options.heartbeatTicks) {
    core.heartbeatElapsed = 0;
    broadcastHeartbeat(core);
  }
}

/**
 * Steps down when no quorum was active for an election timeout, so that clients turn to another member.
 * (Thesis §6.2)
 */
function checkQuorum(core: RaftCore): void {
  if (!core.tracker.isQuorumActive()) {
    core.emit({ kind: "refused", what: "lead", why: { kind: "noQuorum" } });
    core.becomeFollower(core.term, null);
  }
  for (const [id, progress] of core.tracker.progress) {
    if (id !== core.id) progress.recentActive = false;
  }
}

// ── proposals ──

/**
 * Appends and sends the proposals, or returns the reason why not. A conf change that is not allowed becomes
 * an empty entry.
 */
export function proposeAsLeader(core: RaftCore, proposals: readonly Proposal[]): RaftRefusal | null {
  if (proposals.length === 0) return { kind: "noProposal" };
  if (!core.tracker.progress.has(core.id)) return { kind: "leaderRemoved" };
  if (core.transferee !== null) return { kind: "transferring", member: core.transferee };

  let pendingConfIndex = core.pendingConfIndex;
  const entries = proposals.map((proposal, i): Proposal => {
    const change = confChangeOf(core.host.codec, proposal);
    if (change === null) return proposal;
    const why = rejectionReason(core, change, pendingConfIndex);
    if (why !== null && !core.options.disableConfChangeValidation) {
      core.emit({ kind: "refused", what: "confChange", why });
      return { kind: "normal", data: new Uint8Array(0) };
    }
    pendingConfIndex = core.log.lastIndex + 1 + i;
    return proposal;
  });
  if (!core.appendOwn(entries)) return { kind: "proposalsWait", bytes: core.uncommittedBytes };
  core.pendingConfIndex = pendingConfIndex;
  broadcastAppend(core);
  return null;
}

/**
 * Configuration changes happen one at a time: the next one must wait until the last is applied. (Thesis §4.1)
 */
function rejectionReason(core: RaftCore, change: ConfChange, pendingConfIndex: number): RaftRefusal | null {
  if (!core.rules.canChangeMembership(pendingConfIndex, core.log.applied)) {
    return { kind: "changePending", index: pendingConfIndex, applied: core.log.applied };
  }
  if (isJoint(core.config) && !leavesJoint(change)) return { kind: "isJoint" };
  if (!isJoint(core.config) && leavesJoint(change)) return { kind: "isNotJoint" };
  return null;
}

// ── replies ──

/**
 * The member lacks the entry before the append. Find the highest index at which both logs agree.
 *
 *   index         1 2 3 4 5 6 7 8 9
 *   leader term   1 3 3 3 5 5 5 5 5
 *   member term   1 1 1 1 2 2
 *
 * Probed at 9, the member answers "6, of term 2". The leader's entries 2 to 6 are all of later terms, so the
 * member cannot have them, and the next probe goes to 1. The member skips in the same way before it answers.
 */
function handleRejection(core: RaftCore, reply: Message, progress: Progress): void {
  const hint = reply.logTerm > 0
    ? core.log.findConflictByTerm(reply.rejectHint, reply.logTerm).index
    : reply.rejectHint;
  if (!progress.maybeDecrease(reply.index, hint)) return;
  if (progress.state === "replicate") progress.becomeProbe();
  maybeSendAppend(core, reply.from, true);
}

/** A member, or this leader's own disk, holds the leader's log up to `index`. */
export function handleAcknowledgement(
  core: RaftCore,
  from: MemberId,
  index: number,
  progress: Progress,
): void {
  // An old match also ends a probe: a member that was reported unreachable, and that has every entry, can
  // acknowledge nothing newer.
  const endsProbe = progress.state === "probe" && progress.match === index;
  if (!progress.maybeUpdate(index) && !endsProbe) return;
  if (progress.state === "probe") {
    progress.becomeReplicate();
  } else if (progress.state === "snapshot") {
    // It does not matter which snapshot the member installed, or from which leader. If this log continues
    // from there, it can replicate.
    if (progress.match + 1 >= core.log.firstIndex) {
      progress.becomeProbe();
      progress.becomeReplicate();
    }
  } else {
    progress.inflights.freeUpTo(index);
  }

  if (core.maybeCommit()) {
    releasePostponedReads(core);
    broadcastAppend(core);
  } else if (from !== core.id && progress.canBumpCommit(core.log.commit)) {
    maybeSendAppend(core, from, true);
  }
  if (from === core.id) return;
  // The window may have room for several more appends.
  while (maybeSendAppend(core, from, false));
  if (from === core.transferee && progress.match === core.log.lastIndex) {
    core.send({ kind: "timeoutNow", to: from });
  }
}

function handleHeartbeatReply(core: RaftCore, reply: Message, progress: Progress): void {
  // On a slow link, heartbeats queue behind a large probe, and their replies arrive together. A full copy of
  // the probe for each of them would block the link many times as long. Only old runs, like etcd, send them.
  const repeatsEmpty = core.options.repeatsProbesEmpty && progress.state === "probe" && progress.flowPaused;
  progress.flowPaused = false;
  // The member is reachable. Send again if it lags behind or is probed.
  if (repeatsEmpty) repeatProbe(core, reply.from, progress);
  else if (progress.match < core.log.lastIndex || progress.state === "probe") {
    maybeSendAppend(core, reply.from, true);
  }
  if (core.options.readOnly !== "safe" || reply.context.length === 0) return;
  core.reads.acknowledge(reply.from, reply.context);
  grantConfirmedReads(core);
}

/** The host reports how sending a snapshot ended. */
export function snapshotReported(core: RaftCore, peer: MemberId, ok: boolean): void {
  const progress = core.tracker.progress.get(peer);
  if (core.role !== "leader" || progress?.state !== "snapshot") return;
  // After a failure, only the member's last match is certain.
  if (!ok) progress.pendingSnapshot = 0;
  progress.becomeProbe();
  // If the snapshot arrived, the member's acknowledgement follows. If not, the next heartbeat's answer starts
  // the next attempt.
  progress.flowPaused = true;
  noteProgress(core, peer, progress);
}

/** The host could not reach a member, so its appends in flight are probably lost. */
export function unreachableReported(core: RaftCore, peer: MemberId): void {
  const progress = core.tracker.progress.get(peer);
  if (core.role !== "leader" || progress?.state !== "replicate") return;
  progress.becomeProbe();
  noteProgress(core, peer, progress);
}

/**
 * Proposes to leave a joint configuration that is applied and has `autoLeave` set. During a leadership
 * transfer this waits until the transfer is over.
 */
export function maybeLeaveJoint(core: RaftCore): void {
  if (!core.config.autoLeave || core.role !== "leader" || core.log.applied < core.pendingConfIndex) return;
  const why = proposeAsLeader(core, [LEAVE_JOINT_PROPOSAL]);
  if (why !== null) core.emit({ kind: "refused", what: "confChange", why });
}

/**
 * A new configuration is in force. This leader may not be part of it, and a smaller quorum may commit more
 * entries.
 */
export function reconfigured(core: RaftCore): void {
  if (!core.tracker.isVoter(core.id)) {
    if (core.options.stepDownOnRemoval) core.becomeFollower(core.term, null);
    return;
  }
  if (core.maybeCommit()) {
    releasePostponedReads(core);
    broadcastAppend(core);
  } else {
    // Send to new members at once instead of with the next heartbeat.
    for (const id of core.tracker.progress.keys()) {
      if (id !== core.id) maybeSendAppend(core, id, false);
    }
  }
  // Reads may be confirmed now, because removed members do not have to answer any more.
  grantConfirmedReads(core);
  if (core.transferee !== null && !core.tracker.isVoter(core.transferee)) core.transferee = null;
}

// ── reads ──

/** Takes a read, or returns the reason why not. */
export function readAsLeader(core: RaftCore, request: ReadIndexRequest): RaftRefusal | null {
  if (core.reads.isFull()) return { kind: "readsWait" };
  if (!core.hasCommittedInTerm()) core.reads.postpone(request);
  else beginRead(core, request);
  return null;
}

function releasePostponedReads(core: RaftCore): void {
  if (!core.hasCommittedInTerm()) return;
  for (const request of core.reads.takePostponed()) beginRead(core, request);
}

function beginRead(core: RaftCore, request: ReadIndexRequest): void {
  if (!core.rules.mustConfirmLeadership(core.options.readOnly)) {
    grantRead(core, request, core.log.commit);
    return;
  }
  core.reads.add(request, core.log.commit);
  core.reads.acknowledge(core.id, core.reads.heartbeatContext());
  grantConfirmedReads(core);
  if (core.reads.waitingCount > 0) broadcastHeartbeat(core);
}

function grantConfirmedReads(core: RaftCore): void {
  for (const grant of core.reads.takeConfirmed(core.config, core.rules.readQuorumOf)) {
    grantRead(core, grant, grant.index);
  }
}

function grantRead(core: RaftCore, request: ReadIndexRequest, index: number): void {
  if (request.from === core.id) {
    core.readStates.add({ context: request.context, index });
  } else {
    const entries = [unplaced({ kind: "normal", data: request.context })];
    core.send({ kind: "readIndexReply", to: request.from, index, entries });
  }
}

// ── transfer ──

/**
 * Brings `to` up to date and then has it campaign at once. Cancelled after an election timeout. (Thesis
 * §3.10)
 */
export function transferLeadership(core: RaftCore, to: MemberId): void {
  const progress = core.tracker.progress.get(to);
  if (progress === undefined || core.tracker.isLearner(to)) {
    core.emit({ kind: "refused", what: "transferLeader", why: { kind: "noVoter", member: to } });
    return;
  }
  if (core.transferee === to) return;
  core.transferee = null;
  if (to === core.id) return;
  core.electionElapsed = 0;
  core.transferee = to;
  if (progress.match === core.log.lastIndex) core.send({ kind: "timeoutNow", to });
  else maybeSendAppend(core, to, true);
}
