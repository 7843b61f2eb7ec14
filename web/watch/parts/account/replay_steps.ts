// The moments at which "Replay" stops.

import type { Line } from "#core/cluster/account/lines.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { Player } from "#web/watch/state/player/player.svelte.ts";
import { changesSince } from "#web/watch/model/steps.ts";

const STEP_COUNT_MAX = 24;

/** From just before a line's first cause to its outcome. Empty if that time cannot be shown any more. */
export function replaySteps(
  line: Line,
  { lane, span }: Pick<Player, "lane" | "span">,
): number[] {
  if (span === null || line.fromMs < span.fromMs) return [];
  const changes = [...changesSince(lane.cluster, line.fromMs)].reverse();
  const moments = changes.filter((event) => event.atMs < line.atMs && isPartOf(line, event)).map(({ atMs }) =>
    atMs
  ).slice(0, STEP_COUNT_MAX);
  const before = Math.max(span.fromMs, line.fromMs - 1);
  return [...new Set([before, ...moments, line.atMs].map((ms) => Math.min(Math.ceil(ms), span.toMs)))];
}

function isPartOf({ outcome }: Line, { member, event }: ClusterEvent): boolean {
  if (outcome.kind === "discard" || outcome.kind === "catchUp") {
    return event.kind === "probe"
      ? [member, event.peer].includes(outcome.member)
      : event.kind === "appended" && member === outcome.member;
  }
  if (outcome.kind === "failedElections" || outcome.kind === "replacedLeaders") return event.kind === "role";
  if (outcome.kind !== "election") {
    return ["operator", "appended", "committed", "overwritten"].includes(event.kind);
  }
  if (event.kind === "voteCast") return event.for === outcome.member;
  return event.kind === "refused" ||
    (member === outcome.member && ["role", "voteCounted"].includes(event.kind));
}
