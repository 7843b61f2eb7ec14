// Counts without names: one for each site.

import { Failure } from "#core/base/reason.ts";
import { MEMBER_COUNT_MAX } from "../../identity.ts";
import type { Site } from "../placement.ts";
import { PLACEMENT_REASONS as REASONS } from "../placement_reasons.ts";
import { type Amount, counts, isBare } from "./counts.ts";
import { disagreement, type Group, membersOf } from "./groups.ts";
import { is, notUnderstood, textOf, type Word } from "./words.ts";

/** "2+2+1", "2:2:1", "3 voters + 1 learner" or "3x3". */
export function listedCounts(groups: readonly Group[]): Partial<Site>[] {
  const [first, second] = groups;
  if (groups.length === 2 && second!.separator?.kind === "times") return squareOf(first!, second!);
  if (groups.length === 2 && isRange(first!, second!)) throw disagreement(first!, second!);
  const separators = groups.slice(1).map((group, at) => separatorBetween(groups[at]!, group));
  // "2,2+1" could be two sites or three, and "2+2-1" could be arithmetic.
  if (new Set(separators).size > 1) throw new Failure(REASONS.placementAmbiguous());
  return groups.map(membersOf);
}

/** "3-5 nodes" */
function isRange({ amounts: [from] }: Group, { amounts: [to], separator }: Group): boolean {
  const isRising = from!.count < to!.count && !counts(to!, "learner");
  return ["-", "/"].includes(separator?.text ?? "") && isRising && isBare(from!) && !isBare(to!);
}

function separatorBetween(before: Group, after: Group): string {
  const { separator } = after;
  const [left, right] = [before.amounts.at(-1)!, after.amounts[0]!];
  if (separator === null) {
    // In an address, "+" arrives as a space. But "3 nodes 2+1" and "two 3-node" have no such "+".
    const isAlike = isBare(left) === isBare(right) && (left.nouns.length > 0) === (right.nouns.length > 0);
    const isDigits = (amount: Amount) => /^\d+ ?l?$/i.test(textOf(amount.words));
    if (!isAlike && !isDigits(left)) throw disagreement(before, after);
    return "+";
  }
  if (is(separator, "times", "with")) throw notUnderstood([separator]);
  // "3 nodes: 2" is no ratio.
  if (is(separator, "colon") && !isBare(left)) throw disagreement(before, after);
  return is(separator, "and") ? "," : is(separator, "colon") ? ":" : separator.text;
}

/** In "3 in total, 2", "a cluster of 3, 1" and "4 nodes, 2 and 2", the first count may include the others. */
export function checkNoTotal(groups: readonly Group[], words: readonly Word[]): void {
  const [first, ...others] = groups as [Group, ...Group[]];
  const areJoinedBy = (...signs: string[]) =>
    others.every(({ separator }) => signs.includes(separator?.text ?? ""));
  const rest = others.reduce((sum, group) => sum + membersOf(group).voters, 0);
  const isCalledTotal = words.some((word) => is(word, "filler", "cluster")) && !areJoinedBy("+", "-", "/");
  const standsOut = !isBare(first.amounts[0]!) && others.every(({ amounts }) => isBare(amounts[0]!));
  const addsUp = standsOut && others.length > 1 && rest === membersOf(first).voters && !areJoinedBy("+");
  if ((isCalledTotal || addsUp) && rest > 0) throw disagreement(first, others[0]!);
}

function squareOf(first: Group, second: Group): Partial<Site>[] {
  const [left, right] = [membersOf(first), membersOf(second)];
  const product = left.voters * right.voters;
  if (product === 0 || left.learners + right.learners > 0) throw notUnderstood([second.separator!]);
  if (product > MEMBER_COUNT_MAX) throw new Failure(REASONS.placementTooLarge(MEMBER_COUNT_MAX));
  if (left.voters === right.voters) return new Array(left.voters).fill(left);
  const repeated = (count: number, times: number) => new Array(times).fill(count).join("+");
  throw new Failure(
    REASONS.placementProduct(repeated(left.voters, right.voters), repeated(right.voters, left.voters)),
  );
}
