// Derives statements from a frame: which member leads, which members are connected, and which group has a
// quorum. These are pure functions of one ClusterFrame, so every part of the page and every test gets the
// same result.

import type { MemberId, Term } from "../../base/ids.ts";
import type { ClusterFrame, Flight, HostedMember } from "./frame.ts";
import { connectedGroups, isCut, type LinkQuality, type LinkState, linkState } from "../network/links.ts";
import type { Timing } from "../../member/options.ts";
import { timingOfPlan } from "../plan.ts";
import { type ClusterTiming, differenceFrom, plannedTiming, timersAfter } from "../timing.ts";
import { answersTo, type Quorum, quorumIn } from "./quorum.ts";
import { Failure } from "../../base/reason.ts";
import { REASONS } from "../reasons.ts";
import { isUp, viewedFacts } from "../facts/viewed_facts.ts";
import { leadersIn } from "../facts/cluster_facts.ts";

export { isVoter } from "./quorum.ts";
export { isUp };

/** The role in a member's element, and the mark that the page draws for it. */
export type DrawnRole =
  | "leader"
  | "follower"
  | "candidate"
  | "pre-candidate"
  | "learner"
  | "stopped"
  | "paused";

export function drawnRole(member: HostedMember): DrawnRole {
  if (member.state === "paused") return "paused";
  if (member.state !== "running" || member.view === null) return "stopped";
  return raftRole(member);
}

/** The role in the member's last view, even if it has stopped since. */
export function raftRole(member: HostedMember): Exclude<DrawnRole, "stopped" | "paused"> {
  return spelledRole(member.view?.role ?? "follower");
}

/** A role as texts, scenarios and class names spell it. */
export function spelledRole<Role extends string>(
  role: Role,
): Exclude<Role, "preCandidate"> | "pre-candidate" {
  return role === "preCandidate" ? "pre-candidate" : role as Exclude<Role, "preCandidate">;
}

/** The content of a member's disc wherever it is drawn small. */
export interface Disc {
  readonly role: DrawnRole;
  /** A paused member keeps the outline of the role it had. */
  readonly outline: DrawnRole;
  /** Null before the member's first view. */
  readonly term: Term | null;
}

export function discOf(member: HostedMember): Disc {
  const role = drawnRole(member);
  return {
    role,
    outline: role === "paused" ? raftRole(member) : role,
    term: member.view?.term ?? (member.wiped ? 0 : null),
  };
}

/** The timers as a member is configured with them. */
export function timingOf(frame: ClusterFrame): Timing {
  return timersAfter(timingOfPlan(frame.plan), frame.timing);
}

/** What the action `timing` has changed; undefined if the cluster has its plan's timing. */
export function timingChangeOf({ plan, timing }: ClusterFrame): Partial<ClusterTiming> | undefined {
  return differenceFrom(plannedTiming(plan), timing);
}

/** How long a tick of this member takes, which differs from the configured time under a fast or slow clock. */
export function tickMsOf(frame: ClusterFrame, member: HostedMember): number {
  return member.tickEveryMs ?? timingOf(frame).tickMs;
}

/** The link's fault in its worse direction. */
export function faultBetween(
  frame: Pick<ClusterFrame, "troubles">,
  a: MemberId,
  b: MemberId,
): LinkQuality {
  const own = (frame.troubles ?? []).filter(({ from, to }) =>
    (from === a && to === b) || (from === b && to === a)
  );
  const worst = (what: keyof LinkQuality) => Math.max(0, ...own.map((fault) => fault[what]));
  return {
    delayMs: worst("delayMs"),
    lossPerMille: worst("lossPerMille"),
    duplicatePerMille: worst("duplicatePerMille"),
  };
}

export interface Group {
  /** Places in member order. */
  readonly indexes: readonly number[];
}

