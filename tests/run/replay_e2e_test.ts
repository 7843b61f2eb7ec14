// A sample of replay_soak_test.ts, through the commands that the page prints.

import assert from "node:assert/strict";
import { type Evidence, evidenceForSection, evidenceForStep } from "#core/teaching/lessons/evidence/mod.ts";
import { releaseTests } from "../support/etcd_releases.ts";
import { runTask } from "../support/task.ts";
import { played } from "./played.ts";

async function runPrinted({ command }: Evidence, etcd: string): Promise<string> {
  const { code, stdout, stderr } = await runTask([...command!.split(" ").slice(-4, -1), etcd]);
  assert.equal(code, 0, stdout + stderr);
  return stdout;
}

releaseTests("etcd RELEASE cannot be forced from a learner, but restores its data", async ({ program }) => {
  const output = await runPrinted(evidenceForSection("witness"), program);

  assert.match(output, /fails += fails\n.*panic: removed all voters/);
  assert.match(output, /\$ etcdctl --endpoints=\S+ get x\n +x=1 \(version 1\) += x=1/);
}, ["3.4"]);

releaseTests("a watch on etcd RELEASE replays history until it is compacted", async ({ program }) => {
  assert.match(
    await runPrinted(evidenceForStep("14-leases", "compacted"), program),
    /= ended: history before/,
  );
}, ["3.5"]);

Deno.test("a difference gives exit code 1: our member can be forced from a learner, and logs that etcd differs", async () => {
  const log: string[] = [];
  const scenario = "cluster sites=1+1L\nrun until=converged\nsite fail A\nforce-new-cluster n2";

  const { code, output } = await played(scenario, { write: (line) => void log.push(line) });

  assert.equal(code, 1, output);
  assert.match(output, /fails +≠ ok\n\n.* differ at line 4/);
  assert.match(log.join("\n"), /promoted this learner; etcd differs/);
});
