// The member's log. --logger=capnslog writes text in the format of etcd 3.4 (local time, a letter for the level,
// the package, the message). --logger=zap writes one JSON object for each line. --log-outputs sets the
// outputs.

import { utf8 } from "#core/base/bytes.ts";
import type { LogLevel } from "#core/etcd/flags/flags.ts";
import type { Language } from "#core/base/language.ts";
import { terminalText } from "#core/base/plain_text.ts";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";

/** From the lowest level on. */
const LETTERS: Readonly<Record<LogLevel, string>> = {
  debug: "D",
  info: "I",
  warn: "W",
  error: "E",
  panic: "C",
  fatal: "C",
};
const LEVELS = Object.keys(LETTERS);
/** Longer lines are hard to read. */
const COLUMN_COUNT_MAX = 100;
/** Chinese characters and their punctuation, which take two columns. */
const WIDE = /[\u3000-\u9fff\uff00-\uff60]/;

export type LogFormat = "text" | "json";

/** A line as etcd's zap logger writes it, for programs that read the log: its own text, and its fields. */
export interface StructuredLine {
  readonly msg: string;
  readonly [field: string]: unknown;
}

/** A line that exists in each language. */
export type Phrasing = (language: Language) => string;

/** An output for whole lines. */
export interface LogOutput {
  writeSync(bytes: Uint8Array): number;
  isTerminal?(): boolean;
}

export class Log {
  /** That of a diagnosis on a terminal. Everything else is in English. */
  language: Language = "en";
  readonly #least: number;
  readonly #format: LogFormat;
  readonly #outputs: readonly LogOutput[];

  /** @param level lines below it are not written. */
  constructor(
    level: LogLevel,
    format: LogFormat = "text",
    outputs: readonly LogOutput[] = [Deno.stderr],
  ) {
    this.#least = LEVELS.indexOf(level);
    this.#format = format;
    this.#outputs = outputs;
  }

  isOn(level: LogLevel): boolean {
    return LEVELS.indexOf(level) >= this.#least;
  }

