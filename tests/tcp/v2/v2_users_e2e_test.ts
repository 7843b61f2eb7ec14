// The users, roles and members of the v2 API: a member answers a script of requests as real etcd does, and
// etcdctl's commands of the v2 API drive it.

import assert from "node:assert/strict";
import { Authority } from "../credentials/certificates.ts";
import { etcdctl, etcdctlTest } from "../../support/etcdctl.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, singleMemberFlags, toolTest, withBench } from "../../support/tools.ts";

type Step = readonly [method: string, path: string, body?: unknown, login?: string];

const PEER = "http://127.0.0.1:1";

const SCRIPT: readonly Step[] = [
  ["GET", "/auth/enable"],
  ["PUT", "/auth/enable"],
  ["DELETE", "/auth/enable"],
  ["GET", "/auth/users"],
  ["GET", "/auth/roles"],
  ["PUT", "/auth/users/ann", { user: "ann", password: "pw" }],
  ["PUT", "/auth/users/ann", { user: "ann", password: "new" }],
  ["PUT", "/auth/users/ann", { user: "ann", password: "pw", roles: ["reader"] }],
  ["PUT", "/auth/users/ann", { user: "ann" }],
  ["PUT", "/auth/users/bob", { user: "ann", password: "pw" }],
  ["PUT", "/auth/users/bob", { user: "bob" }],
  ["PUT", "/auth/users/bob", { user: "bob", password: "pw", roles: ["reader"] }],
  ["PUT", "/auth/users/bob", "no JSON"],
  ["PUT", "/auth/users/bob", { user: "bob", grant: ["writer"], revoke: ["reader"] }],
  ["PUT", "/auth/users/bob", { user: "bob", grant: ["writer"] }],
  ["PUT", "/auth/users/bob", { user: "bob", revoke: ["reader"] }],
  ["PUT", "/auth/users/bob", { user: "bob", roles: ["x"], grant: ["y"] }],
  ["PUT", "/auth/users/eve", { user: "eve", grant: ["y"] }],
  ["PUT", "/auth/roles/reader", { role: "reader", permissions: { kv: { read: ["/open/*", "/one"] } } }],
  ["PUT", "/auth/roles/reader", { role: "reader" }],
  ["PUT", "/auth/roles/writer", { role: "writer" }],
  ["PUT", "/auth/roles/writer", { role: "writer", grant: { kv: { write: ["/open/*"], read: ["/one"] } } }],
  ["PUT", "/auth/roles/writer", { role: "writer", grant: { kv: { write: ["/open/*"] } } }],
  ["PUT", "/auth/roles/writer", { role: "writer", revoke: { kv: { read: ["/one", "/other"] } } }],
  ["PUT", "/auth/roles/writer", { role: "writer", revoke: { kv: { read: ["/one"] } } }],
  ["PUT", "/auth/roles/none", { role: "none", grant: { kv: { write: ["/open/*"] } } }],
  ["PUT", "/auth/roles/root", { role: "root" }],
  ["DELETE", "/auth/roles/root"],
  ["DELETE", "/auth/roles/none"],
  ["DELETE", "/auth/users/none"],
  ["GET", "/auth/roles/none"],
  ["GET", "/auth/users/none"],
  ["GET", "/auth/roles/reader"],
  ["GET", "/auth/users/bob"],
  ["GET", "/auth/users/bob/more"],
  ["POST", "/auth/users/bob"],
  ["PUT", "/auth/users/root", { user: "root", password: "pw" }],
  ["PUT", "/auth/users/ann", { user: "ann", grant: ["reader"] }],
  ["GET", "/auth/users"],
  ["GET", "/auth/roles"],
  ["PUT", "/keys/open/a", "value=1"],
  ["PUT", "/keys/one", "value=1"],
  ["PUT", "/keys/closed", "value=1"],
  ["PUT", "/auth/enable"],
  ["GET", "/auth/enable"],
  ["GET", "/auth/users"],
  ["GET", "/auth/users", undefined, "ann:new"],
  ["GET", "/auth/users", undefined, "root:wrong"],
  ["GET", "/auth/users", undefined, "root:pw"],
  ["DELETE", "/auth/users/root", undefined, "root:pw"],
  // The role guest may do everything until it is restricted.
  ["GET", "/keys/closed"],
  ["PUT", "/auth/roles/guest", { role: "guest", revoke: { kv: { read: ["/*"], write: ["/*"] } } }, "root:pw"],
  ["GET", "/keys/closed"],
  ["PUT", "/keys/open/a", "value=2"],
  ["GET", "/keys/open/a", undefined, "ann:new"],
  ["GET", "/keys/open/a", undefined, "ann:pw"],
  ["GET", "/keys/open/a", undefined, "nobody:pw"],
  ["GET", "/keys/one", undefined, "ann:new"],
  ["GET", "/keys/one?recursive=true", undefined, "ann:new"],
  ["GET", "/keys/open?recursive=true", undefined, "ann:new"],
  ["GET", "/keys/open/?recursive=true", undefined, "ann:new"],
  ["GET", "/keys/closed", undefined, "ann:new"],
  ["PUT", "/keys/open/a", "value=3", "ann:new"],
  ["PUT", "/keys/open/a", "value=3", "bob:pw"],
  ["GET", "/keys/open/a", undefined, "bob:pw"],
  ["DELETE", "/keys/open/a", undefined, "bob:pw"],
  ["GET", "/keys/closed", undefined, "root:pw"],
  ["GET", "/members/leader/further", undefined],
  ["DELETE", "/members/abc"],
  ["DELETE", "/members/abc", undefined, "root:pw"],
  ["DELETE", "/auth/enable", undefined, "ann:new"],
  ["DELETE", "/auth/enable", undefined, "root:pw"],
  ["GET", "/keys/closed"],
  ["DELETE", "/auth/users/root"],
  ["POST", "/members", { peerURLs: [] }],
  ["POST", "/members", { peerURLs: ["http://127.0.0.1"] }],
  ["POST", "/members", { peerURLs: [PEER] }],
  ["PATCH", "/members"],
  ["HEAD", "/members"],
  ["POST", "/machines"],
];

