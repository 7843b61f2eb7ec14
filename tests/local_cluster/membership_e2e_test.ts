// The local cluster follows its membership, whether `cluster run` or etcdctl changes it, also across
// restarts.

import assert from "node:assert/strict";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, withBench } from "../support/tools.ts";
import { enableAuth, put, retryRequest, ROOT_LOGIN, Terminal, writes } from "./terminal.ts";

const membersOf = async (terminal: Terminal) =>
  (await terminal.status()).members.map(({ name, site, isLearner, running }) =>
    `${name} ${site}${isLearner ? " learner" : ""}${running ? "" : " stopped"}`
  );

Deno.test("members are added behind relays, wiped and replaced, and a restart remembers them", () =>
  withBench(async (bench) => {
    const terminal = new Terminal(bench), flags = ["--sites", "1+1L"];
    const first = await terminal.ready(...flags);
    assert.doesNotMatch(first.output, /strict-reconfig-check=false/);
    await terminal.refuses(["add", "--learner"], /cannot add infra3: .*too many learner members/);
    await terminal.refuses(["remove", "leader"], /infra1: it is the last voter/);
    await terminal.ok("promote", "b");
    await terminal.ok("add", "lon");
    await writes(terminal.url(3));
    await terminal.ok("isolate", "lon");
    await writes(terminal.url(1));
    assert.ok((await put(terminal.url(3))).error, "the added member is cut off");
    await terminal.ok("heal");
    await terminal.ok("add", "--learner");
    await enableAuth(terminal.url(3));
    await terminal.ok("wipe", "infra1");
    await terminal.refuses(["recover", "A"], /infra1 has lost its data/);
    await first.kill("SIGINT");

    const second = await terminal.ready(...flags);
    assert.deepEqual(await membersOf(terminal), [
      "infra1 A stopped",
      "infra2 B",
      "infra3 lon",
      "infra4 A learner",
    ]);
    await terminal.refuses(["remove", "infra1"], /authentication is on; .*--user root:PASSWORD/);
    await terminal.refuses(["remove", "infra1", "--user", "root:no"], /authentication failed/);
    const user = `--user=root:${ROOT_LOGIN.password}`;
    await terminal.ok("remove", "infra1", user);
    await terminal.ok("remove", "infra4", user);
    await terminal.ok("add", "--learner", user);
    assert.deepEqual(await membersOf(terminal), ["infra1 A learner", "infra2 B", "infra3 lon"]);
    await terminal.ok("wipe", "B");
    await second.kill("SIGINT");

    assert.match(
      (await terminal.start(...flags).ended).output,
      /the data of infra2 is gone, .* not a quorum; move cluster-/,
    );
  }));

Deno.test("a member that is removed by hand stays out, and one that is added by hand rules out partitions", () =>
  withBench(async (bench) => {
    const terminal = new Terminal(bench), { firstPort } = terminal, first = await terminal.ready();
    const ID = await eventually(
      "an ID",
      async () => (await askMember(terminal.url(3), "/v3/maintenance/status", {})).header?.member_id ?? null,
    );
    await retryRequest(terminal.url(1), "/v3/cluster/member/remove", { ID }, /member not found/);
    await first.printed(/infra3 was removed from the cluster/);
    await first.kill("SIGINT");
    // Earlier releases wrote no list of members.
    Deno.removeSync(`${bench.root}/cluster-3-${firstPort}.flotilla/members.flotilla.json`);

    const second = await terminal.ready();
    await second.printed(/infra3 was removed from the cluster/);
    assert.deepEqual(await membersOf(terminal), ["infra1 A", "infra2 A"]);

    const peer = (offset: number) => `http://127.0.0.1:${firstPort + offset}`;
    await retryRequest(terminal.url(1), "/v3/cluster/member/add", { peerURLs: [peer(21)] });
    await writes(terminal.url(2));
    const joining = [
      `--initial-cluster=infra1=${peer(1)},infra2=${peer(4)},own=${peer(21)}`,
      "--initial-cluster-state=existing",
    ];
    await bench.member(baseMemberFlags(bench, "own", [firstPort + 20, firstPort + 21], ...joining)).ready();
    await terminal.refuses(["isolate", "infra1"], /traffic to own bypasses the relays/);
    await terminal.refuses(["fail", "own"], /own was added by hand/);
    await terminal.ok("remove", "own");
    await terminal.ok("isolate", "infra1");
  }));

// foreign_data_e2e_test.ts has the cases with fewer such directories.
Deno.test("other clusters' data in every directory is named, and no member is dropped", () =>
  withBench(async (bench) => {
    const terminal = new Terminal(bench), folder = `${bench.root}/cluster-2-${terminal.firstPort}.flotilla`;
    const ports = freePorts(1)[0]!, strangers = ["infra1", "infra2"];
    for (const name of strangers) {
      const lone = bench.member(baseMemberFlags(bench, name, ports, `--data-dir=${folder}/${name}.etcd`));
      await lone.printed(/ready to serve/);
      if (name === "infra2") {
        await retryRequest(`http://127.0.0.1:${ports[0]}`, "/v3/kv/put", { key: "aw==" });
      }
      await lone.kill("SIGINT");
    }

    const runner = terminal.start("--members=2");
    await runner.printed(/is ready|error: /);

    assert.doesNotMatch(runner.output, /was removed|is ready/);
    const { code, output } = await runner.ended;
    assert.equal(code, 1);
    const advised = [...output.split("\nerror: ")[1]!.matchAll(/(\S+\.etcd) \((no keys|1 key)/g)];
    const named = advised.map(([, path]) => `${bench.root}/${path}`);
    assert.deepEqual(advised.map(([, , held]) => held), ["no keys", "1 key"]);
    assert.deepEqual(named, strangers.map((name) => `${folder}/${name}.etcd`));
    for (const path of named) Deno.renameSync(path, `${path}.old`);
    await terminal.ready("--members=2");
    assert.deepEqual(await membersOf(terminal), ["infra1 A", "infra2 A"]);
  }));
