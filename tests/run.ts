// Runs the checks and the tests, several processes side by side. The last line is `N passed, N failed`.

import { defineCommand, exitWithUsage, readArguments } from "#workers/tools/cli/tool.ts";
import { recordDurations } from "./runner/durations.ts";
import { jobsOf } from "./runner/jobs.ts";
import { runAll, watchTests } from "./runner/pool.ts";
import { missingPrerequisites } from "./runner/prerequisites.ts";
import { Report } from "./runner/report.ts";
import { featureNames, GROUP_NAMES, opensPages, select } from "./runner/selection.ts";
import { TEST_BROWSER } from "./support/chromium.ts";
import { INSTALL_COMMAND } from "./support/skipped.ts";
import { taskArguments } from "#workers/tools/local_members/member_command.ts";

const COMMAND = defineCommand({
  name: "./flotilla test",
  usage: ["[all | soak | TIER] [FEATURE | GROUP | FILE | FOLDER …] [FLAGS]"],
  about:
    `Without arguments: format, lint, types, the in-process tests and the smoke tests. This needs only Node.
  all      adds the slow searches and the end-to-end tests; ${INSTALL_COMMAND} installs what they need
  TIER     one part of all: quick, slow, e2e
  soak     the long runs; with a feature, only its long runs
  FEATURE  ${featureNames().join(", ")}
  GROUP    ${GROUP_NAMES.join(", ")}`,
  operandsMax: Infinity,
  flags: {
    filter: { value: "TEXT", help: "only tests with this text in their names" },
    watch: { help: "run the named tests again whenever a file that they import changes" },
    record: { help: "run each file alone, and save its duration for the scheduler" },
  },
});

Deno.exit(await main());

async function main(): Promise<number> {
  const { flags: { filter, record, watch }, operands } = readArguments(COMMAND);
  const words = operands.length === 0 && filter !== null ? ["all"] : operands;
  const selection = select(words);
  // A misspelt name must not count as tested.
  if (selection.unknown.length > 0) {
    exitWithUsage(COMMAND, `no such feature, group, file or folder: ${selection.unknown.join(", ")}`);
  }

  const missing = operands.some((word) => ["all", "e2e", "soak"].includes(word))
    ? missingPrerequisites()
    : [];
  if (missing.length > 0) {
    console.log(`missing: ${missing.join(", ")}\nOn Debian, this installs them all: ${INSTALL_COMMAND}`);
    console.log("\n0 passed, 1 failed");
    return 1;
  }

  // Tools started by tests would mistake this for the user's working directory.
  Deno.env.delete("INIT_CWD");
  if (watch) {
    if (operands.length === 0 || selection.runs.length === 0) {
      exitWithUsage(COMMAND, "--watch needs a test file, a folder or a feature");
    }
    return await watchTests(selection.runs.map(({ file }) => file), filter);
  }
  const jobs = jobsOf(selection, { filter, isolated: record });
  // Bundles the member now, so that the first test to start one does not wait for it.
  if (jobs.some(({ waits }) => waits)) taskArguments();
  const report = new Report(jobs.length);
  await runAll(jobs, report);
  if (record) recordDurations(report.durations());
  const lacksBrowser = TEST_BROWSER === null && selection.runs.some(({ file }) => opensPages(file));
  const notes = lacksBrowser
    ? ["The page was not tested: no Chrome, Chromium or Edge was found; CHROMIUM can name one."]
    : [];
  return report.close(notes) ? 0 : 1;
}
