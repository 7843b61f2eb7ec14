// The geometry of the timeline: one segment for each chapter. Segments grow with their steps, not with their
// time, and the steps of a segment are evenly spaced.

import { countUntil, isSilence, type Steps } from "./silences.ts";

export interface Segment {
  readonly x: number;
  readonly width: number;
  /** Its start, its steps and its end. */
  readonly timesMs: readonly number[];
  readonly endsInSilence: boolean;
}

/** In pixels, where there is room. */
const GAP = 12;
const WIDTH_MIN = 22;

/** @param startsMs of the chapters; at least one. */
export function segmentsOf(startsMs: readonly number[], steps: Steps, width: number): readonly Segment[] {
  const { stepsMs, endMs, calmScale } = steps, count = startsMs.length;
  const times = startsMs.map((fromMs, at) => {
    const toMs = Math.max(startsMs[at + 1] ?? endMs, fromMs);
    const inner = stepsMs.slice(countUntil(stepsMs, fromMs), countUntil(stepsMs, toMs));
    return [fromMs, ...inner.filter((ms) => ms < toMs), toMs];
  });
  const gap = Math.min(GAP, width / count / 4), widthMin = Math.min(WIDTH_MIN, width / count / 2);
  // A start has ten times the steps of a write. With the square root, both can be seen.
  const weights = times.map(({ length }) => Math.sqrt(length - 1));
  const perWeight = (width - (count - 1) * gap - count * widthMin) / weights.reduce((a, b) => a + b);
  let x = 0;
  return times.map((timesMs, at) => {
    const endsInSilence = at < count - 1 && isSilence(timesMs.at(-1)! - timesMs.at(-2)!, calmScale);
    const segment = { x, width: widthMin + weights[at]! * perWeight, timesMs, endsInSilence };
    x += segment.width + gap;
    return segment;
  });
}

/** The place of a moment in a segment, or the nearer end if the moment is outside it. */
export function xIn({ x, width, timesMs }: Segment, ms: number): number {
  const next = countUntil(timesMs, ms);
  if (next === 0 || ms === timesMs[0]) return x;
  if (next === timesMs.length) return x + width;
  const [fromMs, toMs] = [timesMs[next - 1]!, timesMs[next]!];
  return x + width * (next - 1 + (ms - fromMs) / (toMs - fromMs)) / (timesMs.length - 1);
}

/** The index of the segment at a place. A gap belongs to the segment before it. */
export function segmentAt(segments: readonly Segment[], x: number): number {
  return Math.max(segments.findLastIndex((segment) => segment.x <= x), 0);
}

export function msAt(segments: readonly Segment[], placeX: number): number {
  const { x, width, timesMs } = segments[segmentAt(segments, placeX)]!;
  const place = Math.min(Math.max((placeX - x) / width, 0), 1) * (timesMs.length - 1);
  const fromMs = timesMs[Math.floor(place)]!, toMs = timesMs[Math.ceil(place)]!;
  return fromMs + (toMs - fromMs) * (place % 1);
}
