// Quantities as people type them: "100k", "100,000", "10万", "1.5 KB", "8Gi", "1h30m". Each parser returns
// null for text that it cannot read, or that can be read in two ways.

type Units = readonly (readonly [spelling: RegExp, factor: number])[];

export const KIB = 2 ** 10;
export const MIB = 2 ** 20;
export const GIB = 2 ** 30;
const TEXT_LENGTH_MAX = 60;

const COUNT_UNITS: Units = [
  [/^$/, 1],
  [/^(k|thousand|千)$/, 1e3],
  [/^[万萬w]$/, 1e4],
  [/^(m|million|百万)$/, 1e6],
  [/^千万$/, 1e7],
  [/^[亿億]$/, 1e8],
];
/** As in etcdctl and Kubernetes, kB and k are 1,000 bytes, and KiB and Ki are 1,024. */
const BYTE_UNITS: Units = [
  [/^(b|bytes?|字节)?$/, 1],
  ...[..."kmgt"].flatMap((
    letter,
    i,
  ): Units => [
    [new RegExp(`^${letter}b?$`), 1e3 ** (i + 1)],
    [new RegExp(`^${letter}ib?$`), KIB ** (i + 1)],
  ]),
];
const MS_UNITS: Units = [
  [/^([uμ]s|usec|微秒)$/, 1e-3],
  [/^(ms|msec|milliseconds?|毫秒)$/, 1],
  [/^(s|secs?|seconds?|秒钟?)$/, 1e3],
  [/^(m|mins?|minutes?|分钟?)$/, 60e3],
  [/^(h|hrs?|hours?|个?小时)$/, 3_600e3],
  [/^(d|days?|天)$/, 86_400e3],
];

/** In lower case, without full-width or invisible characters. Empty if it is too long for a quantity. */
export function plainText(text: string): string {
  if (text.length > TEXT_LENGTH_MAX) return "";
  return text.replace(/\p{Cf}/gu, "").normalize("NFKC").toLowerCase().replaceAll("。", ".").replace(
    /\s+/g,
    " ",
  ).trim();
}

export function parseCount(text: string): number | null {
  const count = scaled(
    plainText(text).replace(/ ?(keys?|objects?|nodes?|clients?|watchers?|个)$/, ""),
    COUNT_UNITS,
  );
  return Number.isInteger(count) ? count : null;
}

/** Per second, unless the text says otherwise, as "600/min" does. */
export function parseRate(text: string): number | null {
  const [amount, per = "s", ...rest] = plainText(text).split(/ ?\/ ?| per /);
  const count = scaled(amount!.replace(/ ?(writes?|[qt]ps|次)$/, ""), COUNT_UNITS);
  const ms = scaled(`1${per}`, MS_UNITS);
  return count === null || ms === null || rest.length > 0 || !/^\p{L}+$/u.test(per)
    ? null
    : count / (ms / 1e3);
}

export function parseBytes(text: string): number | null {
  const plain = plainText(text);
  const bytes = scaled(plain, BYTE_UNITS);
  // A fraction of a byte means that the unit was left out.
  return bytes === null || (/\d$/.test(plain) && !Number.isInteger(bytes)) ? null : Math.round(bytes);
}

/** A duration with its units. */
export function parseDurationMs(text: string): number | null {
  const parts = plainText(text).split(/(?<=\p{L}) ?(?=\d)/u).map((part) => scaled(part, MS_UNITS));
  return parts.includes(null) ? null : (parts as number[]).reduce((sum, ms) => sum + ms);
}

/** A short duration, where a bare number means milliseconds. */
export function parseMs(text: string): number | null {
  return parseDurationMs(plainText(text).replace(/^[\d.]+$/, "$&ms"));
}

export function parsePercent(text: string): number | null {
  return scaled(plainText(text).replace(/\d$/, "$&%"), [[/^%$/, 0.01]]);
}

function scaled(text: string, units: Units): number | null {
  // In much of Europe, "100.000" is a hundred thousand.
  if (/^[1-9]\d{0,2}\.\d{3}$/.test(text)) return null;
  const [, digits, unit] =
    /^((?:[1-9]\d{0,2}(?:[,_' ]\d{3})+|\d+|(?=\.))(?:\.\d+)?(?:e[-+]?\d{1,2})?) ?(\D*)$/.exec(text) ?? [];
  const factor = units.find(([spelling]) => spelling.test(unit ?? ""))?.[1];
  return digits && factor ? rounded(Number(digits.replace(/[,_' ]/g, "")) * factor, 15) : null;
}

/** Estimates are shown with two significant digits. */
export function rounded(value: number, digits = 2): number {
  return Number(value.toPrecision(digits));
}

export function printCount(count: number): string {
  return count.toLocaleString("en", { maximumSignificantDigits: Number.isInteger(count) ? 21 : 3 });
}

/** "1.1 GiB". Values that the user gave take more digits than estimates. */
export function printBytes(bytes: number, digits = 2): string {
  const units = ["B", "KiB", "MiB", "GiB", "TiB", "PiB"];
  let power = 0;
  while (power < units.length - 1 && bytes / KIB ** power > 1_000) power++;
  return `${printCount(rounded(bytes / KIB ** power, digits))} ${units[power]}`;
}

/** Without a unit: "1.5", "33". */
export function printMs(ms: number): string {
  return `${ms < 10 ? rounded(ms) : Math.round(ms)}`;
}

/** As etcd's flags take it: "1h", "90m", "30s". */
export function printGoDuration(seconds: number): string {
  return seconds % 3_600 === 0
    ? `${seconds / 3_600}h`
    : seconds % 60 === 0
    ? `${seconds / 60}m`
    : `${seconds}s`;
}

export type TimeUnit = "s" | "min" | "h" | "days" | "years";

/** The largest unit in which this time reads well, with its length in seconds. */
export function timeUnitOf(seconds: number): readonly [TimeUnit, number] {
  if (seconds >= 730 * 86_400) return ["years", 365 * 86_400];
  if (seconds >= 2 * 86_400) return ["days", 86_400];
  return seconds >= 3_600 ? ["h", 3_600] : seconds >= 60 ? ["min", 60] : ["s", 1];
}
