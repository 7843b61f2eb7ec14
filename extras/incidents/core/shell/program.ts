// Types and helpers shared by the simulated shell's programs. Like an etcdctl command, a program is a
// generator: it yields steps to print or wait, and changes the machines directly.

import type { Node } from "./syntax.ts";
import { fromUtf8 } from "#core/base/bytes.ts";
import type { CtlResume, CtlStep } from "#core/etcd/ctl/mod.ts";
import type { Credentials } from "#core/member/auth/requests.ts";
import type { Clients } from "../clients.ts";
import { isError, resolvePath } from "../machines/file_tree.ts";
import { HOME } from "../machines/home.ts";
import type { Machine } from "../machines/machine.ts";
import { procText } from "./processes.ts";
import type { Datacenter } from "../machines/datacenter.ts";

export type ShellStep =
  /** `isOpen`: the text ends without a newline. */
  | CtlStep & { readonly isOpen?: boolean }
  /**
   * Starts an etcd client. The timeout covers all its requests together, except that per-endpoint requests
   * each get their own.
   */
  | {
    readonly kind: "client";
    readonly timeoutMs: number;
    readonly hasOneEndpoint: boolean;
    readonly credentials?: Credentials;
  }
  /** Waits until `begin` has called the function that it gets. */
  | { readonly kind: "until"; readonly begin: (done: () => void) => void }
  /** Starts a job, and resumes at once. */
  | { readonly kind: "background"; readonly run: ShellRun; readonly world: ShellWorld }
  /** Opens a file for editing. Without an editor it resumes at once. */
  | { readonly kind: "edit"; readonly machine: string; readonly path: string };

/** A program in progress. It returns its exit status. */
export type ShellRun<Result = number> = Generator<ShellStep, Result, CtlResume>;

/** The shell as its programs see it. */
export interface ShellWorld {
  readonly site: Datacenter;
  clients: Clients | null;
  /** The machine on which commands run, and the folder there. `ssh` and `cd` change them. */
  machine: Machine;
  folder: string;
  readonly variables: Map<string, string>;
  readonly functions: Map<string, Node>;
  readonly aliases: Map<string, string>;
  readonly history: string[];
  /** The stack of ssh logins that `exit` returns to. */
  readonly logins: { readonly machine: Machine; readonly folder: string }[];
  readonly jobs: Set<{ interrupt(): void }>;
  /** True while the commands that set up the incident run. */
  isPreparing?: boolean;
}

export function newWorld(site: Datacenter, machine: Machine): ShellWorld {
  return {
    site,
    machine,
    clients: null,
    folder: HOME,
    history: [],
    logins: [],
    jobs: new Set(),
    variables: new Map(),
    functions: new Map(),
    aliases: new Map(),
  };
}

export interface ProgramCall {
  readonly world: ShellWorld;
  readonly machine: Machine;
  /** Without the program's name. */
  readonly args: readonly string[];
  /** What the program before it in the pipe has printed; null without a pipe. */
  readonly input: string | null;
  /** Runs another program, or a line in a shell of its own. */
  readonly run: (command: readonly string[] | string) => ShellRun;
}

/** A running program. It returns its exit status; no value means success. */
export type ProgramRun = ShellRun<number | void>;
export type Program = (call: ProgramCall) => ProgramRun;

/** Longest text in a pipe or a variable, and most words of a command. */
export const TEXT_MAX = 4 * 1024 ** 2;
export const WORDS_MAX = 10_000;

/** Ends the whole line, with this message. */
export class ShellFailure extends Error {}

export function* print(text: string): ShellRun<void> {
  yield { kind: "print", stream: "out", text };
}

export function* printLines(lines: readonly string[]): ShellRun<void> {
  if (lines.length > 0) yield* print(lines.join("\n"));
}

/** Prints exactly this text. */
export function* write(text: string): ShellRun<void> {
  const isOpen = !text.endsWith("\n");
  if (text !== "") yield { kind: "print", stream: "out", text: isOpen ? text : text.slice(0, -1), isOpen };
}

/**
 * Prints an error.
 * @returns the exit status 1.
 */
export function* fail(text: string, status = 1): ShellRun {
  yield { kind: "print", stream: "error", text };
  return status;
}

/** Prints once, or as "SECONDS [COUNT]" among the arguments asks. */
export function* repeated(args: readonly string[], text: (turn: number) => string): ProgramRun {
  const [seconds, count = seconds === undefined ? 1 : Infinity] = args.filter((arg) => /^\d+$/.test(arg)).map(
    Number,
  );
  for (let turn = 0; turn < count; turn++) {
    if (turn > 0) yield { kind: "wait", ms: 1_000 * Math.max(1, seconds!) };
    yield* print(text(turn));
  }
}

