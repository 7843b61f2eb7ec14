// Commands that keep running, rare commands, and the answers to invalid ones.

import assert from "node:assert/strict";
import { hashOfSnapshot } from "#core/etcd/snapshot/mod.ts";
import { SimulatedShell } from "./simulated_shell.ts";

Deno.test("a watch prints every change of its keys, in each format, until the server ends it", () => {
  const shell = new SimulatedShell();
  for (const line of ["put foo 1", "put bar x", "put foo 2", "del foo"]) shell.type(`etcdctl ${line}`);
  const watch = (flags: string) => shell.type(`etcdctl watch foo --rev=1 ${flags}`);

  const simple = watch("--prev-kv");
  assert.deepEqual([simple.error, simple.exitCode], ["Error: watch is canceled by the server", 5]);
  assert.equal(simple.out, "PUT\nfoo\n1\nPUT\nfoo\n1\nfoo\n2\nDELETE\nfoo\n2\nfoo\n");
  const json = JSON.parse(watch("-w json").out);
  assert.deepEqual(json.Events.map(({ type }: { type?: number }) => type), [undefined, undefined, 1]);
  assert.equal(atob(json.Events[1].kv.value), "2");
  assert.match(watch("-w fields").out, /"Type" : PUT\n"Key" : "foo"/);
  assert.match(watch("-w table").error, /table/);

  shell.type("etcdctl compaction 4");
  assert.match(
    watch("").error,
    /watch was canceled \(etcdserver: mvcc: required revision has been compacted\)/,
  );
  assert.match(shell.type("etcdctl watch").error, /bad number of arguments/);
  assert.match(shell.type("etcdctl watch a b --prefix").error, /mutually exclusive/);
});

Deno.test("members are promoted and renamed, databases defragmented, alarms listed and disarmed", () => {
  const shell = new SimulatedShell();
  const id = shell.type("etcdctl member list").out.slice(0, 16);

  assert.match(
    shell.type(`etcdctl member update ${id} --peer-urls=http://127.0.0.1:9`).out,
    new RegExp(`^Member ${id} updated in cluster [0-9a-f]{16}$`),
  );
  assert.match(shell.type(`etcdctl member promote ${id}`).error, /can only promote a learner member/);
  assert.match(shell.type("etcdctl member update").error, /member ID is not provided/);
  assert.match(shell.type("etcdctl member remove").error, /member ID is not provided/);
  assert.equal(JSON.parse(shell.type("etcdctl member list -w json").out).members.length, 3);
  assert.match(shell.type("etcdctl member list -w fields").out, /"Name" : "infra1"/);
  assert.equal(shell.type("etcdctl defrag").out, "Finished defragmenting etcd member[127.0.0.1:2379]");
  assert.match(
    shell.type("etcdctl defrag --endpoints=127.0.0.1:9").error,
    /Failed to defragment .*deadline exceeded/,
  );
  for (const verb of ["list", "disarm"]) {
    assert.deepEqual(shell.type(`etcdctl alarm ${verb}`), { out: "", error: "", exitCode: 0 });
    assert.match(shell.type(`etcdctl alarm ${verb} all`).error, /accepts no arguments/);
  }
  assert.equal(shell.type("etcdctl alarm list -w json").exitCode, 0);
});

Deno.test("a snapshot is saved, its status is printed in each format, and it is restored elsewhere", () => {
  const shell = new SimulatedShell();
  shell.type("etcdctl put foo bar");
  assert.equal(shell.type("etcdctl snapshot save backup.db").out, "Snapshot saved at backup.db");

  const bytes = shell.files.get("backup.db")!;
  assert.equal(hashOfSnapshot(bytes).kind, "matches");
  const { hash, revision, totalKey, totalSize } = JSON.parse(
    shell.type("etcdctl snapshot status backup.db -w json").out,
  );
  assert.deepEqual([revision, totalSize], [2, bytes.length - 32]);
  const cells = [hash.toString(16), "2", String(totalKey), `${Math.round(totalSize / 1000)} kB`];
  assert.equal(shell.type("etcdctl snapshot status backup.db").out, cells.join(", "));
  assert.ok(
    shell.type("etcdctl snapshot status backup.db -w table").out.includes(`| ${cells[0]} |        2 |`),
  );
  assert.match(
    shell.type("etcdctl snapshot status backup.db -w fields").out,
    /^"Hash" : \d+\n"Revision" : 2\n"Keys"/,
  );

  for (
    const [line, why, exitCode] of [
      ["save", "snapshot save expects one argument", 128],
      [
        "save a.db --endpoints=127.0.0.1:2379,127.0.0.1:22379",
        "not multiple [127.0.0.1:2379 127.0.0.1:22379]",
        5,
      ],
      ["save a.db --endpoints=127.0.0.1:9", "context deadline exceeded", 5],
      ["status", "snapshot status requires exactly one argument", 128],
      ["status a.db", "stat a.db: no such file or directory", 1],
      ["restore backup.db", "a data directory is for real members", 4],
    ] as const
  ) {
    const output = shell.type(`etcdctl snapshot ${line}`);
    assert.ok(output.error.includes(why), output.error);
    assert.equal(output.exitCode, exitCode);
  }
});