  /**
   * @param part the package, as in etcd: "etcdserver", "rafthttp", "embed".
   * @param structured etcd's own text and fields for this event, for lines of JSON.
   */
  write(level: LogLevel, part: string, line: string | Phrasing, structured?: StructuredLine): void {
    if (!this.isOn(level)) return;
    const at = new Date(), lineIn = typeof line === "string" ? () => line : line;
    if (this.#format === "json") {
      const text = JSON.stringify({
        level,
        ts: at.toISOString(),
        caller: part,
        msg: lineIn("en"),
        ...structured,
      });
      for (const output of this.#outputs) writeTo(output, text);
      return;
    }
    const heading = `${localTimeText(at)} ${LETTERS[level]} | ${part}:`;
    for (const output of this.#outputs) {
      const isForPerson = part === "diagnosis" && output.isTerminal?.();
      const text = lineIn(isForPerson ? this.language : "en");
      if (isForPerson && level !== "info") writeBlock(output, heading, text);
      else writeTo(output, `${heading} ${text}`);
    }
  }

  debug(part: string, line: string): void {
    this.write("debug", part, line);
  }

  info(part: string, line: string, structured?: StructuredLine): void {
    this.write("info", part, line, structured);
  }

  warn(part: string, line: string, structured?: StructuredLine): void {
    this.write("warn", part, line, structured);
  }

  error(part: string, line: string, structured?: StructuredLine): void {
    this.write("error", part, line, structured);
  }
}

/** Such as "2026-01-31 22:24:02.108000". As in etcd 3.4, it names no time zone. (capnslog: PrettyFormatter) */
function localTimeText(at: Date): string {
  const shifted = new Date(at.getTime() - at.getTimezoneOffset() * 60_000);
  return shifted.toISOString().replace("T", " ").replace("Z", "000");
}

/** Opens the log with the outputs from the flags. Files are appended to, and created if they are missing. */
export function openLog(
  level: LogLevel,
  { logger, logFormat, logOutputs }: {
    readonly logger: "zap" | "capnslog";
    readonly logFormat: "json" | "console";
    readonly logOutputs: readonly string[];
  },
): { readonly kind: "log"; readonly log: Log } | Refusal {
  const outputs: LogOutput[] = [];
  for (const name of logOutputs) {
    try {
      outputs.push(standardStream(name) ?? Deno.openSync(name, { append: true, create: true, mode: 0o644 }));
    } catch (error) {
      return refusal(
        `--log-outputs: cannot write to ${name}: ${errorText(error)}`,
        "name stderr, stdout or a file that this user can write",
      );
    }
  }
  const format = logger === "zap" && logFormat === "json" ? "json" : "text";
  const isOnConsole = logOutputs.some((name) => standardStream(name) !== null);
  consoleLog = format === "json" && isOnConsole ? new Log("debug", format, outputs) : null;
  return { kind: "log", log: new Log(level, format, outputs) };
}

/** Deno does not let a member open these paths as files. */
function standardStream(name: string): LogOutput | null {
  const stream = /^(?:(?:\/dev\/)?std(out|err)|\/(?:dev|proc\/self)\/fd\/([12]))$/.exec(name);
  return stream && (stream[1] === "out" || stream[2] === "1" ? Deno.stdout : Deno.stderr);
}

/** Set while a JSON log goes to standard output or standard error. Nothing else may be printed then. */
let consoleLog: Log | null = null;

export function isConsoleJson(): boolean {
  return consoleLog !== null;
}

/** Prints a warning, whatever the log level. */
export function writeLine(line: string): void {
  if (consoleLog === null) writeTo(Deno.stderr, line);
  else consoleLog.write("warn", "etcdmain", line);
}

/**
 * Prints why the process is about to exit.
 * @param cause is never wrapped: it may be one of etcd's sentences, for which scripts wait even on a terminal.
 * @param more.translation of both. On a terminal, it takes the remedy's place.
 */
export function writeFatal(
  cause: string,
  remedy = "",
  { fields = {}, translation = null }: { readonly fields?: object; readonly translation?: string | null } =
    {},
): void {
  const line = remedy === "" ? cause : `${cause}; ${remedy}`;
  if (consoleLog !== null) consoleLog.write("fatal", "etcdmain", line, { msg: line, ...fields });
  else if (!Deno.stderr.isTerminal()) writeTo(Deno.stderr, `error: ${line}`);
  else if (translation !== null) writeBlock(Deno.stderr, `error: ${cause}`, translation);
  else writeBlock(Deno.stderr, `error: ${cause}${remedy && ";"}`, remedy);
}

/** Prints lines for a person at the terminal, set apart from etcd's log. Indented lines hold commands. */
export function writeStory(...lines: readonly string[]): void {
  if (lines.length === 0) return;
  writeTo(Deno.stdout, "");
  for (const line of lines) {
    if (isCommand(line)) writeTo(Deno.stdout, `  ${line}`);
    else writeTo(Deno.stdout, `==> ${line}`, !Deno.noColor);
  }
}

function isCommand(line: string): boolean {
  return line.startsWith("  ");
}

/** For a terminal: indented, with an empty line around each paragraph. A command stays on one row, for pasting. */
function writeBlock(output: LogOutput, heading: string, text: string): void {
  const paragraphs = text.split("\n").flatMap((
    one,
  ) => [...(isCommand(one) ? [one] : terminalRows(one, 2)).map((row) => `  ${row}`), ""]);
  for (const row of ["", heading, ...paragraphs]) writeTo(output, row);
}

/** Breaks a text between words, into rows that fit the terminal after `indentCount` columns. */
export function terminalRows(text: string, indentCount: number): string[] {
  const width = Math.max(40, Math.min(COLUMN_COUNT_MAX, columnCount())) - indentCount - 1;
  if (WIDE.test(text)) return chineseRows(text, width);
  return text.match(new RegExp(`\\S.{0,${width - 1}}(?=\\s|$)|\\S+`, "g")) ?? [];
}

/** Chinese has no spaces between words, so a row may also end after a punctuation mark. */
function chineseRows(text: string, width: number): string[] {
  const widthOf = (row: string) => row.length + [...row].filter((one) => WIDE.test(one)).length;
  const rows = [""];
  for (const piece of text.match(/[^ ，。：；、]*[ ，。：；、]*/g)!) {
    if (rows.at(-1) !== "" && widthOf(rows.at(-1) + piece.trimEnd()) > width) rows.push("");
    rows[rows.length - 1] += piece;
  }
  return rows.map((row) => row.trim()).filter((row) => row !== "");
}

function columnCount(): number {
  try {
    return Deno.consoleSize().columns || 80;
  } catch {
    return 80;
  }
}

function writeTo(output: LogOutput, line: string, isBold = false): void {
  const text = terminalText(line.replaceAll(/[\r\n]+/g, " "));
  const bytes = utf8(isBold ? `\x1b[1m${text}\x1b[0m\n` : `${text}\n`);
  try {
    for (let at = 0; at < bytes.length;) at += output.writeSync(bytes.subarray(at));
  } catch {
    // The line is lost when the disk is full, the terminal is closed or a pipe is not read. The member
    // continues.
  }
}
