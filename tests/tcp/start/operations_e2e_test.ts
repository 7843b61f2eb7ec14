// What operators meet after a member's first start: mounted volumes, damaged logs, defragmentation, log
// collectors, throttled processes, vanished clients and dashboards.

import assert from "node:assert/strict";
import { once } from "node:events";
import net from "node:net";
import { utf8 } from "#core/base/bytes.ts";
import { shellWord } from "#core/base/shell_word.ts";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { KV, Lease, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { frame, PREFACE, TYPE } from "#workers/deno/http2/frames.ts";
import { askMember, request } from "#workers/tools/local_cluster/client/gateway.ts";
import { startTemporaryCluster } from "#workers/tools/local_cluster/managed/temporary_cluster.ts";
import type { GrpcClient } from "#workers/tools/local_members/grpc_client.ts";
import {
  eventually,
  freePorts,
  taskArguments,
  withClient,
} from "#workers/tools/local_members/member_process.ts";
import {
  baseMemberFlags,
  type Bench,
  LINUX,
  singleMemberFlags,
  toolTest,
  withBench,
} from "../../support/tools.ts";
import { wrapped } from "../../support/wrapped.ts";

const ALL_KEYS = { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) };

function soleMember(bench: Bench) {
  const ports = freePorts(1)[0]!, flags = singleMemberFlags(bench, "solo", ports);
  const call: GrpcClient["call"] = (method, message) =>
    withClient(`127.0.0.1:${ports[0]}`, (client) => client.call(method, message, 60_000));
  return {
    flags,
    call,
    port: ports[0],
    folder: `${bench.root}/solo/member`,
    start: (...more: string[]) => bench.member([...flags, ...more]),
    put: (key: string, bytes = 1) =>
      call(KV.method.put, { key: utf8(key), value: new Uint8Array(bytes).fill(1) }),
    count: async () => Number((await call(KV.method.range, { ...ALL_KEYS, countOnly: true })).count),
  };
}

const filesIn = (folder: string) =>
  [...Deno.readDirSync(folder)].map(({ name }) => `${folder}/${name}`).sort();

Deno.test("the log may be at the root of a volume, and any other subdirectory causes an error that names --wal-dir", () =>
  withBench(async (bench) => {
    const { start, put, count } = soleMember(bench), flag = `--wal-dir=${bench.root}/volume`;
    for (const name of ["lost+found", ".snapshot"]) {
      Deno.mkdirSync(`${bench.root}/volume/${name}`, { recursive: true });
    }
    const first = await start(flag).ready();
    await put("a");
    await first.kill();

    const second = await start(flag).ready();
    assert.equal(await count(), 1);
    await second.kill();

    Deno.mkdirSync(`${bench.root}/volume/home`);
    assert.match((await start(flag).ended).output, /cannot use wal-dir .* choose another --wal-dir/);
  }));

toolTest(
  ["truncate"],
  "the suggested truncate command recovers the keys from a damaged log",
  () =>
    withBench(async (bench) => {
      const { start, put, count, folder } = soleMember(bench), first = await start().ready();
      for (const key of "abc") await put(key);
      await first.kill();
      const file = filesIn(`${folder}/wal`).findLast((path) => path.endsWith(".wal"))!,
        bytes = Deno.readFileSync(file);
      const end = 8 * Math.ceil((bytes.findLastIndex((byte) => byte !== 0) + 1) / 8);
      Deno.writeFileSync(
        file,
        new Uint8Array([...bytes.subarray(0, end), ...utf8("stale bytes ".repeat(50))]),
      );

      const { output } = await start().ended;
      assert.match(
        output,
        /\.wal is damaged.*If this is the last copy of the data, do not empty it: restore/,
      );
      await bench.run("sh", ["-c", /"(truncate .*?)"/.exec(output)![1]!]).ended;

      await start().ready();
      assert.equal(await count(), 3);
    }),
);

