// How a member refuses a wrong start: one clear line on standard error with the cause and the remedy, an exit
// code that is not 0, and no partly written files.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { filesOf } from "#core/base/disk.ts";
import { usedBytes } from "#core/member/wal/reserved_space.ts";
import { HEAD_RECORD_BYTES } from "#core/member/wal/segment.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import {
  type Ended,
  freePorts,
  memberFlags,
  MemberProcess,
  type MemberSpec,
  taskArguments,
  withClient,
} from "#workers/tools/local_members/member_process.ts";

interface BadStart {
  readonly name: string;
  /** Changes to the flags of a valid start. */
  readonly flags?: Readonly<Record<string, string>>;
  readonly extra?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  readonly message: RegExp;
}

/** One for each stage of a start. tests/core/etcd/flags/flags_test.ts has the other messages. */
const BAD_STARTS: readonly BadStart[] = [
  {
    name: "an unknown flag",
    extra: ["--nonsense", "1"],
    message: /flag provided but not defined: -nonsense; --help/,
  },
  {
    name: "a malformed number in the environment",
    extra: [],
    env: { ETCD_MAX_TXN_OPS: "many" },
    message: /invalid value "many" for ETCD_MAX_TXN_OPS: must be a whole number/,
  },
  {
    name: "another member's name",
    flags: {
      "--initial-cluster": "infra1=http://127.0.0.1:1,infra2=http://127.0.0.1:2",
      "--initial-advertise-peer-urls": "http://127.0.0.1:2",
    },
    message:
      /--initial-cluster has infra1=.*make the two agree, or start it with --name infra2, as the list calls it/,
  },
  {
    name: "an unreachable cluster to join",
    flags: { "--initial-cluster-state": "existing" },
    message: /cannot fetch cluster info from peer urls: .*; check that --initial-cluster/,
  },
];

for (const { name, flags, extra, env, message } of BAD_STARTS) {
  Deno.test(`a member does not start with ${name}, and says why`, async () => {
    await withSpec(async (spec) => {
      const args = memberFlags({ ...spec, extra });
      for (const [flag, value] of Object.entries(flags ?? {})) args[args.indexOf(flag) + 1] = value;

      const ended = await MemberProcess.withFlags(args, { ...env }).ended;

      assertRefused(ended, message);
      assert.throws(() => Deno.statSync(spec.dataDir), Deno.errors.NotFound, "nothing may be written");
    });
  });
}

Deno.test("a member whose port is taken names the port and writes nothing", async () => {
  await withSpec(async (spec) => {
    for (const port of [spec.clientPort, spec.peerPort]) {
      const taken = Deno.listen({ hostname: "127.0.0.1", port });

      const ended = await MemberProcess.start(spec).ended;
      taken.close();

      const flag = port === spec.clientPort ? "--listen-client-urls" : "--listen-peer-urls";
      assertRefused(
        ended,
        new RegExp(`cannot listen on http://127.0.0.1:${port} \\(${flag}\\): the port is taken; stop`),
      );
      assert.throws(() => Deno.statSync(spec.dataDir), Deno.errors.NotFound, "nothing may be written");
    }
  });
});

Deno.test("two members cannot share a data directory", async () => {
  await withSpec(async (spec) => {
    const first = await MemberProcess.start(spec).ready();
    const [[clientPort, peerPort]] = freePorts(1) as [[number, number]];

    const ended = await MemberProcess.start({ ...spec, clientPort, peerPort }).ended;

    assertRefused(ended, /data-dir .* is in use: another process holds .*; stop the member that runs on it/);
    await first.kill();
  });
});

Deno.test("a data directory that is not usable is refused", async () => {
  await withSpec(async (spec) => {
    Deno.writeTextFileSync(spec.dataDir, "not a directory");

    const ended = await MemberProcess.start(spec).ended;

    assertRefused(
      ended,
      /cannot use data-dir .*is not a directory; make it a directory that this user can read/,
    );
  });
});

Deno.test("a data directory that another member of another cluster wrote is refused", async () => {
  await withSpec(async (spec) => {
    await startAndKill(spec);
    const [[clientPort, peerPort]] = freePorts(1) as [[number, number]];
    const initialCluster = `other=http://127.0.0.1:${peerPort}`;

    const ended = await MemberProcess.start({ ...spec, name: "other", clientPort, peerPort, initialCluster })
      .ended;

    assertRefused(
      ended,
      /was written by member "infra1" \([0-9a-f]+\) of cluster [0-9a-f]+ at .*; give this member a/,
    );
  });
});

Deno.test("a member that crashed before its first entry starts its cluster at the next start", async () => {
  await withSpec(async (spec) => {
    await startAndKill(spec);
    Deno.truncateSync(segmentPath(spec), HEAD_RECORD_BYTES);

    const again = await MemberProcess.start(spec).ready();

    assert.equal(await readFoo(spec), "");
    await again.kill();
  });
});

