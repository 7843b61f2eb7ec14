// Runs the processes of a Procfile. Their lines go to one output, each after the process's name in its own
// colour. Each process can be stopped and started separately. (github.com/mattn/goreman)

import type { Reason } from "#core/base/reason.ts";
import { setTimeout as sleep } from "node:timers/promises";
import { LogTail } from "./log_tail.ts";
import { type ProcessEnd, ProcessGroup } from "./process_group.ts";
import { RUN } from "../text/sentences.ts";

export interface ProcessEntry {
  readonly name: string;
  /** The program and its arguments. */
  readonly command: readonly string[];
  /** Variables that it does not inherit. */
  readonly unset?: readonly string[];
}

export interface ProcessExit extends ProcessEnd {
  /** The line that most likely says why it has ended. */
  readonly cause: string;
  readonly tail: readonly string[];
  /** It is a member, and has learned that it was removed from its cluster. */
  readonly wasRemoved: boolean;
}

export interface Diversion {
  takes(process: string): boolean;
  write(process: string, line: string): void;
}

export interface RunnerOptions {
  readonly entries: readonly ProcessEntry[];
  readonly cwd: string;
  /** Added to each process's environment. */
  readonly env: Readonly<Record<string, string>>;
  /** Writes whole lines. */
  readonly write: (line: string) => void;
  readonly isColoured: boolean;
}

/** The $PORT of the first process. Each next one gets a hundred more, as in foreman. */
const PORT_FIRST = 5_000;
const PORT_STEP = 100;
/** Colours of the names. */
const COLOURS = [32, 36, 35, 33, 34, 31];
/** Longer lines are cut, so that a process without line breaks does not fill the memory. */
const LINE_CHARACTERS_MAX = 64 * 1024;
const SETTLED_MS = 200;
const SETTLING_MS_MAX = 1_000;

interface Slot {
  entry: ProcessEntry;
  /** Decides its colour and its $PORT. */
  readonly index: number;
  running: ProcessGroup | null;
  /** The process was asked to stop, so its end is not reported as an error. */
  isStopping: boolean;
  isMuted: boolean;
  exit: ProcessExit | null;
  partial: string;
  /** Null until its first start. */
  log: LogTail | null;
}

export class ClusterRunner {
  readonly #options: RunnerOptions;
  readonly #slots = new Map<string, Slot>();
  readonly #end = Promise.withResolvers<void>();
  /** Resolves when the last process has ended by itself. */
  readonly allEnded = this.#end.promise;
  #failed = false;
  #printedAtMs = 0;
  /** Once set, no process may start, because it would outlive the runner. */
  isClosed = false;
  /** Once set, it receives the lines of the processes that it takes, and nothing is printed for those. */
  divert: Diversion | null = null;
  /** Called when a process starts or ends. */
  onChange: () => void = () => {};

  constructor(options: RunnerOptions) {
    this.#options = options;
    for (const entry of options.entries) this.define(entry);
  }

  /** Adds a process, or changes the command for its next start. */
  define(entry: ProcessEntry): void {
    const known = this.#slots.get(entry.name);
    if (known !== undefined) return void (known.entry = entry);
    const idle = { running: null, isStopping: false, isMuted: false, exit: null, partial: "", log: null };
    this.#slots.set(entry.name, { entry, index: this.#slots.size, ...idle });
  }

  /** Kills the process and forgets it. */
  async remove(name: string): Promise<void> {
    while (this.isRunning(name)) await this.stop(name, "SIGKILL");
    this.#slots.delete(name);
  }

  /** Drops its output from now on. */
  mute(name: string): void {
    const slot = this.#slots.get(name);
    if (slot !== undefined) slot.isMuted = true;
  }

  /** True when a process has ended by itself with a status other than 0. */
  get failed(): boolean {
    return this.#failed;
  }

