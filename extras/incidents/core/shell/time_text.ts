// Times as `date` and `journalctl` read and print them. The machines' clocks show UTC.

const DAY_SECONDS = 86_400;
const UNITS: Readonly<Record<string, number>> = {
  s: 1,
  m: 60,
  h: 3_600,
  d: DAY_SECONDS,
  w: 7 * DAY_SECONDS,
  y: 365 * DAY_SECONDS,
};
const MONTHS = "JanFebMarAprMayJunJulAugSepOctNovDec";
const SECONDS_MAX = 1e11;

/**
 * "10 min ago", "-5m", "14:30", "@1700000000", a date, or openssl's.
 * @returns seconds since 1970; null for another text.
 */
export function readTime(text: string, now: number): number | null {
  const midnight = now - now % DAY_SECONDS;
  const named = new Map([
    ["now", now],
    ["today", midnight],
    ["yesterday", midnight - DAY_SECONDS],
    ["tomorrow", midnight + DAY_SECONDS],
  ]);
  const [, sign, count, unit = "", ago] = /^([-+]?)(\d{1,4}) *(mo|[smhdwy])[a-z]*( ago)?$/.exec(text) ?? [];
  if (count !== undefined) {
    return now + (sign === "-" || ago ? -1 : 1) * Number(count) * (UNITS[unit] ?? 30 * DAY_SECONDS);
  }
  if (/^@\d+$/.test(text)) return Math.min(SECONDS_MAX, Number(text.slice(1)));
  const plain = text.replace(
    /^(\w{3}) +(\d\d?) (\S+) (\d{4}) GMT$/,
    (_, month, day, time, year) => `${year}-${MONTHS.indexOf(month) / 3 + 1}-${day} ${time}`,
  );
  const [whole, year, month, day, ...time] =
    /^(?:(\d{4})-(\d\d?)-(\d\d?)[ T]?)?(?:(\d\d?):(\d\d)(?::(\d\d))?Z?)?$/.exec(plain) ?? [];
  if (!whole) return named.get(text) ?? null;
  const start = year === undefined
    ? midnight
    : Date.UTC(Number(year), Number(month) - 1, Number(day)) / 1_000;
  return start + time.reduce((sum, part) => 60 * sum + Number(part ?? 0), 0);
}

/** As strftime. */
export function timeText(format: string, seconds: number): string {
  const [Y, m, d, H, M, S] = new Date(1_000 * seconds).toJSON().split(/\D/);
  const [a, , b] = new Date(1_000 * seconds).toUTCString().split(/,? /);
  const parts: Record<string, unknown> = {
    Y,
    m,
    d,
    H,
    M,
    S,
    a,
    b,
    y: Y!.slice(2),
    e: `${Number(d)}`.padStart(2),
    s: seconds,
    "%": "%",
    F: `${Y}-${m}-${d}`,
    T: `${H}:${M}:${S}`,
    R: `${H}:${M}`,
    Z: "UTC",
    z: "+0000",
    N: "000000000",
  };
  return format.replace(/%([\w%])/g, (all, name) => `${parts[name] ?? all}`);
}
