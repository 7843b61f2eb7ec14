// The speeds of the clock that the controls offer.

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
