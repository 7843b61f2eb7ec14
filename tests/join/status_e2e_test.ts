// `cluster run` with members that do not accept injected faults.

import assert from "node:assert/strict";
import { viewOf } from "#workers/tools/local_cluster/commands/view.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";
import { etcdctl } from "../support/etcdctl.ts";
import { baseMemberFlags, type Bench, LINUX, toolTest } from "../support/tools.ts";
import { Authority } from "../tcp/credentials/certificates.ts";
import { privateCases } from "./private_cases.ts";
import { put, Terminal } from "./terminal.ts";

const PORTS = [[2379, 12380], [22379, 22380], [32379, 32380]] as const;
const LIST = PORTS.map(([, port], at) => `infra${at + 1}=http://127.0.0.1:${port}`).join();

async function run(bench: Bench, words: string, env = {}): Promise<string> {
  return (await new Terminal(bench, `flotilla cluster run ${words}`, undefined, env).ended).text;
}

function tutorialFlags(bench: Bench): string[][] {
  return PORTS.map((ports, at) => baseMemberFlags(bench, `infra${at + 1}`, ports, "--initial-cluster", LIST));
}

const writes = (port: number) => eventually("a write", async () => await put(port, "key") || null);

await privateCases(import.meta, {
  async "the tutorials' static cluster tells its status, and takes a fault"(bench) {
    const members = tutorialFlags(bench).map((flags) => bench.member(flags));
    for (const [port] of PORTS) await writes(port);

    assert.match(
      await run(bench, "status"),
      /infra1 +running.*\ninfra2 +running.*\ninfra3 +running.*\nThe leader is infra/,
    );
    assert.match(await run(bench, "isolate infra1"), /infra1 +running, cut off from infra2 infra3/);

    await members[0]!.kill();
    await writes(22379);
    assert.match(await run(bench, "status"), /infra1 +stopped[^]*\nThe leader is infra[23]/);

    // The view finds this cluster too, unless the user has named a member that it does not list.
    for (const [named, count] of [[[], 3], [["http://localhost:2379"], 3], [["http://localhost:4379"], 0]]) {
      const view = viewOf(named);
      await view.beforeStatus();
      assert.equal(view.status.knownMembers.length, count, named.join());
    }
  },

  async "etcd's members tell their status too"(bench) {
    for (const flags of tutorialFlags(bench).slice(0, 2)) bench.run("etcd", flags);
    for (const port of [2379, 22379]) await writes(port);

    const { members, leader } = JSON.parse(/\{.*\}/s.exec(await run(bench, "status --json"))![0]);

    assert.deepEqual(members.map(({ running }) => running), [true, true, false]);
    assert.match(leader, /infra[12]/);
    assert.match(await run(bench, "wait"), /The leader is infra[12]/);
    assert.match(await run(bench, "isolate infra1"), /take only status.*cluster start/);
  },

  async "with authentication, the status needs a login, and a refused fault names the way out"(bench) {
    await new Terminal(bench, "flotilla member").serving();
    await etcdctl("localhost:2379", "user", "add", "root:secret");
    await etcdctl("localhost:2379", "auth", "enable");

    assert.match(await run(bench, "status"), /needs a login.*--user/);
    assert.match(
      await run(bench, "status --user root:secret"),
      /default +running, leader\nThe leader is default/,
    );
    assert.match(await run(bench, "isolate default"), /auth disable/);
  },

  async "the status follows ETCDCTL_ENDPOINTS over TLS, or says why it cannot"(bench) {
    const authority = await Authority.create(bench.root, "ca");
    const { cert, key } = await authority.sign("member");
    const url = "https://127.0.0.1:4379";
    await bench.member([
      ...["--name", "secure", "--data-dir", `${bench.root}/data`, "--cert-file", cert, "--key-file", key],
      ...["--listen-client-urls", url, "--advertise-client-urls", url, "--trusted-ca-file", authority.file],
    ]).ready();
    const statusAt = (ETCDCTL_ENDPOINTS, env = {}) => run(bench, "status", { ETCDCTL_ENDPOINTS, ...env });

    const files = { ETCDCTL_CACERT: authority.file, ETCDCTL_CERT: cert, ETCDCTL_KEY: key };
    assert.match(await statusAt("127.0.0.1:4379,", files), /secure +running/);
    const refusal = await run(bench, "isolate secure", { ETCDCTL_ENDPOINTS: url, ...files });
    assert.match(refusal, /take only status.*client certificates/);
    assert.match(await statusAt(url), /no member answers at ETCDCTL_ENDPOINTS.*ETCDCTL_CACERT/);
    assert.match(await statusAt("192.168.1.5:2379"), /only to loopback[^]*ctl endpoint status/);
  },
}, (name, run) => toolTest([LINUX, "ip", "script", "node", "etcd", "etcdctl", "openssl"], name, run));
