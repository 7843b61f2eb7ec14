// `lease keep-alive` in the Terminal while its member is cut off.

import assert from "node:assert/strict";
import { SimulatedShell } from "./simulated_shell.ts";

const ALL = "127.0.0.1:2379,127.0.0.1:22379,127.0.0.1:32379";

/** Isolates infra1 after the first renewal. The lease is revoked after ten more, which ends the command. */
function keepAlive(endpoints) {
  const shell = new SimulatedShell(), { sim } = shell, [first, ...others] = sim.ids;
  const [, id] = /lease (\w+)/.exec(shell.type("lease grant 10").out);
  let renewedCount = 0;
  shell.onPrint = () => {
    renewedCount += 1;
    if (renewedCount === 1) sim.act({ kind: "partition", groups: [[first], others] });
    if (renewedCount === 11) sim.request(others[0], { kind: "leaseRevoke", id });
  };
  const { out, ...end } = shell.type(`lease keep-alive ${id} --endpoints=${endpoints}`);
  return { lines: out.replaceAll(`lease ${id} `, "").split("\n"), ...end };
}

const endingAfter = (count) => ({
  lines: [...Array(count).fill("keepalived with TTL(10)"), "expired or revoked."],
  error: "",
  exitCode: 0,
});

Deno.test("like etcdctl, keep-alive moves to another endpoint, and keeps its lease", () => {
  assert.deepEqual(keepAlive(ALL), endingAfter(11));
});

Deno.test("without another endpoint, keep-alive tries until the lease may have expired", () => {
  assert.deepEqual(keepAlive("127.0.0.1:2379"), endingAfter(1));
});
