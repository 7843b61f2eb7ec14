// Counts the voters that are up, and says which ones to start.

import type { Reason } from "../../base/reason.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import { joined, SAY } from "./sentences.ts";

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

/** Empty unless starting the stopped voters would make a majority. */
export function startAdvice(voters: readonly Voter[]): Reason[] {
  const stopped = namesIn("stopped", voters),
    lacking = majorityOf(voters.length) - namesIn("up", voters).length;
  if (lacking <= 0 || stopped.length < lacking) return [];
  const names = joined(stopped, lacking === 1 ? "or" : "and");
  return [lacking === 1 || lacking === stopped.length ? SAY.start(names) : SAY.startSome(lacking, names)];
}

function namesIn(state: Voter["state"], voters: readonly Voter[]): string[] {
  return voters.filter((voter) => voter.state === state).map(({ name }) => name);
}
