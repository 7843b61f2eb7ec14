// The lines of a scenario that real processes cannot perform.

import type { ActionWord } from "#core/cluster/actions/action_rows.ts";
import { type ParsedCommand, USAGES } from "#core/teaching/lessons/mod.ts";
import type { SimulatedLine } from "./simulation.ts";

const IS_ACTION_REPLAYABLE: Readonly<Record<ActionWord, boolean>> = {
  "crash": true,
  "restart": true,
  "pause": true,
  "resume": true,
  "wipe": true,
  "elect": true,
  "force-new-cluster": true,
  "restore-snapshot": true,
  "slow-network": true,
  "slow-disk": false,
  "fill-disk": false,
  "free-disk": false,
};

/** Any other verb that is added to the language counts as simulator-only until it is listed here. */
const REPLAYABLE = new Set([
  ...Object.entries(IS_ACTION_REPLAYABLE).flatMap(([word, isReplayable]) => isReplayable ? [word] : []),
  ...`cluster run transfer cut mend partition heal site link member start put get del txn compact lease watch
  unwatch heard members expect answer log events history links sites ask`.split(/\s+/),
]);

const REASONS: readonly (readonly [RegExp, string])[] = [
  [/^pin$/, "a real election timer cannot be set"],
  [/^timing$/, "a real member reads its timers only when it starts"],
  [/-disk$/, "disk faults are only simulated"],
  [/^(deed|years|stress)$/, "this happens on the page, not in a cluster"],
  [/^(overwrite|defrag|disarm)$/, "simulated database sizes are only estimates"],
  [/^proxy$/, "the proxy is only simulated"],
];

/** @returns why only the simulator can perform the line, or null. */
export function whySimulatorOnly({ name, words }: ParsedCommand): string | null {
  if (!Object.hasOwn(USAGES, name)) return null;
  if (!REPLAYABLE.has(name)) {
    return REASONS.find(([verbs]) => verbs.test(name))?.[1] ?? "it has no equivalent in a temporary cluster";
  }
  if (name !== "cluster" && name !== "link") return null;
  const setting = words.find((word) =>
    /^(rules=(paper|literal)|without=|quota=|(loss|duplicate|drift)=(?!0%))/.test(word)
  );
  return setting === undefined ? null : `${setting} cannot be replayed on real members`;
}

/** The same, for what shows only once the line has been simulated. */
export function whyOutcomeIsSimulatorOnly({ attempts }: SimulatedLine): string | null {
  return attempts.some(({ dependsOnCheckQuorum }) => dependsOnCheckQuorum)
    ? "its outcome depends on CheckQuorum, which rules=textbook turns off and etcd cannot"
    : null;
}
