// Opens the data directories in released_data/, which commit 8dabcc87 wrote as etcd 3.4 and as 3.5, and
// release 0.6.0 after a defragmentation. Each has a snapshot, later entries in the WAL, and no
// member/flotilla.json. Never regenerate them.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { cpSync } from "node:fs";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { singleMemberFlags, withBench } from "../../support/tools.ts";

/** The hashes and lease IDs are those that the old member reported. */
const SAMPLES = [
  { folder: "3.4", release: "3.4", oldFlags: [], hash: 4243436716, lease: "8256073003198973704" },
  {
    folder: "0.6.0",
    release: "3.4",
    oldFlags: [],
    hash: 3860855829,
    lease: "389831584009914119",
    memberId: "17010963214147749224",
  },
  {
    folder: "3.5",
    release: "3.5",
    oldFlags: ["--etcd-release=3.5"],
    hash: 1928686102,
    lease: "8256217579743483400",
  },
];

for (const { folder, release, oldFlags, hash, lease, memberId = "9685874076489904787" } of SAMPLES) {
  Deno.test(`a ${folder} data directory without flotilla.json opens whole, and then needs no release flag`, () =>
    withBench(async (bench) => {
      cpSync(`${import.meta.dirname}/released_data/${folder}`, `${bench.root}/a`, { recursive: true });
      const ports = freePorts(1)[0]!;

      for (const flags of [oldFlags, []]) {
        const member = await bench.member([...singleMemberFlags(bench, "a", ports), ...flags]).ready();

        assert.deepEqual(await contentsAt(`http://127.0.0.1:${ports[0]}`), {
          release,
          memberId,
          pairs: ["colour=blue", "last=write", "leased=yes", "名字=船队"],
          hash,
          leases: [{ ID: lease }],
          roles: ["reader"],
        });
        await member.kill("SIGTERM");
      }
    }));
}

interface RangeResponse {
  readonly header: { readonly member_id: string };
  readonly kvs: readonly Record<"key" | "value", string>[];
}

async function contentsAt(url: string): Promise<object> {
  const ask = <T extends object = Record<string, unknown>>(path: string, body = {}) =>
    askMember<T>(url, `/v3/${path}`, body, { timeoutMs: 60_000 });
  const decode = (text: string) => Buffer.from(text, "base64").toString();
  const { header, kvs } = await ask<RangeResponse>("kv/range", { key: btoa("\0"), range_end: btoa("\0") });
  return {
    release: String((await ask("maintenance/status")).version).replace(/\.\d+$/, ""),
    memberId: header?.member_id,
    pairs: kvs?.map(({ key, value }) => `${decode(key)}=${decode(value)}`),
    hash: (await ask("maintenance/hashkv")).hash,
    leases: (await ask("lease/leases")).leases,
    roles: (await ask("auth/role/list")).roles,
  };
}
