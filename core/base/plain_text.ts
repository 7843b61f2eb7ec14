// Keeps users' text from acting in a terminal or a spreadsheet. shell_word.ts does so for shells.

/** Control characters, other than a tab and the two usual line endings. */
const CONTROL = /\r(?!\n)|[^\P{Cc}\t\r\n]/gu;

/** Spells out what could move a cursor, hide text or set the clipboard. JSON stays valid. */
export function terminalText(text: string): string {
  return text.replace(CONTROL, spelt);
}

/** Spells out line breaks, so that the rest of a name cannot pass for a line of ours. */
export function singleLine(text: string): string {
  return text.replace(/[\r\n\u2028\u2029]/g, (one) => one === "\n" ? "\\n" : spelt(one));
}

function spelt(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/** One field of a CSV file (RFC 4180). A spreadsheet does not evaluate it as a formula. */
export function csvField(value: string | number | boolean | null): string {
  const text = String(value ?? "");
  const plain = typeof value === "string" && /^[=+\-@\t\r]/.test(text) ? `'${text}` : text;
  return /[",\r\n]/.test(plain) ? `"${plain.replaceAll('"', '""')}"` : plain;
}
