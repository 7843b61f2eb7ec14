// The address of the hundred crashes. core/teaching/timing/experiment_address.ts reads and writes its query.

import type { Place } from "./place.ts";

export function isCrashesPlace({ pageName, path }: Place): boolean {
  return pageName === "playground" && path.join().toLowerCase() === "crashes";
}

export function crashesHash(query: string): string {
  return query === "" ? "#/watch/crashes" : `#/watch/crashes?${query}`;
}

/** A narrow and a wide range of timeouts, as in Figure 16 of the Raft paper. */
export const TWO_RANGES_QUERY = "n=5&timeouts=150-180,150-300&seed=101&v=6";
