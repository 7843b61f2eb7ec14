// The packages under mutation testing, with their tests.

export const PACKAGES = ["raft", "wal", "kv", "clients", "auth", "replication", "sizing"] as const;
export type Package = (typeof PACKAGES)[number];

/** These parts are mostly tested through a whole member. */
const MEMBER_TESTS = [
  "tests/core/member",
  "tests/core/member/auth",
  "tests/core/etcd",
  "tests/core/cluster/sim",
];

const TESTS: Readonly<Record<Package, readonly string[]>> = {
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

const ROOT = new URL("../../", import.meta.url);

export const folderOf = (pkg: Package): string =>
  pkg === "sizing" ? "core/teaching/sizing/model" : `core/member/${pkg}`;

export const sourcesOf = (pkg: Package): string[] => modulesIn(folderOf(pkg));

export const testsOf = (pkg: Package): string[] =>
  TESTS[pkg].flatMap((path) => path.endsWith(".ts") ? [path] : modulesIn(path))
    .filter((path) => path.endsWith("_test.ts") && !TOO_LONG.test(path));

function modulesIn(folder: string): string[] {
  return [...Deno.readDirSync(new URL(folder, ROOT))]
    .filter(({ isFile, name }) => isFile && name.endsWith(".ts"))
    .map(({ name }) => `${folder}/${name}`).sort();
}
