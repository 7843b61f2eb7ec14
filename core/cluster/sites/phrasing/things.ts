// Checks that all counts of a placement count the same thing. In Kubernetes, "3 masters + 2 nodes" has three
// members, and 两台，三个节点 has three members on two machines.

import { Failure } from "#core/base/reason.ts";
import { PLACEMENT_REASONS as REASONS } from "../placement_reasons.ts";
import { type Amount, counts, isMachineMeasure } from "./counts.ts";
import { quotable, textOf } from "./words.ts";

/** These say that whatever they count is a member. */
const MEMBER_THINGS = ["voter", "member", "etcd"];
const MACHINE_THINGS = ["machine", "server", "host", "vm"];

/**
 * @param areNamed each amount has a site of its own, so "2 servers" and "1 voter" are not the same members.
 * @throws Failure
 */
export function checkThings(amounts: readonly Amount[], areNamed: boolean): void {
  const worker = amounts.find((amount) => counts(amount, "worker"));
  if (worker !== undefined) throw new Failure(REASONS.placementNotMembers(nounOf(worker)));
  const voters = amounts.filter((amount) => !counts(amount, "learner"));
  const differs = areNamed ? isMasterBesideNode : isOtherThing;
  for (const [at, one] of voters.entries()) {
    const other = voters.slice(at + 1).find((other) => differs(one, other) || differs(other, one));
    if (other !== undefined) throw new Failure(REASONS.placementMixedNouns(nounOf(one), nounOf(other)));
  }
}

function isMasterBesideNode(one: Amount, other: Amount): boolean {
  const isMember = ["master", ...MEMBER_THINGS].some((thing) => counts(other, thing));
  return counts(one, "master") && other.nouns.length > 0 && !isMember;
}

function isOtherThing(one: Amount, other: Amount): boolean {
  if (other.nouns.length === 0) return false;
  if (one.nouns.length > 0) return !one.nouns.every(({ thing }) => counts(other, thing));
  // By itself, 台 counts machines.
  const isMachine = isMachineMeasure(other.measure) || MACHINE_THINGS.some((thing) => counts(other, thing));
  return isMachineMeasure(one.measure) && !isMachine;
}

function nounOf({ nouns, measure }: Amount): string {
  return quotable(nouns.length > 0 ? textOf(nouns) : measure!.text);
}
