// The packages under mutation testing, with their tests.

export const PACKAGES = ["raft", "wal", "kv"] as const;
export type Package = (typeof PACKAGES)[number];

const TESTS: Readonly<Record<Package, readonly string[]>> = {
  raft: ["tests/core/member/raft", "tests/paper", "tests/core/cluster/verification/spec_slow_test.ts"],
  wal: ["tests/core/member/wal"],
  kv: ["tests/core/member/kv"],
};

/** Takes longer than all other tests together. */
const TOO_LONG: ReadonlySet<string> = new Set(["tests/core/member/wal/crash_slow_test.ts"]);

const ROOT = new URL("../../", import.meta.url);

export const sourcesOf = (pkg: Package): string[] => modulesIn(`core/member/${pkg}`);

export const testsOf = (pkg: Package): string[] =>
  TESTS[pkg].flatMap((path) => path.endsWith(".ts") ? [path] : modulesIn(path))
    .filter((path) => path.endsWith("_test.ts") && !TOO_LONG.has(path));

function modulesIn(folder: string): string[] {
  return [...Deno.readDirSync(new URL(folder, ROOT))]
    .filter(({ isFile, name }) => isFile && name.endsWith(".ts"))
    .map(({ name }) => `${folder}/${name}`).sort();
}
