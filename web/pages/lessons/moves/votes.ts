// Reduces a member's recorded answer to a vote request to one of the few labels that a lesson shows.

import type { Election, Parts } from "#core/cluster/account/lines.ts";

/** How the voter's log is newer than the candidate's. (§5.4.1) */
export type Refusal = "longer" | "laterTerm";

export type VoteLabel = "itself" | "yes" | Refusal | "silent";

export function voteLabelOf(answer: Parts[number], election: Election): VoteLabel {
  switch (answer.kind) {
    case "ownVote":
      return "itself";
    case "granted":
    case "replyLate":
      return "yes";
    case "newerLog":
      // `last` is the last entry in the voter's log, and in the candidate's.
      return answer.last.term > election.last.term ? "laterTerm" : "longer";
    default:
      return "silent";
  }
}
