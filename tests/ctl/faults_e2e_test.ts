// `ctl` while members fail, and with what it lacks. These tests need no etcdctl.

import assert from "node:assert/strict";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { runTask } from "../support/task.ts";
import { singleMemberFlags, toolTest, withBench } from "../support/tools.ts";
import { Authority } from "../tcp/credentials/certificates.ts";
import { CTL, run } from "./programs.ts";

Deno.test("a write passes over endpoints that are closed or frozen, and a watch resumes after a crash", () =>
  withBench(async (bench) => {
    const [ports, [closed, frozen]] = freePorts(2) as [[number, number], [number, number]];
    using _silent = Deno.listen({ hostname: "127.0.0.1", port: frozen });
    const endpoints = [closed, frozen, ports[0]].map((port) => `--endpoints=127.0.0.1:${port}`);
    const put = (value: string) => run(CTL, [...endpoints, "--command-timeout=60s", "put", "k", value]);
    const flags = singleMemberFlags(bench, "solo", ports), member = bench.member(flags);
    assert.deepEqual(await put("one"), { code: 0, out: "OK\n", error: "" });
    const watch = bench.run(CTL[0], [
      ...CTL.slice(1),
      ...endpoints,
      "--command-timeout=60s",
      "watch",
      "k",
      "--rev=1",
    ]);
    await watch.printed(/one/);

    await member.kill();
    bench.member(flags);
    await put("two");
    await watch.printed(/two\n/);

    assert.equal(watch.output, "PUT\nk\none\nPUT\nk\ntwo\n");
  }));

Deno.test("a timeout says whether nothing listens or the quorum is lost", () =>
  withBench(async (bench) => {
    const [ports, [unused]] = freePorts(2) as [[number, number], [number, number]];
    const endpoints = `--endpoints=127.0.0.1:${ports[0]}`;
    const ctl = (...words: string[]) => run(CTL, [endpoints, ...words]);
    const get = () => ctl("--command-timeout=1s", "get", "k");

    const absent = await runTask(["ctl", endpoints, "--command-timeout=1s", "get", "k"]);
    await bench.member(singleMemberFlags(bench, "solo", ports)).ready();
    await ctl("--command-timeout=60s", "member", "add", "second", `--peer-urls=http://127.0.0.1:${unused}`);

    assert.match(absent.stderr, /^Nothing listens at .* member\nError: context deadline exceeded\n$/);
    assert.equal(absent.code, 1);
    await eventually("the hint", async () => /has no leader: a majority/.exec((await get()).error));
  }));

Deno.test("what only the real etcdctl has is refused by name", async () => {
  for (
    const [line, name] of [
      ["make-mirror localhost:1", "make-mirror"],
      ["watch k -- echo", "watch -- COMMAND"],
      ["--discovery-srv example.invalid get k", "--discovery-srv"],
      ["get k -w protobuf", "--write-out=protobuf"],
    ]
  ) {
    const { code, error } = await run(CTL, [
      `--endpoints=127.0.0.1:${freePorts(1)[0]![0]}`,
      ...line!.split(" "),
    ]);

    assert(error.startsWith(`Error: "${name}" `), error);
    assert.equal(code, 4);
  }
});

Deno.test("a command's flags may stand before its name, or between its words", () =>
  withBench(async (bench) => {
    const ports = freePorts(1)[0]!, file = `${bench.root}/backup.db`;
    await bench.member(singleMemberFlags(bench, "solo", ports)).ready();
    const ctl = (line: string) =>
      run(CTL, [`--endpoints=127.0.0.1:${ports[0]}`, "--command-timeout=60s", ...line.split(" ")]);
    for (const line of ["put a 1", "put b 2", `snapshot save ${file}`]) await ctl(line);

    assert.equal((await ctl("--limit 1 -w simple --from-key get a")).out, "a\n1\n");
    assert.match((await ctl("--bogus 1 get a")).error, /^Error: unknown flag: --bogus/);
    assert.equal((await ctl(`--data-dir ${bench.root}/one --name default snapshot restore ${file}`)).code, 0);
    assert.equal((await ctl(`snapshot --data-dir ${bench.root}/two restore ${file}`)).code, 0);
    for (const name of ["one", "two"]) assert(Deno.statSync(`${bench.root}/${name}/member`).isDirectory);
    assert.equal((await ctl("auth status")).out, "Authentication Status: false\nAuthRevision: 1\n");
  }));

Deno.test("the second word of a command alone is answered with the whole command", async () => {
  assert.match((await run(CTL, ["status"])).error, /Did you mean this\?\n\tendpoint status\n/);
});

toolTest(
  ["openssl"],
  "a key that does not belong to the certificate is named",
  () =>
    withBench(async ({ root }) => {
      const authority = await Authority.create(root, "ca");
      const [alice, bob] = [await authority.sign("alice"), await authority.sign("bob")];

      const { error } = await run(CTL, [
        `--endpoints=127.0.0.1:${freePorts(1)[0]![0]}`,
        ...["--cacert", authority.file, "--cert", alice.cert, "--key", bob.key, "get", "k"],
      ]);

      assert.match(
        error,
        /^Error: \S+alice.crt and \S+bob.key cannot be used: the key does not belong to the cert/,
      );
    }),
);

toolTest(
  ["openssl"],
  "SSL_CERT_FILE names a trusted authority, unless --cacert does",
  () =>
    withBench(async (bench) => {
      const [authority, other] = [
        await Authority.create(bench.root, "ca"),
        await Authority.create(bench.root, "other"),
      ];
      const { cert, key } = await authority.sign("solo");
      const [ports] = freePorts(1), url = `https://127.0.0.1:${ports[0]}`;
      await bench.member([
        ...singleMemberFlags(bench, "solo", ports),
        ...[
          "--listen-client-urls",
          url,
          "--advertise-client-urls",
          url,
          "--cert-file",
          cert,
          "--key-file",
          key,
        ],
      ]).ready();
      const put = (...flags: string[]) =>
        run(CTL, [`--endpoints=${url}`, ...flags, "put", "k", "v"], {
          env: { SSL_CERT_FILE: authority.file },
        });

      assert.deepEqual(await put("--command-timeout=60s"), { code: 0, out: "OK\n", error: "" });
      assert.equal((await put("--command-timeout=1s", "--cacert", other.file)).out, "");
    }),
);
