// Whether a cluster can elect a leader and commit writes, read from one frame. Connected is not enough: a
// leader needs answers from a majority of the voters itself, since no member forwards votes or
// acknowledgements.
//
//   A ─── B ─── C        5 voters: only B, C and D can lead, each with 3 voters
//         D ─── C        in direct contact, itself included.
//         D ─── E

import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import type { MemberView } from "../../member/view/view.ts";
import { majorityOf, quorumVotes, toleratedFailures } from "../../member/raft/quorum.ts";
import type { ClusterFrame, HostedMember } from "./frame.ts";

/** Why no member can lead: the first reason that applies. */
export type QuorumLoss =
  /** Some members are still starting. With them, there are enough voters. */
  | "starting"
  /** Too few voters are running. */
  | "stopped"
  /**
   * Enough voters are running, but too many of them have full disks and can store neither votes nor entries.
   */
  | "fullDisks"
  /** No member exchanges messages with enough voters. */
  | "links"
  /** The well-connected members have outdated logs, so they cannot win an election. (Paper §5.4.1) */
  | "logs"
  /**
   * Without CheckQuorum, a leader that gets no responses keeps its role, and its heartbeats prevent an
   * election.
   */
  | "heartbeats";

export interface Quorum {
  /** Voters of the newest configuration that a member has applied. */
  readonly voterCount: number;
  /** The quorum size. Under joint consensus, any set of this many voters is a quorum. */
  readonly needed: number;
  /** Joint consensus: a majority of the old voters is needed, and one of the new. */
  readonly isJoint: boolean;
  /** Running voters. */
  readonly upCount: number;
  /**
   * Member indexes of the leader (or an electable member) and the voters that it reaches; empty without a
   * quorum.
   */
  readonly holders: readonly number[];
  /** Member index of the leader that can commit, or null. */
  readonly leader: number | null;
  readonly lostBecause: QuorumLoss | null;
}

/** How many members can fail before the quorum is lost. */
export interface FailureMargin {
  /** Any group of this many running voters can stop, and the quorum stays. */
  readonly count: number;
  /** Member indexes of the voters whose failure alone would lose the quorum. */
  readonly vital: readonly number[];
}

export function isUp(member: HostedMember): boolean {
  return member.state === "running" && member.view !== null;
}

/**
 * The voters in the newest applied configuration of a running member or, when none is running, of a stopped
 * one. Before any member has a configuration, all members.
 */
export function votersOf(frame: Pick<ClusterFrame, "members">): readonly MemberId[] {
  const lists = newestLists(frame);
  return lists.length === 1 ? lists[0]! : [...new Set(lists.flat())];
}

/** One list of voters, or the old and the new one of a joint configuration. */
export function listsOf({ config }: MemberView): readonly (readonly MemberId[])[] {
  return config.votersOutgoing.length > 0 ? [config.votersOutgoing, config.voters] : [config.voters];
}

/** Whether these members have a majority of the voters and, under joint consensus, of the old voters too. */
export function hasMajorities(
  { voters, votersOutgoing }: Pick<MemberView["config"], "voters" | "votersOutgoing">,
  members: readonly MemberId[],
): boolean {
  return quorumVotes({ voters, votersOutgoing }, new Map(members.map((id) => [id, true]))) === "won";
}

function newestLists({ members }: Pick<ClusterFrame, "members">): readonly (readonly MemberId[])[] {
  let newest: MemberView | null = null;
  for (const running of [true, false]) {
    for (const member of members) {
      const { view } = member;
      if (view === null || isUp(member) !== running || view.config.voters.length === 0) continue;
      // Under the paper's rules, entries that are not applied count, too.
      if (newest === null || (view.applied - newest.applied || view.lastIndex - newest.lastIndex) > 0) {
        newest = view;
      }
    }
    if (newest !== null) return listsOf(newest);
  }
  return [members.map(({ id }) => id)];
}

/**
 * Whether the member's vote counts. Learners, removed members and members that are not added yet have no
 * vote.
 */