Deno.test("defragmentation frees the disk space of compacted values, and keeps the others", () =>
  withBench(async (bench) => {
    const { start, put, count, call, folder } = soleMember(bench), first = await start().ready();
    const megabytes = () =>
      ["wal", "snap"].flatMap((name) => filesIn(`${folder}/${name}`)).reduce(
        (sum, path) => sum + Deno.statSync(path).size / 1e6,
        0,
      );
    for (let index = 0; index < 80; index++) await put(`k${index % 3}`, 1e6);
    await first.kill();
    // This log has more bytes than stay in memory.
    const second = await start().ready();
    await call(KV.method.compact, { revision: 81n, physical: true });
    assert.ok(megabytes() > 80);

    await Promise.all([
      call(Maintenance.method.defragment, {}),
      put("meanwhile"),
      call(Maintenance.method.defragment, {}),
    ]);

    await eventually("a smaller directory", async () => megabytes() < 15 || null);
    await call(Maintenance.method.defragment, {});
    await second.kill();
    await start().ready();
    assert.equal(await count(), 4);
  }));

toolTest(
  [LINUX, "script"],
  "on a terminal, the welcome waits until the member serves",
  () =>
    withBench(async (bench) => {
      const ports = freePorts(2),
        list = ports.map(([, peer], at) => `m${at}=http://127.0.0.1:${peer}`).join();
      const flagsOf = (at: number) =>
        baseMemberFlags(bench, `m${at}`, ports[at]!, `--initial-cluster=${list}`);
      const command = [Deno.execPath(), ...taskArguments(), ...flagsOf(0)].map(shellWord).join(" ");
      const first = bench.run("script", ["-qec", `exec ${command}`, "/dev/null"]);

      await first.printed(wrapped(/W \| diagnosis: m0 is waiting for a majority: [^.]*\. Start m1\./));
      assert.doesNotMatch(first.output, /serves clients/);
      bench.member(flagsOf(1));
      await first.printed(/The member serves clients/);
    }),
);

toolTest(
  [LINUX, "script"],
  "on a terminal, a JSON log to /dev/stdout contains only JSON, even for a failed start",
  () =>
    withBench(async (bench) => {
      const command = [
        Deno.execPath(),
        ...taskArguments(),
        ...soleMember(bench).flags,
        "--logger=zap",
        "--log-outputs=/dev/stdout",
      ];
      const onTerminal = () =>
        bench.run("script", ["-qec", `exec ${command.map(shellWord).join(" ")}`, "/dev/null"]);
      const linesOf = (output: string) => output.split("\n").slice(0, -1).map((line) => JSON.parse(line));

      const first = await onTerminal().ready(), second = await onTerminal().ended;

      assert.ok(linesOf(first.output).length > 5);
      assert.match(linesOf(second.output).find(({ level }) => level === "fatal").msg, /the port is taken/);
    }),
);

toolTest(
  [LINUX],
  "a lease runs out while its leader is paused, and one that is granted right after gets its full time",
  () =>
    withBench(async (bench) => {
      const { start, call } = soleMember(bench), member = await start().ready();
      await call(Lease.method.leaseGrant, { ID: 1n, TTL: 2n });
      Deno.kill(member.pid, "SIGSTOP");
      const granted = call(Lease.method.leaseGrant, { ID: 2n, TTL: 100n });
      await new Promise((resume) => setTimeout(resume, 3_000));
      const resumedAtMs = performance.now();
      Deno.kill(member.pid, "SIGCONT");
      await granted;

      assert.equal((await call(Lease.method.leaseTimeToLive, { ID: 1n })).TTL, -1n);
      const { TTL } = await call(Lease.method.leaseTimeToLive, { ID: 2n });
      assert.ok(Number(TTL) >= 98.5 - (performance.now() - resumedAtMs) / 1000, `${TTL} s left`);
    }),
);

Deno.test("a gRPC client stays connected while it answers pings, and no longer", () =>
  withBench(async (bench) => {
    const { start, port } = soleMember(bench);
    await start("--grpc-keepalive-interval=1s", "--grpc-keepalive-timeout=2s").ready();
    const socket = net.connect(port, "127.0.0.1"),
      ping = (flags: number) => frame(TYPE.ping, flags, 0, new Uint8Array(8));
    let pingCount = 0;
    socket.on("data", (bytes) => bytes.includes(ping(0)) && ++pingCount === 1 && socket.write(ping(1)));
    socket.write(new Uint8Array([...PREFACE, ...frame(TYPE.settings, 0, 0, new Uint8Array(0))]));

    await once(socket, "close", { signal: AbortSignal.timeout(60_000) });

    assert.equal(pingCount, 2);
  }));

