// Each member's vote in a term that has no leader, and why a member rejected a candidate.

import type { MemberId, Term } from "../../base/ids.ts";
import type { VoteReason } from "../../member/raft/reasons.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { ClusterFrame, Flight, HostedMember } from "./frame.ts";
import { leaderOf } from "./reading.ts";

export type CastVote =
  | { readonly kind: "granted"; readonly candidate: MemberId }
  | { readonly kind: "refused"; readonly candidate: MemberId; readonly reason: VoteReason };

type VoteEvent = Extract<TraceEvent, { readonly kind: "voteCast" }>;

/** Null if the member has not voted, or if its vote no longer matters. */
export function castVoteOf(frame: ClusterFrame, { id, view, state }: HostedMember): CastVote | null {
  if (view === null) return null;
  if (view.votedFor !== null && !hasHadLeader(frame, view.term)) {
    return { kind: "granted", candidate: view.votedFor };
  }
  const isCampaign = frame.members.some(isCampaigning);
  if (state !== "running" || (!isCampaign && leaderOf(frame) !== null)) return null;
  const last = lastVote(frame, (voter) => voter === id);
  if (last === null || last.granted) return null;
  const candidate = frame.members.find((member) => member.id === last.for);
  const askedTerm = (candidate?.view?.term ?? 0) + (last.pre ? 1 : 0);
  const isOpen = last.term >= view.term && !hasHadLeader(frame, last.term);
  const isStillAsking = candidate !== undefined && isCampaigning(candidate) && askedTerm === last.term;
  return isOpen || isStillAsking ? { kind: "refused", candidate: last.for, reason: last.reason } : null;
}

/** The reason for a rejected vote; null if it is not in the frame's events. */
export function refusalIn(frame: ClusterFrame, { kind, from, to }: Flight): VoteReason | null {
  const isPreVote = kind === "preVoteReply";
  const vote = lastVote(
    frame,
    (voter, event) => voter === from && event.for === to && event.pre === isPreVote,
  );
  return vote === null || vote.granted ? null : vote.reason;
}

function isCampaigning({ state, view }: HostedMember): boolean {
  return state === "running" && (view?.role === "candidate" || view?.role === "preCandidate");
}

/** Only a leader creates entries in its term, so they also reveal a leader that has stepped down. */
function hasHadLeader({ members }: ClusterFrame, term: Term): boolean {
  return members.some(({ view }) =>
    view !== null &&
    (view.log.at(-1)?.term === term ||
      (view.term === term && (view.leader !== null || view.role === "leader")))
  );
}

function lastVote(
  { events }: ClusterFrame,
  matches: (voter: MemberId | null, event: VoteEvent) => boolean,
): VoteEvent | null {
  const found = events.findLast(({ member, event }) => event.kind === "voteCast" && matches(member, event));
  return found?.event.kind === "voteCast" ? found.event : null;
}
