// The stretch of time that the time bar shows: the present at a fixed place, or a fixed window while the
// reader looks at the past.

/** Virtual milliseconds at x = 0 and pixels per millisecond. */
export interface TimeWindow {
  readonly fromMs: number;
  readonly perMs: number;
}

export interface WindowRequest {
  /** Pixels, and the share of them that lies left of the present. */
  readonly width: number;
  readonly nowX: number;
  /** Milliseconds between the left edge and the present. */
  readonly spanMs: number;
  readonly nowMs: number;
  /** The selected moment; null for the present. */
  readonly atMs: number | null;
}

/**
 * Keeps the selected moment visible: the window moves back only when the moment would leave it on the left.
 */
export function timeWindow({ nowX, spanMs, nowMs, atMs }: WindowRequest): TimeWindow {
  const perMs = nowX / spanMs;
  const fromMs = nowMs - spanMs;
  if (atMs === null || atMs >= fromMs + spanMs * 0.02) return { fromMs, perMs };
  return { fromMs: atMs - spanMs * 0.3, perMs };
}

export function xOf({ fromMs, perMs }: TimeWindow, ms: number): number {
  return (ms - fromMs) * perMs;
}

export function msAt({ fromMs, perMs }: TimeWindow, x: number): number {
  return fromMs + x / perMs;
}
