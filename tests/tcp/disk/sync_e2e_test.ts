// The real process under strace, which delays its syncs. A busy machine can only make a reply later, so the
// lower bound holds everywhere.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import {
  freePorts,
  memberFlags,
  MemberProcess,
  TASK_ENV,
  taskArguments,
  withClient,
} from "#workers/tools/local_members/member_process.ts";
import { toolTest } from "../../support/programs.ts";

const DELAY_MS = 300;

toolTest(["strace"], "the reply to a put waits for the WAL's sync", async () => {
  const root = Deno.makeTempDirSync({ prefix: "flotilla-sync-" });
  const { member, clientPort } = startWithSlow("fdatasync", root);
  try {
    await member.ready();

    await withClient(`127.0.0.1:${clientPort}`, async (client) => {
      for (const sizeBytes of [10, 10, 10, 10_000, 500_000]) {
        const beganMs = performance.now();
        await client.call(KV.method.put, { key: utf8("k"), value: new Uint8Array(sizeBytes) });
        const tookMs = performance.now() - beganMs;

        assert(tookMs >= DELAY_MS, `a put of ${sizeBytes} bytes was acknowledged after ${tookMs} ms`);
      }
    });
    assert.match(member.output, /fdatasync\(\d+<.*\.wal>/);
  } finally {
    await member.kill();
    Deno.removeSync(root, { recursive: true });
  }
});

toolTest(
  ["strace"],
  "a new member that was removed writes its identity before it exits, as etcd does",
  async () => {
    const root = Deno.makeTempDirSync({ prefix: "flotilla-sync-" });
    await using peer = Deno.serve(
      { hostname: "127.0.0.1", port: 0, onListen: () => {} },
      () => new Response(null, { status: 410 }),
    );
    const { member } = startWithSlow("fsync", root, [`peer=http://127.0.0.1:${peer.addr.port}`]);
    try {
      assert.match((await member.ended).output, /permanently removed/);

      const [segment] = [...Deno.readDirSync(`${root}/member/wal`)].filter(({ name }) =>
        name.endsWith(".wal")
      );
      assert(
        segment && Deno.readFileSync(`${root}/member/wal/${segment.name}`).some(Boolean),
        "the log is empty",
      );
    } finally {
      await member.kill();
      Deno.removeSync(root, { recursive: true });
    }
  },
);

function startWithSlow(call: string, dataDir: string, peers: readonly string[] = []) {
  const [clientPort, peerPort] = freePorts(1)[0]!;
  const initialCluster = [`slow=http://127.0.0.1:${peerPort}`, ...peers].join();
  const member = new MemberProcess("strace", [
    // With -D the member is the child process, and strace ends with it.
    ...["-D", "-f", "--seccomp-bpf", "-y", "-e", `trace=${call}`],
    ...["-e", `inject=${call}:delay_exit=${DELAY_MS * 1_000}`, Deno.execPath(), ...taskArguments()],
    ...memberFlags({ name: "slow", clientPort, peerPort, dataDir, initialCluster, token: "t", state: "new" }),
  ], TASK_ENV);
  return { member, clientPort };
}
