// Estimates the width of a text in a drawing, and cuts it to fit. A unit is the width of a Latin letter.

/** A label cut to what a cell can hold, with an ellipsis when something is missing. */
export function fitLabel(label: string, unitsMax: number): string {
  const chars = [...label];
  let units = 0;
  let fitting = 0;
  for (const char of chars) {
    if (units + unitsOf(char) > unitsMax) break;
    units += unitsOf(char);
    fitting += 1;
  }
  return fitting === chars.length ? label : chars.slice(0, Math.max(fitting - 1, 1)).join("") + "…";
}

/** Like `fitLabel`, but keeps the last character, which tells the members' names apart: "−in…6". */
export function fitName(label: string, unitsMax: number): string {
  if (fitLabel(label, unitsMax) === label) return label;
  return fitLabel(label, unitsMax - 1) + [...label].at(-1)!;
}

/** Like `fitLabel`, but keeps the end, which distinguishes keys with a common prefix: "…/web-1". */
export function fitEnd(label: string, unitsMax: number): string {
  const reversed = (text: string) => [...text].reverse().join("");
  return reversed(fitLabel(reversed(label.slice(-2 * unitsMax - 2)), unitsMax));
}

/**
 * Fits a text on one line, or on two that break after a comma, colon or middle dot. The second may be
 * truncated.
 */
export function fitLines(text: string, unitsMax: number): readonly string[] {
  const whole = fitLabel(text, unitsMax);
  const first = /^.*(?:[,:·] |[，：])/u.exec(whole)?.[0];
  return whole === text || first === undefined
    ? [whole]
    : [first, fitLabel(text.slice(first.length), unitsMax)];
}

/** Upper limit for the width of a word along an axis, in pixels. */
export function axisWordWidth(word: string): number {
  return unitCount(word) * 6.2;
}

/** Approximate width of a word at this font size, in pixels. */
export function wordWidth(word: string, fontSize: number): number {
  return unitCount(word) * fontSize * 0.52;
}

export function unitCount(text: string): number {
  return [...text].reduce((units, char) => units + unitsOf(char), 0);
}

/** Wide characters count twice. */
function unitsOf(char: string): number {
  return char.codePointAt(0)! > 0x2e7f ? 2 : 1;
}