toolTest(["etcd"], "a script about users, roles and members is answered as by real etcd", async () => {
  await withBench(async (bench) => {
    const [ours, theirs] = freePorts(2) as [[number, number], [number, number]];
    await Promise.all([
      bench.member([...singleMemberFlags(bench, "m", ours), "--bcrypt-cost", "4"]).ready(),
      bench.run("etcd", [...singleMemberFlags(bench, "n", theirs), "--enable-v2"]).ready(),
    ]);
    const differences: string[] = [];
    for (const step of SCRIPT) {
      const [own, real] = await Promise.all([ask(ours[0], step), ask(theirs[0], step)]);
      if (own !== real) differences.push(`${JSON.stringify(step)}\n  ours   ${own}\n  theirs ${real}`);
    }
    assert.equal(differences.join("\n"), "");
  });
});

toolTest(["curl", "openssl"], "a certificate's common name is a user of the v2 API", async () => {
  await withBench(async (bench) => {
    const authority = await Authority.create(bench.root, "ca");
    const [ann, root] = [await authority.sign("ann"), await authority.sign("root")];
    const [[port, peer]] = freePorts(1) as [[number, number]];
    const url = `https://127.0.0.1:${port}`;
    // deno-fmt-ignore
    await bench.member([
      ...baseMemberFlags(bench, "m", [port, peer], "--initial-cluster", `m=http://127.0.0.1:${peer}`, "--client-cert-auth"),
      "--listen-client-urls", url, "--advertise-client-urls", url, "--trusted-ca-file", authority.file,
      "--cert-file", root.cert, "--key-file", root.key, "--bcrypt-cost", "4",
    ]).ready();
    const curl = async ({ cert, key }: typeof ann, path: string, ...more: string[]) => {
      const { stdout } = await new Deno.Command("curl", {
        args: ["-s", "--cacert", authority.file, "--cert", cert, "--key", key, `${url}/v2${path}`, ...more],
      }).output();
      return new TextDecoder().decode(stdout);
    };
    const put = (path: string, body: unknown) => curl(root, path, "-X", "PUT", "-d", JSON.stringify(body));
    await put("/auth/roles/own", { role: "own", permissions: { kv: { read: ["/ann*"], write: ["/ann*"] } } });
    await put("/auth/users/ann", { user: "ann", password: "pw", roles: ["own"] });
    await put("/auth/users/root", { user: "root", password: "pw" });
    await put("/auth/enable", {});
    await put("/auth/roles/guest", { role: "guest", revoke: { kv: { read: ["/*"], write: ["/*"] } } });

    for (const version of ["--http1.1", "--http2"]) {
      const change = (path: string) => curl(ann, path, version, "-X", "PUT", "-d", "value=1");
      assert.match(await change("/keys/ann"), /"action":"set"/, version);
      assert.match(await change("/keys/else"), /"errorCode":110/, version);
      // Permissions are checked on the path that is actually used.
      const around = await curl(
        ann,
        "/keys/ann/../else",
        version,
        "--path-as-is",
        "-X",
        "PUT",
        "-d",
        "value=1",
      );
      assert.match(around, /"errorCode":110/, version);
      assert.match(await curl(root, "/auth/users/ann", version), /"user":"ann"/, version);
      assert.match(await curl(ann, "/auth/users/ann", version), /Insufficient credentials/, version);
    }
  });
});

