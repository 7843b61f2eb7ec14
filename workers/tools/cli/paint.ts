// Colours for a terminal; a file and NO_COLOR get plain text.

import { styleText } from "node:util";

export interface Paint {
  strong(text: string): string;
  faint(text: string): string;
  wrong(text: string): string;
}

export function paintFor(isTerminal: boolean): Paint {
  const paint = (format: Parameters<typeof styleText>[0]) => (text: string) =>
    isTerminal ? styleText(format, text, { validateStream: false }) : text;
  return { strong: paint("bold"), faint: paint("dim"), wrong: paint(["bold", "red"]) };
}
