// etcd keeps v2 keys in a store of its own, so a mixed cluster would have two values for each.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, singleMemberFlags, toolTest, withBench } from "../../support/tools.ts";

toolTest(
  ["etcd"],
  "v2 keys are refused while a peer is etcd, even one that is down, and served once it is removed",
  () =>
    withBench(async (bench) => {
      const ports = freePorts(3), [ours] = ports.map(([client]) => `http://127.0.0.1:${client}`);
      const list = ports.map(([, peer], at) => `m${at}=http://127.0.0.1:${peer}`).join();
      const flags = (at: number) => baseMemberFlags(bench, `m${at}`, ports[at], "--initial-cluster", list);
      const etcd = bench.run("etcd", [...flags(2), "--enable-v2"]);
      const [first] = await Promise.all(
        [bench.member(flags(0)), bench.member(flags(1)), etcd].map((one) => one.ready()),
      );
      const lock = async (url: string) => {
        const response = await fetch(`${url}/v2/keys/lock?prevExist=false&value=me`, { method: "PUT" });
        return `${response.status} ${await response.text()}`;
      };
      const call = (path: string, body = {}) =>
        eventually(path, async () => {
          const answer = await callMember(ours, path, body);
          return answer.error === undefined ? answer : null;
        });
      // A read that changes nothing, so only the peer's answer can show what it is.
      await eventually("a refusal", async () => {
        const response = await fetch(`${ours}/v2/keys/lock`);
        return /while a peer is etcd/.test(await response.text()) || null;
      });
      assert.match(await lock(ours), /^501 /);

      await Promise.all([etcd.kill(), first.kill()]);
      await bench.member(flags(0)).ready();
      await call("/v3/kv/range", { key: btoa("k") });
      assert.match(await lock(ours), /^501 /);

      const { ID } = (await call("/v3/cluster/member/list")).members.find(({ name }) => name === "m2");
      await eventually("the removal", async () => {
        await callMember(ours, "/v3/cluster/member/remove", { ID });
        return (await call("/v3/cluster/member/list")).members.length === 2 || null;
      });
      await eventually("our lock", async () => /^(201|412)/.test(await lock(ours)) || null);
    }),
);

// Release 0.12.0 wrote it beside an etcd that took a v2 write. Never regenerate it.
Deno.test("a data directory of 0.12.0 with a skipped v2 write still counts its silent peer as etcd", () =>
  withBench(async (bench) => {
    cpSync(`${import.meta.dirname}/../disk/released_data/0.12.0-beside-etcd`, `${bench.root}/a`, {
      recursive: true,
    });
    const ports = freePorts(1)[0]!;
    // With this flag, it serves without a quorum.
    const flags = [...singleMemberFlags(bench, "a", ports), "--experimental-flotilla-trace"];
    await bench.member(flags).printed(/serving insecure client requests/);

    const response = await fetch(`http://127.0.0.1:${ports[0]}/v2/keys/lock`);

    assert.match(await response.text(), /while a peer is etcd/);
    const { format, peers } = JSON.parse(Deno.readTextFileSync(`${bench.root}/a/member/etcd_peers.json`));
    assert.deepEqual([format, Object.values(peers)], [1, [null]]);
  }));

Deno.test("a cluster of Flotilla takes v2 keys and passwords while a member has never answered", () =>
  withBench(async (bench) => {
    const ports = freePorts(3), url = `http://127.0.0.1:${ports[0][0]}`;
    const list = ports.map(([, peer], at) => `m${at}=http://127.0.0.1:${peer}`).join();
    const start = (at: number) =>
      bench.member(baseMemberFlags(bench, `m${at}`, ports[at], "--initial-cluster", list, "--bcrypt-cost=4"))
        .printed(/ready to serve client requests/);
    await Promise.all([start(0), start(1)]);

    const response = await fetch(`${url}/v2/keys/lock?value=me`, { method: "PUT" });
    const added = await callMember(
      url,
      "/v3/auth/user/add",
      { name: "ann", password: "never-logged" },
      { timeoutMs: 60_000 },
    );

    assert.deepEqual([response.status, added.error], [201, undefined], await response.text());
    const wal = `${bench.root}/m0/member/wal`;
    const log = [...Deno.readDirSync(wal)].map(({ name }) => Deno.readTextFileSync(`${wal}/${name}`)).join();
    assert.deepEqual(["ann", "never-logged"].map((text) => log.includes(text)), [true, false]);
    await start(2);
  }));
