// The sheet as plain text, for a terminal and for the clipboard.

import type { SheetService } from "../model/sheet_rows.ts";
import type { Section } from "./answer.ts";
import type { Sheet } from "./sheet.ts";
import type { SheetText } from "./sheet_en.ts";
import { serviceText } from "./survival.ts";

export interface TextLayout {
  paragraph(text: string): string;
  heading(text: string): string;
  code(text: string): string;
  /** The first row is the head. */
  table(rows: readonly TextRow[]): string;
}

export interface TextRow {
  /** A row where writes stop has only two. */
  readonly cells: readonly string[];
  /** What it means for the application; null if that is unknown. */
  readonly effect: string | null;
}

export function sheetAsText(sheet: Sheet, text: SheetText, layout: TextLayout): string {
  const { paragraph, heading, code, table } = layout;
  const { headline, lead, missed, notices, whyNot, machines } = sheet;
  const section = (
    part: Section,
  ) => [heading(part.title), part.text && paragraph(part.text), code(part.code)];
  const head = {
    cells: [text.answers.tolerance.loss, ...columnHeads(sheet, text), text.sheet.pause],
    effect: sheet.application,
  };
  const rows = sheet.rows.map(({ label, clients, pause, effect }) => ({
    cells: clients
      ? [label, ...clients.map((service) => cellText(service, text)), pause]
      : [label, text.sheet.allStop],
    effect: sheet.application && effect,
  }));
  const opening = [lead, missed, ...notices, whyNot && text.answers.sentences([whyNot.title, whyNot.text])];
  const blocks = [
    [heading(headline), ...opening.map((line) => line && paragraph(line))],
    [sheet.siteCount > 1 && paragraph(text.sheet.caption), table([head, ...rows])],
    section({ ...sheet.flags, text: text.answers.sentences([sheet.flags.text, machines ?? false]) }),
    section(sheet.endpoints),
    section(sheet.risk),
    [...section(sheet.proof), paragraph(sheet.assumptions)],
  ];
  return blocks.map((lines) => lines.filter(Boolean).join("\n")).join("\n\n");
}

export function columnHeads({ columns, siteCount }: Sheet, { sheet }: SheetText): string[] {
  return columns.map((name) => sheet.writeFrom(siteCount > 1 ? name : null));
}

/** The caption, or a single column's head, has the unit. */
export function cellText(service: SheetService, { answers, sheet }: SheetText): string {
  return service === "rerouted" ? sheet.rerouted : serviceText(service, answers).replace(" ms", "");
}
