// The time bar: events as small marks above a ribbon of the leaders. The newest moment is fixed at the
// playhead, and the past moves to the left.

import type { Term } from "#core/base/ids.ts";

export type TrackMark =
  | "preVote"
  | "candidate"
  | "voteYes"
  | "leader"
  | "leaderLost"
  | "commit"
  | "request"
  | "crash"
  | "cut"
  | "back"
  | "silent"
  | "added"
  | "removed"
  | "snapshot";

export interface TrackEvent {
  readonly number: number;
  readonly atMs: number;
  readonly mark: TrackMark;
}

/** A span in which one member led with a quorum behind it; `toMs` is null while it lasts. */
export interface LeaderSpan {
  readonly fromMs: number;
  readonly toMs: number | null;
  readonly term: Term;
}

/** The priority of marks: where two would touch, the one with the greater weight is drawn. */
const WEIGHT: Readonly<Record<TrackMark, number>> = {
  leader: 9,
  crash: 8,
  silent: 8,
  added: 8,
  removed: 8,
  cut: 8,
  back: 7,
  leaderLost: 6,
  snapshot: 5,
  candidate: 4,
  request: 3,
  preVote: 2,
  voteYes: 2,
  commit: 1,
};

/**
 * Leaves out marks that would touch one with a greater weight. The order is kept.
 * @param gapMs the least distance between two marks.
 */
export function thinTrack(events: readonly TrackEvent[], gapMs: number): TrackEvent[] {
  const kept: TrackEvent[] = [];
  for (const event of events) {
    // Commits are ticks below the marks' row: they are thinned only among themselves.
    const row = event.mark === "commit";
    let rival = kept.length - 1;
    while (rival >= 0 && (kept[rival]!.mark === "commit") !== row) rival--;
    const last = kept[rival];
    if (last === undefined || event.atMs - last.atMs >= gapMs) kept.push(event);
    else if (WEIGHT[event.mark] > WEIGHT[last.mark]) {
      kept.splice(rival, 1);
      kept.push(event);
    }
  }
  return kept;
}

/** The speed slider: its travel from 0 to 1000 is logarithmic between 1/1000 and 1. */
const [TRAVEL_MAX, SPEED_DECADES] = [1000, 3];

export function speedToTravel(scale: number): number {
  const travel = TRAVEL_MAX * (1 + Math.log10(scale) / SPEED_DECADES);
  return Math.round(Math.min(Math.max(travel, 0), TRAVEL_MAX));
}

/** Converts a slider's place to a speed, rounded to simple fractions: 1/80, 1/50, 1/2. */
export function travelToSpeed(travel: number): number {
  return simpleSpeed(10 ** (SPEED_DECADES * (travel / TRAVEL_MAX - 1)));
}

/** The speeds that the keys `[` and `]` step through, slowest first. */
export const SPEED_STOPS = [1 / 1000, 1 / 400, 1 / 160, 1 / 80, 1 / 40, 1 / 20, 1 / 10, 1 / 4, 1] as const;

export function nextSpeed(scale: number, direction: 1 | -1): number {
  const near = 1e-6;
  return direction === 1
    ? SPEED_STOPS.find((stop) => stop > scale + near) ?? SPEED_STOPS[SPEED_STOPS.length - 1]!
    : SPEED_STOPS.findLast((stop) => stop < scale - near) ?? SPEED_STOPS[0];
}

function simpleSpeed(scale: number): number {
  const divisor = 1 / scale;
  const step = divisor > 200 ? 50 : divisor > 100 ? 20 : divisor > 20 ? 10 : divisor > 10 ? 5 : 1;
  return 1 / Math.max(1, Math.round(divisor / step) * step);
}
