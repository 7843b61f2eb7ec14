// Decides from the members' reports whether it is safe to stop, add or remove a member of an attached
// cluster.

import { majorityOf } from "#core/member/raft/quorum.ts";
import { isHealthUnknown } from "../connection/attached_nodes.ts";
import type { HexId } from "../connection/responses.ts";
import { caughtUpVoters } from "./catching_up.ts";
import type { Findings } from "./corruption.ts";
import { compare } from "./data_hashes.ts";
import { labelsOf, type Situation } from "./situation.ts";

export type StopAnswer =
  /** It has no vote, so the quorum does not need it. */
  | { readonly kind: "learner" }
  | {
    readonly kind: "yes";
    readonly left: number;
    readonly needed: number;
    readonly leads: boolean;
    /** A NOSPACE alarm is active, so writes are rejected whether or not the member stops. */
    readonly isFull: boolean;
  }
  /** `apart` lists the members that respond but do not follow the leader. */
  | { readonly kind: "no"; readonly left: number; readonly needed: number; readonly apart: readonly string[] }
  /** The quorum would need these members, which are not known to have caught up. */
  | { readonly kind: "notYet"; readonly names: readonly string[] }
  /** The quorum is already lost. */
  | { readonly kind: "noQuorum" }
  /**
   * A CORRUPT alarm is active. "damaged": this member is the corrupt one. "corrupt": it may hold the good
   * data.
   */
  | { readonly kind: "damaged" | "corrupt" }
  /** The answer depends on these members, which were not polled. */
  | { readonly kind: "unknown"; readonly names: readonly string[] };

/** Null for a member that does not answer. */
export function mayStop(id: HexId, situation: Situation, findings: Findings): StopAnswer | null {
  const { members, working, absent, leader, quorum: needed, alarms } = situation;
  const member = members.find((one) => one.id === id);
  if (member?.status == null) return null;
  if (member.isLearner) return { kind: "learner" };
  if (leader === null) return { kind: "noQuorum" };
  if (alarms.has("CORRUPT")) return { kind: isDamaged(id, situation, findings) ? "damaged" : "corrupt" };
  const others = working.filter((one) => one.id !== id);
  if (others.length >= needed) {
    const ready = caughtUpVoters(situation, findings.rounds);
    const behind = others.filter((one) => !ready.includes(one));
    const left = others.length - behind.length;
    if (left < needed) return { kind: "notYet", names: labelsOf(behind) };
    return { kind: "yes", left, needed, leads: leader === id, isFull: alarms.has("NOSPACE") };
  }
  const rest = absent.filter((one) => one.id !== id);
  const notAsked = rest.filter(isHealthUnknown);
  if (others.length + notAsked.length >= needed) return { kind: "unknown", names: labelsOf(notAsked) };
  return {
    kind: "no",
    left: others.length,
    needed,
    apart: labelsOf(rest.filter(({ status }) => status !== null)),
  };
}

function isDamaged(id: HexId, situation: Situation, { hashes }: Findings): boolean {
  const comparison = compare(situation, hashes);
  return comparison.kind === "majority" && comparison.differing.some((one) => one.id === id);
}

export type ChangeRisk =
  /** After the change, only `left` voters are known to work, which is less than a quorum. */
  | { readonly kind: "quorum"; readonly left: number; readonly needed: number }
  /** A CORRUPT alarm is active, and the change might lose good data or spread bad data. */
  | { readonly kind: "corrupt" };

export function riskOfRemoving(id: HexId, situation: Situation, findings: Findings): ChangeRisk | null {
  const { members, alarms } = situation;
  const member = members.find((one) => one.id === id);
  if (member === undefined || member.isLearner) return null;
  const isKnown = member.state === "unstarted" || findings.damaged.some((one) => one.id === id);
  if (alarms.has("CORRUPT") && !isKnown) return { kind: "corrupt" };
  const others = caughtUpVoters(situation, findings.rounds).filter((one) => one.id !== id);
  return quorumRisk(others.length, voterCount(situation) - 1);
}

/** A new voter counts towards the quorum size as soon as it is added, even before it starts. */
export function riskOfAdding(isLearner: boolean, situation: Situation): ChangeRisk | null {
  if (situation.alarms.has("CORRUPT")) return { kind: "corrupt" };
  return isLearner || situation.members.length === 0
    ? null
    : quorumRisk(situation.working.length, voterCount(situation) + 1);
}

function voterCount({ working, absent }: Situation): number {
  return working.length + absent.length;
}

function quorumRisk(left: number, voters: number): ChangeRisk | null {
  const needed = majorityOf(voters);
  return left >= needed ? null : { kind: "quorum", left, needed };
}
