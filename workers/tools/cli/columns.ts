// Lines up text in a terminal, where a Chinese character or an emoji takes two columns, and an accent none.

import stringWidth from "string-width";

/** Printable ASCII, dashes and a few signs. The library takes 30 ms for its first text beyond ASCII. */
const NARROW_TEXT = /^[\x20-\x7e\u2013\u2014\u2018-\u201d\u2026\u00b7\u00d7\u00b5]*$/;

export function padded(text: string, width: number): string {
  return text + " ".repeat(Math.max(0, width - widthOf(text)));
}

/** A line for each row, with two spaces between the columns. */
export function tableLines(rows: readonly (readonly string[])[]): string[] {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => widthOf(row[column]!)))) ?? [];
  return rows.map((row) => row.map((cell, column) => padded(cell, widths[column]!)).join("  ").trimEnd());
}

export function widthOf(text: string): number {
  return NARROW_TEXT.test(text) ? text.length : stringWidth(text);
}
