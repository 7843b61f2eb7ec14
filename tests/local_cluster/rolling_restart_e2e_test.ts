// `cluster run restart` with several members.

import assert from "node:assert/strict";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { withBench } from "../support/tools.ts";
import { Terminal, writes } from "./terminal.ts";

Deno.test("restart lets a member catch up before it stops the next, and works without a quorum", () =>
  withBench(async (bench) => {
    const terminal = new Terminal(bench), { run, ok } = terminal;
    await terminal.start("--members", "3").printed(/The cluster is ready/);
    const members = async () => (await terminal.status()).members;
    const [first, second] = (await members()).map(({ clientUrl }) => clientUrl);
    const appliedAt = async (url: string) => (await askMember(url, "/debug/vars"))["raft.status"]?.applied;
    await ok("stop", "infra1");
    await writes(second);
    const missed = await appliedAt(second);
    await ok("delay", "infra1", "infra2", "300ms");
    await ok("delay", "infra1", "infra3", "300ms");

    assert.equal((await run("restart", "infra1", "infra2")).code, 0);

    assert.ok(await appliedAt(first) >= missed);

    await ok("isolate", "infra1");
    await ok("fail", "infra3");
    const { code, output } = await run("restart", "infra1", "infra2");

    assert.equal(code, 0);
    assert.doesNotMatch(output, /catch up/);
    assert.deepEqual((await members()).map(({ running }) => running), [true, true, false]);
  }));
