// Converts the reports of an attached cluster into a `ClusterFrame`, so that the stage, log and time bar can
// draw it.

import type { MemberId } from "#core/base/ids.ts";
import { clientHarm } from "#core/cluster/clients/client_harm.ts";
import type { ClusterFrame, HostedMember, MemberReport } from "#core/cluster/frame/frame.ts";
import { unknownView } from "#core/cluster/frame/unknown_view.ts";
import type { MemberView } from "#core/member/view/view.ts";
import type { AttachStrings } from "../en.ts";
import type { AttachedNode } from "../connection/attached_nodes.ts";
import type { Attachment } from "../attachment.svelte.ts";
import type { EndpointWatch } from "../connection/endpoint_watch.svelte.ts";
import { hostOf } from "../connection/endpoints.ts";
import { labelOf, reportedRole } from "../connection/member_reading.ts";
import { type AlignedReport, drawnCommit, isTrace } from "../connection/report_aligner.ts";
import { nodeNameOf } from "../events/observed_events.ts";
import { withLinkFaults } from "../local/injected_faults.ts";
import { plannedTiming } from "#core/cluster/timing.ts";

/** Its times are milliseconds since 1970, by the page's clock. */
export function attachedFrame(
  attachment: Attachment,
  text: AttachStrings,
  said: Pick<NonNullable<ClusterFrame["reported"]>, "headline" | "quorum" | "agreed"> = {},
): ClusterFrame {
  const { nodes, leader, nowMs, clients: { boxes: clients } } = attachment;
  const members = nodes.map((node): HostedMember => {
    const reports = { watch: attachment.of(node), aligned: attachment.reports.get(node.key) };
    return {
      ...hosted(node, viewOf(node, attachment)),
      keptEntries: attachment.keptEntries.of(node.key),
      report: withKnownCause(reportOf(node, reports, { nowMs, text }), causeOf(node, attachment, text)),
    };
  });
  const harm = clientHarm(clients);
  return frameOf(attachment, members, {
    hasLeader: leader !== null,
    clients,
    ...harm && { harm: text.words.harm(harm.members.map((id) => nodeNameOf(nodes, id)).sort(), harm) },
    ...said,
  });
}

/** The roles and terms of the agreed replies. The picture has newer reports, which can be of different moments. */
export function agreedFrame(attachment: Attachment): ClusterFrame {
  const { nodes, statuses, leader } = attachment.agreed;
  const members = nodes.map((node) => {
    const status = statuses.find(({ header }) => header.memberId === node.id);
    return hosted(
      node,
      status ? { ...blankView(node, nodes), role: reportedRole(node, status), term: status.term } : null,
    );
  });
  return frameOf(attachment, members, { hasLeader: leader !== null });
}

function frameOf(
  { control, faultStatus }: Attachment,
  members: readonly HostedMember[],
  reported: NonNullable<ClusterFrame["reported"]>,
): ClusterFrame {
  const plan = { size: members.length, profile: "etcd", rules: "etcd", seed: 0 } as const;
  const frame: ClusterFrame = {
    plan,
    clock: { virtualOriginMs: 0, realOriginMs: 0, scale: 1, paused: false, pausedBecause: null },
    members,
    flights: [],
    cuts: [],
    timing: plannedTiming(plan),
    events: [],
    returned: null,
    reported,
  };
  const drawn = faultStatus ? withLinkFaults(frame, faultStatus) : frame;
  return control?.complete(drawn) ?? drawn;
}

function hosted(node: AttachedNode, view: MemberView | null): HostedMember {
  return {
    name: node.name,
    id: idOf(node),
    state: view === null ? "stopped" : "running",
    why: null,
    view,
    viewAtMs: 0,
  };
}

function blankView(node: AttachedNode, nodes: readonly AttachedNode[]): MemberView {
  const voters = nodes.filter(({ id, isLearner }) => id !== null && !isLearner).map(idOf);
  return unknownView({ id: idOf(node), name: node.name, voters });
}

/** Until an endpoint has reported its member ID, its address serves as the ID. */
function idOf({ key }: AttachedNode): MemberId {
  return key as MemberId;
}

