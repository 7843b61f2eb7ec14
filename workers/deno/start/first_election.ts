// Shortens the wait for the first leader after a start.
//
// As in etcd (adjustTicks), most of the first election timeout is skipped. A cluster that has a leader is not
// disturbed: its heartbeat arrives before the rest of the timeout is over.
//
// Unlike in etcd, one member of a new cluster does not wait at all. Its campaign is for term 2, the lowest term
// that a leader can have, so it cannot depose one.

import type { MemberDriver } from "#core/member/driver.ts";
import type { Member } from "#core/member/member.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import type { PeerHttp } from "../peer/peer_http.ts";
import { SILENCE_MS_MAX } from "../peer/peer_frames.ts";

const CHECK_MS = 10;
/** The ticks that are left: enough for a heartbeat. */
const LEFT_TICKS = 2;
/** The term of the entries that a new cluster starts with. */
const FOUNDING_TERM = 1;

interface Starting {
  readonly member: Pick<Member, "id" | "leader" | "term" | "config" | "applied" | "lastIndex">;
  readonly driver: Pick<MemberDriver, "tick" | "request">;
  readonly network: Pick<PeerHttp, "connectedCount">;
  readonly electionTicks: number;
}

/** @returns the timer that waits for the other members. */
export function hastenElection(
  { member, driver, network, electionTicks }: Starting,
): ReturnType<typeof setInterval> {
  const endMs = performance.now() + SILENCE_MS_MAX;
  const timer = setInterval(() => {
    if (member.leader !== null || performance.now() > endMs) return clearInterval(timer);
    const { connectedCount } = network, { voters } = member.config;
    const isNew = member.term === FOUNDING_TERM;
    // It knows all voters only once it has applied their entries.
    if (isNew && member.applied < member.lastIndex) return;
    // Only the lowest ID, because several candidates could split the vote.
    if (isNew && voters.length > 1 && voters.toSorted()[0] === member.id) {
      if (connectedCount + 1 < majorityOf(voters.length)) return;
      clearInterval(timer);
      return void driver.request({ kind: "campaign" }, () => {});
    }
    // One connection may be to a member that has no leader either.
    if (connectedCount <= 1) return;
    clearInterval(timer);
    for (let left = electionTicks; left > LEFT_TICKS; left--) driver.tick();
  }, CHECK_MS);
  return timer;
}
