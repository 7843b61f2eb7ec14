// Lines up text in a terminal, where a Chinese character or an emoji takes two columns, and an accent none.

import stringWidth from "string-width";

export function padded(text: string, width: number): string {
  return text + " ".repeat(Math.max(0, width - stringWidth(text)));
}

/** A line for each row, with two spaces between the columns. */
export function tableLines(rows: readonly (readonly string[])[]): string[] {
  const widths = rows[0]?.map((_, column) => Math.max(...rows.map((row) => stringWidth(row[column]!)))) ?? [];
  return rows.map((row) => row.map((cell, column) => padded(cell, widths[column]!)).join("  ").trimEnd());
}
