// The game's URLs, and the mapping from its questions to Write Raft's exercises. Other pages load this file,
// so it imports only types from the game.

import type { AskedDecision } from "../core/question.ts";
import type { RoundName } from "../core/rounds.ts";
import { hashOf } from "#web/addresses/place.ts";

/** Path segments that are not round names: the lesson plan, and the projector view of `flotilla class`. */
export const PLAN = "class";
export const CLASSROOM_PATH = "hall";

/** For each decision its exercise, and the round in which a wrong answer costs most. */
export const WAYS: Readonly<Record<AskedDecision, { readonly exercise: string; readonly round: RoundName }>> =
  {
    vote: { exercise: "who-gets-my-vote", round: "two-candidates" },
    newerLog: { exercise: "whose-log-is-newer", round: "missing-write" },
    quorum: { exercise: "how-many-are-enough", round: "confirm" },
    ballot: { exercise: "one-ballot-each", round: "count-votes" },
    lateAnswer: { exercise: "too-late", round: "count-votes" },
    stepDown: { exercise: "when-to-step-down", round: "old-leader" },
    append: { exercise: "fit-and-cut", round: "fit" },
    leaderCommit: { exercise: "what-is-committed", round: "figure-8" },
    disk: { exercise: "on-disk-first", round: "power" },
    read: { exercise: "may-i-answer", round: "old-leader" },
  };

export function playHash(part: RoundName | typeof PLAN, query?: URLSearchParams): string {
  return hashOf("play", query, [part]);
}

/** Null for an exercise that the game does not ask about. */
export function playHashOfExercise(key: string): string | null {
  const way = Object.values(WAYS).find(({ exercise }) => exercise === key);
  return way === undefined ? null : playHash(way.round);
}
