// `ctl` and the real etcdctl run the same lines, each on a new server, and must print and return the same.

import assert from "node:assert/strict";
import { splitWords } from "#core/etcd/ctl/mod.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { SHORT_TIMER_FLAGS, singleMemberFlags, toolTest, withBench } from "../support/tools.ts";
import { Authority } from "../tcp/credentials/certificates.ts";
import { CTL, run } from "./programs.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";

/** Standard input follows " < ". LEASE and MEMBER are the IDs that were last printed; PEER is an unused URL. */
const TUTORIAL = [
  "endpoint health",
  "member list -w table",
  "put /foo bar",
  "put /foo '你好 world' --prev-kv",
  "put /bytes < \xff\x00\xe4\xbd\x1b[2J\n",
  "put /nothing",
  "--prefix --keys-only=false get /",
  "get / --prefix -w json --order=DESCEND --limit=1",
  "get /bytes -w fields",
  "get /foo --rev=2 --hex",
  "get /foo --rev=99",
  'txn < mod("/foo") > "0"\n\nput a 1\nget /foo\n\ndel a\n\n',
  'txn -i -w json < value("a") = "2"\n\n\ndel a --prev-kv\n\n',
  "txn < \nput cut short\n",
  "del /bytes --prev-kv",
  "endpoint hashkv",
  "compaction 4",
  "watch /foo --rev=2",
  "lease grant 600",
  "put held 1 --lease=LEASE",
  "lease timetolive LEASE --keys",
  "lease keep-alive --once LEASE",
  "lease list",
  "lease revoke LEASE",
  "lease revoke LEASE",
  "alarm disarm",
  "defrag",
  "endpoint status --cluster",
  "snapshot save backup.db",
  "member add infra4 --learner --peer-urls=PEER",
  "member promote MEMBER",
  "move-leader MEMBER",
  "member update MEMBER --peer-urls=PEER",
  "member remove MEMBER",
  "member remove 72a6d8ad06c5d803",
];

const ACCESS = [
  "auth enable",
  "user add root:se:cret",
  "user add :nameless",
  "user add ann --interactive=false < first second\n",
  "user add a:b --new-user-password=c -w json",
  "user add cn --no-password -w fields",
  "user add ann:again",
  "user list",
  "user list -w json",
  "user list -w fields",
  "role add app",
  "role grant-permission app readwrite /app/ --prefix",
  "role grant-permission app READ /one",
  "role grant-permission app write a z",
  "role grant-permission app read zz --from-key",
  "role grant-permission app all /one",
  "role grant-permission app read a b --prefix",
  "role grant-permission app read a --prefix --from-key",
  "role grant-permission app read",
  "role add any",
  "role grant-permission any read '' --prefix",
  "role get app",
  "role get any",
  "role get app -w json",
  "role get app -w fields",
  "role get app -w table",
  "role list -w fields",
  "user grant-role ann app",
  "user grant-role ann missing",
  "user get ann",
  "user get ann --detail",
  "auth enable",
  "user list",
  "--user ann:first put /app/k 1",
  "--user ann:first put zzz 1",
  "--user ann:first lock /app/lock printenv ETCD_LOCK_REV",
  "--user root:se:cret user passwd ann --interactive=false < other\n",
  "--user ann:first get /one",
  "--user ann:other get /one",
  "--user root:se:cret user get root -w json",
  "--user root:se:cret auth disable",
  "role revoke-permission app /one",
  "role revoke-permission app /app/ --prefix",
  "role revoke-permission app zz --from-key",
  "role revoke-permission app /one",
  "user revoke-role ann app",
  "role delete app",
  "user delete ann",
  "user get ann",
  "lock",
  "lock job echo held",
  "lock job -- sh -c 'exit 3'",
  "lock job no-such-program",
  "get job --prefix",
  "elect one",
  "elect -l one p1",
];

const PROTECTED = [
  "--user root:se:cret put a 1",
  "--user root --password se:cret get a",
  "--user root:wrong get a",
  "get a",
  "endpoint health",
  "--cacert= get a",
];

const PATIENCE = { ETCDCTL_COMMAND_TIMEOUT: "60s", ETCDCTL_DIAL_TIMEOUT: "60s" };

async function transcript(
  program: readonly string[],
  lines: readonly string[],
  { peerUrl = "", ...options }: { cwd?: string; env: Record<string, string>; peerUrl?: string },
) {
  const ids = { LEASE: "LEASE", MEMBER: "MEMBER", PEER: peerUrl }, results = [];
  for (const line of lines) {
    const [typed, input] = line.replace(/LEASE|MEMBER|PEER/g, (name) => ids[name as "PEER"]).split(" < ");
    const { words } = splitWords(typed!) as { words: readonly string[] };
    const { code, out, error } = await run(program, words, { ...options, input });
    ids.LEASE = /^lease (\w+) granted/.exec(out)?.[1] ?? ids.LEASE;
    ids.MEMBER = /^Member +(\w+) added/.exec(out)?.[1] ?? ids.MEMBER;
    // etcdctl 3.4 reports health on standard error. ctl does as etcdctl 3.5.
    const health = /^.* is healthy.*\n/m.exec(error)?.[0] ?? "";
    const steady = (health + out).replaceAll(ids.LEASE, "LEASE").replace(
      new RegExp(` +${ids.MEMBER}`),
      " MEMBER",
    )
      .replace(/took = \S+|remaining\(\d+s\)|\d+ kB|\d+, \d+, $/gm, "…")
      .replace(/(?<=INITIAL_CLUSTER=")[^"]+/, (list) => list.split(",").sort().join());
    // etcdctl also logs its retries, and ctl adds hints.
    results.push({ line, code, out: steady, error: error.match(/^(Error:|watch was).*/gm) });
  }
  return results;
}

