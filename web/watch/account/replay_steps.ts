// The moments at which "Replay" stops.

import type { Line } from "#core/cluster/account/lines.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterMemory } from "#workers/browser/cluster.ts";

const STEP_COUNT_MAX = 24;

/** From just before a line's first cause to its outcome. Empty if that time cannot be shown any more. */
export function replaySteps(
  line: Line,
  { archive, span }: Pick<ClusterMemory, "archive" | "span">,
): number[] {
  if (span === null || line.fromMs < span.fromMs) return [];
  const moments = archive.filter((event) =>
    event.atMs >= line.fromMs && event.atMs < line.atMs && isPartOf(line, event)
  )
    .map(({ atMs }) => atMs).slice(0, STEP_COUNT_MAX);
  const before = Math.max(span.fromMs, line.fromMs - 1);
  // A live member reports the events of one step a few microseconds apart.
  return [before, ...moments, line.atMs].map((ms) => Math.min(ms, span.toMs))
    .filter((ms, at, all) => (all[at + 1] ?? Infinity) - ms > 0.5);
}

function isPartOf({ outcome }: Line, { member, event }: ClusterEvent): boolean {
  if (outcome.kind !== "election") {
    return ["requested", "appended", "writeDurable", "committed", "overwritten"].includes(event.kind);
  }
  if (event.kind === "voteCast") return event.for === outcome.member;
  return event.kind === "refused" ||
    (member === outcome.member && ["role", "voteCounted"].includes(event.kind));
}
