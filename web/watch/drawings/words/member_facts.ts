// What the stage shows for one member: its role, its vote and its notes.

import { castVoteOf } from "#core/cluster/frame/cast_votes.ts";
import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import { answersTo, quorumIn } from "#core/cluster/frame/quorum.ts";
import { drawnRole, isRemoved, leaderProblem, memberNameOf, outsiders } from "#core/cluster/frame/reading.ts";
import type { VoteReason } from "#core/member/raft/reasons.ts";
import type { Strings } from "#web/text/en.ts";
import { roleWordOf } from "#web/watch/text/role_word.ts";
import { timerRemaining } from "#web/kit/geometry/rings.ts";
import type { MemberFacts, Wordings } from "./word.ts";

export function roleOf(
  frame: ClusterFrame,
  member: HostedMember,
  text: Strings,
): Pick<MemberFacts, "role" | "standing"> {
  const drawn = drawnRole(member);
  const role = roleWordings(frame, member, text);
  const isPlain = drawn === "follower" && (member.report !== undefined || role[0] === text.roles.follower);
  return { role, standing: drawn === "leader" ? "leader" : isPlain ? "follower" : "other" };
}

/** Whether a forced restart has left it out of the new cluster. A leader among such members keeps its role. */
export function isOutside(frame: ClusterFrame, member: HostedMember): boolean {
  return drawnRole(member) !== "leader" && outsiders(frame).some(({ id }) => id === member.id);
}

function roleWordings(frame: ClusterFrame, member: HostedMember, text: Strings): Wordings {
  if (member.report !== undefined) return [member.report.role];
  if (isOutside(frame, member)) return [text.stage.outside];
  const problem = isRemoved(frame, member.id) ? null : leaderProblem(frame, member);
  if (problem !== null) return [text.stage[problem], ...text.stage.briefly[problem]];
  return [member.state === "starting" ? text.stage.starting : roleWordOf(frame, member, text)];
}

export function voteOf(frame: ClusterFrame, member: HostedMember, text: Strings["stage"]): Wordings | null {
  const vote = castVoteOf(frame, member);
  if (vote === null) return null;
  const name = memberNameOf(frame, vote.candidate);
  if (vote.kind === "granted") return vote.candidate === member.id ? text.votes.itself : text.votes.for(name);
  const reason = reasonText(vote.reason, text);
  if (reason === null) return [text.votes.refused(name)];
  return [text.because(text.votes.refused(name), reason), text.because(text.labels.no, reason)];
}

/** Null if the reply has no reason. */
export function reasonText(reason: VoteReason | null, { refusals }: Strings["stage"]): string | null {
  return reason === null || reason.kind === "upToDate" || reason.kind === "other"
    ? null
    : refusals[reason.kind];
}

export function notesOf(frame: ClusterFrame, member: HostedMember, { notes }: Strings["stage"]): string[] {
  const { view, report, state } = member;
  if (report !== undefined) return report.notes.slice(0, 2);
  if (state === "starting" || state === "refused" || state === "elsewhere") return [notes[state]];
  if (view === null || state === "paused") return [];
  if (state === "stopped") return [notes.keeps(Math.max(view.durableIndex - view.snapshotIndex, 0))];
  if (view.role === "leader") {
    const { count, peerCount, enough } = answersTo(frame, member);
    return enough ? [] : [notes.answers(count, peerCount)];
  }
  if (view.role !== "candidate" && view.role !== "preCandidate") return [];
  // A program's log may not show votes at all.
  if (view.votes.length === 0 && frame.plan.learner?.kind === "program") return [];
  return [notes.votes(view.votes.filter((vote) => vote.granted).length, quorumIn(frame).needed)];
}

export function isAboutToTimeOut({ view, state, report }: HostedMember): boolean {
  if (state !== "running" || view?.role !== "follower" || report !== undefined) return false;
  return timerRemaining(view.timer, 0) < 0.09;
}
