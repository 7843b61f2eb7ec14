// deno task mutation [raft|wal|…|core/member/raft/leader.ts …] [--sample N] [--seed N]
//
// Makes every change that Stryker supports to these packages or files, one at a time, and checks whether a
// test fails. Prints each file's score, and the surviving mutants without an explanation (explained.txt).
// Writes nothing into the tree. Exits with 1 when a score is too low or an explanation is outdated.

import { defineCommand, exitWithUsage, readArguments } from "#workers/tools/cli/tool.ts";
import { nameOf, readExplained } from "./explained.ts";
import { testMutants } from "./runner.ts";
import { reportOn } from "./report.ts";
import { folderOf, PACKAGES, sourcesOf, testsOf } from "./packages.ts";
import { makeSandbox } from "./sandbox.ts";

const PERCENT_MIN = 85;
/** A sample can afford slower tests. */
const SAMPLE_TEST_MS_MAX = 2_000;
const PROGRESS_EVERY = 50;
const COMMAND = defineCommand({
  name: "./flotilla mutation",
  usage: [`[${PACKAGES.join("|")}|FILE …] [FLAGS]`],
  about: "Mutation testing of the core, and of the page with its components.",
  operandsMax: Infinity,
  flags: {
    sample: {
      value: "N",
      range: [0, 100_000],
      default: 0,
      help: "mutants to try in each package; 0 for all",
    },
    seed: { value: "N", range: [0, 2 ** 31], default: 1, help: "chooses the sample" },
  },
});

const { operands, flags } = readArguments(COMMAND);
const sample = flags.sample === 0 ? undefined : { count: flags.sample, seed: flags.seed };

/** The packages, or single files, that are tested together. */
const subjects = (operands.length === 0 ? PACKAGES.filter((pkg) => pkg !== "web") : operands).map((name) => {
  const pkg = PACKAGES.find((pkg) => pkg === name || sourcesOf(pkg).includes(name));
  if (pkg === undefined) exitWithUsage(COMMAND, `no such package or file: ${name}`);
  if (name === "web" && !sample) {
    exitWithUsage(COMMAND, "all of web would take days: add --sample, or name files");
  }
  return pkg === name
    ? { name: folderOf(pkg), sources: sourcesOf(pkg), pkg }
    : { name, sources: [name], pkg };
});
const root = await Deno.makeTempDir({ prefix: "flotilla-mutation-" });
try {
  let isGood = true;
  for (const subject of subjects) isGood = await test(subject) && isGood;
  Deno.exitCode = isGood ? 0 : 1;
} finally {
  await Deno.remove(root, { recursive: true });
}

async function test({ name, sources, pkg }: (typeof subjects)[number]): Promise<boolean> {
  const sandbox = await makeSandbox(await Deno.makeTempDir({ dir: root }), sources, sample);
  let testedCount = 0;
  const results = await testMutants(sandbox, testsOf(pkg), {
    ...(sample && { testMsMax: SAMPLE_TEST_MS_MAX }),
    ...(pkg === "web" && { testMsMax: Infinity }),
    onResult: () => {
      testedCount += 1;
      if (testedCount % PROGRESS_EVERY === 0 && Deno.stderr.isTerminal()) {
        Deno.stderr.writeSync(
          new TextEncoder().encode(`\r${name}: ${testedCount} of ${sandbox.mutants.length}\r`),
        );
      }
    },
  });
  // An explanation is not outdated just because its mutant is outside the sample.
  const explained = sample
    ? readExplained().intersection(new Set(sandbox.mutants.map(nameOf)))
    : readExplained();
  const { text, percent, outdated } = reportOn(name, results, explained);
  console.log(`${text}\n`);
  return percent >= PERCENT_MIN && outdated.length === 0;
}
