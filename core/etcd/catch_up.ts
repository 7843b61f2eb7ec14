// A member that is reachable may still lack entries, and until it has them, it cannot help to commit a write.
//
// Under load, no follower ever has the leader's last entry. So catching up is judged in rounds, as for a new server
// (thesis §4.2.1): note what is committed now, and see whether the member applies that much in a short time.

import type { LogIndex } from "../base/ids.ts";

/** The time for a round: etcd's default election timeout. */
export const CATCH_UP_ROUND_MS = 1_000;

/** A member that has failed a round. */
export interface Lag<Member> {
  readonly member: Member;
  /** Null if it does not tell. */
  readonly applied: LogIndex | null;
  readonly committed: LogIndex;
}

/** "catching up (12 of 8012 entries)" */
export function catchingUpText({ applied, committed }: Lag<unknown>): string {
  return applied === null ? "catching up" : `catching up (${applied} of ${committed} entries)`;
}