  get names(): readonly string[] {
    return [...this.#slots.keys()];
  }

  isRunning(name: string): boolean {
    return this.#slots.get(name)?.running != null;
  }

  isPaused(name: string): boolean {
    return this.#slots.get(name)?.running?.isPaused ?? false;
  }

  hasRun(name: string): boolean {
    return this.#slots.get(name)?.log != null;
  }

  pidOf(name: string): number | undefined {
    return this.#slots.get(name)?.running?.pid;
  }

  /** The variables that the process gets. */
  envOf(name: string): Record<string, string> {
    const { entry, index } = this.#slots.get(name)!, port = PORT_FIRST + index * PORT_STEP;
    const env: Record<string, string> = { ...Deno.env.toObject(), ...this.#options.env, PORT: String(port) };
    for (const variable of entry.unset ?? []) delete env[variable];
    return env;
  }

  /** Null unless it has ended by itself since its last start. */
  exitOf(name: string): ProcessExit | null {
    return this.#slots.get(name)?.exit ?? null;
  }

  /** Why the process exited. */
  exitCause(name: string): string {
    return this.exitOf(name)?.cause ?? "it was stopped";
  }

  /** Waits for a pause in the output, so that what is printed next stays in view. */
  async outputSettled(): Promise<void> {
    const endMs = performance.now() + SETTLING_MS_MAX;
    while (performance.now() < Math.min(endMs, this.#printedAtMs + SETTLED_MS)) {
      await sleep(SETTLED_MS / 4);
    }
  }

  /** @returns an error message, or null on success. */
  setPaused(name: string, isPaused: boolean): Reason | string | null {
    const running = this.#slots.get(name)?.running;
    if (running == null) return RUN.isNotRunning(name);
    return running.setPaused(isPaused) ? null : "Windows cannot pause a process";
  }

  /** @returns an error message, or null on success. */
  start(name: string): Reason | string | null {
    const slot = this.#slots.get(name);
    if (slot === undefined) return RUN.unknownProcess(name, this.names.join(", "));
    if (this.isClosed) return "the cluster is shutting down";
    if (slot.running !== null) return RUN.isRunning(name);
    const { entry } = slot, env = this.envOf(name);
    this.#print(
      slot,
      `Starting ${name}${/\$\{?PORT\b/.test(entry.command.join(" ")) ? ` on port ${env.PORT}` : ""}`,
    );
    const log = slot.log = new LogTail();
    const group = new ProcessGroup(
      entry.command,
      env,
      this.#options.cwd,
      (text) => this.#onOutput(slot, text),
    );
    slot.running = group;
    slot.isStopping = false;
    slot.exit = null;
    this.onChange();
    void group.ended.then(({ code, signal }) => {
      if (slot.partial !== "") this.#onOutput(slot, "\n");
      this.#print(slot, `Terminating ${name}${code === 0 ? "" : ` (${signal ?? `status ${code}`})`}`);
      slot.running = null;
      this.onChange();
      if (slot.isStopping) return;
      const cause = signal === null ? log.cause : `it was ended by ${signal}`;
      slot.exit = { code, signal, cause, tail: log.lines, wasRemoved: log.saysRemoved };
      if (code !== 0) this.#failed = true;
      if (this.#slots.values().every(({ running }) => running === null)) this.#end.resolve();
    });
    return null;
  }

  /**
   * Waits for the process to exit.
   * @returns an error message, or null on success.
   */
  async stop(name: string, signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<Reason | null> {
    const slot = this.#slots.get(name);
    if (slot === undefined) return RUN.unknownProcess(name, this.names.join(", "));
    if (slot.running === null) return RUN.isNotRunning(name);
    slot.isStopping = true;
    await slot.running.stop(signal);
    return null;
  }

  async stopAll(signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<void> {
    await Promise.all(this.names.map((name) => this.stop(name, signal)));
  }

  #onOutput(slot: Slot, text: string): void {
    const lines = (slot.partial + text).split(/\r?\n/);
    slot.partial = lines.pop()!;
    if (slot.partial.length > LINE_CHARACTERS_MAX) {
      lines.push(slot.partial);
      slot.partial = "";
    }
    for (const line of lines) {
      slot.log!.add(line);
      if (this.divert?.takes(slot.entry.name)) this.divert.write(slot.entry.name, line);
      this.#print(slot, line);
    }
  }

  #print({ entry, index, isMuted }: Slot, line: string): void {
    if (isMuted || this.divert?.takes(entry.name)) return;
    this.#printedAtMs = performance.now();
    const { write, isColoured } = this.#options;
    const width = Math.max(...this.names.map((name) => name.length));
    const prefix = `${new Date().toTimeString().slice(0, 8)} ${entry.name.padStart(width)} |`;
    write(`${isColoured ? `\x1b[${COLOURS[index % COLOURS.length]}m${prefix}\x1b[39m` : prefix} ${line}`);
  }
}