/** The short form runs each script against one of the two servers. */
const serversFor = (short: string) => IS_LONG_FORM ? ["Flotilla", "etcd"] : [short];

for (const server of serversFor("etcd")) {
  toolTest(
    ["etcd", "etcdctl"],
    `ctl agrees with etcdctl on the tutorials' commands, against ${server}`,
    async () => {
      const [ports, [unused]] = freePorts(2) as [[number, number], [number, number]],
        transcripts: unknown[] = [];
      const env = { ...PATIENCE, ETCDCTL_ENDPOINTS: `127.0.0.1:${ports[0]}` };

      for (const program of [CTL, ["etcdctl"]]) {
        await withBench(async (bench) => {
          const flags = [...singleMemberFlags(bench, "solo", ports), ...SHORT_TIMER_FLAGS], cwd = bench.root;
          await (server === "etcd" ? bench.run("etcd", flags) : bench.member(flags)).ready();
          transcripts.push(
            await transcript(program, TUTORIAL, { cwd, env, peerUrl: `http://127.0.0.1:${unused}` }),
          );

          const status = ["snapshot", "status", "backup.db", "-wtable"];
          assert.deepEqual(await run(CTL, status, { cwd }), await run(["etcdctl"], status, { cwd }));
          assert.equal((await run(["etcdctl"], ["snapshot", "restore", "backup.db"], { cwd })).code, 0);
          // As in Kubernetes' guides: the connection flags have no effect here.
          const restore =
            "snapshot restore backup.db --data-dir=restored --endpoints https://127.0.0.1:1 --cacert=no.crt";
          const restored = await run(program, restore.split(" "), { cwd });
          assert.deepEqual([restored.code, restored.out], [0, ""], restored.error);
          assert(Deno.statSync(`${cwd}/restored/member/wal`).isDirectory);
          assert.equal((await run(program, restore.split(" "), { cwd })).code, 1, "it overwrites nothing");
        });
      }

      assert.deepEqual(transcripts[0], transcripts[1]);
    },
  );
}

for (const server of serversFor("Flotilla")) {
  toolTest(
    ["etcd", "etcdctl"],
    `ctl agrees with etcdctl on users, roles and locks, against ${server}`,
    async () => {
      const ports = freePorts(1)[0]!, transcripts: unknown[] = [];
      const env = { ...PATIENCE, ETCDCTL_ENDPOINTS: `127.0.0.1:${ports[0]}` };

      for (const program of [CTL, ["etcdctl"]]) {
        await withBench(async (bench) => {
          const flags = [...singleMemberFlags(bench, "solo", ports), "--bcrypt-cost=4", ...SHORT_TIMER_FLAGS];
          await (server === "etcd" ? bench.run("etcd", flags) : bench.member(flags)).ready();
          transcripts.push(await transcript(program, ACCESS, { env }));
        });
      }

      assert.deepEqual(transcripts[0], transcripts[1]);
    },
  );

  toolTest(
    ["etcd", "etcdctl", "openssl"],
    `ctl agrees with etcdctl on TLS and passwords, against ${server}`,
    () =>
      withBench(async (bench) => {
        const ports = freePorts(1)[0]!, endpoint = `127.0.0.1:${ports[0]}`;
        const authority = await Authority.create(bench.root, "ca"),
          { cert, key } = await authority.sign("guest");
        const flags = [
          ...singleMemberFlags(bench, "solo", ports).map((flag) =>
            flag === `http://${endpoint}` ? `https://${endpoint}` : flag
          ),
          ...[`--cert-file=${cert}`, `--key-file=${key}`, `--trusted-ca-file=${authority.file}`],
          ...["--client-cert-auth", "--bcrypt-cost=4", ...SHORT_TIMER_FLAGS],
        ];
        await (server === "etcd" ? bench.run("etcd", flags) : bench.member(flags)).ready();
        const env = { ...PATIENCE, ETCDCTL_ENDPOINTS: endpoint, ETCDCTL_CERT: cert, ETCDCTL_KEY: key };
        const lines = PROTECTED.map((line) => `--cacert='${authority.file}' ${line}`);
        const trusting = { env: { ...env, ETCDCTL_CACERT: authority.file } };
        const before = await run(CTL, ["--user=root:any", "put", "a", "0"], trusting);
        await transcript(["etcdctl"], ["user add root:se:cret", "auth enable"], trusting);

        const ours = await transcript(CTL, lines, { env });
        const asked = await run(CTL, ["--user=root", "get", "a"], { ...trusting, input: "se:cret\n" });
        const untrusted = await run(CTL, ["--command-timeout=200ms", "get", "a"], { env });

        assert.deepEqual(ours, await transcript(["etcdctl"], lines, { env }));
        assert.deepEqual(ours.map(({ code }) => code), [0, 0, 2, 1, 0, 128]);
        assert.deepEqual([before.out, asked.out], ["OK\n", "a\n1\n"]);
        assert.match(untrusted.error, /^TLS failed at .*Check --cacert/);
      }),
  );
}
