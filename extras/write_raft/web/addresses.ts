// Write Raft's URLs: `#/write/KEY` for an exercise, and `#/write/raft/2` for a milestone of the full
// algorithm.

import { hashOf } from "#web/addresses/place.ts";

/** The path segment of the full algorithm. */
export const WHOLE = "raft";
/** The path segment of the cluster that runs the student's implementation. */
export const OWN_CLUSTER = "cluster";

export function writeHash(...path: readonly string[]): string {
  return hashOf("write", undefined, path);
}
