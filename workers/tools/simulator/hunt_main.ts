// `flotilla hunt`: fuzzes simulated clusters for invariant violations, one cluster per seed. When
// interrupted, it finishes the current seeds and prints its findings.

import { drawBrokenPlan } from "#core/cluster/verification/gallery.ts";
import { drawHuntPlan, type HuntResult } from "#core/cluster/verification/hunt.ts";
import { shrink } from "#core/cluster/verification/shrink.ts";
import { failingRun, smallestRun } from "#core/cluster/timeline/failing_run.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import { fileOf, runFileToText } from "#core/cluster/timeline/saved_runs/run_file.ts";
import { LINK_LENGTH_MAX, runQuery } from "../../share/run_link.ts";
import { runTool } from "../cli/tool.ts";
import { HUNT, type HuntCommand, readCommand } from "./hunt_options.ts";
import { JobWorker } from "../../jobs/job_worker.ts";
import type { HuntJobs } from "./hunt_worker.ts";
import { describeRun, LEGEND } from "./legend.ts";
import { entryUrl } from "../../bundle/entry_url.ts";
import { FLOTILLA } from "#core/base/command_name.ts";
import { errorText } from "#core/base/refusal.ts";

const PROGRESS_EVERY = 25;

if (import.meta.main) await runTool(HUNT, (args) => main(readCommand(args)));

async function main(command: HuntCommand): Promise<number> {
  const { failures, interrupted } = await hunt(command);
  const first = failures[0];
  // After an interrupt the process should end soon, and the long run is saved already.
  if (first !== undefined && !interrupted) await reportFinding(first, command);
  return (first === undefined) === (command.broken === null) ? 0 : 1;
}

// --- Hunting

interface HuntOutcome {
  /** In the order of their seeds. */
  readonly failures: readonly HuntResult[];
  readonly interrupted: boolean;
}

async function hunt(command: HuntCommand): Promise<HuntOutcome> {
  const startedMs = performance.now();
  const failures: HuntResult[] = [];
  const sums = { seeds: 0, events: 0, virtualMs: 0 };
  let interrupted = false;
  let nextSeed = command.seed;
  const onInterrupt = () => {
    interrupted = true;
  };
  Deno.addSignalListener("SIGINT", onInterrupt);

  const shouldContinue = () => {
    if (interrupted || (command.broken !== null && failures.length > 0)) return false;
    if (command.count !== null) return nextSeed < command.seed + command.count;
    return performance.now() - startedMs < command.minutes * 60_000;
  };
  const progress = () => {
    const ms = performance.now() - startedMs;
    return `${sums.seeds} ${
      sums.seeds === 1 ? "seed" : "seeds"
    }, ${failures.length} failed, ${sums.events} events, ` +
      `${Math.round((sums.events / ms) * 1000)} events/s, ${Math.round(sums.virtualMs / ms)}x real time`;
  };
  const recordResult = (result: HuntResult) => {
    sums.seeds += 1;
    sums.events += result.eventCount;
    sums.virtualMs += result.virtualMs;
    if (result.failure !== null) {
      failures.push(result);
      console.log(`seed ${result.seed}: ${result.failure.message} (event ${result.failure.atEvent})`);
      const file = saveRun(failingRun(planOf(command, result.seed), result), result.seed, command);
      if (file !== null) console.log(`kept: ${file}`);
    } else if (command.count === 1) {
      console.log(`${describeRun(planOf(command, result.seed), result)}\n${LEGEND}`);
    }
    if (sums.seeds % PROGRESS_EVERY === 0) console.log(progress());
  };

  console.log(`hunting from seed ${command.seed} on; Ctrl-C ends it and keeps what it has`);
  await Promise.all(Array.from({ length: command.jobs }, async () => {
    const worker = new JobWorker<HuntJobs>(() =>
      new Worker(entryUrl("./hunt_worker.ts", import.meta.url).href, { type: "module" })
    );
    while (shouldContinue()) {
      const seed = nextSeed++;
      recordResult(
        await worker.run((jobs) => jobs.play(seed, command.broken)).catch((error) => {
          throw new Error(`seed ${seed}: ${error.message}`);
        }),
      );
    }
    worker.close();
  }));
  Deno.removeSignalListener("SIGINT", onInterrupt);
  console.log(interrupted ? `interrupted after ${progress()}` : progress());
  // Jobs finish in their own order; the first failure is that of the first seed.
  return { failures: failures.sort((a, b) => a.seed - b.seed), interrupted };
}

function planOf({ broken }: HuntCommand, seed: number) {
  return broken === null ? drawHuntPlan(seed) : drawBrokenPlan(broken, seed);
}

// --- A finding

/** Shrinks a finding, prints it, and saves the small run in place of the long one. */
async function reportFinding(found: HuntResult, command: HuntCommand): Promise<void> {
  console.log("\ncutting it down; this may take some minutes");
  const small = shrink(planOf(command, found.seed), found);
  console.log(
    `in ${small.triedCount} runs: ${found.actions.length} faults to ${small.actions.length}, ` +
      `${found.eventCount} events to ${small.result.eventCount}`,
  );
  console.log(`${describeRun(small.plan, small.result)}\n${LEGEND}`);
  const run = smallestRun(small.plan, small.result);
  const file = saveRun(run, found.seed, command);
  const rule = command.broken === null ? "" : ` --broken ${command.broken}`;
  console.log(`again:        ${FLOTILLA} hunt --seed ${found.seed}${rule}`);
  if (file !== null) console.log(`here:         ${FLOTILLA} run ${file}`);
  console.log(
    `in the page:  ${file === null ? "" : `Files, Open a run from a file: ${file}; or `}${await linkTo(run)}`,
  );
}

async function linkTo(run: SimRun): Promise<string> {
  const query = (await runQuery(fileOf(run))).toString();
  return query.length > LINK_LENGTH_MAX
    ? "no link: it would be too long"
    : `its address and then #/run?${query}`;
}

/**
 * Writes a run in the page's format.
 * @returns the file; null, after printing the reason, where it cannot be written.
 */
function saveRun(run: SimRun, seed: number, { broken, out }: HuntCommand): string | null {
  const file = `${out}/${broken ?? "seed"}-${seed}.json`;
  try {
    Deno.mkdirSync(out, { recursive: true });
    Deno.writeTextFileSync(file, runFileToText(fileOf(run)));
    return file;
  } catch (error) {
    console.error(`cannot write ${file}: ${errorText(error)}`);
    return null;
  }
}
