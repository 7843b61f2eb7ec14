// Tests the bootstrap model: etcd's message for each mistake, and the cluster that each member joins.

import assert from "node:assert/strict";
import { StartModel, type StartOutcome } from "#core/teaching/lessons/mod.ts";

const LIST = "a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380";

function flags(name: string, more: readonly string[] = ["--initial-cluster", LIST]): string[] {
  const host = `10.0.0.${" abcdefgh".indexOf(name)}`;
  return [
    ...["--name", name, "--listen-peer-urls", `http://${host}:2380`],
    ...["--initial-advertise-peer-urls", `http://${host}:2380`],
    ...["--listen-client-urls", `http://${host}:2379`, "--advertise-client-urls", `http://${host}:2379`],
    ...more,
  ];
}

function results(outcomes: readonly StartOutcome[]): string[] {
  return outcomes.map(({ result }) => result);
}

Deno.test("of three members with the same initial cluster, the second one completes a quorum", () => {
  const model = new StartModel();

  const outcomes = ["a", "b", "c"].map((name) => model.start(flags(name)));

  assert.deepEqual(results(outcomes), ["waits", "quorum", "quorum"]);
  assert.equal(new Set(outcomes.map(({ clusterId }) => clusterId)).size, 1);
  assert.equal(outcomes[2]!.runningCount, 3);
});

Deno.test("mistakes are reported with etcd's messages", () => {
  const model = new StartModel();
  const output = (argv: readonly string[]) => model.start(argv).output.join("\n");

  assert.match(
    output(flags("a", ["--initial-cluster", "b=http://10.0.0.2:2380"])),
    /couldn't find local name "a"/,
  );
  assert.match(
    output(flags("a", ["--initial-cluster", LIST.replace("10.0.0.1:2380", "10.0.0.9:2380")])),
    /missing from --initial-advertise-peer-urls/,
  );
  assert.match(
    output(flags("a", ["--intial-cluster", LIST])),
    /flag provided but not defined: -intial-cluster/,
  );
  assert.match(
    output(["--listen-peer-urls", "http://etcd0.example.com:2380"]),
    /expected IP in URL for binding/,
  );
});

Deno.test("another token makes another cluster, whose members are refused by the first one", () => {
  const model = new StartModel();
  model.start(flags("a"));

  const other = model.start(flags("b", ["--initial-cluster", LIST, "--initial-cluster-token", "other"]));

  assert.equal(other.result, "stranger");
  assert.match(other.output[1]!, /request cluster ID mismatch/);
  assert.deepEqual(model.view().machines.map(({ log }) => log[0]!.sentences[1]?.kind), [
    "otherToken",
    "otherToken",
  ]);
});

Deno.test("a restart takes its identity from the data directory and ignores the initial flags", () => {
  const model = new StartModel();
  const first = model.start(flags("a"));
  assert.equal(model.start(flags("a")).result, "refused", "it runs already");
  assert.equal(model.kill("a"), null);

  const again = model.start(
    flags("a", ["--initial-cluster", "a=http://10.0.0.1:2380", "--initial-cluster-token", "x"]),
  );

  assert.equal(again.result, "restarted");
  assert.equal(again.clusterId, first.clusterId);
  assert.deepEqual(again.ignoredFlags.toSorted(), [
    "--initial-advertise-peer-urls",
    "--initial-cluster",
    "--initial-cluster-token",
  ]);
  assert.equal(model.kill("nobody"), "nothing runs on nobody");
});

