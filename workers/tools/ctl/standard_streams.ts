// The input and output of `ctl`. Pipes and files get a value's exact bytes; a terminal gets only text.

import { concatBytes, fromUtf8, utf8 } from "#core/base/bytes.ts";
import { terminalText } from "#core/base/plain_text.ts";
import { errorText } from "#core/base/refusal.ts";
import { bytesOfOutput, CtlFailure, EXIT, type Output, wordOfOutput } from "#core/etcd/ctl/step.ts";
import { wordOfBytes } from "#core/etcd/ctl/words.ts";
import { MIB, readLimited } from "../../deno/process/read_limited.ts";

/** Far more than the 1.5 MiB that a member takes by default. */
const INPUT_BYTES_MAX = 16 * MIB;
/** bcrypt uses only the first 72. */
const PASSWORD_BYTES_MAX = 65_536;
const READ_BYTES = 65_536;
/** As a shell reports SIGINT and SIGPIPE. */
const EXIT_INTERRUPTED = 130, EXIT_BROKEN_PIPE = 141;
const KEY = { interrupt: 3, end: 4, backspace: 8, newline: 10, enter: 13, delete: 127 };

export function printLine(to: "out" | "error", line: Output): void {
  const stream = to === "out" ? Deno.stdout : Deno.stderr;
  const isExact = to === "out" && !stream.isTerminal();
  const body = isExact ? bytesOfOutput(line) : utf8(terminalText(wordOfOutput(line)));
  const bytes = concatBytes([body, Uint8Array.of(KEY.newline)]);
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
    return readLimited("-", { what: "a value", bytesMax: INPUT_BYTES_MAX }, { readSync });
  } catch (error) {
    throw new CtlFailure(`standard input: ${errorText(error)}`, EXIT.invalidInput);
  }
}

/** @throws CtlFailure at the end of the input, so that a transaction that was cut short is not sent. */
export function readLine(): string {
  const parts: Uint8Array[] = [];
  while (hasInput()) {
    const end = unread.indexOf(KEY.newline);
    parts.push(take(end < 0 ? unread.length : end + 1));
    if (end >= 0) return wordOfBytes(concatBytes(parts).subarray(0, -1));
  }
  printLine("error", "A transaction has three parts, and each ends with an empty line.");
  throw new CtlFailure("EOF", EXIT.invalidInput);
}

/** A terminal does not show what is typed. */
export function readPassword(prompt = "Password: "): string {
  const isTerminal = Deno.stdin.isTerminal(), bytes: number[] = [];
  const ends = isTerminal ? [KEY.newline, KEY.enter, KEY.interrupt, KEY.end] : [KEY.newline];
  if (isTerminal) Deno.stdin.setRaw(true);
  Deno.stderr.writeSync(utf8(terminalText(prompt)));
  let byte = readByte();
  for (; byte !== null && !ends.includes(byte); byte = readByte()) {
    if (byte === KEY.backspace || byte === KEY.delete) {
      bytes.length = Math.max(0, bytes.findLastIndex(startsCharacter));
    } else if (byte !== KEY.enter) bytes.push(byte);
    if (bytes.length > PASSWORD_BYTES_MAX) break;
  }
  if (isTerminal) Deno.stdin.setRaw(false);
  if (prompt !== "") printLine("error", "");
  if (byte === KEY.interrupt) Deno.exit(EXIT_INTERRUPTED);
  if (bytes.length > PASSWORD_BYTES_MAX) {
    throw new CtlFailure(`a password has at most ${PASSWORD_BYTES_MAX / 1024} KiB`, EXIT.invalidInput);
  }
  return fromUtf8(Uint8Array.from(bytes));
}

function startsCharacter(byte: number): boolean {
  return (byte & 0xc0) !== 0x80;
}

/** Read from the input, but not used yet. All readers share it, because a value may follow a password. */
let unread = new Uint8Array();
let takenBytes = 0;

/** Waits for input if none is left. False at its end. */
function hasInput(): boolean {
  if (unread.length > 0) return true;
  const buffer = new Uint8Array(READ_BYTES);
  const count = Deno.stdin.readSync(buffer) ?? 0;
  unread = buffer.slice(0, count);
  return count > 0;
}

function take(count: number): Uint8Array {
  takenBytes += count;
  if (takenBytes > INPUT_BYTES_MAX) {
    throw new CtlFailure(`standard input has more than ${INPUT_BYTES_MAX / MIB} MiB`, EXIT.invalidInput);
  }
  const part = unread.subarray(0, count);
  unread = unread.subarray(count);
  return part;
}

function readByte(): number | null {
  return hasInput() ? take(1)[0]! : null;
}

function readSync(buffer: Uint8Array): number | null {
  if (unread.length === 0) return Deno.stdin.readSync(buffer);
  const part = take(Math.min(buffer.length, unread.length));
  buffer.set(part);
  return part.length;
}
