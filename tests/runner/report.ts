// Prints a test run's progress and summary: each finished job, the jobs still running after a long silence,
// the slowest files and the totals.

import type { Job } from "./jobs.ts";
import type { Outcome } from "./pool.ts";
import { type Counts, countsIn, errorsIn, failedFiles } from "./test_output.ts";

/** After this long without output, the running jobs are listed. */
const SILENCE_MS_MAX = 30_000;
const SLOWEST_COUNT = 10;

export class Report {
  readonly #jobCount: number;
  readonly #startedMs = performance.now();
  readonly #running = new Map<Job, number>();
  readonly #ended = new Map<Job, Outcome>();
  readonly #failed: Job[] = [];
  #total: Counts = { passed: 0, failed: 0, skipped: 0 };
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(jobCount: number) {
    this.#jobCount = jobCount;
    this.#restartSilenceTimer();
  }

  /** The output of a single job is shown as it comes. */
  get hasOneJob(): boolean {
    return this.#jobCount === 1;
  }

  started(job: Job): void {
    this.#running.set(job, performance.now());
  }

  ended(job: Job, outcome: Outcome): void {
    const { output, seconds, processorSeconds } = outcome;
    this.#running.delete(job);
    this.#ended.set(job, outcome);
    const { success } = outcome;
    const counts = job.files.length > 0
      ? countsIn(output, success)
      : { passed: +success, failed: +!success, skipped: 0 };
    this.#count(counts);
    if (!success) {
      this.#failed.push(job);
      if (!this.hasOneJob) console.log(output);
    } else {
      for (const [line] of output.matchAll(/^skipped.*$/gm)) console.log(line);
    }
    const progress = `${this.#ended.size}/${this.#jobCount}`.padStart(7);
    const used = processorSeconds === null ? "" : ` (${formatSeconds(processorSeconds)} of processor time)`;
    console.log(
      `${progress}  ${success ? "ok    " : "FAILED"} ${job.name}, ${formatSeconds(seconds)}${used}`,
    );
    this.#restartSilenceTimer();
  }

  #count({ passed, failed, skipped }: Counts): void {
    this.#total = {
      passed: this.#total.passed + passed,
      failed: this.#total.failed + failed,
      skipped: this.#total.skipped + skipped,
    };
  }

  /**
   * The CPU seconds of each file that ran alone and passed, or its wall-clock time if CPU time is
   * unavailable.
   */
  durations(): ReadonlyMap<string, number> {
    const alone = [...this.#ended].filter(([{ files }, { success }]) => files.length === 1 && success);
    return new Map(
      alone.map(([{ files }, outcome]) => [files[0]!, outcome.processorSeconds ?? outcome.seconds]),
    );
  }

  /** @returns whether everything passed. */
  close(notes: readonly string[]): boolean {
    clearTimeout(this.#timer);
    this.#printSlowest();
    for (const job of this.#failed) {
      const files = failedFiles(job.files, this.#ended.get(job)!.output);
      console.log(
        `failed: ${job.name}${files.length > 0 ? `; again: ./flotilla test ${files.join(" ")}` : ""}`,
      );
      for (const error of errorsIn(this.#ended.get(job)!.output)) console.log(error);
    }
    for (const note of notes) console.log(note);
    console.log(`\n${formatCounts(this.#total)}`);
    // A filter that matches no test is an error.
    return this.#failed.length === 0 && this.#total.passed + this.#total.skipped > 0;
  }

  /** The jobs that took longest, with the processor time that they used. The difference is mostly waiting. */
  #printSlowest(): void {
    if (this.hasOneJob) return;
    const slowest = [...this.#ended].map(([{ name }, outcome]) => ({ name, outcome })).sort((a, b) =>
      b.outcome.seconds - a.outcome.seconds
    );
    const used = slowest.reduce((sum, { outcome }) => sum + (outcome.processorSeconds ?? 0), 0);
    console.log(
      `\n${formatSeconds((performance.now() - this.#startedMs) / 1000)} in all, ${
        formatSeconds(used)
      } of processor time; slowest:`,
    );
    for (const { name, outcome: { seconds, processorSeconds } } of slowest.slice(0, SLOWEST_COUNT)) {
      const used = processorSeconds === null ? "" : ` ${formatSeconds(processorSeconds).padStart(7)}`;
      console.log(`${formatSeconds(seconds).padStart(7)}${used}  ${name}`);
    }
  }

  /** Restarts the timer that lists the running jobs when nothing has been printed for a while. */
  #restartSilenceTimer(): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => {
      const nowMs = performance.now();
      for (const [{ name }, sinceMs] of this.#running) {
        console.log(`${" ".repeat(9)}running ${name}, ${formatSeconds((nowMs - sinceMs) / 1000)}`);
      }
      this.#restartSilenceTimer();
    }, SILENCE_MS_MAX);
  }
}

function formatCounts({ passed, failed, skipped }: Counts): string {
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ""}`;
}

function formatSeconds(seconds: number): string {
  return `${Math.round(seconds)} s`;
}
