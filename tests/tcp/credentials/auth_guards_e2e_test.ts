// What etcd's security fixes since 3.4.23 refuse, every emulated release refuses, before it is proposed.

import assert from "node:assert/strict";
import { RELEASES } from "#core/member/release.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { type Bench, singleMemberFlags, withBench } from "../../support/tools.ts";

const NO_LOGIN = /user name is empty/,
  DENIED = /permission denied/,
  ALLOWED = /^\{("result":\{)?("header"|\})/;
const [OWN, SECRET] = [btoa("own"), btoa("secret")];

/** Each call needs a login. The third item is the answer for ann, who may only use the key "own". */
const CALLS: readonly [string, object, RegExp | null][] = [
  ["kv/compaction", { revision: 2 }, DENIED],
  ["lease/grant", { TTL: 600 }, ALLOWED],
  ["lease/revoke", { ID: 7 }, DENIED],
  ["lease/keepalive", { ID: 7 }, DENIED],
  ["lease/timetolive", { ID: 7 }, ALLOWED],
  ["lease/timetolive", { ID: 7, keys: true }, DENIED],
  ["lease/leases", {}, DENIED],
  ["cluster/member/list", {}, ALLOWED],
  ["maintenance/status", {}, null],
  ["maintenance/alarm", {}, ALLOWED],
  ["maintenance/alarm", { action: "ACTIVATE", alarm: "NOSPACE", memberID: 1 }, DENIED],
  ["maintenance/transfer-leadership", { targetID: 1 }, DENIED],
  // Without a lease, these two grant one.
  ["lock/lock", { name: SECRET }, DENIED],
  ["election/campaign", { name: SECRET }, DENIED],
  ["kv/txn", { success: [{ request_txn: { success: [{ request_put: { key: SECRET } }] } }] }, DENIED],
  ["kv/txn", { success: [{ request_put: { key: OWN, lease: 7 } }] }, DENIED],
  ["watch", { create_request: { key: OWN, range_end: btoa("\0") } }, DENIED],
  // The nearest requests that the user may make.
  ["kv/txn", { success: [{ request_txn: { success: [{ request_put: { key: OWN } }] } }] }, ALLOWED],
  ["kv/txn", { success: [{ request_put: { key: OWN, prev_kv: true } }] }, ALLOWED],
];

for (const release of Object.keys(RELEASES)) {
  Deno.test(`as etcd ${release}, a member refuses what a client has no permission for`, () =>
    withBench(async (bench) => {
      const { post, root, ann } = await memberWithUsers(bench, release);
      const lastIndex = async () => JSON.parse(await post("maintenance/status", {}, root)).raftIndex;
      const before = Number(await lastIndex());

      for (const [path, body] of CALLS) assert.match(await post(path, body), NO_LOGIN, path);
      const backwards = { name: "own", perm: { key: SECRET, range_end: OWN } };
      assert.match(await post("auth/role/grant", backwards, root), /invalid auth management/);
      assert.equal(Number(await lastIndex()), before, "a refused request was proposed");

      for (const [path, body, answer] of CALLS) {
        if (answer !== null) assert.match(await post(path, body, ann), answer, path);
      }
      assert.match(await post("kv/compaction", { revision: 2 }, root), ALLOWED);
      assert.doesNotMatch(await post("watch", { create_request: { key: OWN } }, ann), /canceled/);
      assert.match(await post("lease/timetolive", { ID: 7, keys: true }, root), /"keys"/);
      assert.match(await post("lease/leases", {}, root), /"ID":"7"/);
    }));
}

Deno.test("with authentication on, the live trace shows no keys", () =>
  withBench(async (bench) => {
    const { url } = await memberWithUsers(bench, "3.4");

    const reader = (await fetch(`${url}/flotilla/trace`)).body!.getReader();
    const line = new TextDecoder().decode((await reader.read()).value);
    await reader.cancel();

    assert.match(line, /"label":"put"/);
    assert.doesNotMatch(line, /secret/);
  }));

async function memberWithUsers(bench: Bench, release: string) {
  const ports = freePorts(1)[0]!;
  const url = `http://127.0.0.1:${ports[0]}`;
  const flags = [
    `--etcd-release=${release}`,
    "--experimental-flotilla-trace",
    "--bcrypt-cost=4",
  ];
  const member = bench.member([...singleMemberFlags(bench, "a", ports), ...flags]);
  await member.printed(/ready to serve/);
  await member.printed(/initial cluster version/);
  /** The response, or the first message of a stream. */
  const post = async (path: string, body: object, token?: string) => {
    const headers = token ? { authorization: token } : {} as HeadersInit;
    const response = await fetch(`${url}/v3/${path}`, {
      method: "POST",
      body: JSON.stringify(body),
      headers,
    });
    for await (const chunk of response.body!) return new TextDecoder().decode(chunk);
    return "";
  };
  await post("lease/grant", { ID: 7, TTL: 600 });
  await post("kv/put", { key: SECRET, lease: 7 });
  await post("auth/role/add", { name: "own" });
  await post("auth/role/grant", { name: "own", perm: { permType: "READWRITE", key: OWN } });
  for (const [name, role] of [["root", "root"], ["ann", "own"]]) {
    await post("auth/user/add", { name, password: "pw" });
    await post("auth/user/grant", { user: name, role });
  }
  await post("auth/enable", {});
  const logIn = async (name: string): Promise<string> =>
    JSON.parse(await post("auth/authenticate", { name, password: "pw" })).token;
  return { url, post, root: await logIn("root"), ann: await logIn("ann") };
}