export interface Connectivity extends Pick<Quorum, "voterCount" | "needed"> {
  /**
   * Members that are connected in both directions, directly or through one another; in member order. A group
   * can be large and have no quorum.
   */
  readonly groups: readonly Group[];
  /** The same for links that work in at least one direction. Nothing passes between two sides, so a wall is drawn. */
  readonly sides: readonly Group[];
  /** The voters that have the quorum; null when it is lost. */
  readonly quorumGroup: Group | null;
}

export function connectivity(frame: ClusterFrame): Connectivity {
  const { voterCount, needed, holders } = quorumIn(frame);
  return {
    groups: groupsLinked(frame, (state) => state === "open"),
    sides: groupsLinked(frame, (state) => state !== "cut"),
    voterCount,
    needed,
    quorumGroup: holders.length === 0 || frame.reported?.hasLeader === false ? null : { indexes: holders },
  };
}

function groupsLinked({ members, cuts }: ClusterFrame, counts: (state: LinkState) => boolean): Group[] {
  const isLinked = (a: number, b: number) => counts(linkState(cuts, members[a]!.id, members[b]!.id));
  return connectedGroups([...members.keys()], isLinked)
    .map((indexes) => ({ indexes: indexes.sort((a, b) => a - b) }))
    .sort((a, b) => a.indexes[0]! - b.indexes[0]!);
}

/** The running leader of the highest term, whether or not it still has a quorum. */
export function leaderOf(frame: Pick<ClusterFrame, "members">): HostedMember | null {
  const [newest] = leadersIn(viewedFacts(frame.members, { cuts: [] }));
  return frame.members.find(({ id }) => id === newest?.id) ?? null;
}

/** The leader that can commit; null when there is none. */
export function workingLeader(frame: ClusterFrame): HostedMember | null {
  const { leader } = quorumIn(frame);
  return leader === null ? null : frame.members[leader]!;
}

/**
 * After a forced restart: the leaders that each commit in a cluster of their own. Empty unless there are
 * several.
 */
export function splitLeaders(frame: ClusterFrame): readonly HostedMember[] {
  if (frame.forced === undefined) return [];
  const able = frame.members.filter((one) =>
    isUp(one) && one.view!.role === "leader" && answersTo(frame, one).enough
  );
  return new Set(able.map(({ view }) => view!.config.voters.join())).size > 1 ? able : [];
}

/**
 * After a forced restart: the members that the new cluster does not list. They keep the old configuration.
 */
export function outsiders({ forced, members }: ClusterFrame): readonly HostedMember[] {
  const listed = members.find(({ id }) => id === forced?.at(-1))?.view?.members;
  return listed?.length ? members.filter(({ id }) => !listed.some((one) => one.id === id)) : [];
}

/** Whether the cluster has agreed to remove this member. It can run on for a while before it learns that. */
export function isRemoved(
  { members, forced }: Pick<ClusterFrame, "members" | "forced">,
  id: MemberId,
): boolean {
  // A forced restart lists the others as removed, but they never agreed to that: they are `outsiders`.
  return forced === undefined && members.some(({ view }) => view?.removed.includes(id));
}

/** The members without those that were removed. */
export function currentMembers(frame: ClusterFrame): readonly HostedMember[] {
  return frame.members.filter(({ id }) => !isRemoved(frame, id));
}

/** Whether this leader cannot commit: a later term has replaced it, or too few voters can respond to it. */
export function isStale(frame: ClusterFrame, member: HostedMember): boolean {
  if (!isUp(member) || member.view!.role !== "leader") return false;
  if (splitLeaders(frame).includes(member)) return false;
  return leaderOf(frame) !== member || !answersTo(frame, member).enough;
}

/**
 * Why a leader cannot commit: a later term has a leader, or it reaches no majority. Null for all other
 * members.
 */
