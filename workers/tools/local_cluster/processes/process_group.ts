// A child process and its descendants. They get their own process group, so that Ctrl-C reaches only the
// runner. Windows has no process groups: there the child shares the runner's console and exits when that
// closes.

import { spawn } from "node:child_process";
import type { ChildProcess } from "node:child_process";
import process from "node:process";
import { killOnExit } from "../../cli/reaper.ts";

export interface ProcessEnd {
  readonly code: number | null;
  readonly signal: string | null;
}

/** The grace period before SIGKILL, as in goreman. */
const GRACE_PERIOD_MS = 10_000;
const IS_WINDOWS = process.platform === "win32";

export class ProcessGroup {
  readonly #child: ChildProcess;
  readonly ended: Promise<ProcessEnd>;
  isPaused = false;
  #isOver = false;

  /** @param onText receives both stdout and stderr. */
  constructor(
    [program, ...args]: readonly string[],
    env: Readonly<Record<string, string>>,
    cwd: string,
    onText: (text: string) => void,
  ) {
    this.#child = spawn(program!, args, {
      cwd,
      env,
      stdio: ["ignore", "pipe", "pipe"],
      detached: !IS_WINDOWS,
    });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      stream?.setEncoding("utf8");
      stream?.on("data", onText);
    }
    const cancelKill = this.pid === undefined ? null : killOnExit(-this.pid);
    this.ended = new Promise((resolve) => {
      const end = (code: number | null, signal: string | null) => {
        this.#isOver = true;
        cancelKill?.();
        resolve({ code, signal });
      };
      this.#child.on("error", (error) => {
        onText(`cannot start ${program}: ${error.message}\n`);
        end(127, null);
      });
      this.#child.on("close", end);
    });
  }

  get pid(): number | undefined {
    return this.#child.pid;
  }

  /** Asks the process to end, kills it after a while, and resolves when it has ended. */
  async stop(signal: "SIGTERM" | "SIGKILL"): Promise<ProcessEnd> {
    this.#signal(signal);
    if (this.isPaused) this.setPaused(false);
    const killTimer = setTimeout(() => this.#signal("SIGKILL"), GRACE_PERIOD_MS);
    const end = await this.ended;
    clearTimeout(killTimer);
    return end;
  }

  /** @returns false on Windows, which cannot pause a process. */
  setPaused(isPaused: boolean): boolean {
    if (IS_WINDOWS) return false;
    this.isPaused = isPaused;
    this.#signal(isPaused ? "SIGSTOP" : "SIGCONT");
    return true;
  }

  #signal(signal: NodeJS.Signals): void {
    const { pid } = this.#child;
    if (this.#isOver || pid === undefined) return;
    if (IS_WINDOWS) {
      // taskkill ends the whole tree. Where it fails, at least the process itself ends.
      const kill = () => this.#child.kill();
      spawn("taskkill", ["/pid", String(pid), "/t", "/f"], { stdio: "ignore" }).on("error", kill).on(
        "exit",
        kill,
      );
      return;
    }
    try {
      process.kill(-pid, signal);
    } catch {
      // The process ended before the signal.
    }
  }
}
