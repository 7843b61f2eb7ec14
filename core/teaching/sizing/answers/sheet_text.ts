// The sheet as plain text, for a terminal and for the clipboard.

import type { Service } from "../model/client_view.ts";
import type { Section, Sheet } from "./sheet.ts";
import type { SheetText } from "./sheet_en.ts";
import { serviceText } from "./survival.ts";

export interface TextLayout {
  paragraph(text: string): string;
  heading(text: string): string;
  code(text: string): string;
  /** The first row is the head. A row where writes stop has only two cells. */
  table(rows: readonly (readonly string[])[]): string;
}

export function sheetAsText(sheet: Sheet, text: SheetText, layout: TextLayout): string {
  const { paragraph, heading, code, table } = layout;
  const { headline, lead, missed, notices, whyNot, machines } = sheet;
  const section = (
    part: Section,
  ) => [heading(part.title), part.text && paragraph(part.text), code(part.code)];
  const rows = sheet.rows.map(({ label, clients, pause }) =>
    clients
      ? [label, ...clients.map((service) => cellText(service, text)), pause]
      : [label, text.sheet.allStop]
  );
  const opening = [lead, missed, ...notices, whyNot && text.answers.sentences([whyNot.title, whyNot.text])];
  const blocks = [
    [heading(headline), ...opening.map((line) => line && paragraph(line))],
    [table([[text.answers.tolerance.loss, ...columnHeads(sheet, text), text.sheet.pause], ...rows])],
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

/** The column's head has the unit. */
export function cellText(service: Service, { answers }: SheetText): string {
  return serviceText(service, answers).replace(" ms", "");
}
