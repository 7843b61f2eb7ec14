// Lays out the sheet for a terminal.

import { noticesFor } from "#core/teaching/sizing/answers/notices.ts";
import { sheetOf } from "#core/teaching/sizing/answers/sheet.ts";
import type { SheetText } from "#core/teaching/sizing/answers/sheet_en.ts";
import { sheetAsText, type TextRow } from "#core/teaching/sizing/answers/sheet_text.ts";
import { refusalOf } from "#core/teaching/sizing/answers/shortfall.ts";
import type { SizingResult } from "#core/teaching/sizing/model/result.ts";
import { tableLines, widthOf } from "../cli/columns.ts";
import type { Paint } from "../cli/paint.ts";
import { descriptionReport, wrapped } from "./report.ts";

/** Many shells have a prompt of two lines. */
const PROMPT_ROWS = 2;

interface Style {
  readonly text: SheetText;
  readonly paint: Paint;
  readonly columns: number;
  readonly rows: number;
  readonly hasDetails: boolean;
}

export function resultReport(
  result: SizingResult,
  { text, paint, columns, rows, hasDetails }: Style,
): string {
  const paragraph = (words: string) => wrapped(words, columns);
  const heading = (words: string) => paint.strong(paragraph(words));
  if (result.kind === "impossible") {
    const refusal = refusalOf(result, text);
    const notices = noticesFor(result.asked, text.answers);
    return [heading(refusal.title), ...[refusal.text, ...notices].map(paragraph)].join("\n");
  }
  const sheet = sheetOf(result, text);
  // Two flags share a line, so that the sheet fits a terminal of 40 rows.
  const code = (lines: string) => lines.replace(/^(--.*)\n(--.*)$/gm, "$1 $2").replace(/^/gm, "  ");
  const report = [
    sheetAsText(sheet, text, {
      paragraph,
      heading,
      code,
      table: (cells) => tableText(cells, { paint, columns }),
    }),
    hasDetails
      ? descriptionReport(result.description, text.answers, paint)
      : paint.faint(paragraph(text.answers.moreDetails)),
  ].join(hasDetails ? "\n\n" : "\n");
  const rowCounts = report.split("\n").map((line) => Math.ceil(widthOf(line) / columns) || 1);
  if (rowCounts.reduce((sum, count) => sum + count) + PROMPT_ROWS <= rows) return report;
  // The answer has scrolled off the terminal, so it is repeated with the notices on how the placement was read.
  const notices = noticesFor(result.asked, text.answers, "survive");
  const lines = [sheet.lead, ...sheet.missed ? [sheet.missed] : [], ...notices].map(paragraph);
  return [report, "", heading(sheet.headline), ...lines].join("\n");
}

/** "all writes stop" spans the columns, so it must not widen the first of them. */
function tableText(rows: readonly TextRow[], { paint, columns }: Pick<Style, "paint" | "columns">): string {
  const columnCount = rows[0]!.cells.length;
  const stops = ({ cells }: TextRow) => cells.length < columnCount;
  const figures = tableLines(
    rows.map((row) => stops(row) ? new Array<string>(columnCount - 1).fill("") : row.cells.slice(1)),
  );
  const plain = tableLines(rows.map((row, at) => [row.cells[0]!, stops(row) ? row.cells[1]! : figures[at]!]));
  const wide = tableLines(rows.map(({ effect }, at) => [plain[at]!, effect ?? ""]));
  // In a narrow terminal, each effect goes beneath its row.
  const narrow = rows.map(({ effect }, at) => at > 0 && effect ? `${plain[at]}\n  → ${effect}` : plain[at]!);
  const lines = wide.every((line) => widthOf(line) <= columns) ? wide : narrow;
  return lines.map((line, at) => at === 0 ? paint.faint(line) : stops(rows[at]!) ? paint.strong(line) : line)
    .join("\n");
}
