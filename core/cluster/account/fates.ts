// Reduces a request's outcomes to its fate, which a folded chapter shows in place of the request's lines.

import type { RequestSummary } from "../../member/facts/event_facts.ts";
import type { Fate, Outcome, Progress, Section } from "./lines.ts";

/** The fate of a section's request as it was known at this time. Null before the request, and for other sections. */
export function fateAt({ fates = [] }: Section, ms: number): Fate | null {
  return fates.findLast(({ atMs }) => atMs <= ms)?.fate ?? null;
}

export function isWrite({ kind }: RequestSummary): boolean {
  return kind === "put" || kind === "delete" || kind === "command";
}

/** @param followsEntry the account follows the request's entry, so a later line can decide what a timeout left open. */
export function fateOf(outcome: Outcome, followsEntry: boolean): Fate {
  switch (outcome.kind) {
    case "committed":
    case "lost":
    case "refused":
      return { kind: outcome.kind };
    case "read": {
      const { key, found, basis } = outcome;
      return { kind: "read", key, found, isStale: basis.kind === "local" && basis.newer !== null };
    }
    case "waiting":
      return { kind: verdictOf(outcome.progress) ?? "open" };
    case "uncommitted":
      return { kind: "open" };
    case "failed":
      return { kind: followsEntry ? fateOfFailedWrite(outcome) : "unanswered" };
    default:
      return { kind: "done" };
  }
}

function verdictOf({ kind }: Progress): "committed" | "lost" | null {
  if (kind === "unapplied") return "committed";
  return kind === "discarded" ? "lost" : null;
}

function fateOfFailedWrite(
  { how, progress }: Extract<Outcome, { kind: "failed" }>,
): "committed" | "lost" | "open" | "unanswered" {
  switch (progress.kind) {
    case "unreceived":
      return "lost";
    case "noLeader":
      // A member that still runs proposes a cancelled write once it knows a leader.
      return how === "cancelled" ? "open" : "lost";
    case "forwarded": {
      const wasDropped = progress.obstacle === "cut" || progress.obstacle === "down";
      return how === "timeout" && wasDropped ? "lost" : "unanswered";
    }
    case "replicating":
      return "open";
    default:
      return verdictOf(progress) ?? "unanswered";
  }
}
