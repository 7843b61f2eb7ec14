// The worker's side of job_worker.ts: `serveJobs({ … })` offers its functions to the page or the tool.

import { expose } from "comlink";
import { runToEnd } from "#core/base/steps.ts";

/** Often enough for a smooth progress bar, and rarely enough to cost nothing. */
const REPORT_EVERY_MS = 80;

export function serveJobs(jobs: object): void {
  expose(jobs);
  // Ends the caller's deadline for loading this worker.
  (globalThis as unknown as Pick<Worker, "postMessage">).postMessage({ loaded: true });
}

export function report<Progress>(progress: Progress): void {
  (globalThis as unknown as Pick<Worker, "postMessage">).postMessage({ progress });
}

/**
 * Runs a computation to completion, and reports the yielded progress at a throttled rate.
 * @param isUrgent selects progress that bypasses the throttle.
 */
export function withReports<Progress, Result>(
  steps: Iterator<Progress, Result>,
  isUrgent: (progress: Progress) => boolean = () => false,
): Result {
  let reportedAtMs = performance.now();
  return runToEnd(steps, (progress) => {
    if (!isUrgent(progress) && performance.now() - reportedAtMs < REPORT_EVERY_MS) return;
    reportedAtMs = performance.now();
    report(progress);
  });
}
