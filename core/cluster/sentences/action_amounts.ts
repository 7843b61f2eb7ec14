// How much an action changed, for the sentences that say so. An event's own names are part of saved runs, so the
// amounts are derived from its facts.

import type { OperatorEvent } from "../actions/operator_event.ts";
import { type ClusterPlan, linkDelaysOf, TIMING } from "../plan.ts";

/**
 * The event's names, followed by its amounts:
 * - a clock: its speed as a percentage of the usual one;
 * - a leap: milliseconds;
 * - a link: extra milliseconds, percentages lost and duplicated, and kB/s; each empty if it was not set;
 * - timing: the round trip, the heartbeat, the shortest and longest timeout, and the percentage lost; likewise.
 */
export function namesAndAmounts({ names, facts }: OperatorEvent, plan: ClusterPlan): readonly string[] {
  switch (facts?.kind) {
    case "clock":
      return [...names, `${Math.round(100 * TIMING[plan.profile].tickMs / facts.tickEveryMs)}`];
    case "leap":
      return [...names, `${facts.ticks * TIMING[plan.profile].tickMs}`];
    case "timing": {
      const { roundTripMs, heartbeatTicks, electionTicks, lossPerMille } = facts.settings;
      const inMs = (ticks?: number) => ticks && ticks * TIMING[plan.profile].tickMs;
      const timersMs = [heartbeatTicks, electionTicks?.[0], electionTicks?.[1]].map(inMs);
      return [roundTripMs, ...timersMs, lossPerMille && lossPerMille / 10].map((one) => `${one ?? ""}`);
    }
    case "link": {
      const { delayMsMin, delayMsMax, lossPerMille, duplicatePerMille, bytesPerSecond } = facts.settings;
      const usual = linkDelaysOf(plan);
      const extraMsMin = (delayMsMin ?? usual.delayMsMin) - usual.delayMsMin;
      const extraMsMax = (delayMsMax ?? usual.delayMsMax) - usual.delayMsMax;
      const hasDelay = (delayMsMin ?? delayMsMax) !== undefined;
      const delay = hasDelay ? `${Math.round((extraMsMin + extraMsMax) / 2)}` : "";
      const per = (amount: number | undefined, unit: number) =>
        amount === undefined ? "" : `${amount / unit}`;
      return [...names, delay, per(lossPerMille, 10), per(duplicatePerMille, 10), per(bytesPerSecond, 1000)];
    }
    default:
      return names;
  }
}

/**
 * Phrases a link's amounts, each with the function at its position. Zeros are named only if there is nothing else.
 * @returns nothing if delay, loss and duplication are all back to normal.
 */
export function linkChanges(
  amounts: readonly string[],
  phrases: readonly ((amount: number) => string)[],
): string[] {
  const given = phrases.flatMap((phrase, at) => amounts[at] ? [{ phrase, amount: Number(amounts[at]) }] : []);
  const faults = given.filter(({ amount }) => amount !== 0);
  const isReset = given.length >= 3;
  const named = faults.length > 0 || isReset ? faults : given;
  return named.map(({ phrase, amount }) => phrase(amount));
}