export function pathIn({ folder }: Pick<ShellWorld, "folder">, path: string): string {
  const whole = resolvePath(folder, path.replace(/^~(?=\/|$)/, HOME));
  // The units are linked into systemd's folder.
  return whole.replace(/^\/etc\/systemd\/system(?=\/\w+\.service)/, HOME);
}

/** The text of files, or of what came through the pipe. Prints why a file cannot be read. */
export function* readInput(
  { machine, input, world }: ProgramCall,
  program: string,
  files: readonly string[],
): ShellRun<string | null> {
  const texts: string[] = [];
  for (const file of files.length === 0 ? ["-"] : files) {
    const ofKernel = procText(machine, pathIn(world, file));
    const bytes = file === "-" || ofKernel !== undefined ? null : machine.files.read(pathIn(world, file));
    if (isError(bytes)) {
      yield* fail(`${program}: ${file}: ${bytes.why}`);
      return null;
    }
    texts.push(bytes === null ? ofKernel ?? input ?? "" : fromUtf8(bytes));
  }
  return texts.join("");
}

/**
 * Handles each operand, also after one that has failed, as coreutils do. The status is that of the last
 * failure.
 */
export function* eachOperand(
  operands: readonly string[],
  handle: (operand: string) => ProgramRun,
): ShellRun<number> {
  let status = 0;
  for (const operand of operands) status = (yield* handle(operand)) || status;
  return status;
}

export interface Options {
  /** Names are written without their hyphens. */
  has(...names: readonly string[]): boolean;
  values(...names: readonly string[]): readonly string[];
  value(...names: readonly string[]): string | undefined;
  readonly rest: readonly string[];
}

/**
 * Reads options as getopt does.
 * @param withValue the names that take a value, with spaces between them.
 * @param stopsAtWord the first word ends the options: another command begins there.
 */
export function readOptions(args: readonly string[], withValue = "", stopsAtWord = false): Options {
  const given: [name: string, value: string][] = [], rest: string[] = [];
  const takes = (name: string) => withValue.split(" ").includes(name);
  for (let at = 0; at < args.length; at++) {
    const arg = args[at]!;
    if (arg === "--" || (stopsAtWord && !arg.startsWith("-"))) {
      rest.push(...args.slice(arg === "--" ? at + 1 : at));
      break;
    }
    const [, long, value] = /^--([^=]+)(?:=(.*))?$/s.exec(arg) ?? [];
    if (long !== undefined) given.push([long, value ?? (takes(long) ? args[++at] ?? "" : "")]);
    else if (!/^-./.test(arg)) rest.push(arg);
    else {
      const end = [...arg].findIndex((letter, place) => place > 0 && takes(letter));
      for (const letter of arg.slice(1, end < 0 ? undefined : end)) given.push([letter, ""]);
      if (end > 0) given.push([arg[end]!, arg.slice(end + 1) || (args[++at] ?? "")]);
    }
  }
  const values = (...names: readonly string[]) =>
    given.filter(([name]) => names.includes(name)).map(([, one]) => one);
  return {
    rest,
    values,
    has: (...names) => values(...names).length > 0,
    value: (...names) => values(...names).at(-1),
  };
}

export function linesOf(text: string): string[] {
  const lines = text.split("\n");
  if (lines.at(-1) === "") lines.pop();
  return lines;
}

/** "1.5G", as `ls -h`, `df -h` and `du -h` print it. */
export function sizeText(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10)), size = bytes / 1024 ** power;
  return power === 0
    ? `${bytes}`
    : `${size < 10 ? (Math.ceil(size * 10) / 10).toFixed(1) : Math.ceil(size)}${"KMGT"[power - 1]}`;
}

/** The bytes of "16K" or "2G"; null for another text. */
export function readSize(text: string): number | null {
  const [, digits, unit = ""] = /^(\d{1,12})([KMG]?)(?:i?B)?$/i.exec(text) ?? [];
  return digits === undefined ? null : Number(digits) * 1024 ** " KMG".indexOf(unit.toUpperCase() || " ");
}

/** Columns with a space between them. Numbers stand at the right. */
export function table(rows: readonly (readonly (string | number)[])[]): string {
  const width = (column: number) => Math.max(...rows.map((row) => `${row[column] ?? ""}`.length));
  const isRight = (column: number) =>
    rows.slice(1).every((row) => /^[\d.]*[\w%]{0,2}$/.test(`${row[column] ?? ""}`));
  return rows.map((row) =>
    row.map((cell, at) => isRight(at) ? `${cell}`.padStart(width(at)) : `${cell}`.padEnd(width(at))).join(" ")
      .trimEnd()
  ).join("\n");
}
