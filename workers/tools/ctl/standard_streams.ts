// The input and output of `ctl`. Pipes and files get a value's exact bytes; a terminal gets only text.

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { terminalText } from "#core/base/plain_text.ts";
import { errorText } from "#core/base/refusal.ts";
import { CtlFailure, EXIT } from "#core/etcd/ctl/step.ts";
import { bytesOfWord, wordOfBytes } from "#core/etcd/ctl/words.ts";
import { MIB, readLimited } from "../../deno/read_limited.ts";

/** Far more than the 1.5 MiB that a member takes by default. */
const INPUT_BYTES_MAX = 16 * MIB;
/** As a shell reports SIGINT and SIGPIPE. */
const EXIT_INTERRUPTED = 130, EXIT_BROKEN_PIPE = 141;
const KEY = { interrupt: 3, end: 4, backspace: 8, newline: 10, enter: 13, delete: 127 };

export function printLine(to: "out" | "error", text: string): void {
  const stream = to === "out" ? Deno.stdout : Deno.stderr;
  const bytes = to === "out" && !stream.isTerminal()
    ? bytesOfWord(`${text}\n`)
    : utf8(`${terminalText(text)}\n`);
  try {
    for (let at = 0; at < bytes.length;) at += stream.writeSync(bytes.subarray(at));
  } catch (error) {
    if (error instanceof Deno.errors.BrokenPipe) Deno.exit(EXIT_BROKEN_PIPE);
    throw new CtlFailure(`cannot write the output: ${errorText(error)}`, EXIT.error);
  }
}

export function readInput(): Uint8Array {
  if (Deno.stdin.isTerminal()) printLine("error", "Type the value, and end it with Ctrl-D.");
  try {
    return readLimited("-", { what: "a value", bytesMax: INPUT_BYTES_MAX }, Deno.stdin);
  } catch (error) {
    throw new CtlFailure(`standard input: ${errorText(error)}`, EXIT.invalidInput);
  }
}

/** @throws CtlFailure at the end of the input, so that a transaction that was cut short is not sent. */
export function readLine(): string {
  const bytes: number[] = [];
  for (let byte = readByte(); byte !== KEY.newline; byte = readByte()) {
    if (byte === null) {
      printLine("error", "A transaction has three parts, and each ends with an empty line.");
      throw new CtlFailure("EOF", EXIT.invalidInput);
    }
    bytes.push(byte);
  }
  return wordOfBytes(Uint8Array.from(bytes));
}

/** A terminal does not show what is typed. */
export function readPassword(): string {
  const isTerminal = Deno.stdin.isTerminal(), bytes: number[] = [];
  const ends = isTerminal ? [KEY.newline, KEY.enter, KEY.interrupt, KEY.end] : [KEY.newline];
  if (isTerminal) Deno.stdin.setRaw(true);
  Deno.stderr.writeSync(utf8("Password: "));
  let byte = readByte();
  for (; byte !== null && !ends.includes(byte); byte = readByte()) {
    if (byte === KEY.backspace || byte === KEY.delete) {
      bytes.length = Math.max(0, bytes.findLastIndex(startsCharacter));
    } else if (byte !== KEY.enter) bytes.push(byte);
  }
  if (isTerminal) Deno.stdin.setRaw(false);
  printLine("error", "");
  if (byte === KEY.interrupt) Deno.exit(EXIT_INTERRUPTED);
  return fromUtf8(Uint8Array.from(bytes));
}

function startsCharacter(byte: number): boolean {
  return (byte & 0xc0) !== 0x80;
}

let readCount = 0;

/** Unbuffered, because a value may follow a password. */
function readByte(): number | null {
  if (++readCount > INPUT_BYTES_MAX) {
    throw new CtlFailure(`standard input has more than ${INPUT_BYTES_MAX / MIB} MiB`, EXIT.invalidInput);
  }
  const buffer = new Uint8Array(1);
  return Deno.stdin.readSync(buffer) === null ? null : buffer[0]!;
}
