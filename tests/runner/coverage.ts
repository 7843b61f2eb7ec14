// `deno task coverage`: the core's line coverage. It fails below the threshold in deno.json.

import { select, startsPrograms } from "./selection.ts";

/** These start other programs, but run the core in their own process, where it can be measured. */
const IN_PROCESS_E2E = [
  "tests/incidents/etcdctl_e2e_test.ts",
  "tests/incidents/shell_e2e_test.ts",
  "tests/setup/setup_files_e2e_test.ts",
  "tests/snapshot/real_etcd_e2e_test.ts",
];
/** These only repeat what other tests run, which is slow under instrumentation. */
const REPETITIVE = ["tests/simulator/seeds_slow_test.ts", "tests/sizing/monte_carlo_slow_test.ts"];

const files = select(["all"]).runs.map(({ file }) => file)
  .filter((file) => !startsPrograms(file) && !REPETITIVE.includes(file));

await deno(
  ...["test", "-A", "--no-check", "--quiet", "--parallel", "--reporter=dot"],
  ...["--clean", "--coverage=coverage", "--coverage-raw-data-only", ...files, ...IN_PROCESS_E2E],
);
await deno("coverage", "--include=/core/", "--exclude=/gen/|/tests/", "coverage");

async function deno(...args: string[]): Promise<void> {
  const { code } = await new Deno.Command(Deno.execPath(), { args }).spawn().status;
  if (code !== 0) Deno.exit(code);
}
