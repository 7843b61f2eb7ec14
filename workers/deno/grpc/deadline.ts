// The deadline of a call. Nearly every call has one, and ends long before it. A timer would add a tenth to
// the cost of a small read, so a call gets one only if it is still open at the next sweep.

import { InFlightMap } from "#core/base/in_flight_map.ts";

const SWEEP_MS = 50;
/** For each call that has no timer yet, the function that starts it. */
const unarmed = new InFlightMap<number, () => void>();
let sweep: ReturnType<typeof setTimeout> | null = null;
let count = 0;

/**
 * Calls `onPassed` after `ms`.
 * @returns the function that cancels this.
 */
export function startDeadline(ms: number, onPassed: () => void): () => void {
  const id = ++count, dueAtMs = performance.now() + ms;
  let timer: ReturnType<typeof setTimeout> | null = null;
  const arm = () => void (timer = setTimeout(onPassed, Math.max(0, dueAtMs - performance.now())));
  if (ms <= SWEEP_MS) arm();
  else {
    unarmed.set(id, arm);
    sweep ??= setTimeout(armAll, SWEEP_MS);
  }
  return () => timer === null ? void unarmed.delete(id) : clearTimeout(timer);
}

function armAll(): void {
  sweep = null;
  for (const arm of unarmed.values()) arm();
  unarmed.clear();
}