export function isVoter(frame: Pick<ClusterFrame, "members">, member: Pick<HostedMember, "id">): boolean {
  return votersOf(frame).includes(member.id);
}

export function quorumIn(frame: ClusterFrame): Quorum {
  const voters = votersOf(frame);
  const lists = newestLists(frame);
  const needed = voters.length - Math.min(...lists.map(({ length }) => length - majorityOf(length)));
  const nodes = cachedReach(frame);
  const counted = frame.members.flatMap(({ id }, index) => (voters.includes(id) ? [index] : []));
  const upCount = counted.filter((index) => nodes[index] !== null).length;
  const best = bestLeader(nodes, ALL);
  const holders = best === null
    ? []
    : frame.members.flatMap((_, index) => has(best.usableVoters, index) ? [index] : []);
  const leader = best?.leads === true ? best.index : null;
  const known = { voterCount: voters.length, needed, isJoint: lists.length > 1, upCount, holders, leader };
  if (best !== null) return { ...known, lostBecause: null };
  const startingCount = counted.filter((index) => isStarting(frame.members[index]!)).length;
  const writableCount = counted.filter((index) => nodes[index]?.canWrite).length;
  const reach = nodes.some((node) => node !== null && isQuorum(node, node.usableVoters));
  const lostBecause = upCount < needed
    ? upCount + startingCount >= needed ? "starting" : "stopped"
    : writableCount < needed
    ? "fullDisks"
    : !reach
    ? "links"
    : nodes.some((node) => node !== null && hasVotes(node, ALL))
    ? "heartbeats"
    : "logs";
  return { ...known, lostBecause };
}

export function failureMarginOf(frame: ClusterFrame): FailureMargin {
  const nodes = cachedReach(frame);
  const up = nodes.flatMap((node, index) => (node?.isVoter ? [index] : []));
  // Fast path: if all voters are connected and can write, any majority can elect its most up-to-date member.
  const isHealthy = nodes.every((node) =>
    node === null || !node.isVoter ||
    (node.checksQuorum && node.lists.length === 1 && node.voterCount === up.length &&
      bitCount(node.usableVoters) === up.length)
  );
  if (isHealthy && up.length > 0) return healthySpare(up);
  const isLostWithout = (stopped: number) => bestLeader(nodes, ALL & ~stopped) === null;
  if (isLostWithout(0)) return { count: 0, vital: [] };
  const vital = up.filter((index) => isLostWithout(1 << index));
  if (vital.length > 0) return { count: 0, vital };
  let count = 1;
  while (count < up.length && !subsetsOf(up, count + 1).some(isLostWithout)) count += 1;
  return { count, vital };
}

function healthySpare(up: readonly number[]): FailureMargin {
  const count = toleratedFailures(up.length);
  return { count, vital: count === 0 ? up : [] };
}

/** Whether all voters run and each exchanges messages with all others. */
export function isWhole(frame: ClusterFrame): boolean {
  const voters = votersOf(frame);
  const up = cachedReach(frame).filter((node) =>
    node !== null && voters.includes(frame.members[node.index]!.id)
  );
  return up.length === voters.length &&
    up.every((node) => bitCount(node!.contacts & node!.voters) === voters.length);
}

/**
 * Number of other voters, and how many of them can respond to this leader: they run, and messages pass in
 * both directions.
 */
export interface Answers {
  readonly count: number;
  readonly peerCount: number;
  /** Together with itself, the leader has a majority. */
  readonly enough: boolean;
}

export function answersTo(frame: ClusterFrame, leader: HostedMember): Answers {
  const node = cachedReach(frame)[frame.members.indexOf(leader)] ?? null;
  if (node === null) return { count: 0, peerCount: votersOf(frame).length, enough: false };
  const own = node.isVoter ? 1 : 0;
  const count = bitCount(node.contacts & node.voters);
  return { count: count - own, peerCount: node.voterCount - own, enough: isQuorum(node, node.contacts) };
}

