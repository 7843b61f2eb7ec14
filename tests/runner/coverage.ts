// `deno task coverage`: the core's line coverage. It fails below the threshold in deno.json.

import { rmSync } from "node:fs";
import { readArguments } from "#workers/tools/cli/tool.ts";
import { jobsOf } from "./jobs.ts";
import { runAll } from "./pool.ts";
import { Report } from "./report.ts";
import { select, startsPrograms } from "./selection.ts";

/** These start other programs, but run the core in their own process, where it can be measured. */
const IN_PROCESS_E2E = [
  "extras/incidents/tests/etcdctl_e2e_test.ts",
  "extras/incidents/tests/shell_e2e_test.ts",
  "tests/setup/setup_files_e2e_test.ts",
  "tests/snapshot/real_etcd_e2e_test.ts",
];
/** These only repeat what other tests run, which is slow under instrumentation. */
const REPETITIVE = [
  "tests/simulator/seeds_slow_test.ts",
  "tests/sizing/monte_carlo_slow_test.ts",
  "tests/tcp/disk/power_loss_slow_test.ts",
  "tests/player/branching_slow_test.ts",
];
/** Instrumented tests may take this many times as long. */
const SLOWDOWN_MAX = 4;

readArguments({
  name: "./flotilla coverage",
  usage: [""],
  about: "Measures the core's line coverage.",
  flags: {},
});

const files = select(["all"]).runs.map(({ file }) => file)
  .filter((file) => !startsPrograms(file) && !REPETITIVE.includes(file));
const runs = [...files, ...IN_PROCESS_E2E].map((file) => ({ file, args: [] }));
// Files share processes, as in `deno task test`: each isolate writes a profile for every module that it loads.
const jobs = jobsOf({ checks: [], runs, unknown: [] }, { filter: null, isolated: false }).map((job) => ({
  ...job,
  args: [...job.args, "--coverage=coverage", "--coverage-raw-data-only"],
  minutesMax: SLOWDOWN_MAX * job.minutesMax,
}));

rmSync("coverage", { recursive: true, force: true });
// Tools started by tests would mistake this for the user's working directory.
Deno.env.delete("INIT_CWD");
const report = new Report(jobs.length);
await runAll(jobs, report);
const hasPassed = report.close([]);

const args = ["coverage", "--include=/core/", "--exclude=/gen/|/tests/", "coverage"];
const { success } = await new Deno.Command(Deno.execPath(), { args }).spawn().status;
Deno.exit(hasPassed && success ? 0 : 1);
