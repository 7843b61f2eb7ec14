// Runs jobs side by side. Jobs with pages or members mostly wait, and go first; jobs that only compute fill the gaps that they
// leave. A failed test is never retried.

import { getPriority, setPriority } from "node:os";
import { Builds } from "./builds.ts";
import type { Job } from "./jobs.ts";
import { ProcessorTime } from "./processor_time.ts";
import type { Report } from "./report.ts";

const CORES = navigator.hardwareConcurrency;
/** Room for the jobs that wait: a browser takes two places, any other job one. With more, pages and members answer late. */
const PLACES = CORES + Math.min(CORES, 4) + 1;
/** There is half the room while each core has more processes to run than this: the machine has other work, too. */
const LOAD_PER_CORE_MAX = 5;
/** A job that fills gaps gets a third of the processor time that another one gets. */
const FILLER_NICENESS = 5;

/** What a job printed, and whether it ended well. */
export interface Outcome {
  readonly output: string;
  readonly success: boolean;
  readonly seconds: number;
  /** Of all its processes; null where the system does not tell. */
  readonly processorSeconds: number | null;
}

export async function runAll(jobs: readonly Job[], report: Report): Promise<void> {
  const queue = [...jobs];
  const builds = new Builds(jobs);
  const running = new Map<Job, Promise<void>>();

  const run = async (job: Job, isFiller: boolean): Promise<void> => {
    const variables = await builds.variablesFor(job);
    report.started(job);
    report.ended(job, await runJob(job, { variables, isLive: jobs.length === 1, isFiller }));
    running.delete(job);
  };
  const mayStart = (job: Job): boolean => {
    const alike = [...running.keys()].filter(({ waits }) => waits === job.waits);
    if (!job.waits) return alike.length < (queue.some(({ waits }) => waits) ? Math.ceil(CORES / 2) : CORES);
    const room = Deno.loadavg()[0]! > LOAD_PER_CORE_MAX * CORES ? Math.ceil(PLACES / 2) : PLACES;
    return [job, ...alike].reduce((sum, one) => sum + placesOf(one), 0) <= room;
  };

  while (queue.length + running.size > 0) {
    // Browsers go first, because smaller jobs would take each place that becomes free.
    const ready = queue.filter((job) => builds.isReadyFor(job)).sort((a, b) => placesOf(b) - placesOf(a));
    const job = ready.find(mayStart);
    if (job === undefined) {
      await Promise.race([...running.values(), ...builds.pending()]);
      continue;
    }
    queue.splice(queue.indexOf(job), 1);
    running.set(job, run(job, !job.waits && queue.filter(({ waits }) => waits).length > PLACES));
  }
  await builds.remove();
}

const placesOf = (job: Job): number => job.needs.includes("sites") ? 2 : 1;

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
    stdin: "null",
    stdout: "piped",
    stderr: "piped",
    env: {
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
