// Runs test cases that need etcd's default ports, each as a process in a network of its own.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { IN_PRIVATE_NETWORK } from "../support/private_network.ts";
import { type Bench, LINUX, toolTest, withBench } from "../support/tools.ts";

/**
 * In a test run, this declares the tests. Each runs the same file as a program, where this carries out one case.
 * @param declare for cases that need more than the usual tools.
 */
export async function privateCases(
  meta: ImportMeta,
  cases: Readonly<Record<string, (bench: Bench) => Promise<void>>>,
  declare = (name: string, run: () => Promise<void>) => toolTest([LINUX, "ip", "script", "node"], name, run),
): Promise<void> {
  if (Deno.args[0] === "--case") {
    await withBench(cases[Deno.args[1]!]!);
    Deno.exit(0);
  }
  for (const name of Object.keys(cases)) {
    declare(name, () =>
      withBench(async (bench) => {
        const program = [Deno.execPath(), "run", "-A", fileURLToPath(meta.url), "--case", name, ...Deno.args];
        const [unshare, ...args] = [...IN_PRIVATE_NETWORK, ...program];

        const { code, output } = await bench.run(unshare!, args).ended;

        assert.equal(code, 0, output);
      }));
  }
}
