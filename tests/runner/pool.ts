// Runs jobs side by side. A failed test is never retried.

import { getPriority, setPriority } from "node:os";
import process from "node:process";
import { setTimeout as delay } from "node:timers/promises";
import { Builds } from "./builds.ts";
import type { Job } from "./jobs.ts";
import { nextJob, slotCount } from "./next_job.ts";
import { ProcessorTime } from "./processor_time.ts";
import type { Report } from "./report.ts";

const CORES = navigator.hardwareConcurrency;
/** At this niceness, a CPU-bound job gets a third as much CPU time as other jobs. */
const FILLER_NICENESS = 5;
/** Poll the load average, because it can fall and free up slots without any job finishing. */
const LOAD_CHECK_MS = 3_000;

const DIRECT_HOSTS = [
  Deno.env.get("no_proxy") ?? Deno.env.get("NO_PROXY"),
  "localhost,127.0.0.1,127.0.0.0/8,::1",
]
  .filter(Boolean).join();
/** The user's proxy cannot reach the tests' servers. Tests of the installation still need it for the registry. */
export const WITHOUT_PROXY = { no_proxy: DIRECT_HOSTS, NO_PROXY: DIRECT_HOSTS };

/** A job's output, and whether it succeeded. */
export interface Outcome {
  readonly output: string;
  readonly success: boolean;
  readonly seconds: number;
  /** The CPU time of all its processes, or null if the platform does not report it. */
  readonly processorSeconds: number | null;
}

const termination = new AbortController();
const TERMINATED_EXIT_CODE = 143;

export async function runAll(jobs: readonly Job[], report: Report): Promise<void> {
  // Ctrl-C reaches every process, but SIGTERM only this one.
  process.once("SIGTERM", () => {
    termination.abort();
    Deno.exit(TERMINATED_EXIT_CODE);
  });
  const queue = [...jobs];
  const builds = new Builds(jobs);
  const running = new Map<Job, Promise<void>>();

  const run = async (job: Job, isFiller: boolean): Promise<void> => {
    const variables = await builds.variablesFor(job);
    report.started(job);
    report.ended(job, await runJob(job, { variables, isLive: report.hasOneJob, isFiller }));
    running.delete(job);
  };

  while (queue.length + running.size > 0) {
    const job = nextJob({
      queue,
      ready: queue.filter((job) => builds.isReadyFor(job)),
      running: [...running.keys()],
      cores: CORES,
      load: Deno.loadavg()[0]!,
    });
    if (job === undefined) {
      await Promise.race([...running.values(), ...builds.pending(), delay(LOAD_CHECK_MS)]);
      continue;
    }
    queue.splice(queue.indexOf(job), 1);
    running.set(job, run(job, !job.waits && queue.filter(({ waits }) => waits).length > slotCount(CORES)));
  }
  await builds.remove();
}

async function runJob(
  job: Job,
  options: {
    readonly variables: Readonly<Record<string, string>>;
    readonly isLive: boolean;
    readonly isFiller: boolean;
  },
): Promise<Outcome> {
  const startedMs = performance.now();
  const child = new Deno.Command(Deno.execPath(), {
    args: [...job.args],
    signal: termination.signal,
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
    env: {
      ...WITHOUT_PROXY,
      NO_COLOR: "1",
      FLOTILLA_TEST_FILES: job.files.join(" "),
      ...options.variables,
    },
  }).spawn();
  if (options.isFiller) setPriority(child.pid, Math.min(19, getPriority() + FILLER_NICENESS));
  const processorTime = new ProcessorTime(child.pid);
  let output = "";
  const read = async (stream: ReadableStream<Uint8Array<ArrayBuffer>>): Promise<void> => {
    for await (const text of stream.pipeThrough(new TextDecoderStream())) {
      output += text;
      if (options.isLive) await Deno.stdout.write(new TextEncoder().encode(text));
    }
  };
  const timer = setTimeout(() => {
    output += `\nended, since it took more than ${job.minutesMax} minutes`;
    child.kill();
  }, job.minutesMax * 60_000);
  await Promise.all([read(child.stdout), read(child.stderr)]);
  const { success } = await child.status;
  clearTimeout(timer);
  return {
    output,
    success,
    seconds: (performance.now() - startedMs) / 1000,
    processorSeconds: processorTime.end(),
  };
}
