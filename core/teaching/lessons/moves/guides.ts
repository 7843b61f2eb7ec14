// Solves the lesson steps in which the reader chooses moves freely to reach a goal. For each goal, a guide finds
// a move that leads towards it, from any state that the step's own moves can reach and in which the goal is still
// open. The hint describes that move, and "Show me" makes it.

import { compareLogPosition } from "#core/member/raft/log_position.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import type { LogCell } from "#core/member/view/view.ts";
import type { Move, Verb } from "./moves.ts";
import { holds, isConnected, type MemberPosition, newestWriteIn, type Position } from "./position.ts";

export interface Guide {
  /** The moves that it can advise. The step needs a hint for each. */
  readonly verbs: readonly Verb[];
  /** The goal is to erase the newest write that exists when the step begins. The functions get it as `write`. */
  readonly isAboutWrite: boolean;
  nextMove(position: Position, write: LogCell): Move;
  /** Whether the reader's moves have made the goal impossible. */
  isOutOfReach?(position: Position, write: LogCell): boolean;
}

/** The key is the name of the condition that states the goal in lesson.txt. */
export const GUIDES = {
  // An "open" entry is one that is not committed.
  "open-entry-erased": {
    verbs: ["campaign", "restart", "rejoin"],
    isAboutWrite: true,
    nextMove: towardsErasing,
    isOutOfReach: isCommitted,
  },
  "committed-gone": {
    verbs: ["campaign", "restart", "rejoin"],
    isAboutWrite: true,
    nextMove: towardsRefusal,
  },
  "stale-read": {
    verbs: ["isolate", "rejoin", "write", "serializable-read"],
    isAboutWrite: false,
    nextMove: towardsStaleRead,
  },
  "write-fails": {
    verbs: ["crash"],
    isAboutWrite: false,
    nextMove: crashLastRunning,
  },
  "stops-without": {
    verbs: ["fail"],
    isAboutWrite: false,
    nextMove: failLargestSite,
  },
  "down-with-majority": {
    verbs: ["isolate", "restart"],
    isAboutWrite: false,
    nextMove: towardsScatteredMajority,
  },
  "outage-by-one-cut": {
    verbs: ["drop-incoming"],
    isAboutWrite: false,
    nextMove: ({ members }) => moveOn("drop-incoming", members.find(({ isLeader }) => isLeader)!),
  },
} satisfies Readonly<Record<string, Guide>>;

export type GoalName = keyof typeof GUIDES;

function moveOn(verb: Verb, { name }: MemberPosition): Move {
  return { verb, target: name };
}

function isCommitted({ members }: Position, { index, term }: LogCell): boolean {
  const entries = members.flatMap(({ log }) => log);
  const copies = entries.filter((cell) => cell.index === index && cell.term === term);
  return copies.some(({ safety }) => safety === "committed" || safety === "applied");
}

/** To erase the write, a member without it has to become leader, and then reach every member that has it. */
function towardsErasing({ members }: Position, write: LogCell): Move {
  const holders = members.filter((member) => holds(member, write));
  const others = members.filter((member) => !holds(member, write));
  const connected = members.filter(isConnected);

  const newestTerm = Math.max(...connected.map(({ term }) => term));
  const hasLeader = connected.some(({ isLeader, term }) => isLeader && term === newestTerm);
  // A leader with the write would have committed it. So this one lacks it, and has overwritten each copy that it
  // can reach.
  if (hasLeader) return bringBack(holders);

  // A leader of an older term cannot campaign until it has stepped down.
  const candidates = others.filter((member) => isConnected(member) && !member.isLeader);
  const winner = candidates.find((member) => votesFor(member, connected) >= majorityOf(members.length));
  if (winner) return moveOn("campaign", winner);
  // No candidate has enough voters yet. Members without the write come first, as they can also be candidates.
  return bringBack([...others, ...holders]);
}

/**
 * A committed write cannot be erased. To see why, the reader has to let a candidate without the write ask a member
 * with it for a vote.
 */
function towardsRefusal({ members }: Position, write: LogCell): Move {
  const holders = members.filter((member) => holds(member, write));
  const others = members.filter((member) => !holds(member, write));
  const candidate = others.find(isConnected);
  if (candidate === undefined) return bringBack(others);
  return holders.some(isConnected) ? moveOn("campaign", candidate) : bringBack(holders);
}

/** For a stale read, one member has to miss a write that a majority commits. This step offers no crashes. */
function towardsStaleRead(position: Position): Move {
  const { members } = position;
  const newestWrite = newestWriteIn(position)!;
  const behind = members.find((member) => !holds(member, newestWrite));
  if (behind) return moveOn("serializable-read", behind);
  const connected = members.filter(isConnected);
  if (connected.length === members.length) return moveOn("isolate", members.at(-1)!);
  const hasQuorum = connected.length >= majorityOf(members.length);
  return hasQuorum ? moveOn("write", connected[0]!) : bringBack(members);
}

function crashLastRunning({ members }: Position): Move {
  const lastRunning = members.findLast(({ isRunning }) => isRunning)!;
  return moveOn("crash", lastRunning);
}

/** The goal is met as soon as this site fails, so it is never down here. */
function failLargestSite({ members }: Position): Move {
  const membersBySite = Map.groupBy(members, ({ site }) => site!);
  const largestFirst = [...membersBySite].toSorted(([, a], [, b]) => b.length - a.length);
  const [site] = largestFirst[0]!;
  return { verb: "fail", target: site };
}

function towardsScatteredMajority({ members }: Position): Move {
  const stopped = members.filter(({ isRunning }) => !isRunning);
  const isMajorityRunning = members.length - stopped.length >= majorityOf(members.length);
  return isMajorityRunning ? moveOn("isolate", members.findLast(isConnected)!) : bringBack(stopped);
}

/** Repairs the first of these members that is stopped or isolated. There must be one. */
function bringBack(members: readonly MemberPosition[]): Move {
  const absent = members.find((member) => !isConnected(member))!;
  return moveOn(absent.isRunning ? "rejoin" : "restart", absent);
}

/** The election restriction: a member votes only for a log that is at least as up to date as its own. (§5.4.1) */
function votesFor(candidate: MemberPosition, voters: readonly MemberPosition[]): number {
  const candidateLast = candidate.log.at(-1)!;
  const granting = voters.filter(({ log }) => compareLogPosition(log.at(-1)!, candidateLast) <= 0);
  return granting.length;
}
