// A Flotilla member among members of etcd 3.5, and etcd 3.5's tools on our files.

import assert from "node:assert/strict";
import denoJson from "../../../deno.json" with { type: "json" };
import {
  DowngradeRequest_DowngradeAction as DowngradeAction,
  Maintenance,
} from "#core/member/wire/gen/rpc_pb.ts";
import { eventually, freePorts, withClient } from "#workers/tools/local_members/member_process.ts";
import { newer, newerEtcdTest, outputOf } from "../../support/newer_etcd.ts";
import { baseMemberFlags, singleMemberFlags, withBench } from "../../support/tools.ts";

const RELEASE = ["--etcd-release", "3.5"];

newerEtcdTest(
  "in a mixed cluster with etcd 3.5, every call works through every member, whichever one leads",
  async () => {
    await withBench(async (bench) => {
      const portPairs = freePorts(3);
      const cluster = portPairs.map(([, peer], i) => `m${i}=http://127.0.0.1:${peer}`).join(",");
      // Otherwise etcd refuses changes of members until all have been connected for five seconds.
      const noReconfigCheck = "--strict-reconfig-check=false";
      const flags = (i: number) =>
        baseMemberFlags(bench, `m${i}`, portPairs[i]!, "--initial-cluster", cluster, noReconfigCheck);
      const members = [0, 1, 2].map((i) =>
        i === 0 ? bench.member([...flags(i), ...RELEASE]) : bench.run(newer("etcd"), flags(i))
      );
      await Promise.all(members.map((member) => member.printed(/ready to serve client requests/)));
      const endpoints = portPairs.map(([client]) => `127.0.0.1:${client}`);
      const [ours, theirs] = endpoints as [string, string];
      const ctl = (endpoint: string, ...args: string[]) =>
        outputOf(newer("etcdctl"), "--endpoints", endpoint, ...args);
      const isAt35 = async () => {
        const version = await (await fetch(`http://${ours}/version`)).json();
        return version.etcdcluster === "3.5.0" || null;
      };
      await eventually("cluster version 3.5", isAt35);

      let sparePort = 0;
      for (const [name, leader] of Object.entries({ ours, theirs })) {
        await makeLeader(leader, ctl);
        for (const [through, endpoint] of Object.entries({ ours, theirs })) {
          const key = `${name}/${through}`;
          await ctl(endpoint, "put", key, "1");
          assert.equal(await ctl(endpoint === ours ? theirs : ours, "get", key), `${key}\n1\n`);
          const lease = /lease (\w+) granted/.exec(await ctl(endpoint, "lease", "grant", "100"))![1]!;
          assert.match(
            await ctl(endpoint, "lease", "keep-alive", "--once", lease),
            /keepalived with TTL\(100\)/,
          );
          assert.match(
            await ctl(endpoint, "lease", "timetolive", lease),
            /granted with TTL\(100s\), remaining\(\d\ds\)/,
          );
          await ctl(endpoint, "user", "add", `${name}-${through}:secret`);
          // A member's id is derived from its URL and the current second, and is never reused.
          const url = `http://127.0.0.1:${++sparePort}`;
          const added = await ctl(endpoint, "member", "add", "spare", "--learner", `--peer-urls=${url}`);
          const spare = /Member +(\w+) added/.exec(added)![1]!;
          // etcd lists a learner with new URLs as a voter, and then refuses to promote it: members must not
          // disagree on this.
          await ctl(endpoint, "member", "update", spare, `--peer-urls=http://127.0.0.1:${++sparePort}`);
          const [list, theirList] = await Promise.all(
            [ours, theirs].map((one) => ctl(one, "member", "list")),
          );
          assert.equal(list, theirList);
          assert.match(list!, new RegExp(`${spare}, .*, ${endpoint === ours}\n`));
          const early = await ctl(endpoint, "member", "promote", spare).catch(String);
          assert.match(early, /can only promote a learner member which is in sync with leader/);
          await ctl(endpoint, "member", "remove", spare);
        }
      }

      // Through ours: etcd 3.5 applies such an entry, but never answers its own client.
      const { VALIDATE, ENABLE, CANCEL } = DowngradeAction;
      for (const action of [VALIDATE, ENABLE, CANCEL]) {
        const { version } = await withClient(ours, (client) => {
          return client.call(Maintenance.method.downgrade, { action, version: "3.4" });
        });
        assert.equal(version, "3.5.0");
      }
      await members[1]!.printed(/ready to downgrade","target-version":"3.4.0"/);

      await ctl(ours, "user", "add", "root:root");
      await ctl(ours, "user", "grant-role", "root", "root");
      await ctl(theirs, "auth", "enable");
      for (const endpoint of [ours, theirs]) {
        assert.match(
          await ctl(endpoint, "--user=root:root", "auth", "status"),
          /Authentication Status: true/,
        );
        for (const user of ["ours-ours", "ours-theirs", "theirs-ours", "theirs-theirs"]) {
          // Only a user with a right password is told that a permission is missing.
          const refusal = await ctl(endpoint, `--user=${user}:secret`, "get", "x").catch(String);
          assert.match(refusal, /permission denied/, `${user} at ${endpoint}`);
        }
      }

      // etcd does not look into nested transactions. What it has put into the log, all members apply.
      const nested = async (endpoint: string) => {
        const post = async (path: string, body: object, headers?: HeadersInit) => {
          const request = { method: "POST", body: JSON.stringify(body), ...(headers ? { headers } : {}) };
          return await (await fetch(`http://${endpoint}/v3/${path}`, request)).json();
        };
        const { token } = await post("auth/authenticate", { name: "ours-ours", password: "secret" });
        const put = { request_put: { key: btoa(endpoint), value: "" } };
        const body = { success: [{ request_txn: { success: [put] } }] };
        return (await post("kv/txn", body, { Authorization: token })).message ?? "accepted";
      };
      assert.deepEqual(
        [await nested(ours), await nested(theirs)],
        ["etcdserver: permission denied", "accepted"],
      );

      await eventually("equal hashes", async () => {
        const rows = await ctl(endpoints.join(), "--user=root:root", "endpoint", "hashkv", "-w", "json");
        const hashes = (JSON.parse(rows) as { HashKV: { hash: number } }[]).map(({ HashKV }) => HashKV.hash);
        return new Set(hashes).size === 1 || null;
      });
      // etcd logs this about a peer whose messages it cannot decode.
      assert.doesNotMatch(members[1]!.output, /unmarshal|panic|"level":"(?:error|fatal)"/);
    });
  },
);

newerEtcdTest(
  "etcdutl reads our snapshot, and members start at a bumped revision after a restore by either tool",
  async () => {
    await withBench(async (bench) => {
      const [first, ...others] = freePorts(4) as [[number, number], ...[number, number][]];
      await bench.member([...singleMemberFlags(bench, "solo", first), ...RELEASE]).printed(/ready to serve/);
      const ctl = (port: number, ...args: string[]) =>
        outputOf(newer("etcdctl"), "--endpoints", `127.0.0.1:${port}`, ...args);
      await ctl(first[0], "put", "x", "7");
      const file = `${bench.root}/backup.db`;
      await ctl(first[0], "snapshot", "save", file);

      const status = await outputOf(newer("etcdutl"), "snapshot", "status", file, "-w", "json");
      assert.equal(JSON.parse(status).revision, 2);
      const tools = {
        etcdutl: [newer("etcdutl"), "snapshot", "restore"],
        flotilla: [Deno.execPath(), ...denoJson.tasks.restore.command.split(" ").slice(1)],
        etcd: [newer("etcdutl"), "snapshot", "restore"],
      };
      const hashes: string[] = [];
      for (const [i, [name, [program, ...words]]] of Object.entries(tools).entries()) {
        const ports = others[i]!, peer = `http://127.0.0.1:${ports[1]}`;
        // deno-fmt-ignore
        await outputOf(program!, ...words, file, "--data-dir", `${bench.root}/${name}`, "--name", name,
        "--initial-cluster", `${name}=${peer}`, "--initial-advertise-peer-urls", peer,
        "--bump-revision", "1000", "--mark-compacted");
        const member = name === "etcd"
          ? bench.run(newer("etcd"), singleMemberFlags(bench, name, ports))
          : bench.member([...singleMemberFlags(bench, name, ports), ...RELEASE]);
        await member.printed(/ready to serve/);

        const read = JSON.parse(await ctl(ports[0], "get", "x", "-w", "json"));
        assert.deepEqual([read.header.revision, read.kvs[0].value], [1002, btoa("7")], name);
        assert.match(await ctl(ports[0], "get", "x", "--rev=2").catch(String), /has been compacted/);
        hashes.push((await ctl(ports[0], "endpoint", "hashkv")).split(", ")[1]!);
      }
      // Members with other hashes of the same data are reported as corrupt.
      assert.equal(new Set(hashes).size, 1, hashes.join());
    });
  },
);

// etcd since 3.5.16 keeps the deletions at the compacted revision, without the versions that they deleted.
newerEtcdTest(
  "a deletion at the compacted revision is watched, hashed and restored as by etcd 3.5",
  async () => {
    await withBench(async (bench) => {
      const [ours, theirs, restored] = freePorts(3) as [[number, number], [number, number], [number, number]];
      const members = [
        bench.member([...singleMemberFlags(bench, "ours", ours), ...RELEASE]),
        bench.run(newer("etcd"), singleMemberFlags(bench, "theirs", theirs)),
      ];
      await Promise.all(members.map((member) => member.printed(/ready to serve client requests/)));
      const ctl = (port: number, ...args: string[]) =>
        outputOf(newer("etcdctl"), "--endpoints", `127.0.0.1:${port}`, ...args);
      const seenFrom4 = async (port: number) => {
        const watch = bench.run(newer("etcdctl"), [
          "--endpoints",
          `127.0.0.1:${port}`,
          "watch",
          "a",
          "--rev=4",
        ]);
        await watch.printed(/DELETE\na\n/);
        const [{ HashKV }] = JSON.parse(await ctl(port, "endpoint", "hashkv", "-w", "json"));
        return [HashKV.hash, HashKV.compact_revision];
      };
      for (const [port] of [ours, theirs]) {
        for (const words of ["put a 1", "put b 1", "del a", "compact 4"]) {
          await ctl(port, ...words.split(" "));
        }
      }

      const seen = await seenFrom4(theirs[0]);
      assert.deepEqual(await seenFrom4(ours[0]), seen);
      const file = `${bench.root}/theirs.db`, dataDir = `${bench.root}/restored`;
      await ctl(theirs[0], "snapshot", "save", file);
      const peer = `http://127.0.0.1:${restored[1]}`;
      // deno-fmt-ignore
      await outputOf(Deno.execPath(), ...denoJson.tasks.restore.command.split(" ").slice(1), file, "--data-dir", dataDir,
      "--name", "restored", "--initial-cluster", `restored=${peer}`, "--initial-advertise-peer-urls", peer);
      await bench.member([...singleMemberFlags(bench, "restored", restored), ...RELEASE]).printed(
        /ready to serve/,
      );
      assert.deepEqual(await seenFrom4(restored[0]), seen);
      // A leader of etcd 3.5 that compares its followers asks them for the revision that it has, compacted or
      // not.
      const hashOf4 = await ctl(restored[0], "endpoint", "hashkv", "--rev=4", "-w", "json");
      assert.match(hashOf4, new RegExp(`"hash":${seen[0]},"compact_revision":4`));
    });
  },
);

newerEtcdTest("health endpoints report the same reasons as etcd 3.5", async () => {
  await withBench(async (bench) => {
    const [ours, theirs] = freePorts(2) as [[number, number], [number, number]];
    const members = [
      bench.member([...singleMemberFlags(bench, "ours", ours), ...RELEASE]),
      bench.run(newer("etcd"), singleMemberFlags(bench, "theirs", theirs)),
    ];
    await Promise.all(members.map((member) => member.printed(/ready to serve client requests/)));
    const call = async (port: number, path: string, body: string) =>
      await (await fetch(`http://127.0.0.1:${port}/v3/maintenance/${path}`, { method: "POST", body })).json();
    const page = async (port: number, path: string) => {
      const answer = await fetch(`http://127.0.0.1:${port}${path}`);
      return [path, answer.status, answer.headers.get("content-type"), await answer.text()];
    };
    const answers = await Promise.all([ours, theirs].map(async ([port]) => {
      const { header } = await call(port, "status", "{}");
      const healthy = await page(port, "/health");
      await call(port, "alarm", `{"action":"ACTIVATE","alarm":"NOSPACE","memberID":"${header.member_id}"}`);
      const pages = ["/health", "/health?serializable=true", "/health?exclude=NOSPACE", "/readyz"];
      const { hash_revision: _of36, ...hashed } = await call(port, "hashkv", "{}");
      return [healthy, ...await Promise.all(pages.map((path) => page(port, path))), Object.keys(hashed)];
    }));

    assert.deepEqual(answers[0], answers[1]);
    assert.match(String(answers[0]![1]), /ALARM NOSPACE/);
  });
});

/** Transfers the leadership to the member at this endpoint. */
async function makeLeader(endpoint: string, ctl: (endpoint: string, ...args: string[]) => Promise<string>) {
  await eventually(`${endpoint} leads`, async () => {
    const rows = await ctl(endpoint, "endpoint", "status", "--cluster", "-w", "json");
    const statuses = JSON.parse(rows.replace(/:(\d{16,})/g, ':"$1"')) as {
      Endpoint: string;
      Status: { leader: string; header: { member_id: string } };
    }[];
    const own = statuses.find((one) => one.Endpoint.endsWith(endpoint))!.Status;
    if (own.leader === own.header.member_id) return true;
    const leader = statuses.find(({ Status }) => Status.header.member_id === Status.leader)!;
    await ctl(leader.Endpoint, "move-leader", BigInt(own.header.member_id).toString(16));
    return null;
  });
}
