// The memory of an idle member for each way to start it, with every process that the command leaves running.
// Linux only.
//
//   deno task bench idle [--with-etcd] [--with-clone DIR]

import { pathOf } from "#workers/command/project.js";
import { BenchCluster, ETCD, type Product } from "#workers/tools/bench/bench_cluster.ts";
import { CLONE, inTurns, print, PRODUCTS, startOnce } from "#workers/tools/bench/comparison.ts";
import { memberFlags, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { residentMiB } from "./member_figures.ts";

const ROUND_COUNT = 3;
const WAYS: Readonly<Record<string, (root: string) => string[]>> = {
  "./flotilla member": (root) => [`${root}/flotilla`],
  "deno task member": (root) => [Deno.execPath(), "task", "--config", `${root}/deno.json`],
  "under Node, as when installed": (root) => ["node", `${root}/bin/flotilla.cjs`],
};

function startedBy([program, ...args]: readonly string[]): Product {
  return {
    name: program!,
    start: (spec) => new MemberProcess(program!, [...args, "member", ...memberFlags(spec)]),
  };
}

async function idleMiB(product: Product): Promise<number[]> {
  const cluster = new BenchCluster(product, 1);
  try {
    await cluster.ready();
    const pids = withDescendants(cluster.members[0]!.pid);
    return [pids.reduce((sum, pid) => sum + residentMiB(pid, "VmRSS"), 0)];
  } finally {
    await cluster.dispose();
  }
}

function withDescendants(pid: number): number[] {
  const { stdout } = new Deno.Command("ps", { args: ["-o", "pid=", "--ppid", String(pid)] }).outputSync();
  const children = new TextDecoder().decode(stdout).match(/\d+/g) ?? [];
  return [pid, ...children.map(Number).flatMap(withDescendants)];
}

await startOnce();
const roots = [pathOf(""), ...CLONE ? [CLONE.root] : []];
const peers = PRODUCTS.filter((product) => product === ETCD);
const rows = [];
for (const [way, commandIn] of Object.entries(WAYS)) {
  const rowsOf = await inTurns([...roots.map(commandIn).map(startedBy), ...peers], ROUND_COUNT, idleMiB);
  rows.push(...rowsOf([{ what: `MiB resident, ${way}` }]));
}
print(rows);
Deno.exit(0);
