// Tests `deno task observe` on three real etcd members. It announces changes before making them, shows the
// cluster's log, and cleans up, even after it was killed.

import assert from "node:assert/strict";
import { denoArguments } from "#workers/command/deno_arguments.js";
import { Auth } from "#core/member/wire/gen/rpc_pb.ts";
import { ApiClient } from "#workers/deno/client/api_client.ts";
import { ClusterAdmin } from "#workers/deno/client/cluster_admin.ts";
import { releaseTests } from "../support/etcd_releases.ts";
import { etcdctl, tryEtcdctl } from "../support/etcdctl.ts";
import { Authority } from "../tcp/credentials/certificates.ts";
import { eventually, freePorts, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, type Bench, singleMemberFlags, toolTest, withBench } from "../support/tools.ts";

releaseTests(
  "an observer joins a running etcd RELEASE as a learner, and leaves it as it was",
  async ({ program }) => {
    await withBench(async (bench) => {
      const portPairs = freePorts(4), [clientPort, peerPort] = portPairs[3]!;
      const cluster = portPairs.slice(0, 3).map(([, peer], i) => `m${i}=http://127.0.0.1:${peer}`).join(",");
      const members = portPairs.slice(0, 3).map((ports, i) =>
        // Otherwise etcd refuses changes of members until all have been connected for five seconds.
        bench.run(
          program,
          baseMemberFlags(
            bench,
            `m${i}`,
            ports,
            "--initial-cluster",
            cluster,
            "--strict-reconfig-check=false",
          ),
        )
      );
      await Promise.all(members.map((member) => member.printed(/ready to serve client requests/)));
      const endpoints = portPairs.slice(0, 3).map(([client]) => `127.0.0.1:${client}`).join(",");
      const listed = () => etcdctl(endpoints, "member", "list");
      const before = await listed();
      const folder = `${bench.root}/observer`;
      const observe = (...more: string[]) =>
        runObserver(bench, [
          ...["--endpoints", endpoints, "--data-dir", folder, "--page", "http://127.0.0.1:5173"],
          ...["--listen-client-url", `http://127.0.0.1:${clientPort}`],
          ...["--listen-peer-url", `http://127.0.0.1:${peerPort}`, ...more],
        ]);

      const plan = await observe().ended;
      assert.match(plan.output, /3 members\. This command will\n {2}1\. add this machine as a learner/);
      assert.equal(await listed(), before);

      const killed = observe("--yes");
      await killed.printed(/5173\/#\/attach\?at=http.*\n/);
      const secret = /secret=(\w+)/.exec(killed.output)![1];
      await etcdctl(endpoints, "put", "seen", "7");
      await waitForEntry(`http://127.0.0.1:${clientPort}/${secret}/flotilla/trace`, "seen=7");
      await eventually(
        "the learner's name",
        async () => / observer, .*, true\n/.test(await listed()) || null,
      );
      await killed.kill();

      const again = observe("--yes");
      await again.printed(
        /1\. remove the learner [0-9a-f]+ of an earlier observer[^]*Ctrl-C removes the learner/,
      );
      const { code, output } = await again.kill("SIGINT");

      assert.equal(code, 0, output);
      assert.doesNotMatch(output, / [WE] \| /);
      assert.equal(await listed(), before);
      assert.throws(() => Deno.statSync(folder), Deno.errors.NotFound);
    });
  },
);

toolTest(
  ["etcd", "etcdctl", "openssl"],
  "an observer is as closed as a cluster that demands certificates",
  async () => {
    await withBench(async (bench) => {
      const [ports, [clientPort, peerPort]] = freePorts(2), hosted = "https://hosted.example";
      const authority = await Authority.create(bench.root, "ca"), { cert, key } = await authority.sign("own");
      const files = (prefix: string) =>
        [`cert-file=${cert}`, `key-file=${key}`, `trusted-ca-file=${authority.file}`].map((one) =>
          `--${prefix}${one}`
        );
      const secure = singleMemberFlags(bench, "m0", ports).map((flag) => flag.replace("http:", "https:"));
      await bench.run("etcd", [...secure, ...files(""), ...files("peer-")]).printed(
        /ready to serve client requests/,
      );
      const endpoint = `https://127.0.0.1:${ports[0]}`, own = `http://127.0.0.1:${clientPort}`;
      const login = [`--cacert=${authority.file}`, `--cert=${cert}`, `--key=${key}`];
      await etcdctl(endpoint, ...login, "put", "db", "private");
      const observe = (scheme: string, peerFlags: string[]) =>
        runObserver(bench, [
          ...[
            "--yes",
            `--endpoints=${endpoint}`,
            ...login,
            `--data-dir=${bench.root}/observer`,
            `--page=${hosted}/app`,
          ],
          ...[
            `--listen-client-url=${own}`,
            `--listen-peer-url=${scheme}://127.0.0.1:${peerPort}`,
            ...peerFlags,
          ],
        ]);
      assert.match((await observe("http", files("peer-")).ended).output, /the learner must too/);
      assert.match(
        (await observe("https", files("peer-").slice(0, 2)).ended).output,
        /--peer-trusted-ca-file/,
      );

      const observer = observe("https", files("peer-"));

      await observer.printed(/secret=\w+\n/);
      const secret = /secret=(\w+)/.exec(observer.output)![1];
      const body = JSON.stringify({ key: btoa("db"), serializable: true });
      const read = (prefix: string, headers = {}) =>
        fetch(`${own}${prefix}/v3/kv/range`, { method: "POST", body, headers });
      await eventually("the key", async () => {
        const response = await read(`/${secret}`, { origin: hosted });
        assert.equal(response.headers.get("access-control-allow-origin"), hosted);
        return (await response.text()).includes(btoa("private")) || null;
      });
      const others = [
        read(""),
        read(`/${"0".repeat(32)}`),
        ...["flotilla/trace", "v2/keys", "metrics"].map((path) => fetch(`${own}/${path}`)),
      ];
      for (const response of await Promise.all(others)) assert(!response.ok, await response.text());
      assert.match((await tryEtcdctl(own, "get", "db", "--consistency=s")).stderr, /ask the cluster instead/);
    });
  },
);

// With authentication on, the observer's token has long expired by the time it removes its learner.
Deno.test("a client logs in again when its auth token has expired", async () => {
  await withBench(async (bench) => {
    const [portPair] = freePorts(1) as [[number, number]];
    await bench.member([...singleMemberFlags(bench, "m0", portPair), "--bcrypt-cost", "4"]).ready();
    const endpoints = [`http://127.0.0.1:${portPair[0]}`], root = { name: "root", password: "pw" };
    const open = new ApiClient(endpoints);
    await open.call(Auth.method.userAdd, root);
    await open.call(Auth.method.roleAdd, { name: "root" });
    await open.call(Auth.method.userGrantRole, { user: "root", role: "root" });
    await open.call(Auth.method.authEnable, {});
    open.close();
    const client = new ApiClient(endpoints, { login: root });

    try {
      // Changing a password invalidates the user's tokens.
      await client.call(Auth.method.userChangePassword, root);

      assert.deepEqual((await client.call(Auth.method.userList, {})).users, ["root"]);
    } finally {
      client.close();
    }
  });
});

toolTest(["etcd"], "after an observer's learner is removed, etcd accepts the next one at once", async () => {
  await withBench(async (bench) => {
    const [portPair, [, peerPort]] = freePorts(2) as [[number, number], [number, number]];
    const url = `http://127.0.0.1:${peerPort}`;
    await bench.run("etcd", singleMemberFlags(bench, "m0", portPair)).printed(
      /ready to serve client requests/,
    );
    const admin = new ClusterAdmin(new ApiClient([`http://127.0.0.1:${portPair[0]}`]));

    try {
      const killed = await admin.addLearner(url);
      await admin.removeAndFreeUrl(killed.ID);

      // Within the same second, etcd would give it the removed id, and answer "member not found".
      assert.notEqual((await admin.addLearner(url)).ID, killed.ID);
    } finally {
      admin.close();
    }
  });
});

Deno.test("an observer says which endpoint it is waiting for", async () => {
  using silent = Deno.listen({ hostname: "127.0.0.1", port: 0 });
  const endpoint = `http://127.0.0.1:${silent.addr.port}`;
  await withBench(async (bench) => {
    const observer = runObserver(bench, ["--endpoints", endpoint, "--data-dir", `${bench.root}/observer`]);

    await observer.printed(new RegExp(`Waiting for a response from ${endpoint}`));
  });
});

toolTest(["etcd"], "an observer says why the cluster does not add its learner", async () => {
  await withBench(async (bench) => {
    const [own, ...portPairs] = freePorts(4);
    const cluster = portPairs.map(([, peer], i) => `m${i}=http://127.0.0.1:${peer}`).join(",");
    // The third member never starts.
    await Promise.all(
      [0, 1].map((i) =>
        bench.run("etcd", baseMemberFlags(bench, `m${i}`, portPairs[i], "--initial-cluster", cluster))
          .printed(/ready to serve client requests/)
      ),
    );

    const observer = runObserver(bench, [
      ...["--endpoints", `127.0.0.1:${portPairs[0][0]}`, "--data-dir", `${bench.root}/observer`, "--yes"],
      ...["--listen-peer-url", `http://127.0.0.1:${own[1]}`],
    ]);

    await observer.printed(/Waiting for the cluster to add the learner: etcdserver: unhealthy cluster/);
  });
});

function runObserver(bench: Bench, flags: readonly string[]): MemberProcess {
  // Without the launcher, so that SIGKILL reaches the observer itself.
  return bench.run(Deno.execPath(), ["run", ...denoArguments("observe", Deno.execPath()), ...flags]);
}

/** Waits until the learner's live trace shows this entry in its log. */
async function waitForEntry(url: string, label: string): Promise<void> {
  await eventually(`the entry ${label}`, async () => {
    const { body } = await fetch(url);
    const reader = body!.pipeThrough(new TextDecoderStream()).getReader();
    const { value = "" } = await reader.read();
    await reader.cancel();
    return value.includes(label) || null;
  });
}