/** Its process runs or is about to start, and it has reported no view yet. */
export function isStarting(member: HostedMember): boolean {
  return member.state === "starting" || (member.state === "running" && member.view === null);
}

// --- Each running member's connectivity. Sets of members are bitmasks: member 2 is 1 << 2.

const ALL = (1 << 30) - 1;

interface MemberReach {
  readonly index: number;
  readonly term: Term;
  readonly leads: boolean;
  readonly isVoter: boolean;
  /** Its disk accepts another write. */
  readonly canWrite: boolean;
  /** The voters of the member's own configuration, which determines how many votes it needs. */
  readonly voters: number;
  readonly voterCount: number;
  /** The same as one list, or as two under joint consensus, each with its majority. */
  readonly lists: readonly { readonly voters: number; readonly needed: number }[];
  /** Members that run and exchange messages with it in both directions, itself included. */
  readonly contacts: number;
  /** The voters that it can use, itself included: in direct contact, and able to store votes and entries. */
  readonly usableVoters: number;
  /**
   * Members that would vote for it: a voter refuses a candidate with an older log than its own. (Paper
   * §5.4.1)
   */
  readonly wouldVoteFor: number;
  /** Members in no later term than its own, which accept its entries. */
  readonly acceptsAppends: number;
  /** Members that its messages reach. */
  readonly sendsTo: number;
  /** By the plan's rules, a leader without responses steps down. */
  readonly checksQuorum: boolean;
}

/** Cached per frame, because several queries need the same analysis. */
const known = new WeakMap<ClusterFrame, readonly (MemberReach | null)[]>();

/** In member order; null where the member does not run. */
function cachedReach(frame: ClusterFrame): readonly (MemberReach | null)[] {
  const nodes = known.get(frame) ?? computeReach(frame);
  known.set(frame, nodes);
  return nodes;
}

function computeReach(frame: ClusterFrame): readonly (MemberReach | null)[] {
  const { members } = frame;
  const indexOf = new Map(members.map(({ id }, index) => [id, index]));
  const up = members.reduce((set, member, index) => (isUp(member) ? set | (1 << index) : set), 0);
  const sendsTo = members.map(() => up);
  const close = (from: MemberId, to: MemberId) => {
    const [sender, receiver] = [indexOf.get(from), indexOf.get(to)];
    if (sender !== undefined && receiver !== undefined) sendsTo[sender]! &= ~(1 << receiver);
  };
  for (const { from, to } of frame.cuts) close(from, to);
  for (const { from, to, lossPerMille } of frame.troubles ?? []) if (lossPerMille >= 1000) close(from, to);
  const membersWhere = (holds: (member: HostedMember) => boolean) =>
    members.reduce((set, member, index) => (holds(member) ? set | (1 << index) : set), 0);
  const writers = membersWhere(({ disk }) => disk?.full !== true);
  const logEnds = new Map(members.map((member) => [member, logEndOf(member)]));
  return members.map((member, index): MemberReach | null => {
    const { view } = member;
    if (view === null || !isUp(member)) return null;
    const idLists = view.config.voters.length > 0 ? listsOf(view) : [members.map(({ id }) => id)];
    const voterIds = [...new Set(idLists.flat())];
    const contacts = sendsTo.reduce(
      (set, reached, other) => has(reached, index) && has(sendsTo[index]!, other) ? set | (1 << other) : set,
      1 << index,
    );
    const voters = membersWhere(({ id }) => voterIds.includes(id));
    const isVoter = voterIds.includes(member.id);
    // Under the paper's rules, a leader keeps leading until it commits the configuration that removes it.
    const takesPart = isVoter || (view.role === "leader" && frame.plan.literal !== undefined);
    const canWrite = has(writers, index);
    const logEnd = logEnds.get(member)!;
    return {
      index,
      term: view.term,
      leads: view.role === "leader",
      isVoter,
      canWrite,
      voters,
      voterCount: voterIds.length,
      lists: idLists.map((ids) => ({
        voters: membersWhere(({ id }) => ids.includes(id)),
        needed: majorityOf(ids.length),
      })),
      contacts: contacts & up,
      usableVoters: takesPart && canWrite ? contacts & up & voters & writers : 0,
      wouldVoteFor: membersWhere((other) => !isAhead(logEnds.get(other)!, logEnd)),
      acceptsAppends: membersWhere((other) => (other.view?.term ?? 0) <= view.term),
      sendsTo: sendsTo[index]!,
      checksQuorum: frame.plan.rules === "etcd",
    };
  });
}

