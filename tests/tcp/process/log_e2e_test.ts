// The log as JSON, for the programs that collect logs of etcd: the same events have etcd's texts and fields.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { Cluster, KV } from "#core/member/wire/gen/rpc_pb.ts";
import { freePorts, withClient } from "#workers/tools/local_members/member_process.ts";
import { newer, newerEtcdTest } from "../../support/newer_etcd.ts";
import { singleMemberFlags, withBench } from "../../support/tools.ts";

type Line = Readonly<Record<string, unknown>> & { readonly msg: string };

/** From the start to the end. */
const EVENTS = [
  "starting local member",
  "ID became leader at term 2",
  "raft.node: ID elected leader ID at term 2",
  "published local member to cluster through raft",
  "ready to serve client requests",
  "serving client traffic insecurely; this is strongly discouraged!",
  "added member",
  "removed member",
  "received signal; shutting down",
];

/** Their fields depend on how the keys are stored. */
const STORAGE_EVENTS = ["saved snapshot", "finished scheduled compaction"];

newerEtcdTest("JSON log lines have the messages and fields of etcd 3.5", async () => {
  await withBench(async (bench) => {
    const [ports] = freePorts(1) as [[number, number]];
    const linesOf = async (name: "etcd" | "flotilla"): Promise<Map<string, Line>> => {
      // One after the other, at the same URLs: ids are made of them.
      const flags = [...singleMemberFlags(bench, "m0", ports), "--snapshot-count=2"].map((flag) =>
        flag === `${bench.root}/m0` ? `${flag}-${name}` : flag
      );
      const member = name === "etcd"
        ? bench.run(newer("etcd"), flags)
        : bench.member([...flags, "--etcd-release", "3.5"]);
      // etcd prints these in any order.
      for (const line of [/enabled capabilities/, /serving client traffic/, /ready to serve client/]) {
        await member.printed(line);
      }
      await withClient(`127.0.0.1:${ports[0]}`, async (client) => {
        const learner = { peerURLs: ["http://127.0.0.1:1"], isLearner: true };
        const { member: added } = await client.call(Cluster.method.memberAdd, learner);
        await client.call(Cluster.method.memberRemove, { ID: added!.ID });
        for (const value of ["1", "2"]) {
          await client.call(KV.method.put, { key: utf8("k"), value: utf8(value) });
        }
        await client.call(KV.method.compact, { revision: 3n });
      });
      await member.printed(/removed member/);
      for (const event of STORAGE_EVENTS) await member.printed(new RegExp(`"msg":"${event}","`));
      const { output } = await member.kill("SIGTERM");
      const lines = output.split("\n").filter((line) => line.startsWith("{")).map((line) =>
        JSON.parse(line.replace(/\b[0-9a-f]{11,16}\b/g, "ID")) as Line
      );
      for (const { level, ts, caller } of lines) {
        assert.match(`${level} ${ts} ${caller}`, /^(info|warn) \d{4}-\d\d-\d\dT[\d:]{8}\.\d+Z \w+/);
      }
      return new Map(lines.map((line) => [line.msg, line]));
    };

    const [theirs, ours] = [await linesOf("etcd"), await linesOf("flotilla")];

    for (const event of EVENTS) {
      const [{ ts: _ts, caller: _caller, logger: _logger, ...expected }, line] = [
        theirs.get(event)!,
        ours.get(event)!,
      ];
      const { ts: _at, caller: _part, ...found } = line;
      assert.deepEqual(found, expected);
    }
  });
});

Deno.test("the text log has the local time, as etcd 3.4's does", () =>
  withBench(async (bench) => {
    const [ports] = freePorts(1) as [[number, number]], beforeMs = Date.now();

    const member = await bench.member(singleMemberFlags(bench, "m", ports), { TZ: "Asia/Shanghai" }).ready();

    const [, day, time] = /^(\S+) (\S+)\d{3} I \| etcdserver: published/m.exec(member.output)!;
    const loggedMs = Date.parse(`${day}T${time}+08:00`);
    assert(beforeMs <= loggedMs && loggedMs <= Date.now(), `${day} ${time}`);
  }));
