// Tests `cluster exec`, which runs a command against a temporary cluster and then cleans up.

import assert from "node:assert/strict";
import { shellWord } from "#core/base/shell_word.ts";
import { pathOf } from "#workers/command/project.js";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { LINUX, toolTest, withBench } from "../support/tools.ts";
import { exists } from "#workers/deno/disk/files.ts";
import { Terminal } from "./terminal.ts";

const RUN = `${shellWord(pathOf("flotilla"))} cluster run`;

toolTest(
  ["sh", "etcdctl"],
  "commands run side by side, cause a failover, and decide the exit code",
  () =>
    withBench(async (bench) => {
      const terminal = new Terminal(bench);
      const failover =
        `etcdctl put k one && ${RUN} fail leader && ${RUN} wait && etcdctl get k --print-value-only && exit 7`;

      const [first, missing, empty] = await Promise.all([
        terminal.cluster("exec", "--", "--snapshot-count", "500", "--", "sh", "-c", failover).ended,
        terminal.cluster("exec", "--members", "1", "--", "no-such-program", "--help").ended,
        terminal.cluster("exec", "--", "--pre-vote").ended,
      ]);

      assert.deepEqual([first.code, missing.code, empty.code], [7, 127, 2], first.output);
      assert.match(first.output, /^(infra\d) {2}stopped$[^]*^The leader is (?!\1)[^]*^one$/m);
      assert.match(first.output, /^Flags: .*--snapshot-count 500$/m);
      assert.match(missing.output, /cannot run no-such-program: command not found/);
      await terminal.assertNothingLeft();
    }),
);

toolTest(
  ["sh", "env"],
  "the command gets the user's variables, also those named like the launcher's own",
  () =>
    withBench(async (bench) => {
      const scripts = ["flotilla", "bin/runtime.sh", "bin/etcd", "workers/bundle/start_script.ts"];
      const words = scripts.flatMap((path) => Deno.readTextFileSync(pathOf(path)).match(/\b[a-z]+\b/g)!);
      const names = [...new Set(words), "INIT_CWD", "DENO_NO_UPDATE_CHECK"];
      const env = Object.fromEntries(names.map((name) => [name, "mine"]));

      const { output } = await bench.run(
        pathOf("flotilla"),
        ["cluster", "exec", "--members=1", "--", "env"],
        env,
      ).ended;

      assert.deepEqual(names.filter((name) => !output.split("\n").includes(`${name}=mine`)), []);
    }),
);

for (const signal of ["SIGTERM", "SIGKILL"] as const) {
  toolTest(
    [LINUX],
    `web pages cannot write to the cluster; ${signal} ends it with its command and data`,
    () =>
      withBench(async (bench) => {
        const terminal = new Terminal(bench);
        const exec = terminal.cluster(
          "exec",
          "--members",
          "1",
          "--",
          "sh",
          "-c",
          'echo "at=$ETCDCTL_ENDPOINTS by=$PPID."; sleep 1000; :',
        );
        const line = /at=(\S+) by=(\d+)\./;
        await exec.printed(line);
        const [, url, runner] = line.exec(exec.output)!;
        const [, dataDir] = /--data-dir=([^\0]+)/.exec(
          terminal.processes().map(({ command }) => command).join(),
        )!;
        await assertClosedToPages(url!);

        Deno.kill(Number(runner), signal);

        assert.notEqual((await exec.ended).code, 0);
        await terminal.assertNothingLeft();
        assert.equal(exists(dataDir!), false);
      }),
  );
}

async function assertClosedToPages(url: string): Promise<void> {
  const key = btoa("k"), body = JSON.stringify({ key });
  for (const origin of ["http://other.example", "null", "http://127.0.0.1:1"]) {
    const response = await fetch(`${url}/v3/kv/put`, { method: "POST", headers: { origin }, body });
    assert.equal(response.status, 403, await response.text());
    const socket = new WebSocket(`${url}/v3/kv/put`, { headers: { origin } });
    socket.onopen = () => socket.send(body);
    await new Promise((resolve) => socket.onclose = resolve);
  }
  const { header } = await askMember<{ header: { revision: string } }>(
    url,
    "/v3/kv/range",
    { key },
    { timeoutMs: 30_000 },
  );
  assert.equal(header?.revision, "1");
}