/**
 * The leader that can commit or, without one, the electable member with the most voters in contact; null when
 * there is none.
 */
function bestLeader(
  nodes: readonly (MemberReach | null)[],
  alive: number,
): { readonly index: number; readonly usableVoters: number; readonly leads: boolean } | null {
  const free = freeToCampaign(nodes, alive);
  let best: { index: number; usableVoters: number; leads: boolean; rank: number } | null = null;
  for (const node of nodes) {
    if (node === null || !has(alive, node.index)) continue;
    const usableVoters = node.usableVoters & alive;
    const leads = node.leads && isQuorum(node, usableVoters & node.acceptsAppends);
    if (!leads && !(has(free, node.index) && hasVotes(node, alive))) continue;
    const rank = leads ? 100 + node.term : bitCount(usableVoters);
    if (best === null || rank > best.rank) best = { index: node.index, usableVoters, leads, rank };
  }
  return best;
}

function hasVotes(node: MemberReach, alive: number): boolean {
  return isQuorum(node, node.usableVoters & node.wouldVoteFor & alive);
}

function isQuorum({ lists }: MemberReach, members: number): boolean {
  return lists.every(({ voters, needed }) => bitCount(members & voters) >= needed);
}

interface LogEnd {
  readonly index: LogIndex;
  readonly term: Term | null;
}

function logEndOf({ view }: HostedMember): LogEnd {
  return { index: view?.lastIndex ?? 0, term: view?.log[view.log.length - 1]?.term ?? null };
}

/**
 * When an entry is only in a snapshot, the frame does not have its term. The entry is committed, so its index
 * decides.
 */
function isAhead(a: LogEnd, b: LogEnd): boolean {
  return a.term !== null && b.term !== null && a.term !== b.term ? a.term > b.term : a.index > b.index;
}

/**
 * Members with an election timer that can run out, or that a candidate's higher term reaches. With
 * CheckQuorum these are all members, because a leader without responses steps down. Otherwise its heartbeats
 * reset its followers' timers for ever.
 */
function freeToCampaign(nodes: readonly (MemberReach | null)[], alive: number): number {
  // A leader with a full disk stops at its next write, and its heartbeats end.
  const running = nodes.filter((node): node is MemberReach =>
    node !== null && has(alive, node.index) && !(node.leads && !node.canWrite)
  );
  if (running.every(({ checksQuorum }) => checksQuorum)) return ALL;
  let free = 0;
  for (let before = -1; before !== free;) {
    before = free;
    for (const { index, term, leads, isVoter } of running) {
      const isHeld = leads || !isVoter ||
        running.some((other) =>
          other.leads && !has(free, other.index) && other.term >= term && has(other.sendsTo, index)
        );
      const isReached = running.some((other) => has(free, other.index) && has(other.sendsTo, index));
      if (!isHeld || isReached) free |= 1 << index;
    }
  }
  return free;
}

function has(set: number, index: number): boolean {
  return (set & (1 << index)) !== 0;
}

function bitCount(set: number): number {
  let count = 0;
  for (let rest = set; rest !== 0; rest &= rest - 1) count += 1;
  return count;
}

/** Every set of `size` of these members. */
function subsetsOf(indexes: readonly number[], size: number, from = 0): readonly number[] {
  if (size === 0) return [0];
  return indexes.slice(from).flatMap((index, at) =>
    subsetsOf(indexes, size - 1, from + at + 1).map((set) => set | (1 << index))
  );
}
