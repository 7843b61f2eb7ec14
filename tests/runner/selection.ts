// Maps command-line arguments to checks and test files. A file's name determines its tier.

import { existsSync, readdirSync } from "node:fs";
import { NIGHTLY } from "./nightly.ts";

/**
 * - `quick`: runs in the test's own process and needs no other program, or is a smoke test
 * - `slow`: also in process, but a search or a sweep that takes many seconds
 * - `e2e`: starts members, other programs or a browser
 * - `soak`: runs for many minutes
 */
export type Tier = "quick" | "slow" | "e2e" | "soak";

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

/** Tests that have a long form. */
const LONG_FORMS: readonly TestRun[] = [
  { file: "extras/graders/tests/check/languages_e2e_test.ts", args: ["--all"] },
  { file: "tests/command/manual_e2e_test.ts", args: ["--all"] },
  { file: "tests/command/new_clone_e2e_test.ts", args: ["--all"] },
  { file: "tests/lessons/page/double_click_slow_test.ts", args: ["--all"] },
  { file: "tests/join/interrupted_e2e_test.ts", args: ["--all"] },
  { file: "tests/join/service_starts_e2e_test.ts", args: ["--all"] },
  { file: "tests/join/walk_e2e_test.ts", args: ["--all"] },
  { file: "tests/lessons/playthrough/live_lessons_e2e_test.ts", args: ["--all"] },
  { file: "tests/player/kept_work_slow_test.ts", args: ["--all"] },
  { file: "tests/player/walk_e2e_test.ts", args: ["--all"] },
  { file: "tests/player/walk_slow_test.ts", args: ["--all"] },
  { file: "extras/will_it_start/tests/against_etcd_e2e_test.ts", args: ["--all"] },
  { file: "tests/setup/life_e2e_test.ts", args: ["--all"] },
  { file: "tests/setup/procedures/flotilla_e2e_test.ts", args: ["--all"] },
  { file: "tests/setup/procedures/procedures_e2e_test.ts", args: ["--all"] },
  { file: "tests/storm/storm_e2e_test.ts", args: ["--all"] },
  { file: "tests/web/account/account_e2e_test.ts", args: ["--all"] },
  { file: "tests/web/account/account_slow_test.ts", args: ["--all"] },
  { file: "tests/player/branching_slow_test.ts", args: ["--all"] },
  { file: "tests/web/live/lifecycle_slow_test.ts", args: ["--all"] },
  { file: "tests/web/live/possible_frames_slow_test.ts", args: ["--all"] },
  { file: "tests/web/monkey/monkey_e2e_test.ts", args: ["--all"] },
  { file: "tests/web/actions/presses_e2e_test.ts", args: ["--all"] },
  { file: "extras/write_raft/tests/whole_algorithm/check_whole_slow_test.ts", args: ["--all"] },
  { file: "extras/incidents/tests/real_incidents_e2e_test.ts", args: ["--all"] },
  { file: "tests/web/accessibility/lessons_by_ear_slow_test.ts", args: ["--all"] },
  { file: "tests/sizing/choice_test.ts", args: ["--all"] },
  { file: "tests/sizing/real_etcd_e2e_test.ts", args: ["--all"] },
  { file: "tests/sizing/verify_e2e_test.ts", args: ["--all"] },
  { file: "tests/tcp/disk/power_loss_slow_test.ts", args: ["--all"] },
  { file: "tests/tcp/against_etcd/differential_e2e_test.ts", args: ["--fresh"] },
  { file: "tests/tcp/against_etcd/etcdctl_e2e_test.ts", args: ["--check-perf"] },
  { file: "tests/tcp/against_etcd/mixed_cluster_e2e_test.ts", args: ["--megabytes", "300"] },
  { file: "tests/tcp/against_etcd/moving_e2e_test.ts", args: ["--as-typed", "--rounds", "20"] },
  { file: "tests/tcp/against_etcd/moving_users_e2e_test.ts", args: ["--all"] },
  { file: "tests/tcp/credentials/mixed_passwords_e2e_test.ts", args: ["--all"] },
  { file: "tests/tcp/v2/hidden_store_e2e_test.ts", args: ["--all"] },
  { file: "tests/tcp/peer/rejoin_e2e_test.ts", args: ["--rounds", "50"] },
];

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
      ...(isSoak ? LONG_FORMS.filter(({ file }) => chosen.has(file)) : []),
    ],
    unknown: asked.filter((word) => !CHECK_GROUPS.includes(word) && filesOf(word, files).length === 0),
  };
}

export function tierOf(file: string): Tier {
  return (/_(slow|e2e|soak)_test\.ts$/.exec(file)?.[1] ?? "quick") as Tier;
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

const FEATURE_ALIASES = new Map([
  ["ask", "what_if"],
  ["boards", "puzzles"],
  ["moments", "classic_scenarios"],
  ["cluster", "local_cluster"],
]);

function filesOf(word: string, files: readonly string[]): readonly string[] {
  if (word === "all") return files;
  if (word === "gate") {
    return files.filter((file) => ["slow", "e2e"].includes(tierOf(file)) && !NIGHTLY.includes(file));
  }
  if (["quick", "slow", "e2e"].includes(word)) return files.filter((file) => tierOf(file) === word);
  if (Object.hasOwn(GROUPS, word)) {
    return files.filter((file) => Object.keys(GROUPS).find((group) => GROUPS[group]!(file)) === word);
  }
  const name = FEATURE_ALIASES.get(word) ?? word.replaceAll("-", "_");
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