Deno.test("discovery registers as many members as its size, and the etcd version decides what happens to further ones", () => {
  const model = new StartModel();
  const url = "https://myetcd.local/v2/keys/discovery/tok";
  model.setSize("tok", 3);
  const v2 = (name: string, ...more: string[]) => model.start(flags(name, ["--discovery", url, ...more]));

  const outcomes = [v2("a"), v2("b"), v2("b"), v2("c"), v2("d"), v2("e", "--discovery-fallback=exit")];

  assert.deepEqual(results(outcomes), ["registered", "registered", "refused", "quorum", "proxy", "full"]);
  assert.match(outcomes[2]!.output[0]!, /duplicate id/);
  assert.equal(outcomes[3]!.runningCount, 3);
  assert.equal(model.registry("tok")!.entries.length, 3);

  model.era = "today";
  assert.equal(v2("f").result, "refused", "the v2 flag is gone");
  model.setSize("new", 1);
  const now = (name: string) =>
    model.start(flags(name, ["--discovery-token=new", "--discovery-endpoints=http://10.0.0.9:2379"]));
  assert.deepEqual(results([now("f"), now("g")]), ["quorum", "full"]);
});

Deno.test("an unknown discovery token is refused, and each token of the public service is different", () => {
  const model = new StartModel();

  const lost = model.start(flags("a", ["--discovery", "https://discovery.etcd.io/nothing"]));

  assert.deepEqual([lost.result, ...lost.output], ["refused", "discovery: size key not found"]);
  const tokens = [model.newToken(3), model.newToken(3)];
  assert.match(tokens[0]!, /^[0-9a-f]{40}$/);
  assert.notEqual(tokens[0], tokens[1]);
});

Deno.test("with DNS a member finds itself by its record, or refuses to start", () => {
  const model = new StartModel();
  const dns = (i: number) =>
    model.start([
      ...[
        "--name",
        `m${i}`,
        "--discovery-srv",
        "example.com",
        "--listen-peer-urls",
        `http://10.0.0.${i}:2380`,
      ],
      ...["--initial-advertise-peer-urls", `http://m${i}.example.com:2380`],
      ...["--listen-client-urls", `http://10.0.0.${i}:2379`],
      ...["--advertise-client-urls", `http://m${i}.example.com:2379`],
    ]);
  assert.match(dns(1).output[0]!, /no such host/);
  for (const i of [1, 2]) model.addSrv("_etcd-server._tcp.example.com", `m${i}.example.com:2380`);

  const outcomes = [dns(3), dns(1), dns(2)];

  assert.deepEqual(results(outcomes), ["refused", "waits", "quorum"]);
  assert.match(outcomes[0]!.output[0]!, /cannot find local etcd member "m3" in SRV records/);
  assert.equal(outcomes[1]!.clusterId, outcomes[2]!.clusterId);
});

Deno.test("the table shows a machine however its flags are spelled", () => {
  const spellings = [
    ["--name=a", "a.etcd"],
    ["-name=a --data-dir=/d", "/d"],
    ["--name x --name a -data-dir /d", "/d"],
  ] as const;
  for (const [words, dataDir] of spellings) {
    const model = new StartModel();

    model.start([...words.split(" "), ...flags("a").slice(2)]);

    assert.deepEqual(model.view().machines.map((row) => [row.name, row.dataDir, row.state]), [[
      "a",
      dataDir,
      "waiting",
    ]]);
  }
});

Deno.test("a leader stays until it stops, and the last member left says that it has lost its majority", () => {
  const model = new StartModel();
  const roles = () => model.view().machines.map(({ state, stored }) => `${state} ${stored!.term}`).join(", ");
  for (const name of ["a", "b", "c"]) model.start(flags(name));
  assert.equal(roles(), "leader 2, follower 2, follower 2");

  model.kill("a");
  model.start(flags("a"));
  assert.equal(roles(), "follower 3, leader 3, follower 3");

  model.kill("a");
  model.kill("c");
  assert.equal(roles(), "stopped 3, waiting 3, stopped 3");
  assert.equal(model.view().machines[1]!.log[0]!.sentences[0]!.kind, "majorityLost");
});

Deno.test("a member that has served cannot come back without its data", () => {
  const model = new StartModel();
  for (const name of ["a", "b", "c"]) model.start(flags(name));
  model.kill("c");
  model.removeData("c.etcd");

  assert.match(model.start(flags("c")).output[0]!, /has already been bootstrapped/);
});
