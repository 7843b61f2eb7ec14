// Each member's answer to a campaign, from the facts of its line in "What happened".

import type { Election, Parts } from "#core/cluster/account/lines.ts";

/** How the voter's log is newer than the candidate's. (§5.4.1) */
export type Refusal = "longer" | "laterTerm";

export type VoteLabel = "itself" | "yes" | Refusal | "silent";

export function voteLabelOf(part: Parts[number], { last }: Election): VoteLabel {
  switch (part.kind) {
    case "ownVote":
      return "itself";
    case "granted":
    case "replyLate":
      return "yes";
    case "newerLog":
      return part.last.term > last.term ? "laterTerm" : "longer";
    default:
      return "silent";
  }
}
