// Ways to configure a member besides flags: a YAML file and variables; also the outputs of its log, sockets
// and systemd.

import assert from "node:assert/strict";
import { fileURLToPath } from "node:url";
import { parseConfigValues } from "#core/etcd/flags/flags.ts";
import { parseConfigFile } from "#workers/deno/start/config_file.ts";
import { etcdctl, etcdctlTest } from "../../support/etcdctl.ts";
import { eventually, freePorts, taskArguments } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, singleMemberFlags, withBench } from "../../support/tools.ts";

etcdctlTest(
  "a configuration file starts a member, and all other settings are ignored",
  async () => {
    await withBench(async (bench) => {
      const [[client, peer]] = freePorts(1) as [[number, number]];
      const file = `${bench.root}/etcd.conf.yml`, log = `${bench.root}/member.log`;
      Deno.writeTextFileSync(
        file,
        `# etcd's own sample has these lines.
Name: 'filed'
Data-Dir: ${bench.root}/data
snapshot-count: 10000
listen-peer-urls: http://127.0.0.1:${peer}
listen-client-urls: http://127.0.0.1:${client}
advertise-client-urls: http://127.0.0.1:${client}
initial-advertise-peer-urls: http://127.0.0.1:${peer}
initial-cluster: filed=http://127.0.0.1:${peer}
initial-cluster-token: 'etcd-cluster'
initial-cluster-state: 'new'
discovery:
discovery-fallback: 'proxy'
proxy: off
strict-reconfig-check: false
client-transport-security:
  cert-file:
  client-cert-auth: false
logger: zap
log-outputs: [stderr, ${log}]
nonsense: 7
`,
      );
      const member = await bench.member(["--config-file", file, "--name", "ignored"], {
        ETCD_INITIAL_CLUSTER: "ignored too",
      }).ready();

      assert.match(await etcdctl(`127.0.0.1:${client}`, "member", "list"), /started, filed, /);
      const lines = Deno.readTextFileSync(log).trim().split("\n").map((line) => JSON.parse(line));
      assert(lines.some(({ msg }) => /^loaded server configuration from .*ignored$/.test(msg)));
      assert(lines.some(({ level, msg }) => level === "warn" && /^nonsense in .* is not the name/.test(msg)));
      assert.deepEqual(Object.keys(lines[0]), ["level", "ts", "caller", "msg"]);
      assert.match(member.output, /"msg":"published local member.*\{Name:filed/);
    });
  },
);

Deno.test("a file that is not a configuration is refused with the line, and a wrong value with its name", async () => {
  const message = (text: string) => {
    const read = parseConfigFile("f.yml", text);
    return read.kind === "refused" ? read.message : [...read.values].map((pair) => pair.join("=")).join(" ");
  };
  assert.match(message("name: a\nlist: [1,\nb: 2\n"), /^f\.yml:3: /);
  assert.match(message("- a\n- b\n"), /^f\.yml: not a mapping/);
  assert.match(message("name: {a: 1}\n"), /^f\.yml: name holds a mapping/);
  assert.equal(message("name:\nproxy: off\ncors: [a, b]\n"), "proxy=off cors=a,b");
  assert.equal(message("peer-transport-security:\n  auto-tls: true\n"), "peer-auto-tls=true");
  // etcd 3.5 reads these settings too. Ignoring one would admit clients that it is meant to keep out.
  assert.equal(
    message(
      "peer-transport-security:\n  allowed-cn: [a, b]\n  allowed-hostname: [h]\n  client-cert-file: c\n",
    ),
    "peer-cert-allowed-cn=a,b peer-cert-allowed-hostname=h peer-client-cert-file=c",
  );
  assert.match(message("client-transport-security:\n  allowed-cn: [a]\n"), /cannot have allowed-cn$/);
  assert.equal(message("name: a\nname: b\n"), "name=b");

  await withBench(async (bench) => {
    const file = `${bench.root}/f.yml`;
    Deno.writeTextFileSync(file, "name: a\nheartbeat-interval: soon\n");
    const bad = await bench.member([], { ETCD_CONFIG_FILE: file }).ended;
    assert.equal(bad.code, 2);
    assert.match(
      bad.output,
      /^error: invalid value "soon" for heartbeat-interval in .*f\.yml: must be a whole/,
    );
    const none = await bench.member(["--config-file", `${bench.root}/none`]).ended;
    assert.match(none.output, /^error: cannot read --config-file .*none: .*; name a YAML file/);
  });
});

Deno.test("a difference between the configuration file and the command line is reported", () => {
  const config = (text: string) => {
    const file = parseConfigFile("f.yml", text);
    assert(file.kind === "values");
    return parseConfigValues("f.yml", file.values, file.remarks);
  };

  const bare = config("auto-compaction-retention: '1'\nname: a\nname: b\n");
  const periodic = config("auto-compaction-retention: '1'\nauto-compaction-mode: periodic\n");
  const misnamed = config(
    "listen-peer-urls: https://127.0.0.1:1\npeer-transport-security:\n  peer-cert-file: a\n  key-file: b\n",
  );

  assert(bare.kind === "config" && periodic.kind === "config" && misnamed.kind === "errors");
  assert.deepEqual(bare.autoCompaction, { kind: "off" });
  assert.match(bare.warnings.join("\n"), /name is in f\.yml twice: the last one counts/);
  assert.match(bare.warnings.join("\n"), /retention in f\.yml has no effect without auto-compaction-mode/);
  assert.deepEqual(periodic.autoCompaction, { kind: "periodic", periodMs: 3_600_000 });
  assert.match(misnamed.errors.join("\n"), /in peer-transport-security it is cert-file$/);
});

Deno.test("a configuration file of etcd 3.7 is followed, with its sections and its default compaction mode", () => {
  const file = parseConfigFile(
    "f.yml",
    `etcd-release: "3.7"
auto-compaction-retention: "1"
experimental-snapshot-catch-up-entries: 7
max-learners: 3
socket-options: {reuse-address: false}
peer-transport-security: {skip-client-san-verification: false}
discovery-config: {token: t, client: {endpoints: ["http://a:1", "http://b:1"], auth: {username: u}}}
data-dri: x
`,
  );
  assert(file.kind === "values");

  const config = parseConfigValues("f.yml", file.values);

  assert(config.kind === "config", JSON.stringify(config));
  assert.deepEqual(config.autoCompaction, { kind: "periodic", periodMs: 3_600_000 });
  assert.deepEqual([config.recent.catchUpEntries, config.learnerCountMax], [7, 3]);
  assert.deepEqual(["token", "endpoints", "user"].map((name) => file.values.get(`discovery-${name}`)), [
    "t",
    "http://a:1,http://b:1",
    "u",
  ]);
  assert.deepEqual(config.warnings.slice(1), [
    "data-dri in f.yml is not the name of a flag; did you mean data-dir?",
  ]);
});

Deno.test("a configuration file is YAML as etcd reads it, and names stay as they are written", () => {
  const file = parseConfigFile(
    "f.yml",
    `common: &common
  snapshot-count: 10_000
  pre-vote: no
<<: *common
name: 12e4567
initial-cluster-token: 0012
heartbeat-interval: 1e2
election-timeout: 01750
strict-reconfig-check: On
experimental-corrupt-check-time: 5e9
discovery: ~
`,
  );
  assert(file.kind === "values");
  const read = parseConfigValues("f.yml", file.values);

  assert(read.kind === "config", JSON.stringify(read));
  assert.deepEqual([read.name, read.initialClusterToken], ["12e4567", "0012"]);
  assert.deepEqual([read.snapshotCount, read.heartbeatMs, read.electionMs], [10_000, 100, 1000]);
  assert.deepEqual([read.preVote, read.strictReconfigCheck], [false, true]);
  assert.equal(read.recent.corruptionChecks.intervalMs, 5_000);
  assert.match(read.warnings.join("\n"), /common in f\.yml is not the name of a flag/);
});

Deno.test("the flags set the level, format and outputs of the log", async () => {
  await withBench(async (bench) => {
    const [one, two] = freePorts(2) as [[number, number], [number, number]];
    const quiet = bench.member([...singleMemberFlags(bench, "quiet", one), "--log-level", "error"]);
    const loud = bench.member([
      ...singleMemberFlags(bench, "loud", two),
      "--log-level=debug",
      "--log-outputs=stdout",
    ]);
    await loud.printed(/ D \| raft: \{/);
    await loud.printed(/^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d{6} I \| etcdserver: published /m);
    assert.equal(quiet.output, "");
    const bad = await bench.member(["--logger=zap", `--log-outputs=${bench.root}`]).ended;
    assert.match(bad.output, /^error: --log-outputs: cannot write to .*; name stderr, stdout or a file/);
  });
});

etcdctlTest("members connect over Unix sockets, even if a stale socket file exists", async () => {
  await withBench(async (bench) => {
    const ports = freePorts(2);
    // The name of such a socket is "host:port", in the directory of the process; that is the project's, here.
    const urls = ports.map(([, peer]) => `unix://flotilla.test.unix:${peer}`);
    const cluster = urls.map((url, i) => `u${i}=${url}`).join(",");
    const files = ports.map(([, peer]) => new URL(`../../../flotilla.test.unix:${peer}`, import.meta.url));
    Deno.listen({ transport: "unix", path: fileURLToPath(files[0]!) }).close();
    try {
      const members = ports.map(([client], i) =>
        // deno-fmt-ignore
        bench.member([
          "--name", `u${i}`, "--data-dir", `${bench.root}/u${i}`,
          "--listen-client-urls", `http://127.0.0.1:${client}`,
          "--advertise-client-urls", `http://127.0.0.1:${client}`,
          "--listen-peer-urls", urls[i]!, "--initial-advertise-peer-urls", urls[i]!,
          "--initial-cluster", cluster,
        ])
      );
      await Promise.all(members.map((member) => member.ready()));

      assert.equal(await etcdctl(`127.0.0.1:${ports[0]![0]}`, "put", "a", "b"), "OK\n");
      assert.equal(await etcdctl(`127.0.0.1:${ports[1]![0]}`, "get", "a"), "a\nb\n");

      // The socket of a running member is not taken over, and a file that is not a socket is not removed.
      const [spare] = freePorts(1) as [[number, number]];
      const third = (socket: string) =>
        bench.member([...singleMemberFlags(bench, "third", spare), "--listen-peer-urls", socket]).ended;
      assert.match(
        (await third(urls[0]!)).output,
        /^error: cannot listen on unix:.* is taken; stop the process/,
      );
      await members[1]!.kill();
      Deno.removeSync(files[1]!);
      Deno.writeTextFileSync(files[1]!, "notes");
      assert.match((await third(urls[1]!)).output, /is taken; stop the process/);
      assert.equal(Deno.readTextFileSync(files[1]!), "notes");
    } finally {
      for (const file of files) {
        try {
          Deno.removeSync(file);
        } catch {
          // This file was never created.
        }
      }
    }
  });
});

Deno.test("a member continues when its log cannot be written", async () => {
  await withBench(async (bench) => {
    const [ports] = freePorts(1) as [[number, number]];
    const command = [Deno.execPath(), ...taskArguments(), ...singleMemberFlags(bench, "mute", ports)];

    const member = bench.run("sh", ["-c", 'exec "$@" 2>/dev/full', "sh", ...command]);

    await eventually("an answer", async () => {
      return (await (await fetch(`http://127.0.0.1:${ports[0]}/health`)).text()) === '{"health":"true"}' ||
        null;
    });
    assert.equal((await member.kill("SIGTERM")).code, 0);
  });
});

Deno.test("systemd is notified when the member is ready", async () => {
  await withBench(async (bench) => {
    const [ports] = freePorts(1) as [[number, number]];
    const socket = `${bench.root}/notify`;
    const listen = `const s = Deno.listenDatagram({ transport: "unixpacket", path: ${
      JSON.stringify(socket)
    } });
      console.log("listening");
      console.log(new TextDecoder().decode((await s.receive())[0]));`;
    const systemd = bench.run(Deno.execPath(), ["eval", "--unstable-net", listen]);
    await systemd.printed(/listening/);

    const member = bench.member(singleMemberFlags(bench, "notified", ports), {
      NOTIFY_SOCKET: socket,
      // No temporary folder is needed.
      TMPDIR: socket,
    });
    await systemd.printed(/READY=1/);

    await member.printed(/enabled capabilities/);
    // The member serves even if nothing listens on the notify socket.
    await member.kill();
    const again = await bench.member(baseMemberFlags(bench, "notified", ports), {
      NOTIFY_SOCKET: `${socket}.none`,
    }).ready();
    await again.printed(/failed to notify systemd for readiness/);
    assert.equal((await again.kill("SIGTERM")).code, 0);
  });
});
