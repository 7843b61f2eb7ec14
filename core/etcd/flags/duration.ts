// Durations in Go's format: 1h30m, 500ms.

const UNIT_MS: Readonly<Record<string, number>> = {
  h: 3_600_000,
  m: 60_000,
  s: 1000,
  ms: 1,
  us: 0.001,
  "\u00b5s": 0.001,
  "\u03bcs": 0.001,
  ns: 0.000_001,
};

const PART = "(\\d+\\.?\\d*|\\.\\d+)(h|ms|m|s|us|\u00b5s|\u03bcs|ns)";
const WHOLE = new RegExp(`^[+-]?(?:${PART})+$`);
const PARTS = new RegExp(PART, "g");

/** The duration in whole milliseconds; null if it is invalid or negative. (time.ParseDuration) */
export function durationMs(text: string): number | null {
  if (/^[+-]?0$/.test(text)) return 0;
  if (!WHOLE.test(text)) return null;
  let sumMs = 0;
  for (const [, digits, unit] of text.matchAll(PARTS)) sumMs += Number(digits) * UNIT_MS[unit!]!;
  return text.startsWith("-") && sumMs > 0 ? null : Math.floor(sumMs);
}

/** In etcd's configuration file, a bare number means nanoseconds. */
export function durationOfNumber(text: string): string {
  return /^\d+$/.test(text) ? `${text}ns` : text;
}
