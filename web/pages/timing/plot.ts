// The ruler that the results share, and the places of their dots on it. Lengths are in CSS pixels.

import { scaleLinear } from "d3";
import { byTime, figuresOf } from "#core/teaching/timing/failover_figures.ts";
import type { Failover } from "#core/teaching/timing/failover_trials.ts";

/** The ruler ends at most this many times beyond the latest slowest tenth, so one outlier cannot crowd the rest. */
const REACH = 1.5;
const LATER_COLUMN_COUNT = 5;
const MARK_SPACING = 110;
/** The height of a layer of dots that nest, as a share of their width. */
const NESTED_RISE = 0.9;
/** A press takes the nearest dot within this distance. */
const PRESS_DISTANCE_MAX = 22;

export interface Ruler {
  readonly marksMs: readonly number[];
  readonly dotWidth: number;
  /** The start and the middle of the place for crashes beyond the ruler's end. */
  readonly laterFromX: number;
  readonly laterX: number;
  isBeyond(ms: number): boolean;
  /** `laterX` beyond the ruler's end. */
  xOf(ms: number): number;
}

export interface Dot {
  readonly crashIndex: number;
  readonly x: number;
  /** Above the baseline. */
  readonly y: number;
  readonly kind: "oneTerm" | "moreTerms" | "noLeader";
}

/** @param emptyMs the ruler's length if no crash has found a leader. */
export function rulerFor(
  results: readonly (readonly Failover[])[],
  { width, dotWidth, emptyMs }: {
    readonly width: number;
    readonly dotWidth: number;
    readonly emptyMs: number;
  },
): Ruler {
  const timesMs = results.flatMap(timesOf);
  const reachMs = REACH * Math.max(...results.filter((one) => timesOf(one).length > 0).map(tailStartMs));
  // It begins at 0, because a stall is drawn as a length.
  const domain = [0, timesMs.length === 0 ? emptyMs : Math.min(Math.max(...timesMs) + 1, reachMs)];
  const laterWidth = (LATER_COLUMN_COUNT + 1) * dotWidth;
  const endX = Math.max(width - laterWidth - 2 * dotWidth, 2 * dotWidth);
  const markCount = Math.max(3, Math.min(6, Math.floor(endX / MARK_SPACING)));
  const scale = scaleLinear(domain, [dotWidth, endX]).nice(markCount);
  const laterX = width - laterWidth / 2;
  const isBeyond = (ms: number) => ms > scale.domain()[1]!;
  return {
    marksMs: scale.ticks(markCount).filter(Number.isInteger),
    dotWidth,
    laterFromX: width - laterWidth,
    laterX,
    isBeyond,
    xOf: (ms) => isBeyond(ms) ? laterX : scale(ms),
  };
}

/** One dot for each failover, the quickest first. A pile that is too tall is squeezed, so its dots overlap. */
export function dotsOf(failovers: readonly Failover[], ruler: Ruler, height: number): readonly Dot[] {
  const { dotWidth } = ruler;
  const taken = new Set<string>();
  let laterCount = 0;
  const piled = byTime(failovers).map((crashIndex) => {
    const failover = failovers[crashIndex] ?? null;
    const place = failover === null || ruler.isBeyond(failover.ms)
      ? laterPlace(laterCount++, ruler)
      : takeLowestPlace(ruler.xOf(failover.ms), { dotWidth, taken });
    return { crashIndex, kind: kindOf(failover), ...place };
  });
  const topLayer = Math.max(1, ...piled.map(({ layer }) => layer));
  const rise = Math.min(NESTED_RISE * dotWidth, Math.max(0, height - dotWidth - 2) / topLayer);
  return piled.map(({ layer, ...dot }) => ({ ...dot, y: dotWidth / 2 + 1 + layer * rise }));
}

export function dotNear(dots: readonly Dot[], point: Pick<Dot, "x" | "y">): Dot | undefined {
  const distanceOf = ({ x, y }: Dot) => Math.hypot(x - point.x, y - point.y);
  const near = dots.filter((dot) => distanceOf(dot) <= PRESS_DISTANCE_MAX);
  return near.sort((a, b) => distanceOf(a) - distanceOf(b))[0];
}

function timesOf(failovers: readonly Failover[]): number[] {
  return failovers.flatMap((one) => one?.ms ?? []);
}

/** Where the slowest tenth begins, or else the last crash that found a leader. */
function tailStartMs(failovers: readonly Failover[]): number {
  return Math.min(figuresOf(failovers).slowTenthMs, Math.max(...timesOf(failovers)));
}

function laterPlace(count: number, { laterX, dotWidth }: Ruler): { x: number; layer: number } {
  const layer = Math.floor(count / LATER_COLUMN_COUNT);
  const column = count % LATER_COLUMN_COUNT - (LATER_COLUMN_COUNT - 1) / 2;
  return { x: laterX + column * dotWidth, layer };
}

/** The places form a honeycomb. In each layer, a dot may take the one on either side of its time. */
function takeLowestPlace(
  timeX: number,
  { dotWidth, taken }: { readonly dotWidth: number; readonly taken: Set<string> },
): { x: number; layer: number } {
  for (let layer = 0;; layer++) {
    const shift = layer % 2 / 2;
    const exact = timeX / dotWidth - shift;
    const nearest = Math.round(exact);
    const column = [nearest, nearest + Math.sign(exact - nearest)].find((one) =>
      !taken.has(`${layer} ${one}`)
    );
    if (column === undefined) continue;
    taken.add(`${layer} ${column}`);
    return { x: (column + shift) * dotWidth, layer };
  }
}

function kindOf(failover: Failover): Dot["kind"] {
  if (failover === null) return "noLeader";
  return failover.termCount > 1 ? "moreTerms" : "oneTerm";
}
