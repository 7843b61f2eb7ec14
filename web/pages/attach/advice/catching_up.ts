// Tells from successive polls which members have caught up with the leader, in the rounds of core/etcd/catch_up.ts.

import { CATCH_UP_ROUND_MS, type Lag } from "#core/etcd/catch_up.ts";
import type { HexId } from "../connection/responses.ts";
import { type AnsweringMember, appliedIndex, type Situation } from "./situation.ts";

interface Round {
  /** What the leader had applied when the round began. */
  readonly target: number;
  readonly elapsedMs: number;
  /** The result of the last round; null during the first. */
  readonly hasCaughtUp: boolean | null;
}

/** Of each voter that follows the leader. One that leaves and returns begins anew. */
export type Rounds = ReadonlyMap<HexId, Round>;

/** @param sinceMs the time since `before` was computed. */
export function nextRounds(situation: Situation, before: Rounds | undefined, sinceMs: number): Rounds {
  const target = newestIndex(situation);
  const begin = (hasCaughtUp: boolean | null): Round => ({ target, elapsedMs: 0, hasCaughtUp });
  const next = (member: AnsweringMember): Round => {
    const round = before?.get(member.id);
    if (appliedIndex(member) >= (round?.target ?? target)) return begin(true);
    if (round === undefined) return begin(null);
    // A status is up to one poll old, so a round fails only at the poll after its end.
    if (round.elapsedMs >= CATCH_UP_ROUND_MS) return begin(false);
    return { ...round, elapsedMs: round.elapsedMs + sinceMs };
  };
  return new Map(situation.working.map((member) => [member.id, next(member)]));
}

/** The voters that can help to commit a write now. */
export function caughtUpVoters(situation: Situation, rounds: Rounds | undefined): readonly AnsweringMember[] {
  const newest = newestIndex(situation);
  return situation.working.filter((member) =>
    appliedIndex(member) >= newest || rounds?.get(member.id)?.hasCaughtUp
  );
}

/** The voters that have failed their last round. During its first, a member is in neither list. */
export function laggingVoters(
  situation: Situation,
  rounds: Rounds | undefined,
): readonly Lag<AnsweringMember>[] {
  const committed = newestIndex(situation);
  return situation.working
    .map((member) => ({ member, applied: appliedIndex(member), committed }))
    .filter(({ member, applied }) => applied < committed && rounds?.get(member.id)?.hasCaughtUp === false);
}

/** The page may not be polling the leader. */
function newestIndex({ working, leader }: Situation): number {
  const leading = working.find(({ id }) => id === leader);
  return leading ? appliedIndex(leading) : Math.max(0, ...working.map(appliedIndex));
}
