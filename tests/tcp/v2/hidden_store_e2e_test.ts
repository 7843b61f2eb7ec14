// v3 clients neither see nor change the v2 store, by any route, as on etcd.

import assert from "node:assert/strict";
import { create, fromBinary, type JsonObject, toBinary } from "@bufbuild/protobuf";
import { fromUtf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { readSnapshotFile } from "#core/etcd/snapshot/mod.ts";
import { KV, Lease } from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import { channelTo } from "#workers/deno/client/grpc_channel.ts";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { chunksOf } from "../../support/http_chunks.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { etcdTest, RealEtcd } from "../../support/real_etcd.ts";
import { withCluster } from "../../support/test_cluster.ts";
import { ScriptWriter } from "../against_etcd/differential/script.ts";
import { type Call, Side } from "../against_etcd/differential/sides.ts";
import { backupOf } from "../credentials/logins.ts";

const CALL_COUNT = IS_LONG_FORM ? 20_000 : 400;
/** The script's keys, some moved in front of the v2 keys. No range includes the key "\0". */
const MOVED_KEYS = new Map([["\0", "\x01"], ["a", "A"], ["ab", "__v2__"], ["b", "__v2__0"]]);
const ALL = { key: btoa("\x01"), range_end: btoa("\0") };

async function askV2(endpoint: string, path: string, init: RequestInit = {}) {
  const response = await fetch(`http://${endpoint}/v2/${path}`, init);
  return { status: response.status, text: await response.text() };
}

function withMovedKeys(body: JsonObject): JsonObject {
  return JSON.parse(JSON.stringify(body), (name, value) => {
    const isKey = name === "key" || (name === "range_end" && atob(value) !== "\0");
    return isKey ? btoa(MOVED_KEYS.get(atob(value)) ?? atob(value)) : value;
  });
}

/** The events of all keys from this revision on, up to that of the key "end". */
async function eventsOf(endpoint: string, start_revision: number): Promise<unknown[]> {
  const events = [], create_request = { ...ALL, start_revision, prev_kv: true };
  for await (const chunk of chunksOf(endpoint, "/v3/watch", { create_request })) {
    if (chunk !== "\n") events.push(...JSON.parse(chunk).result.events ?? []);
    if (events.at(-1)?.kv.key === btoa("end")) break;
  }
  return events;
}

etcdTest(
  "random v3 calls beside v2 keys get etcd's responses, and leave those keys alone",
  async (directory) => {
    await using etcd = await new RealEtcd("default", `${directory}/etcd`).start();
    await withCluster(freePorts(1), {}, async ({ endpoints: [endpoint] }) => {
      const sides = [new Side(etcd.endpoint), new Side(endpoint)];
      const prng = new Prng(7), writer = new ScriptWriter(prng, { isForUsers: false });
      const written = new Map<string, string>();
      const isCompared = ({ method, nonsense }: Call) =>
        nonsense === undefined &&
        (method.parent === KV || [Lease.method.leaseGrant, Lease.method.leaseRevoke].includes(method));
      try {
        for (const side of sides) await eventually("an answer", async () => (await side.introduce(), true));
        for (let count = 0; count < CALL_COUNT; count++) {
          if (count % 25 === 0) {
            const key = `/k${prng.below(5)}`;
            assert((await askV2(endpoint, `keys${key}?value=${count}`, { method: "PUT" })).status < 300);
            written.set(key, String(count));
            // A v2 write takes a revision here, so etcd gets one too.
            await etcd.call("kv/put", { key: btoa("\0") });
          }
          const drawn = writer.next();
          if (!isCompared(drawn)) continue;
          const call = { ...drawn, body: withMovedKeys(drawn.body) },
            way = prng.pick(["gRPC", "JSON"] as const);
          const [theirs, own] = await Promise.all(sides.map((side) => side.ask(call, way)));
          writer.heard(theirs);
          assert.deepEqual(
            own,
            theirs,
            `call ${count} over ${way}: ${call.method.name} ${JSON.stringify(call.body)}`,
          );
        }
      } finally {
        for (const side of sides) side.close();
      }

      const histories = [];
      for (const at of [etcd.endpoint, endpoint]) {
        await callMember(`http://${at}`, "/v3/kv/put", { key: btoa("end") });
        histories.push(await eventsOf(at, writer.compactRevision + 1));
      }
      assert.deepEqual(histories[1], histories[0]);
      const { nodes } = JSON.parse((await askV2(endpoint, "keys/")).text).node;
      assert.deepEqual(new Map(nodes.map(({ key, value }) => [key, value])), written);
    });
  },
);

Deno.test("what v2 authentication closes is open by no route of v3", async () => {
  await withCluster(freePorts(1), { extra: ["--bcrypt-cost=4"] }, async ({ endpoints: [endpoint] }) => {
    const url = `http://${endpoint}`;
    const v3 = (path: string, body: object) => callMember(url, `/v3/${path}`, body);
    const asRoot = { authorization: `Basic ${btoa("root:secret")}` };
    const change = async (path: string, body?: object, login = {}) => {
      const headers = { "content-type": "application/json", ...login };
      const { status, text } = await askV2(endpoint, path, {
        method: "PUT",
        headers,
        body: JSON.stringify(body),
      });
      assert(status < 300, text);
    };
    await v3("kv/put", { key: btoa("a"), value: btoa("of-v3") });
    await askV2(endpoint, "keys/closed/name?value=only-for-root", { method: "PUT" });
    assert((await backupOf(url)).includes("only-for-root"), "an open v2 store is backed up");
    await change("auth/users/root", { user: "root", password: "secret" });
    await change("auth/enable");
    await change(
      "auth/roles/guest",
      { role: "guest", revoke: { kv: { read: ["/*"], write: ["/*"] } } },
      asRoot,
    );

    const backup = await backupOf(url);
    assert.deepEqual(["of-v3", "__v2__"].map((text) => backup.includes(text)), [true, false]);
    assert.equal(readSnapshotFile(new Uint8Array(backup), { skipHashCheck: false }).kv.keyCount, 1);
    assert.match((await v3("election/leader", { name: btoa("__v2__/a/users") })).error, /no leader/);
    assert.match((await v3("lock/unlock", { key: btoa("__v2__/a/enabled") })).error, /Flotilla's v2 store/);
    assert.equal((await v3("kv/deleterange", { ...ALL, prev_kv: true })).deleted, "1");
    let trace = "";
    for await (
      const text of (await fetch(`${url}/flotilla/trace`)).body.pipeThrough(new TextDecoderStream())
    ) {
      trace += text;
      if (trace.includes("\n")) break;
    }
    assert.deepEqual(['"txn"', "__v2__"].map((text) => trace.includes(text)), [true, false]);

    assert.equal((await askV2(endpoint, "keys/closed/name")).status, 401);
    assert.match((await askV2(endpoint, "keys/closed/name", { headers: asRoot })).text, /only-for-root/);
  });
});

Deno.test("RangeStream passes over the v2 keys, also in a response of many chunks", () =>
  withCluster(freePorts(1), {}, async ({ endpoints: [endpoint] }) => {
    const keys = ["A", "_", "a", "b"], channel = channelTo(`http://${endpoint}`);
    await askV2(endpoint, "keys/k?value=secret", { method: "PUT" });
    for (const key of keys) {
      const body = JSON.stringify({ key: btoa(key), value: btoa("v".repeat(700_000)) });
      await (await fetch(`http://${endpoint}/v3/kv/put`, { method: "POST", body })).text();
    }
    const { input, output } = KV.method.rangeStream, chunks = [], ended = Promise.withResolvers();

    const call = channel.open(pathOf(KV.method.rangeStream), {
      onMessage: (bytes) => chunks.push(fromBinary(output, bytes).rangeResponse),
      onStatus: ended.resolve,
    });
    call.send(toBinary(input, create(input, { key: Uint8Array.of(0), rangeEnd: Uint8Array.of(0) })));
    call.end();

    assert.equal(await ended.promise.finally(() => channel.close()), "ok");
    assert.deepEqual(chunks.flatMap(({ kvs }) => kvs.map(({ key }) => fromUtf8(key))), keys);
    assert.deepEqual([chunks.length, chunks.at(-1).count], [4, 4n]);
  }));