function viewOf(node: AttachedNode, attachment: Attachment): MemberView | null {
  const report = attachment.reports.get(node.key)?.report;
  if (report === undefined) return null;
  const unknown = blankView(node, attachment.nodes);
  if (!isTrace(report)) {
    const known = drawnCommit(report);
    return {
      ...unknown,
      role: reportedRole(node, report),
      term: report.term,
      commit: known,
      applied: known,
      lastIndex: known,
    };
  }
  const { role, term, commit, applied, firstIndex, lastIndex, durableIndex, timer, log, heard } = report;
  // An election takes only milliseconds, so its votes stay visible for a few seconds. A pre-candidate has left it.
  const votes = role === "preCandidate"
    ? report.votes
    : attachment.ballots.filter((ballot) => ballot.candidate === report.id && ballot.term === term);
  return {
    ...unknown,
    role,
    term,
    commit,
    applied,
    firstIndex,
    lastIndex,
    durableIndex,
    timer,
    log,
    snapshotIndex: report.snapshotIndex,
    ...(report.setupIndex !== undefined && { setupIndex: report.setupIndex }),
    votes: votes.map(({ voter, granted }) => ({ voter: voter as MemberId, granted })),
    progress: heard.map(({ peer, ticksAgo }) => ({
      peer: peer as MemberId,
      heardTicksAgo: ticksAgo,
    } as MemberView["progress"][number])),
  };
}

/** Why a member does not report, where that is known. */
function causeOf(node: AttachedNode, attachment: Attachment, text: AttachStrings): string | null {
  const status = attachment.control?.runner;
  const process = status?.members.find(({ name, clientUrl }) =>
    name === node.name || clientUrl === node.endpoint
  );
  if (process?.paused) return text.local.states.paused;
  if (process?.running === false) {
    return text.local.states[status!.wiped.includes(process.name) ? "wiped" : "stopped"];
  }
  return node.state === "needsLogin" ? text.roles.needsLogin : null;
}

/** The cause replaces "no response" and the count of seconds. */
function withKnownCause(report: MemberReport, cause: string | null): MemberReport {
  if (cause === null) return report;
  return {
    ...report,
    role: cause,
    notes: report.state === "silent" ? report.notes.slice(1) : report.notes.slice(0, 1),
  };
}

function reportOf(
  node: AttachedNode,
  { watch, aligned }: { readonly watch: EndpointWatch | null; readonly aligned: AlignedReport | undefined },
  { nowMs, text }: { readonly nowMs: number; readonly text: AttachStrings },
): MemberReport {
  const role = text.roles[labelOf(node, watch, aligned?.report)];
  const host = node.endpoint ?? node.offered;
  const address = host === null ? node.peerUrls[0] ?? "" : hostOf(host);
  const status = watch?.status ?? null;
  const report = aligned?.report ?? status;
  const applied = report === null ? 0 : report.applied ?? drawnCommit(report);
  const isOlder = aligned?.isOlder ?? false;
  const secondsSince = (ms: number | null = null) => Math.max(0, Math.floor((nowMs - (ms ?? nowMs)) / 1000));
  // The stage draws both as a question mark.
  const state = node.state === "needsLogin" ? "silent" : node.state;
  if (state === "answers" && status !== null) {
    // A status gives an etcd version for Flotilla's members too, so only /version tells the program.
    const release = watch!.release ? text.release(watch!.release) : status.version;
    const isTraced = isTrace(report!);
    const notes = [address, release, isTraced ? text.live : text.askedEvery];
    const words = [text.log.applied(applied), text.log.appliedShort(applied), text.log.upTo(applied)];
    return { state, role, notes, isOlder, log: isTraced ? null : { words, beyond: text.log.more } };
  }
  const words = state === "unstarted" || state === "notAsked"
    ? [text.log[state]]
    : status === null
    ? [text.log.neverAnswered]
    : [
      text.log.lastAnswer(secondsSince(watch!.answeredAtMs), applied, status.term),
      text.log.appliedShort(applied),
    ];
  const notes = state === "silent"
    ? [text.silentFor(secondsSince(watch?.silentSinceMs)), address]
    : [address];
  return { state, role, notes, isOlder, log: { words, beyond: null } };
}
