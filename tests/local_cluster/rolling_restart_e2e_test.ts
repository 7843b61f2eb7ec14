// `cluster run` restarts several members, and repairs the one that was broken as "leader".

import assert from "node:assert/strict";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { withBench } from "../support/tools.ts";
import { Terminal, writes } from "./terminal.ts";

Deno.test("a repair finds the former leader; restart lets each member catch up, and works without a quorum", () =>
  withBench(async (bench) => {
    const terminal = new Terminal(bench), { ok } = terminal;
    await terminal.start("--members", "3").printed(/The cluster is ready/);
    for (const [fault, repair] of [["fail", "recover"], ["pause", "resume"], ["stop", "start"]] as const) {
      await ok(fault, "leader");
      await ok(repair, "Leader");
      assert.doesNotMatch(await ok("status"), /stopped|paused/, fault);
    }
    await ok("wait");
    const members = async () => (await terminal.status()).members;
    const [first, second] = (await members()).map(({ clientUrl }) => clientUrl);
    const appliedAt = async (url: string) => (await askMember(url, "/debug/vars"))["raft.status"]?.applied;
    await ok("stop", "infra1");
    await writes(second);
    const missed = await appliedAt(second);
    await ok("delay", "infra1", "infra2", "300ms");
    await ok("delay", "infra1", "infra3", "300ms");

    await ok("restart", "infra1", "infra2");

    assert.ok(await appliedAt(first) >= missed);

    await ok("isolate", "infra1");
    await ok("fail", "infra3");
    const output = await ok("restart", "infra1", "infra2");

    assert.doesNotMatch(output, /catch up/);
    assert.deepEqual((await members()).map(({ running }) => running), [true, true, false]);
  }));
