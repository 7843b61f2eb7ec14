// The packages under mutation testing, with their tests.

export const PACKAGES = ["raft", "wal", "kv", "clients", "auth", "replication", "sizing", "web"] as const;
export type Package = (typeof PACKAGES)[number];

/** These parts are mostly tested through a whole member. */
const MEMBER_TESTS = [
  "tests/core/member",
  "tests/core/member/auth",
  "tests/core/etcd",
  "tests/core/cluster/sim",
];

const TESTS: Readonly<Record<Exclude<Package, "web">, readonly string[]>> = {
  raft: ["tests/core/member/raft", "tests/paper", "tests/core/cluster/verification/spec_slow_test.ts"],
  wal: ["tests/core/member/wal"],
  kv: ["tests/core/member/kv"],
  clients: MEMBER_TESTS,
  auth: MEMBER_TESTS,
  replication: MEMBER_TESTS,
  sizing: ["tests/sizing"],
};

/** These start processes, or take longer than all other tests together. */
const TOO_LONG = /(_e2e|_soak|wal\/crash_slow|(sizing|sim)\/\w+_slow)_test\.ts$/;

/** Texts, and what only a build or a service worker runs. */
const NOT_PAGE_LOGIC = /[/_](en|zh)\.ts$|\.d\.ts$|^web\/(build|public|offline)\//;

const ROOT = new URL("../../", import.meta.url);

export const folderOf = (pkg: Package): string =>
  pkg === "web" ? "web" : pkg === "sizing" ? "core/teaching/sizing/model" : `core/member/${pkg}`;

export const sourcesOf = (pkg: Package): string[] =>
  modulesIn(folderOf(pkg)).filter((path) => !NOT_PAGE_LOGIC.test(path));

export function testsOf(pkg: Package): string[] {
  if (pkg === "web") return modulesIn("tests").filter(isQuickTestOfPage);
  return TESTS[pkg].flatMap((path) =>
    path.endsWith(".ts") ? [path] : modulesIn(path, path !== MEMBER_TESTS[0])
  )
    .filter((path) => path.endsWith("_test.ts") && !TOO_LONG.test(path));
}

function isQuickTestOfPage(path: string): boolean {
  return /(?<!_(slow|e2e|soak|smoke))_test\.ts$/.test(path) &&
    /"#web\/|support\/in_process\.ts"/.test(Deno.readTextFileSync(new URL(path, ROOT)));
}

function modulesIn(folder: string, isDeep = true): string[] {
  return [...Deno.readDirSync(new URL(folder, ROOT))].flatMap(({ isDirectory, name }) => {
    if (isDirectory) return isDeep && name !== "out" ? modulesIn(`${folder}/${name}`) : [];
    return /\.(ts|svelte)$/.test(name) ? [`${folder}/${name}`] : [];
  }).sort();
}