export function leaderProblem(frame: ClusterFrame, { id }: HostedMember): "stale" | "noMajority" | null {
  // The page may still hold the member of the frame before.
  const member = frame.members.find((one) => one.id === id);
  if (member === undefined || !isStale(frame, member)) return null;
  if (leaderOf(frame)!.view!.term > member.view!.term) return "stale";
  return answersTo(frame, member).enough ? null : "noMajority";
}

/**
 * The follower with the shortest time left on its election timer. Null when a member already campaigns, or no
 * timer runs.
 */
export function nextToTimeOut(frame: ClusterFrame): { member: HostedMember; ticksLeft: number } | null {
  let best: { member: HostedMember; ticksLeft: number; atMs: number } | null = null;
  for (const member of frame.members) {
    const view = member.view;
    if (!isUp(member) || view === null) continue;
    if (view.role === "candidate" || view.role === "preCandidate") return null;
    if (view.role !== "follower") continue;
    const ticksLeft = view.timer.deadlineTicks - view.timer.elapsedTicks;
    // Members tick at different moments, so whole ticks would rank two close timers differently at each tick.
    const tickEveryMs = tickMsOf(frame, member);
    const { nextTickAtMs = member.viewAtMs + tickEveryMs } = member;
    const atMs = nextTickAtMs + (ticksLeft - 1) * tickEveryMs;
    if (best === null || atMs < best.atMs) best = { member, ticksLeft, atMs };
  }
  return best;
}

export type VoteMark = "yes" | "coming" | "none" | "no" | "cut";

/** The response of each member to a candidate's present campaign, in member order. */
export function voteMarks(
  frame: ClusterFrame,
  candidate: HostedMember,
  flights: readonly Flight[],
): VoteMark[] {
  const { role, term = 0 } = candidate.view ?? {};
  // A pre-vote is for the term that the candidate has not entered yet.
  const awaited = role === "preCandidate"
    ? { kind: "preVoteReply", term: term + 1 }
    : { kind: "voteReply", term };
  const grants = flights.filter(({ kind, to, summary, reject, dropped }) =>
    kind === awaited.kind && to === candidate.id && !reject && !dropped &&
    (typeof summary === "string" || summary.term === awaited.term)
  );
  return frame.members.map((voter) => {
    const vote = candidate.view?.votes.find((heard) => heard.voter === voter.id);
    if (vote) return vote.granted ? "yes" : "no";
    if (voter.id === candidate.id) return "coming";
    const isOnItsWay = grants.some(({ from }) => from === voter.id);
    if (isOnItsWay && !isCut(frame.cuts, voter.id, candidate.id)) return "coming";
    return isUp(voter) && linkState(frame.cuts, candidate.id, voter.id) === "open" ? "none" : "cut";
  });
}

/**
 * An entry's label with member names. In a log, a membership change has only the member's id; here the name
 * replaces it.
 */
export function entryLabel(
  frame: { readonly members: readonly Pick<HostedMember, "id" | "name">[] } & Pick<ClusterFrame, "former">,
  label: string,
): string {
  const change = /^(\+L |[+−~])([0-9a-f]{4})$/u.exec(label);
  const known = change === null
    ? undefined
    : [...frame.members, ...frame.former ?? []].find((member) => member.id.startsWith(change[2]!));
  return known === undefined ? label : `${change![1]}${known.name}`;
}

export function memberByName(frame: ClusterFrame, name: string): HostedMember | undefined {
  return frame.members.find((member) => member.name === name);
}

/** @throws Error with a plain sentence when there is no such member. */
export function demandMember(frame: ClusterFrame, name: string): HostedMember {
  const member = memberByName(frame, name);
  if (member !== undefined) return member;
  const names = frame.members.map((one) => one.name).join(", ");
  throw new Failure(REASONS.noMember(String(name), names));
}

export function memberNameOf(frame: ClusterFrame, id: MemberId | null, otherwise = "?"): string {
  const known = (member: { readonly id: MemberId }) => member.id === id;
  return (frame.members.find(known) ?? frame.former?.find(known))?.name ?? otherwise;
}