toolTest(["etcdctl"], "etcdctl's commands of the v2 API show and change the members", async () => {
  await withBench(async (bench) => {
    const portPairs = freePorts(4) as [number, number][];
    const all = portPairs.slice(0, 3).map(([, peer], i) => `m${i}=http://127.0.0.1:${peer}`).join(",");
    const members = portPairs.slice(0, 3).map((ports, i) =>
      bench.member(baseMemberFlags(bench, `m${i}`, ports, "--initial-cluster", all))
    );
    await Promise.all(members.map((member) => member.ready()));
    const endpoints = portPairs.slice(0, 3).map(([client]) => `http://127.0.0.1:${client}`).join(",");
    const ctl = async (...args: string[]) => {
      const { stdout, stderr } = await new Deno.Command("etcdctl", {
        args: ["--endpoints", endpoints, ...args],
        env: { ETCDCTL_API: "2" },
      }).output();
      return new TextDecoder().decode(stdout) + new TextDecoder().decode(stderr);
    };

    assert.match(await ctl("cluster-health"), /cluster is healthy/);
    const [, added] = /Added member named m3 with ID (\w+) to cluster/.exec(
      await ctl("member", "add", "m3", `http://127.0.0.1:${portPairs[3]![1]}`),
    ) ?? [];
    assert.match(await ctl("member", "list"), new RegExp(`${added}\\[unstarted\\]: peerURLs=`));
    assert.match(await ctl("member", "remove", added!), /Removed member/);
    assert.match(await ctl("member", "remove", added!), /Couldn't find a member/);
    await members[0]!.kill();
    // If that was the leader, the others are unhealthy until they have elected one.
    const health = await eventually("a leader", async () => {
      const output = await ctl("cluster-health");
      return /is unhealthy|is unavailable/.test(output) ? null : output;
    });
    assert.match(health, /cluster is degraded/);
  });
});

Deno.test("as release 3.5, the v2 API is served with --enable-v2 alone", async () => {
  await withBench(async (bench) => {
    const [plain, old] = freePorts(2) as [[number, number], [number, number]];
    const release = ["--etcd-release", "3.5"];
    await bench.member([...singleMemberFlags(bench, "plain", plain), ...release]).ready();
    await bench.member([...singleMemberFlags(bench, "old", old), ...release, "--enable-v2"]).ready();

    for (const path of ["/keys", "/members", "/auth/enable"]) {
      assert.match(await ask(plain[0], ["GET", path]), /^404 /);
      assert.match(await ask(old[0], ["GET", path]), /^200 /);
    }
  });
});

etcdctlTest("a member refuses to start on v2 keys that --v2-deprecation would hide", async () => {
  await withBench(async (bench) => {
    const [[port, peer]] = freePorts(1) as [[number, number]];
    const flags = [...singleMemberFlags(bench, "m", [port, peer]), "--snapshot-count=2"];
    const late = [...flags, "--v2-deprecation=write-only"];
    const first = await bench.member(flags).ready();
    for (const value of ["1", "2", "3", "4"]) await ask(port, ["PUT", "/keys/a", `value=${value}`]);
    await first.printed(/saved snapshot/);
    await first.kill();

    const { code, output } = await bench.member(late).ended;
    assert.equal(code, 1);
    assert.match(
      output,
      /detected disallowed custom content in v2store for stage --v2-deprecation=write-only/,
    );

    // Without v2 keys it starts, and serves none.
    const again = await bench.member(flags).ready();
    assert.match(await ask(port, ["DELETE", "/keys/a"]), /^200 /);
    // With later writes, the disk knows that the deletion is committed.
    for (let i = 0; i < 4; i++) await etcdctl(`127.0.0.1:${port}`, "put", "b", String(i));
    await again.kill();
    await bench.member(late).ready();
    assert.match(await ask(port, ["GET", "/keys"]), /^404 /);
  });
});

/** Status and body, without what differs between two clusters: indexes and the added member's id. */
async function ask(port: number, [method, path, body, login]: Step): Promise<string> {
  const isForm = typeof body === "string" && body.includes("=");
  const answer = await fetch(`http://127.0.0.1:${port}/v2${path}`, {
    method,
    headers: {
      "Content-Type": isForm ? "application/x-www-form-urlencoded" : "application/json",
      ...(login === undefined ? {} : { Authorization: `Basic ${btoa(login)}` }),
    },
    ...(body === undefined ? {} : { body: typeof body === "string" ? body : JSON.stringify(body) }),
  });
  const text = (await answer.text())
    .replace(/"(index|modifiedIndex|createdIndex)":\d+/g, '"$1":N')
    .replace(/"id":"[0-9a-f]+"/g, '"id":ID');
  return `${answer.status} ${answer.headers.get("allow")} ${text.trim()}`;
}
