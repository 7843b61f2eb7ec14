// Opens a data directory of release 0.12.0. Its log has ann's password in plain text, from an etcd 3.4 that has left
// since, and root's hash in the field that etcd takes for the password. Never regenerate it.

import assert from "node:assert/strict";
import { cpSync } from "node:fs";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { releaseTests } from "../../support/etcd_releases.ts";
import { baseMemberFlags, type Bench, singleMemberFlags, withBench } from "../../support/tools.ts";
import { assertLogins, hashesAt, logIn } from "./logins.ts";

const PASSWORDS = new Map([["root", "first-secret"], ["ann", "plain-secret"]]);

async function startReleased(bench: Bench, ...flags: readonly string[]) {
  cpSync(`${import.meta.dirname}/../disk/released_data/0.12.0-passwords`, `${bench.root}/a`, {
    recursive: true,
  });
  const ports = freePorts(1)[0]!, [url, peerUrl] = ports.map((port) => `http://127.0.0.1:${port}`);
  await bench.member([...singleMemberFlags(bench, "a", ports), ...flags]).ready();
  const token = (await logIn(url, "root", "first-secret"))!;
  const call = async (path: string, body = {}) => {
    const answer = await callMember(url, `/v3/${path}`, body, { token, timeoutMs: 60_000 });
    assert.equal(answer.error, undefined, path);
    return answer;
  };
  return { url, peerUrl, call };
}

releaseTests(
  "passwords that 0.12.0 has logged work at an etcd RELEASE that joins",
  ({ program }) =>
    withBench(async (bench) => {
      const { url, peerUrl, call } = await startReleased(bench, "--bcrypt-cost=4");
      const hashes = await hashesAt(url, "first-secret");
      const ports = freePorts(1)[0]!,
        [theirs, theirPeerUrl] = ports.map((port) => `http://127.0.0.1:${port}`);
      const [{ ID }] = (await call("cluster/member/list")).members;
      await call("cluster/member/update", { ID, peerURLs: [peerUrl] });
      await call("cluster/member/add", { peerURLs: [theirPeerUrl] });

      const list = `--initial-cluster=a=${peerUrl},b=${theirPeerUrl}`;
      await bench.run(program, baseMemberFlags(bench, "b", ports, list, "--initial-cluster-state=existing"))
        .printed(/ready to serve client requests/);

      for (const at of [url, theirs]) await assertLogins(at, { passwords: PASSWORDS, hashes });
    }),
  ["3.4", "3.5"],
);

// With this count, a snapshot is due as soon as the log is replayed, before the password can have been hashed.
Deno.test("no snapshot holds a password that etcd 3.4 has logged, and hashing it ends no token", () =>
  withBench(async (bench) => {
    const { url, call } = await startReleased(bench, "--snapshot-count=1", "--bcrypt-cost=12");
    const folder = `${bench.root}/a/member/snap`;

    const snapshots = await eventually("a snapshot", async () => {
      const texts = [...Deno.readDirSync(folder)].map(({ name }) =>
        Deno.readTextFileSync(`${folder}/${name}`)
      );
      if (texts.some((text) => text.includes('"ann"'))) return texts.join();
      await call("kv/put", { key: btoa("k") });
      return null;
    });

    assert(!snapshots.includes("plain-secret"));
    assert.notEqual(await logIn(url, "ann", "plain-secret"), null);
    await call("kv/put", { key: btoa("k") });
  }));