Deno.test("an alarm is listed and printed in each format, and does not make a member unhealthy", () => {
  const shell = new SimulatedShell();
  const member = shell.sim.idOf("infra1");
  const id = BigInt(`0x${member}`);
  for (const alarm of ["noSpace", "corrupt"] as const) {
    shell.sim.request(member, { kind: "alarm", action: "activate", member, alarm });
  }
  shell.sim.runFor(100);
  const output = (line: string) => shell.type(`etcdctl ${line}`).out;

  assert.equal(output("alarm list"), `memberID:${id} alarm:NOSPACE \nmemberID:${id} alarm:CORRUPT `);
  assert.equal(
    output("alarm list -w json"),
    `{"alarms":[{"memberID":${id},"alarm":1},{"memberID":${id},"alarm":2}]}`,
  );
  assert.match(output("alarm list -w fields"), /"MemberID" : \d+\n"AlarmType" : NOSPACE\n/);
  assert.match(shell.type("etcdctl alarm list -w table").error, /table not supported/);
  assert.match(output("endpoint health"), /is healthy/);
  assert.match(output("endpoint status -w json"), /"errors":\["memberID:\d+ alarm:NOSPACE ","memberID/);
  assert.match(
    output("endpoint status -w fields"),
    /"Errors" : \[memberID:\d+ alarm:NOSPACE {2}memberID:\d+ alarm:CORRUPT \]/,
  );
  assert.match(output("alarm disarm"), /alarm:NOSPACE \n.*alarm:CORRUPT $/);
  assert.equal(output("alarm list"), "");
});

Deno.test("the field format prints previous pairs and each part of a transaction", () => {
  const shell = new SimulatedShell();
  shell.type("etcdctl put a 1");
  const fieldsOf = (line: string, input: readonly string[] = []) =>
    shell.type(`etcdctl ${line} -w fields`, input).out.split("\n").filter((each) =>
      !/^"(ClusterID|MemberID|RaftTerm|PrevCreateRevision|PrevModRevision|PrevVersion|PrevLease)" : \d+$/
        .test(each)
    );

  assert.deepEqual(fieldsOf("put a 2 --prev-kv"), ['"Revision" : 3', '"PrevKey" : "a"', '"PrevValue" : "1"']);
  assert.deepEqual(fieldsOf("del a --prev-kv"), [
    '"Revision" : 4',
    '"Deleted" : 1',
    '"PrevKey" : "a"',
    '"PrevValue" : "2"',
  ]);
  assert.deepEqual(fieldsOf("txn", ["", "put b 1", "get c", "", ""]), [
    '"Revision" : 5',
    '"Succeeded" : true',
    '"Revision" : 5',
    '"Revision" : 5',
    '"More" : false',
    '"Count" : 0',
  ]);
  assert.match(shell.type("etcdctl lease grant 100 -w fields").out, /"ID" : \d+\n"TTL" : 100$/);
});

Deno.test("goreman answers its commands and reports unknown ones", () => {
  const shell = new SimulatedShell();
  const exit = (line: string) => shell.type(`goreman ${line}`).exitCode;

  assert.equal(shell.type("goreman run list").out, "etcd1\netcd2\netcd3");
  assert.equal(exit("-f Procfile run stop etcd2"), 0);
  assert.equal(shell.type("goreman run status").out, "*etcd1\n etcd2\n*etcd3");
  assert.equal(exit("start"), 0, "stopped processes are started");
  assert.equal(shell.type("goreman run status").out, "*etcd1\n*etcd2\n*etcd3");
  assert.deepEqual(["", "run stop", "run dance", "run start etcd1"].map(exit), [1, 1, 1, 1]);
});

Deno.test("etcdctl without arguments lists its commands", () => {
  const { out, error } = new SimulatedShell(1).type("etcdctl");

  assert.match(out + error, /NAME:\n\tetcdctl - A simple command line client for etcd3/);
  assert.match(out + error, /member add/);
});
