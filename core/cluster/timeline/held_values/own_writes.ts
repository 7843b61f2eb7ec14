// Recognises the keys and values that the page writes by itself: the Write button, a load, the classic scenarios
// and the gallery. A disk from an earlier visit does not say who wrote what, so their form has to prove it.

import type { ClusterEvent } from "../../events.ts";
import { isLoad } from "../../actions/operator_event.ts";

/** Each of these keys counts 1, 2, 3 by itself. */
const COUNTED_KEY = /^[xy1-9]$/;
/** These share one count, such as k1=17 and k2=18. */
const LOAD_KEY = /^k(\d{1,2}|100)$/;
const COUNT = /^(0|[1-9]\d*)$/;
/** A simulated client and its count, such as c1-39. */
const CLIENT_COUNT = /^c\d-\d{1,3}$/;
const SCENARIO_VALUES = ["old", "new", "a value long enough to be torn in two by the end of the power"];
/** Stands in for what Share has left out, such as "(removed 2)". */
export const PLACEHOLDER = /^\(removed(?: (?<number>\d{1,9}))?\)$/;
/** A write that never reached a log leaves a gap in the count. */
const STEP_MAX = 3;
/** A load's number has this many others nearby. A typed one stands alone. */
const [NEIGHBOURS_MIN, NEARBY] = [7, 16];

/** The values by their keys, all as the page prints them. */
export type Values = ReadonlyMap<string, ReadonlySet<string>>;

export interface Evidence {
  /** Of the run, and of those that it has branched from. */
  readonly events: readonly ClusterEvent[];
  /** How often a key was put, including the puts that were compacted. */
  versionOf(key: string): number;
}

/** The empty key and a zero byte begin the range of all keys. */
export function isOwnKey(key: string): boolean {
  return key === "" || key === "\\x00" || [COUNTED_KEY, LOAD_KEY, PLACEHOLDER].some((form) => form.test(key));
}

/** @returns whether one of the `held` values is the page's own. */
export function ownValues(held: Values, evidence: Evidence): (key: string, value: string) => boolean {
  const puts = evidence.events.flatMap(({ event, cause }) => {
    const action = event.kind === "operator" ? event : cause;
    return action?.verb === "put" ? [action] : [];
  });
  const countEnds = new Map(
    [...held].filter(([key]) => COUNTED_KEY.test(key)).map(([key, values]) => {
      const sent = puts.filter(({ names }) => names[0] === key).map(({ names }) => names[1]!);
      const compactedCount = Math.max(0, evidence.versionOf(key) - values.size);
      return [key, countEnd([...values, ...sent], compactedCount)];
    }),
  );
  const loaded = new Set(puts.filter(isLoad).map(({ names }) => names.join("=")));
  const earlier = earlierLoad(held, loaded);

  return (key, value) => {
    if (!isOwnKey(key)) return false;
    if (LOAD_KEY.test(key)) {
      return loaded.has(`${key}=${value}`) || CLIENT_COUNT.test(value) ||
        (COUNT.test(value) && earlier.has(Number(value)));
    }
    if (key === "x" && SCENARIO_VALUES.includes(value)) return true;
    return COUNT.test(value) && Number(value) <= (countEnds.get(key) ?? -1);
  };
}

/** How far these values count on from `start`. The Write button also continues a typed 4711, which is no count. */
function countEnd(values: readonly string[], start: number): number {
  const numbers = values.filter((value) => COUNT.test(value)).map(Number).sort((a, b) => a - b);
  return numbers.reduce((end, number) => number > end && number <= end + STEP_MAX ? number : end, start);
}

/** The numbers of a load whose events are gone. A load writes no number twice. */
function earlierLoad(held: Values, loaded: ReadonlySet<string>): ReadonlySet<number> {
  const numbers = [...held].filter(([key]) => LOAD_KEY.test(key)).flatMap(([key, values]) =>
    [...values].filter((value) => COUNT.test(value) && !loaded.has(`${key}=${value}`)).map(Number)
  );
  const writes = Map.groupBy(numbers, (number) => number);
  const offsets = Array.from({ length: 2 * NEARBY + 1 }, (_, at) => at - NEARBY).filter(Boolean);
  const neighbourCount = (number: number) => offsets.filter((offset) => writes.has(number + offset)).length;
  return new Set(
    numbers.filter((number) =>
      Number.isSafeInteger(number) && writes.get(number)!.length === 1 &&
      neighbourCount(number) >= NEIGHBOURS_MIN
    ),
  );
}
