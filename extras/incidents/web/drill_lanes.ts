// Lays out a drill's timeline: a shared time axis and lanes of per-second values. Lengths are in CSS pixels.

import { scaleLinear } from "d3";
import type { ClusterHealth } from "../core/cluster_view.ts";
import { round } from "#web/kit/geometry/angles.ts";

const SECOND_MS = 1_000;
/** Between two labels of the axis. */
const LABEL_WIDTH = 76;
const TICK_SECONDS = [5, 10, 15, 30, 60, 120, 300, 600, 900, 1_800, 3_600, 7_200, 14_400];
/** The minimum width of a step in a lane. */
const STEP_WIDTH = 2;
/** The minimum distance between two command markers. */
export const NUMBER_WIDTH = 23;

export interface DrillAxis {
  readonly fromMs: number;
  readonly toMs: number;
  /** Where the lanes begin and end. */
  readonly left: number;
  readonly right: number;
}

export function placeOn({ fromMs, toMs, left, right }: DrillAxis, ms: number): number {
  return round(scaleLinear([fromMs, toMs], [left, right]).clamp(true)(ms));
}

export interface AxisTick {
  readonly x: number;
  /** "09:14", or "09:14:30" where the labels are closer than a minute. */
  readonly label: string;
}

/** @param clockMs the time of the day at 0 ms. */
export function axisTicks(axis: DrillAxis, clockMs: number): readonly AxisTick[] {
  const { fromMs, toMs, left, right } = axis;
  const count = Math.max(1, (right - left) / LABEL_WIDTH);
  const seconds = (toMs - fromMs) / SECOND_MS;
  const everyMs = SECOND_MS * (TICK_SECONDS.find((step) => seconds / step <= count) ?? TICK_SECONDS.at(-1)!);
  const ticks: AxisTick[] = [];
  for (let at = Math.ceil((clockMs + fromMs) / everyMs) * everyMs; at <= clockMs + toMs; at += everyMs) {
    const label = timeOfDay(at).slice(0, everyMs < 60 * SECOND_MS ? 8 : 5);
    ticks.push({ x: placeOn(axis, at - clockMs), label });
  }
  return ticks;
}

/**
 * "09:14:06"
 * @param ms since midnight.
 */
export function timeOfDay(ms: number): string {
  const seconds = Math.floor(ms / SECOND_MS);
  return [Math.floor(seconds / 3_600) % 24, Math.floor(seconds / 60) % 60, seconds % 60]
    .map((part) => String(part).padStart(2, "0")).join(":");
}

/** A time in which the cluster stayed the same. */
export interface HealthSpan {
  readonly from: number;
  readonly to: number;
  /** A leader with a majority behind it. */
  readonly hasMajority: boolean;
  readonly term: number;
}

export function healthSpans(axis: DrillAxis, health: readonly ClusterHealth[]): readonly HealthSpan[] {
  const spans: { from: number; to: number; hasMajority: boolean; term: number }[] = [];
  for (const [second, { hasLeader, running, voters, term }] of health.entries()) {
    const hasMajority = hasLeader && 2 * running > voters;
    const to = placeOn(axis, axis.fromMs + (second + 1) * SECOND_MS);
    const last = spans.at(-1);
    if (last !== undefined && last.hasMajority === hasMajority && (last.term === term || !hasMajority)) {
      last.to = to;
    } else spans.push({ from: last?.to ?? axis.left, to, hasMajority, term });
  }
  return spans;
}

export interface Level {
  readonly from: number;
  readonly to: number;
  /** Requests per second. */
  readonly rate: number;
}

/** The rates of a lane. Where a second is too narrow, several are one step with their average. */
export function levelsOf(axis: DrillAxis, counts: readonly number[]): readonly Level[] {
  const secondWidth = (axis.right - axis.left) * SECOND_MS / (axis.toMs - axis.fromMs);
  const size = Math.max(1, Math.ceil(STEP_WIDTH / secondWidth));
  const levels: Level[] = [];
  for (let at = 0; at < counts.length; at += size) {
    const part = counts.slice(at, at + size);
    const rate = part.reduce((sum, count) => sum + count, 0) / part.length;
    const from = placeOn(axis, axis.fromMs + at * SECOND_MS);
    const to = placeOn(axis, axis.fromMs + (at + part.length) * SECOND_MS);
    const last = levels.at(-1);
    if (last?.rate === rate) levels[levels.length - 1] = { ...last, to };
    else levels.push({ from, to, rate });
  }
  return levels;
}

/**
 * The outlines of all stretches above zero.
 * @param height of the highest rate; negative for a lane that hangs down.
 */
export function levelPath(levels: readonly Level[], base: number, height: number, rateMax: number): string {
  let path = "";
  let isOpen = false;
  for (const { from, to, rate } of levels) {
    if (rate > 0) {
      const y = round(base - height * Math.min(1, rate / Math.max(rateMax, 1e-9)));
      path += `${isOpen ? "" : `M${from} ${base}`}V${y}H${to}`;
    } else if (isOpen) path += `V${base}Z`;
    isOpen = rate > 0;
  }
  return isOpen ? `${path}V${base}Z` : path;
}

/** Positions the command markers at their times, spreading out those that would overlap. */
export function numberPlaces(moments: readonly number[], left: number, right: number): readonly number[] {
  const places: number[] = [];
  for (const x of moments) places.push(Math.max(x, left, (places.at(-1) ?? -Infinity) + NUMBER_WIDTH));
  for (let at = places.length - 1, limit = right; at >= 0; at--, limit = places[at + 1]! - NUMBER_WIDTH) {
    places[at] = round(Math.min(places[at]!, limit));
  }
  return places;
}
