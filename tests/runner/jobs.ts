// Turns a selection into processes. Long files get a process of their own, and quick ones share one.

import { existsSync } from "node:fs";
import { pathOf } from "#workers/command/project.js";
import { secondsOf } from "./durations.ts";
import { opensPages, runsPage, type Selection, startsPrograms, type TestRun, tierOf } from "./selection.ts";

/** What is built once for all jobs that need it. (builds.ts) */
export type BuildName = "sites" | "page";

export interface Job {
  readonly name: string;
  /** The arguments of `deno`. */
  readonly args: readonly string[];
  /** The test files that run in this process. A job without any counts as one test. */
  readonly files: readonly string[];
  /** Whether the job mostly waits for timers, members or pages, so that several can share a core. */
  readonly waits: boolean;
  readonly needs: readonly BuildName[];
  /** A job that takes longer than this is considered hung. */
  readonly minutesMax: number;
}

export interface JobOptions {
  /** Only tests with this in their names, or that match it where it is a /pattern/. */
  readonly filter: string | null;
  /** Each file gets a process of its own, so that it can be measured. */
  readonly isolated: boolean;
  /** Page tests store their final text instead of comparing it. */
  readonly rewrites?: boolean;
}

/** The native compiler is faster. Only npm installs it under the name by which svelte-check finds it. */
const NATIVE_FLAGS = existsSync(pathOf("node_modules/@typescript/native")) ? " --tsgo --incremental" : "";

const CHECKS: Readonly<Record<string, readonly Job[]>> = {
  style: [
    check("format", "fmt --check -q"),
    check(
      "format of the components",
      "run -A node_modules/prettier/bin/prettier.cjs --check --cache **/*.svelte",
    ),
    check("lint", "lint -q"),
    check("lint of the components", "run -A tests/runner/lint_components.ts"),
  ],
  types: [
    check(
      "types of the page",
      `run -A node_modules/svelte-check/bin/svelte-check --tsconfig ./tsconfig.json --fail-on-warnings${NATIVE_FLAGS}`,
    ),
    // Of the tests, deno.json keeps only the harness: it implements the page's interfaces, and few tests run it.
    check("types of the server and the tools", "check -q"),
  ],
};

/**
 * Files of one kind share a process until they add up to `seconds`: starting a process, loading its modules
 * and opening a browser takes longer than most tests, and each process compiles the simulator anew. A file
 * belongs to the first kind that fits.
 */
const KINDS: readonly { readonly seconds: number; has(file: string): boolean }[] = [
  { seconds: 160, has: opensPages },
  { seconds: 70, has: startsPrograms },
  { seconds: 170, has: runsPage },
  { seconds: 150, has: () => true },
];

const BATCH_SECONDS_MIN = 25;

/** The jobs of a selection: the checks, then the tests, long ones first. */
export function jobsOf({ checks, runs }: Selection, options: JobOptions): readonly Job[] {
  const { filter, isolated } = options;
  const wanted = mentioning(runs, filter);
  const alone = wanted.filter((run) => isolated || isSoak(run));
  const sharing = wanted.filter((run) => !alone.includes(run)).map(({ file }) => file);
  const batches = KINDS.flatMap((kind) =>
    splitIntoBatches(sharing.filter((file) => KINDS.find(({ has }) => has(file)) === kind), kind.seconds)
  );
  const tests = [
    ...alone.map((run) => testJob([run.file], run.args, options)),
    ...batches.map((files) => testJob(files, [], options)),
  ];
  return [
    ...(filter === null ? checks.flatMap((group) => CHECKS[group]!) : []),
    ...tests.sort((a, b) => totalSeconds(b.files) - totalSeconds(a.files)),
  ];
}

function totalSeconds(files: readonly string[]): number {
  return files.reduce((sum, file) => sum + secondsOf(file), 0);
}

/**
 * The files that contain the filter's text. If a title is built at run time and none does, all files are
 * tried.
 */
function mentioning(runs: readonly TestRun[], filter: string | null): readonly TestRun[] {
  if (filter === null) return runs;
  const found = runs.filter(({ file }) => Deno.readTextFileSync(file).includes(filter));
  return found.length > 0 ? found : runs;
}

function isSoak({ file, args }: TestRun): boolean {
  return args.length > 0 || tierOf(file) === "soak";
}

/** Assigns each file, longest first, to the batch with the least work. */
function splitIntoBatches(files: readonly string[], seconds: number): readonly (readonly string[])[] {
  const total = totalSeconds(files);
  // Even a small amount of work is spread over all cores.
  const count = Math.ceil(
    Math.max(total / seconds, Math.min(navigator.hardwareConcurrency, total / BATCH_SECONDS_MIN)),
  );
  const batches = Array.from({ length: count }, (): string[] => []);
  for (const file of files.toSorted((a, b) => secondsOf(b) - secondsOf(a))) {
    batches.reduce((a, b) => totalSeconds(b) < totalSeconds(a) ? b : a).push(file);
  }
  // One long file can take as long as several batches.
  return batches.filter((batch) => batch.length > 0);
}

function check(name: string, command: string): Job {
  return { name, args: command.split(" "), files: [], waits: false, needs: [], minutesMax: 20 };
}

function testJob(files: readonly string[], args: readonly string[], { filter, rewrites }: JobOptions): Job {
  const first = files[0]!;
  const testArgs = rewrites ? [...args, "--rewrite"] : args;
  const name = first.replace(/^extras\/|tests\/|_test\.ts$/g, "");
  return {
    name: files.length === 1 ? [name, ...args].join(" ") : `${name} and ${files.length - 1} more`,
    args: [
      ...["test", "-A", "--no-check"],
      ...(filter === null ? [] : ["--filter", filter]),
      // deno.json excludes the soak tests, even when they are named.
      files.length === 1 && tierOf(first) !== "soak" ? first : "tests/runner/shared_process.ts",
      ...(testArgs.length > 0 ? ["--", ...testArgs] : []),
    ],
    files,
    waits: startsPrograms(first),
    needs: [
      ...files.some(opensPages) ? ["sites" as const] : [],
      ...files.some(runsPage) ? ["page" as const] : [],
    ],
    minutesMax: isSoak({ file: first, args }) ? 300 : 30,
  };
}
