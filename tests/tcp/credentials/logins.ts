// Tries passwords at a member, etcd or Flotilla.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { readSnapshotFile } from "#core/etcd/snapshot/mod.ts";
import { callMember, streamFromMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { eventually } from "#workers/tools/local_members/member_process.ts";

/** The token, or null for a wrong password. It waits while the member cannot tell. */
export async function logIn(url: string, name: string, password: string): Promise<string | null> {
  const { token } = await eventually(`a login at ${url}`, async () => {
    const answer = await callMember<{ token: string }>(url, "/v3/auth/authenticate", { name, password });
    if (answer.error !== undefined && !/invalid user ID or password/.test(answer.error)) {
      throw new Error(answer.error);
    }
    return answer;
  });
  return token ?? null;
}

/** The file of `etcdctl snapshot save`. */
export async function backupOf(url: string, token?: string): Promise<Buffer> {
  const parts = await streamFromMember<{ blob?: string }>(
    url,
    "/v3/maintenance/snapshot",
    {},
    { token, timeoutMs: 60_000 },
  );
  assert(Array.isArray(parts), JSON.stringify(parts));
  return Buffer.concat(parts.map(({ blob = "" }) => Buffer.from(blob, "base64")));
}

/** Each user's hash in a backup of this member. */
export async function hashesAt(url: string, rootPassword: string): Promise<Map<string, string>> {
  const backup = await backupOf(url, (await logIn(url, "root", rootPassword))!);
  const file = readSnapshotFile(new Uint8Array(backup), { skipHashCheck: false });
  assert(file.kind !== "invalidFile", JSON.stringify(file));
  return new Map(file.auth.users().map(({ name, passwordHash }) => [name, passwordHash]));
}

/** Each user must log in with their password, and neither with their hash nor with an empty password. */
export async function assertLogins(
  url: string,
  { passwords, hashes }: { readonly passwords: Map<string, string>; readonly hashes: Map<string, string> },
): Promise<void> {
  for (const [name, password] of passwords) {
    const accepted = [];
    for (const tried of new Set([password, hashes.get(name)!, ""])) {
      if (await logIn(url, name, tried) !== null) accepted.push(tried);
    }
    assert.deepEqual(accepted, [password], `the passwords of ${name} at ${url}`);
  }
}
