// Maps command-line arguments to checks and test files.

import { existsSync, readdirSync } from "node:fs";

/**
 * - `quick`: runs in the test's own process and needs no other program, or is a smoke test
 * - `page`: as quick, but about the page or an extra; a few of these count as `quick`
 * - `slow`: also in process, but a search or a sweep that takes many seconds
 * - `e2e`: starts members, other programs or a browser
 * - `soak`: runs for many minutes
 */
export type Tier = "quick" | "page" | "slow" | "e2e" | "soak";

/** One run of a test file. The arguments switch it to its long form. */
export interface TestRun {
  readonly file: string;
  readonly args: readonly string[];
}

export interface Selection {
  /** The groups of checks: "style", "types". */
  readonly checks: readonly string[];
  readonly runs: readonly TestRun[];
  /** Arguments that match nothing. */
  readonly unknown: readonly string[];
}

const CHECK_GROUPS = ["style", "types"];

const GATE: readonly Tier[] = ["page", "slow", "e2e"];

/** Their tests are about the page or its extras, even those that do not run it. */
const PAGE_FOLDERS = ["tests/web/", "tests/player/", "extras/"];

/** With these, the quick tier uses each page once. */
const QUICK_PAGE_TESTS = [
  "extras/game/tests/game_page_test.ts",
  "extras/graders/tests/logs/logs_page_test.ts",
  "extras/incidents/tests/incidents_page_test.ts",
  "extras/will_it_start/tests/check_page_test.ts",
  "extras/write_raft/tests/shared_run_page_test.ts",
  "tests/attach/live_view_test.ts",
  "tests/classic_scenarios/moments_page_test.ts",
  "tests/embed/embed_errors_test.ts",
  "tests/gallery/gallery_page_test.ts",
  "tests/lessons/page/predictions_page_test.ts",
  "tests/possible/possible_page_test.ts",
  "tests/setup/setup_page_test.ts",
  "tests/sizing/sizing_page_test.ts",
  "tests/snapshot/snapshot_page_test.ts",
  "tests/web/default_screen_test.ts",
];

/** The long forms that take arguments of their own. The others import support/long_form.ts. */
const LONG_FORM_ARGS: Readonly<Record<string, readonly string[]>> = {
  "tests/tcp/against_etcd/differential_e2e_test.ts": ["--fresh"],
  "tests/tcp/against_etcd/etcdctl_e2e_test.ts": ["--check-perf"],
  "tests/tcp/against_etcd/mixed_cluster_e2e_test.ts": ["--megabytes", "300"],
  "tests/tcp/against_etcd/moving_e2e_test.ts": ["--as-typed", "--rounds", "20"],
  "tests/tcp/peer/rejoin_e2e_test.ts": ["--rounds", "50"],
};

/** Groups that cut across features. A file belongs to the first one that fits. */
const GROUPS: Readonly<Record<string, (file: string) => boolean>> = {
  web: (file) => file.startsWith("tests/web/") || opensPages(file) || runsPage(file),
  vopr: (file) => file.startsWith("tests/simulator/"),
  tcp: (file) => file.startsWith("tests/tcp/") || startsPrograms(file),
  core: () => true,
};

export const GROUP_NAMES: readonly string[] = [...CHECK_GROUPS, ...Object.keys(GROUPS)];

/** @param words tiers, `gate`, `all`, groups, features, files and folders; none: `quick`. */
export function select(words: readonly string[]): Selection {
  const files = testFiles();
  const isSoak = words.includes("soak");
  const named = words.filter((word) => word !== "soak");
  const asked = named.length > 0 ? named : [isSoak ? "all" : "quick"];
  const chosen = new Set(asked.flatMap((word) => filesOf(word, files)));
  const checks = CHECK_GROUPS.filter((group) => asked.some((word) => [group, "quick", "all"].includes(word)));
  // A soak test also runs when it is named by its path.
  const isWanted = (file: string) => (tierOf(file) === "soak") === isSoak || asked.map(pathOf).includes(file);
  return {
    checks: isSoak ? [] : checks,
    runs: [
      ...[...chosen].filter(isWanted).map((file) => ({ file, args: [] })),
      ...(isSoak ? [...chosen].flatMap(longFormsOf) : []),
    ],
    unknown: asked.filter((word) => !CHECK_GROUPS.includes(word) && filesOf(word, files).length === 0),
  };
}

function longFormsOf(file: string): readonly TestRun[] {
  const readsFlag = /\/long_form\.ts"/.test(Deno.readTextFileSync(file));
  const args = [...readsFlag ? ["--all"] : [], ...LONG_FORM_ARGS[file] ?? []];
  return args.length > 0 ? [{ file, args }] : [];
}

export function tierOf(file: string): Tier {
  const suffix = /_(?<tier>slow|e2e|soak)_test\.ts$/.exec(file)?.groups?.tier;
  if (suffix !== undefined) return suffix as Tier;
  if (QUICK_PAGE_TESTS.includes(file)) return "quick";
  return PAGE_FOLDERS.some((folder) => file.startsWith(folder)) || runsPage(file) ? "page" : "quick";
}

export function opensPages(file: string): boolean {
  return startsPrograms(file) &&
    /browserTest\(|buildSite\(|newVisitor\(|testEveryLesson\(/.test(Deno.readTextFileSync(file));
}

/** Whether the file runs the page in its own process. */
export function runsPage(file: string): boolean {
  return /support\/in_process\.ts"/.test(Deno.readTextFileSync(file));
}

export function startsPrograms(file: string): boolean {
  return /_(smoke|e2e|soak)_test\.ts$/.test(file);
}

/** The extras, and the folders of tests/ that have tests. */
export function featureNames(): readonly string[] {
  const folders = testFiles().map((file) => /^\w+\/([^/]+)\//.exec(file)?.[1] ?? "");
  return [...new Set(folders)].filter((name) => name !== "" && !GROUP_NAMES.includes(name));
}

function filesOf(word: string, files: readonly string[]): readonly string[] {
  if (word === "all") return files;
  if (word === "gate") return files.filter((file) => GATE.includes(tierOf(file)));
  if (["quick", ...GATE].includes(word)) return files.filter((file) => tierOf(file) === word);
  if (Object.hasOwn(GROUPS, word)) {
    return files.filter((file) => Object.keys(GROUPS).find((group) => GROUPS[group]!(file)) === word);
  }
  const name = word.replaceAll("-", "_");
  const path = ["tests", "extras", "extras/graders/tests"]
    .flatMap((parent) => [`${parent}/${name}`, `${parent}/${name}s`])
    .find((folder) => existsSync(folder)) ?? pathOf(word);
  return files.filter((file) => file === path || file.startsWith(`${path}/`));
}

function pathOf(word: string): string {
  return word.replaceAll("\\", "/").replace(/^\.\//, "").replace(/\/+$/, "");
}

function testFiles(): readonly string[] {
  return ["tests", "extras"].filter((folder) => existsSync(folder)).flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: "utf8" })
      .filter((path) => path.endsWith("_test.ts"))
      .map((path) => `${folder}/${pathOf(path)}`)
  ).sort();
}
