// For each condition that can be a goal with free moves: the move that leads towards it from any position. Hints
// describe that move, and "Show me" makes it.

import { compareLogPosition } from "#core/member/raft/log_position.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import type { LogCell } from "#core/member/view/view.ts";
import type { Move, Verb } from "./moves.ts";
import { holds, isConnected, type MemberPosition, newestWriteIn, type Position } from "./position.ts";

export interface Guide {
  /** The moves that it can advise. The step needs a hint for each. */
  readonly verbs: readonly Verb[];
  /** The goal is to erase the newest write of the set-up, which the functions get as `write`. */
  readonly isAboutWrite: boolean;
  nextMove(position: Position, write: LogCell): Move;
  isOutOfReach?(position: Position, write: LogCell): boolean;
}

/** By the name of the condition. */
export const GUIDES: Readonly<Record<string, Guide>> = {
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
    nextMove: ({ members }) => on("crash", members.findLast(({ isRunning }) => isRunning)!),
  },
  "stops-without": {
    verbs: ["fail"],
    isAboutWrite: false,
    nextMove: failLargestSite,
  },
};

function on(verb: Verb, { name }: MemberPosition): Move {
  return { verb, target: name };
}

function isCommitted({ members }: Position, { index, term }: LogCell): boolean {
  const copies = members.flatMap(({ log }) =>
    log.filter((cell) => cell.index === index && cell.term === term)
  );
  return copies.some(({ safety }) => safety === "committed" || safety === "applied");
}

/** A leader without the write has to reach every disk that has it. */
function towardsErasing({ members }: Position, write: LogCell): Move {
  const connected = members.filter(isConnected);
  const newestTerm = Math.max(...connected.map(({ term }) => term));
  if (connected.some(({ isLeader, term }) => isLeader && term === newestTerm)) {
    return bringBack(members.filter((member) => holds(member, write)));
  }
  const winner = connected.find((member) =>
    !holds(member, write) && !member.isLeader && votesFor(member, connected) >= majorityOf(members.length)
  );
  if (winner) return on("campaign", winner);
  return bringBack([...members.filter((member) => !holds(member, write)), ...members]);
}

/** A member with the write has to hear a candidate without it. */
function towardsRefusal({ members }: Position, write: LogCell): Move {
  const holders = members.filter((member) => holds(member, write));
  const others = members.filter((member) => !holds(member, write));
  const candidate = others.find(isConnected);
  if (candidate === undefined) return bringBack(others);
  return holders.some(isConnected) ? on("campaign", candidate) : bringBack(holders);
}

/** One member has to miss a write that a majority commits. */
function towardsStaleRead(position: Position): Move {
  const { members } = position;
  const behind = members.find((member) => !holds(member, newestWriteIn(position)!));
  if (behind) return on("serializable-read", behind);
  const connected = members.filter(isConnected);
  if (connected.length === members.length) return on("isolate", members.at(-1)!);
  return connected.length < majorityOf(members.length) ? bringBack(members) : on("write", connected[0]!);
}

function failLargestSite({ members }: Position): Move {
  const sites = [...Map.groupBy(members, ({ site }) => site!)];
  const [site] = sites.toSorted(([, a], [, b]) => b.length - a.length)[0]!;
  return { verb: "fail", target: site };
}

/** Repairs the first of these members that is stopped or isolated. */
function bringBack(members: readonly MemberPosition[]): Move {
  const absent = members.find((member) => !isConnected(member))!;
  return on(absent.isRunning ? "rejoin" : "restart", absent);
}

/** The election restriction. (§5.4.1) */
function votesFor(candidate: MemberPosition, voters: readonly MemberPosition[]): number {
  return voters.filter(({ log }) => compareLogPosition(log.at(-1)!, candidate.log.at(-1)!) <= 0).length;
}
