// Runs jobs in a worker, with progress, abort and a watchdog. The worker's side is serve_jobs.ts.

import { type Remote, wrap } from "comlink";
import { Failure, verbatim } from "#core/base/reason.ts";
import { startDeadline } from "../browser/deadline.ts";
import { TAB_REASONS } from "../browser/reasons.ts";

/** Enough to download the largest worker over a slow connection. */
const LOAD_SECONDS_MAX = 60;

export interface JobOptions<Progress> {
  /** Receives the worker's reports while the job runs, in order and before its result. */
  readonly onProgress?: (progress: Progress) => void;
  /** Aborting ends the worker: a job that computes cannot receive messages. */
  readonly signal?: AbortSignal;
  /** A worker that reports nothing for this long is stuck, and is ended. */
  readonly silentMsMax?: number;
}

/** Why a job has no result. */
export class JobError extends Failure {
  readonly kind: "notLoaded" | "threw" | "stuck" | "aborted";

  constructor(kind: JobError["kind"], message: string = kind) {
    super(kind === "notLoaded" ? TAB_REASONS.notLoaded() : verbatim(message));
    this.kind = kind;
  }
}

export function isAborted(error: unknown): boolean {
  return error instanceof JobError && error.kind === "aborted";
}

/**
 * Runs one job in a new worker, and ends the worker.
 * @throws JobError
 */
export function runJob<Api, Result, Progress = never>(
  start: () => Worker,
  job: (api: Remote<Api>) => Promise<Result>,
  options: JobOptions<Progress> = {},
): Promise<Result> {
  const worker = new JobWorker<Api, Progress>(start);
  return worker.run(job, options).finally(() => worker.close());
}

interface PendingJob<Progress> {
  onProgress(progress: Progress): void;
  fail(error: JobError): void;
}

/** A reusable worker. It starts with the first job, and restarts on demand after it has been terminated. */
export class JobWorker<Api, Progress = never> {
  readonly #start: () => Worker;
  readonly #pending = new Set<PendingJob<Progress>>();
  #endLoadDeadline = (): void => {};
  #running: { readonly worker: Worker; readonly api: Remote<Api> } | null = null;

  /**
   * @param start contains `new Worker(new URL(…))` literally, which is how bundlers find the worker's file.
   */
  constructor(start: () => Worker) {
    this.#start = start;
  }

  /** @throws JobError */
  run<Result>(
    job: (api: Remote<Api>) => Promise<Result>,
    options: JobOptions<Progress> = {},
  ): Promise<Result> {
    const { onProgress, signal, silentMsMax } = options;
    const abort = () => this.close();
    let watchdog: ReturnType<typeof setTimeout> | undefined;
    let pending: PendingJob<Progress>;
    const watch = () => {
      clearTimeout(watchdog);
      if (silentMsMax === undefined) return;
      watchdog = setTimeout(() => this.#end(new JobError("stuck", "it does not end")), silentMsMax);
    };
    return new Promise<Result>((resolve, fail) => {
      pending = {
        fail,
        onProgress: (progress) => {
          watch();
          onProgress?.(progress);
        },
      };
      this.#pending.add(pending);
      if (signal?.aborted) return abort();
      signal?.addEventListener("abort", abort);
      watch();
      job(this.#connect()).then(resolve, (error) => fail(new JobError("threw", error?.message)));
    }).finally(() => {
      this.#pending.delete(pending);
      signal?.removeEventListener("abort", abort);
      clearTimeout(watchdog);
    });
  }

  /** Ends the worker, and aborts its jobs. */
  close(): void {
    this.#end(new JobError("aborted"));
  }

  #connect(): Remote<Api> {
    if (this.#running !== null) return this.#running.api;
    let worker: Worker;
    try {
      worker = this.#start();
    } catch {
      throw new JobError("notLoaded");
    }
    this.#endLoadDeadline = startDeadline(LOAD_SECONDS_MAX, () => this.#end(new JobError("notLoaded")));
    worker.addEventListener("message", this.#endLoadDeadline, { once: true });
    // Progress shares the port of the results, so that it arrives before them. Comlink ignores messages
    // without an id.
    worker.addEventListener("message", ({ data }) => {
      if (this.#running?.worker !== worker || !("progress" in data)) return;
      for (const job of this.#pending) job.onProgress(data.progress);
    });
    worker.addEventListener("error", (event) => {
      event.preventDefault();
      if (this.#running?.worker !== worker) return;
      // The error of a script that could not be loaded has no message.
      this.#end(event.message ? new JobError("threw", event.message) : new JobError("notLoaded"));
    });
    this.#running = { worker, api: wrap<Api>(worker) };
    return this.#running.api;
  }

  #end(error: JobError): void {
    this.#endLoadDeadline();
    this.#running?.worker.terminate();
    this.#running = null;
    for (const job of this.#pending) job.fail(error);
    this.#pending.clear();
  }
}
