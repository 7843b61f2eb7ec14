// Runs a drill's systemd service as a real process. It gets its own process group, so that Ctrl+C in the
// user's shell does not reach it, and is signalled by that ID.

import { Unit } from "../core/machines/unit.ts";
import type { Service } from "../core/machines/service.ts";
import { UNIT_FILES } from "./drill_folder.ts";
import type { Journal } from "./journal.ts";
import { pause } from "./real_time.ts";
import { signalIfRunning } from "#workers/tools/cli/signal.ts";

/** A process that does not end on request is killed after this time. */
const STOP_MS_MAX = 10_000;
/** How long `systemctl start` watches for an early exit, such as one caused by a bad flag. */
const START_MS = 5_000;
const CHECK_MS = 50;

export interface ServicePlan {
  readonly folder: string;
  /** The etcd that runs in place of one that is not in the machine's folder. */
  readonly program: string;
  /** The whole environment, apart from what the unit sets. */
  readonly env: Readonly<Record<string, string>>;
  /** Rewrites the arguments of etcd's unit file. */
  readonly etcdArguments: (words: readonly string[]) => readonly string[];
  /** The drill's time. */
  readonly nowMs: () => number;
  /** Called with the id of each process. */
  readonly onStarted: (pid: number) => void;
}

const STATES = {
  active: "active (running)",
  inactive: "inactive (dead)",
  failed: "failed (Result: exit-code)",
} as const;

export class ProcessService {
  readonly unit: Unit;
  readonly #name: string;
  readonly #plan: ServicePlan;
  readonly #journal: Journal;
  #child: Deno.ChildProcess | null = null;
  #ended: Promise<void> = Promise.resolve();
  #state = "";
  #isStopping = false;
  #isOver = false;
  #held: ReturnType<typeof setTimeout> | undefined;
  #restart: ReturnType<typeof setTimeout> | undefined;

  constructor(name: string, plan: ServicePlan, journal: Journal) {
    this.#name = name;
    this.unit = new Unit(`${plan.folder}/${name}.service`, UNIT_FILES);
    this.#plan = plan;
    this.#journal = journal;
    this.#set("inactive");
  }

  /**
   * For systemctl.
   * @param isServing ends the wait for a start.
   */
  asService(about: string, isServing: () => boolean): Service {
    return {
      about,
      unit: this.unit,
      state: () => this.#state,
      start: (done) => void this.start(isServing).then(done),
      stop: (done) => void this.stop().then(done),
      kill: (done) => void this.kill().then(done),
    };
  }

  get pid(): number | null {
    return this.#child?.pid ?? null;
  }

  /**
   * @param isServing whether clients are served, which ends the wait.
   * @returns whether the process runs.
   */
  async start(isServing: () => boolean): Promise<boolean> {
    if (this.#child !== null) return true;
    if (this.#isOver) return false;
    const words = this.unit.start(this.#plan.nowMs());
    if (words.kind === "none") {
      this.#log(words.why);
      this.#set("failed");
      return false;
    }
    const { folder, etcdArguments } = this.#plan;
    const argv = this.#name === "etcd" ? etcdArguments(words.argv) : words.argv;
    const program = words.program.startsWith(`${folder}/`) ? words.program : this.#plan.program;
    // The shell reports a program that is missing.
    const child = new Deno.Command("/bin/sh", {
      args: ["-c", 'exec "$@"', "systemd", program, ...argv],
      cwd: folder,
      clearEnv: true,
      env: { ...this.#plan.env, ...Object.fromEntries(words.variables) },
      detached: true,
      stdin: "null",
      stdout: "piped",
      stderr: "piped",
    }).spawn();
    this.#child = child;
    this.#plan.onStarted(child.pid);
    this.#isStopping = false;
    this.#log(`Started ${this.unit.name}.`);
    this.#set("active");
    this.#ended = this.#follow(child);
    const untilMs = performance.now() + START_MS;
    while (this.#child === child && !isServing() && performance.now() < untilMs) {
      await pause(CHECK_MS);
    }
    return this.#child === child;
  }

  async stop(): Promise<void> {
    clearTimeout(this.#restart);
    if (this.#child === null) return;
    this.#isStopping = true;
    this.#signal("SIGCONT");
    this.#signal("SIGTERM");
    const killTimer = setTimeout(() => this.#signal("SIGKILL"), STOP_MS_MAX);
    await this.#ended;
    clearTimeout(killTimer);
  }

  async kill(): Promise<void> {
    clearTimeout(this.#restart);
    this.#isStopping = true;
    this.#signal("SIGKILL");
    await this.#ended;
  }

  /** Kills the process as the kernel would, so that the service counts as failed. */
  crash(): void {
    this.#signal("SIGKILL");
  }

  /** Suspends the process for this long. */
  hold(ms: number): void {
    clearTimeout(this.#held);
    this.#signal("SIGSTOP");
    this.#held = setTimeout(() => this.#signal("SIGCONT"), ms);
  }

  /** Ends it for good. */
  async end(): Promise<void> {
    this.#isOver = true;
    await this.kill();
  }

  async #follow(child: Deno.ChildProcess): Promise<void> {
    const reading = [child.stdout, child.stderr].map((output) =>
      this.#journal.follow(output, { unit: this.#name, pid: child.pid })
    );
    const { code, signal } = await child.status;
    clearTimeout(this.#held);
    // systemd ends the other processes of a service with its first one.
    this.#signal("SIGKILL");
    await Promise.all(reading);
    this.#child = null;
    const hasFailed = !this.#isStopping && code !== 0 && signal !== "SIGTERM";
    const how = signal === null ? `code=exited, status=${code}` : `code=killed, signal=${signal}`;
    this.#log(hasFailed ? `${this.unit.name}: Main process exited, ${how}` : `Stopped ${this.unit.name}.`);
    this.#set(hasFailed ? "failed" : "inactive");
    const delayMs = hasFailed ? this.unit.restartDelayMs(this.#plan.nowMs()) : null;
    if (delayMs !== null) this.#restart = setTimeout(() => void this.start(() => true), delayMs);
  }

  #log(text: string): void {
    this.#journal.add(text, { unit: this.#name, pid: null });
  }

  #set(state: keyof typeof STATES): void {
    const now = new Date();
    // Local time, such as "Sat 2026-01-31 09:14:06".
    const since = `${now.toString().slice(0, 3)} ${now.toLocaleString("sv")}`;
    const process = this.#child === null ? "" : `\n   Main PID: ${this.#child.pid} (${this.#name})`;
    this.#state = `${STATES[state]} since ${since}${process}`;
  }

  #signal(signal: Deno.Signal): void {
    // The whole group: a member's start script may still run.
    if (this.#child !== null) signalIfRunning(-this.#child.pid, signal);
  }
}
