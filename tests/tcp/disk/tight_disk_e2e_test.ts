// Real members whose snapshots do not fit. A limit on the size of a file stands in for a tight disk: the log's
// segments stay below it.

import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import {
  eventually,
  freePorts,
  memberFlags,
  type MemberSpec,
  taskArguments,
} from "#workers/tools/local_members/member_process.ts";
import { type Bench, withBench } from "../../support/tools.ts";

/** 10 MiB, in blocks of 512 bytes. With the signal ignored, the write fails as it does on a full disk. */
const LIMITED = `trap '' XFSZ; ulimit -f 20480; exec "$0" "$@"`;
const VALUE = btoa("x".repeat(500_000));

function specsIn({ root }: Bench, count: number): MemberSpec[] {
  const ports = freePorts(count);
  const initialCluster = ports.map(([, peer], at) => `m${at}=http://127.0.0.1:${peer}`).join();
  const extra = ["--experimental-snapshot-catchup-entries=1", "--election-timeout=5000"];
  return ports.map(([clientPort, peerPort], at) => (
    {
      name: `m${at}`,
      clientPort,
      peerPort,
      dataDir: `${root}/m${at}`,
      initialCluster,
      token: "t",
      state: "new",
      extra,
    }
  ));
}

const startLimited = (bench: Bench, spec: MemberSpec) =>
  bench.run("sh", ["-c", LIMITED, Deno.execPath(), ...taskArguments(), ...memberFlags(spec)]);

const ask = ({ clientPort }: MemberSpec, path: string, body = {}) =>
  askMember(`http://127.0.0.1:${clientPort}`, `/v3/${path}`, body, { timeoutMs: 120_000 });

/** Stores 22 MB, which also exceeds the limit where a shell counts blocks of 1,024 bytes. */
async function fill(spec: MemberSpec): Promise<void> {
  for (let at = 0; at < 44; at++) {
    assert.equal((await ask(spec, "kv/put", { key: btoa(`k${at}`), value: VALUE })).error, undefined);
  }
}

Deno.test("defrag fails on a tight disk, leaves no file behind, and the member serves on", () =>
  withBench(async (bench) => {
    const [spec] = specsIn(bench, 1), member = await startLimited(bench, spec).ready();
    await fill(spec);

    assert.match((await ask(spec, "maintenance/defragment")).error, /no space left on device/);

    await member.printed(/failed to save a snapshot at index \d+: no space left on device/);
    assert.deepEqual(readdirSync(`${spec.dataDir}/member/snap`), []);
    assert.equal((await ask(spec, "kv/put", { key: btoa("after") })).error, undefined);
  }));

Deno.test("a follower without room fails the leader's transfers, stays up, and catches up once it has room", () =>
  withBench(async (bench) => {
    const specs = specsIn(bench, 3), [first, second, lagging] = specs;
    const members = await Promise.all(specs.map((spec) => bench.member(memberFlags(spec)).ready()));
    await members[2].kill("SIGTERM");
    await fill(first);
    for (const spec of [first, second]) {
      assert.equal((await ask(spec, "maintenance/defragment")).error, undefined);
    }
    const { raftIndex } = await ask(first, "maintenance/status");

    const limited = startLimited(bench, lagging);
    await limited.printed(/(failed to save the snapshot from [^]*){2}/);

    // After a transfer that succeeds, the leader appends an entry.
    assert.equal((await ask(first, "maintenance/status")).raftIndex, raftIndex);
    await limited.kill();
    const restarted = await bench.member(memberFlags(lagging)).ready();
    // A rolling restart script would move on to the next member at this point.
    assert.match(restarted.output, /applied snapshot at index \d+/);
    await eventually(
      "the leader's line",
      async () =>
        /database snapshot \[index: \d+, to: \w+\] sent out successfully/.exec(
          members[0].output + members[1].output,
        ),
    );
    assert((await ask(lagging, "kv/range", { key: btoa("k43") })).kvs[0].value === VALUE);
    assert(readdirSync(`${lagging.dataDir}/member/snap`).some((name) => name.endsWith(".snap")));
  }));
