// Counts the voters that are up, and says which ones to start.

import type { Reason } from "../../base/reason.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import type { Way } from "./evidence.ts";
import { SAY } from "./sentences.ts";
import { wayOf } from "./step_sentences.ts";

export interface Voter {
  readonly name: string;
  /** An unreachable voter may be running. */
  readonly state: "up" | "stopped" | "unreachable";
}

export function hasMajority(voters: readonly Voter[]): boolean {
  return namesIn("up", voters).length >= majorityOf(voters.length);
}

/** "1 of 3 members is up, and 2 are needed" */
export function countVoters(voters: readonly Voter[]): Reason {
  const say = namesIn("unreachable", voters).length > 0 ? SAY.reachableCount : SAY.upCount;
  return say(namesIn("up", voters).length, voters.length, majorityOf(voters.length));
}

/** Null unless starting the stopped voters would make a majority. */
export function startWay(voters: readonly Voter[]): Way | null {
  const names = namesIn("stopped", voters), count = majorityOf(voters.length) - namesIn("up", voters).length;
  if (count <= 0 || names.length < count) return null;
  return wayOf({ kind: "start", names, count });
}

function namesIn(state: Voter["state"], voters: readonly Voter[]): string[] {
  return voters.filter((voter) => voter.state === state).map(({ name }) => name);
}
