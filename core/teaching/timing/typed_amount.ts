// Reads a value that was typed into a dial's field, and fits it to the dial.

export interface DialRange {
  readonly min: number;
  readonly max: number;
  /** Values are multiples of this. */
  readonly grain: number;
}

/** Such as "300", "1,200 ms", "1.5s", "1,5 s", "０．５秒" or "10%". */
const AMOUNT = /^(?<number>\d[\d,.]*|\.\d+)(?<unit>ms|毫秒|s|秒|%)?$/;
const THOUSANDS = /^[1-9]\d{0,2}(,\d{3})+(\.\d+)?$/;

/** In milliseconds or percent; null if the text is no amount in this unit. */
export function typedAmount(text: string, unit: "ms" | "%"): number | null {
  const plain = text.normalize("NFKC").toLowerCase().replace(/\s/g, "").replace("。", ".");
  const { number, unit: typedUnit } = AMOUNT.exec(plain)?.groups ?? {};
  if (number === undefined || (typedUnit !== undefined && (typedUnit === "%") !== (unit === "%"))) {
    return null;
  }
  const amount = Number(THOUSANDS.test(number) ? number.replaceAll(",", "") : number.replace(",", "."));
  if (!Number.isFinite(amount)) return null;
  return typedUnit === "s" || typedUnit === "秒" ? Math.round(amount * 1000) : amount;
}

export function nearestIn({ min, max, grain }: DialRange, value: number): number {
  const onGrain = Number((grain * Math.round(value / grain)).toFixed(1));
  return Math.min(Math.max(onGrain, min), max);
}

/** A range with one end moved. An end that passes the other takes the whole range along. */
export function rangeWith(
  [low, high]: readonly [number, number],
  { end, value, limits }: { readonly end: number; readonly value: number; readonly limits: DialRange },
): readonly [number, number] {
  const spread = high - low;
  if (end === 0) return [value, value <= high ? high : nearestIn(limits, value + spread)];
  return [value >= low ? low : nearestIn(limits, value - spread), value];
}
