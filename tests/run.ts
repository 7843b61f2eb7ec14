// Runs the checks and the tests, several processes side by side. The last line is `N passed, N failed`.

import { defineCommand, exitWithUsage, readArguments } from "#workers/tools/cli/tool.ts";
import { recordDurations } from "./runner/durations.ts";
import { jobsOf } from "./runner/jobs.ts";
import { runAll } from "./runner/pool.ts";
import { missingPrerequisites } from "./runner/prerequisites.ts";
import { Report } from "./runner/report.ts";
import { rewriteTranscripts } from "./runner/rewrite.ts";
import { featureNames, GROUP_NAMES, opensPages, select } from "./runner/selection.ts";
import { watchTests } from "./runner/watch.ts";
import { TEST_BROWSER } from "./support/chromium.ts";
import { INSTALL_COMMAND } from "./support/skipped.ts";
import { taskArguments } from "#workers/tools/local_members/member_command.ts";

const COMMAND = defineCommand({
  name: "./flotilla test",
  usage: ["[all | gate | soak | TIER] [FEATURE | GROUP | FILE | FOLDER …] [FLAGS]"],
  about:
    `Without arguments: format, lint, types and the quick tests: the core, a real cluster, and each page once.
  gate     all other tests; ${INSTALL_COMMAND} installs what they need besides Node or Deno
  all      both, as CI runs them on every change
  TIER     quick, or one part of the gate: page, slow, e2e
  soak     the long runs; with a feature, only its long runs
  FEATURE  ${featureNames().join(", ")}
  GROUP    ${GROUP_NAMES.join(", ")}`,
  operandsMax: Infinity,
  flags: {
    filter: { value: "TEXT", help: "only tests with this text in their names" },
    watch: { help: "run the named tests again whenever a file that they import changes" },
    record: { help: "run each file alone, and save its duration for the scheduler" },
    rewrite: { help: "run only the page tests, and store their final texts in tests/transcripts" },
    "no-lint": { help: "leave out format, lint and types, as npm test does" },
  },
});

Deno.exit(await main());

async function main(): Promise<number> {
  const { flags, operands } = readArguments(COMMAND);
  const { filter, record, rewrite, watch } = flags;
  const words = operands.length === 0 && (filter !== null || rewrite) ? ["all"] : operands;
  const selection = select(words);
  // A misspelt name must not count as tested.
  if (selection.unknown.length > 0) {
    exitWithUsage(COMMAND, `no such feature, group, file or folder: ${selection.unknown.join(", ")}`);
  }
  if (rewrite) return await rewriteTranscripts(selection, filter) ? 0 : 1;

  const missing = operands.some((word) => ["all", "gate", "e2e", "soak"].includes(word))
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
  const checks = flags["no-lint"] ? [] : selection.checks;
  const jobs = jobsOf({ ...selection, checks }, { filter, isolated: record });
  // Bundles the member now, so that the first test to start one does not wait for it.
  if (jobs.some(({ waits }) => waits)) taskArguments();
  const report = new Report(jobs.length);
  await runAll(jobs, report);
  if (record) recordDurations(report.durations());
  const lacksBrowser = TEST_BROWSER === null && selection.runs.some(({ file }) => opensPages(file));
  const notes = [
    ...lacksBrowser
      ? ["The browser tests were skipped: no Chrome, Chromium or Edge was found; CHROMIUM can name one."]
      : [],
    ...words.length === 0 ? ["These were the quick tests. To run the rest: ./flotilla test gate"] : [],
  ];
  return report.close(notes) ? 0 : 1;
}
