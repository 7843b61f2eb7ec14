// What a message says on the stage. Heartbeats stay bare, and so does a message whose label would collide.

import type { ClusterEvent } from "#core/cluster/events.ts";
import type { Flight } from "#core/cluster/frame/frame.ts";
import type { Point } from "#web/kit/geometry/angles.ts";
import type { stageEn } from "./en.ts";
import { entriesText } from "./flights_en.ts";

/** Labels closer than this, in pixels, would overlap. */
const APART = { x: 66, y: 22 };

export function labelOf({ kind, reject, summary }: Flight, text: typeof stageEn.stage.labels): string | null {
  if (typeof summary === "string") return null;
  switch (kind) {
    case "vote":
    case "preVote":
    case "snapshot":
    case "readIndex":
    case "timeoutNow":
      return text[kind];
    case "voteReply":
    case "preVoteReply":
      return reject ? text.no : text.yes;
    case "append":
      return summary.entryCount === 0 ? null : text.entries(entriesText(summary), summary.entryCount);
    case "appendReply":
      // A reply without an index only tells an old leader of a newer term.
      return reject || summary.index === 0 ? text.no : text.has(summary.index);
    default:
      return null;
  }
}

/** Whether a step's member has sent this message because of that step. */
export function belongsTo(
  { kind, from, to, sentAtMs }: Flight,
  { member, atMs, event }: ClusterEvent,
): boolean {
  const peer = event.kind === "probe" ? event.peer : event.kind === "voteCast" ? event.for : to;
  return from === member && to === peer && sentAtMs >= Math.floor(atMs) && !kind.startsWith("heartbeat");
}

/** Of the labels that would overlap, keeps that of the newest message, which belongs to the current step. */
export function withoutOverlaps<Label extends Point & { readonly sentAtMs: number }>(
  labels: readonly Label[],
): Label[] {
  const kept: Label[] = [];
  for (const label of labels.toSorted((a, b) => a.sentAtMs - b.sentAtMs).reverse()) {
    if (kept.every(({ x, y }) => Math.abs(x - label.x) > APART.x || Math.abs(y - label.y) > APART.y)) {
      kept.push(label);
    }
  }
  return kept;
}