Deno.test("a restart repairs a torn log, ignores the initial flags, and reports both", async () => {
  await withSpec(async (spec) => {
    await startAndKill(spec);
    const path = segmentPath(spec);
    const whole = logBytes(path);
    // The state after a crash during a write: the log ends with an incomplete record.
    Deno.writeFileSync(
      path,
      Uint8Array.from([...whole, ...whole.subarray(whole.length - 40, whole.length - 17)]),
    );

    const again = await MemberProcess.start({
      ...spec,
      initialCluster: "x=http://127.0.0.1:1",
      token: "other",
    }).ready();

    assert.match(
      again.output,
      /--initial-cluster-state, --initial-cluster-token ignored, they only have an effect at the first start/,
    );
    assert.match(again.output, /repaired the log: its last write was incomplete, 23 bytes .* were removed/);
    assert.equal(await readFoo(spec), "bar");
    assert.equal((await again.kill("SIGINT")).code, 0);
  });
});

Deno.test("a corrupt log is refused with a message about what is lost and what to do", async () => {
  await withSpec(async (spec) => {
    await startAndKill(spec);
    const path = segmentPath(spec);
    const bytes = logBytes(path);
    bytes[Math.floor(bytes.length / 2)]! ^= 1;
    Deno.writeFileSync(path, bytes);

    const ended = await MemberProcess.start(spec).ended;

    assertRefused(ended, /data-dir .*remove this member from the cluster, and add it again/);
    assert.deepEqual(Deno.readFileSync(path), bytes, "the corrupt log must not be modified");
  });
});

Deno.test("a member whose disk is full stops with a message, and continues from the same state when there is space", async () => {
  await withSpec(async (spec) => {
    // A limit on file size simulates a full disk; its signal is ignored, so that the write fails as it would
    // on a full disk.
    const command = `trap '' XFSZ; ulimit -f 64; exec "$0" "$@"`;
    const flags = [...taskArguments(), ...memberFlags(spec)];
    const diskLimited = await new MemberProcess("sh", ["-c", command, Deno.execPath(), ...flags]).ready();
    let acknowledged = 0;

    await withClient(`127.0.0.1:${spec.clientPort}`, async (client) => {
      const value = new Uint8Array(1024);
      for (;;) {
        const ok = await client.call(KV.method.put, { key: utf8(`full/${acknowledged}`), value }).then(
          () => true,
          () => false,
        );
        if (!ok) break;
        acknowledged += 1;
      }
    });
    const ended = await diskLimited.ended;

    assert.equal(ended.code, 1, ended.output);
    assert.match(ended.output, /error: the disk failed: .*; nothing acknowledged is lost: free space/);
    const restarted = await MemberProcess.start(spec).ready();
    const range = { key: utf8("full/"), rangeEnd: utf8("full0"), countOnly: true };
    const { count } = await withClient(
      `127.0.0.1:${spec.clientPort}`,
      (client) => client.call(KV.method.range, range),
    );
    assert(count >= acknowledged && acknowledged > 5, `${count} of ${acknowledged} acknowledged keys`);
    await restarted.kill();
  });
});

Deno.test("--version and --help answer without starting anything", async () => {
  const version = await MemberProcess.withFlags(["--version"]).ended;
  const help = await MemberProcess.withFlags(["--help"]).ended;

  assert.equal(version.code, 0);
  assert.match(version.output, /^etcd Version: 3\.4\.23\nFlotilla Version: \d+\.\d+\.\d+\n$/);
  assert.equal(help.code, 0);
  assert.match(help.output, /--initial-cluster-token/);
});

/** The flags of a valid cluster of one; its data directory does not exist yet. */
async function withSpec(body: (spec: MemberSpec) => Promise<void>): Promise<void> {
  const root = Deno.makeTempDirSync({ prefix: "flotilla-start-" });
  const [[clientPort, peerPort]] = freePorts(1) as [[number, number]];
  try {
    await body({
      name: "infra1",
      clientPort,
      peerPort,
      dataDir: `${root}/infra1`,
      initialCluster: `infra1=http://127.0.0.1:${peerPort}`,
      token: "t",
      state: "new",
    });
  } finally {
    Deno.removeSync(root, { recursive: true });
  }
}

/** A member that has run, holds foo=bar, and was killed. */
async function startAndKill(spec: MemberSpec): Promise<void> {
  const member = await MemberProcess.start(spec).ready();
  await withClient(`127.0.0.1:${spec.clientPort}`, (client) => {
    return client.call(KV.method.put, { key: utf8("foo"), value: utf8("bar") });
  });
  await member.kill();
}

async function readFoo(spec: MemberSpec): Promise<string> {
  const { kvs } = await withClient(`127.0.0.1:${spec.clientPort}`, (client) => {
    return client.call(KV.method.range, { key: utf8("foo") });
  });
  return new TextDecoder().decode(kvs[0]?.value);
}

function segmentPath(spec: MemberSpec): string {
  const directory = `${spec.dataDir}/member/wal`;
  const [segment] = [...Deno.readDirSync(directory)].filter(({ name }) => name.endsWith(".wal"));
  return `${directory}/${segment!.name}`;
}

/** The log without the space that the killed member had reserved. */
function logBytes(path: string): Uint8Array<ArrayBuffer> {
  const bytes = Deno.readFileSync(path);
  return bytes.slice(0, usedBytes(filesOf(new Map([["segment", bytes]])), "segment"));
}

function assertRefused({ code, output }: Ended, message: RegExp): void {
  assert.notEqual(code, 0, output);
  assert.match(output, message);
  assert.equal(output.trimEnd().split("\n").length, 1, `one line, not:\n${output}`);
}