Deno.test("a metrics page counts every earlier put, also among many requests for it", () =>
  withBench(async (bench) => {
    const { start, port, put } = soleMember(bench);
    await start().ready();
    const putCount = async () => {
      const { content } = await request(`http://127.0.0.1:${port}/metrics`, undefined, { timeoutMs: 60_000 });
      return Number(/^etcd_mvcc_put_total (\d+)$/m.exec(content)?.[1]);
    };
    const putCounts = () => Promise.all(Array.from({ length: 20 }, putCount));

    for (let count = 1; count <= 5; count++) {
      const [earlier, later] = await Promise.all([putCounts(), put("k").then(putCounts)]);

      assert.deepEqual(later, Array(20).fill(count));
      for (const seen of earlier) assert.ok(seen === count - 1 || seen === count, `${seen} of ${count}`);
    }
  }));

toolTest(
  [LINUX],
  "descriptors can be counted for the metrics during the first burst of connections",
  () =>
    withBench(async (bench) => {
      const args = ["run", "-A", "tests/tcp/net/connection_burst.ts"];

      const { code, output } = await bench.run(Deno.execPath(), args).ended;

      assert.equal(code, 0, output);
      assert.ok(JSON.parse(/{.*}/.exec(output)![0]).open >= 32, `both ends of 16 connections: ${output}`);
    }),
);

toolTest([LINUX], "the metrics of etcd's dashboard reflect the member's activity", async () => {
  await using cluster = await startTemporaryCluster(placementOf([2], () => 20), {
    flags: ["--metrics=extensive"],
  });
  const { clientUrl, process } = cluster.member("infra1"), pid = cluster.runner.pidOf(process);
  const reaches = (series: string, isRight: (value: number) => boolean) =>
    eventually(series, async () => {
      const { content } = await request(`${clientUrl}/metrics`);
      const line = content.split("\n").find((one) => new RegExp(`^${series}`).test(one));
      assert.ok(isRight(Number(line?.split(" ")[1])), line);
      return true;
    });
  const key = utf8("k");
  await eventually(
    "a put",
    () =>
      withClient(
        new URL(clientUrl).host,
        (client) => client.call(KV.method.put, { key, value: new Uint8Array(50_000) }),
      ),
  );
  await withClient(
    new URL(clientUrl).host,
    (client) => client.call(KV.method.range, { key, serializable: true }),
  );
  await askMember(clientUrl, "/v3/kv/deleterange", {}, { timeoutMs: 30_000 });

  for (const name of ["client_grpc_received", "client_grpc_sent", "peer_sent"]) {
    await reaches(`etcd_network_${name}_bytes_total`, (bytes) => bytes > 50_000 && bytes < 500_000);
  }
  await reaches("etcd_network_peer_received_bytes_total", (bytes) => bytes > 0);
  for (const name of ["started_total", "handling_seconds_count", 'handled_total.*"InvalidArgument"']) {
    await reaches(`grpc_server_${name}.*"DeleteRange"`, (count) => count === 1);
  }
  await reaches('grpc_server_handled_total.*"DataLoss"', (count) => count === 0);
  await reaches("etcd_network_peer_round_trip_time_seconds_sum", (seconds) => seconds >= 0.015);
  await reaches("process_open_fds", (count) => Math.abs(count - filesIn(`/proc/${pid}/fd`).length) <= 3);
  await reaches(
    "process_max_fds",
    (max) => new RegExp(`open files +${max} `).test(Deno.readTextFileSync(`/proc/${pid}/limits`)),
  );

  await cluster.stopMember("infra2", "SIGKILL");
  await askMember(clientUrl, "/v3/kv/put", { key: "aw==" });
  await reaches("etcd_server_proposals_failed_total", (count) => count > 0);
  await reaches("etcd_network_peer_sent_failures_total", (count) => count > 0);
});
