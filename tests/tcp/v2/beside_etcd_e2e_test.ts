// etcd keeps v2 keys in a store of its own, so a mixed cluster would have two values for each.

import assert from "node:assert/strict";
import { callMember } from "#workers/tools/local_cluster/member_calls.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, toolTest, withBench } from "../../support/tools.ts";

toolTest(
  ["etcd"],
  "v2 keys are refused while a peer is etcd, even one that is down, and served once it is removed",
  () =>
    withBench(async (bench) => {
      const ports = freePorts(3), [ours, , theirs] = ports.map(([client]) => `http://127.0.0.1:${client}`);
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
      await eventually("etcd's lock", async () => /^(201|412)/.test(await lock(theirs)) || null);
      // A linearizable read, so that etcd's entry is applied here.
      await call("/v3/kv/range", { key: btoa("k") });
      assert.match(await lock(ours), /^501 .*while a peer is etcd/);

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
