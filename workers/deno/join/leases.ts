// Joins coordinate through two leases, which are replicated but change neither the keys nor the revision:
//
// - The lock lets one join at a time choose a name and add its learner. Granting an existing lease fails.
// - A mark, whose ID is a hash of a learner's peer URLs, says that its join is unfinished. The next join, from any
//   machine, can then tell an abandoned learner from one that an operator added.

import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import { joinLock, joinMark } from "#core/member/membership/join_leases.ts";
import { Lease } from "#core/member/wire/gen/rpc_pb.ts";
import { idToUint64 } from "#core/member/wire/integers.ts";
import { type ApiClient, isClusterError } from "../client/api_client.ts";

const LOCK = { ID: idToUint64(joinLock()) };
const LOCK_SECONDS = 3n;
const MARK_SECONDS = 7n * 24n * 3_600n;

function leaseOf(peerUrls: readonly string[]): { ID: bigint } {
  return { ID: idToUint64(joinMark(peerUrls)) };
}

/** Null if another join holds the lock. */
export async function withLock<T>(client: ApiClient, work: () => Promise<T>): Promise<T | null> {
  if (!await grant(client, { ...LOCK, TTL: LOCK_SECONDS })) return null;
  try {
    return await work();
  } finally {
    // If this fails, the lock expires.
    await client.call(Lease.method.leaseRevoke, LOCK).catch(() => {});
  }
}

export async function mark(client: ApiClient, peerUrls: readonly string[]): Promise<void> {
  await grant(client, { ...leaseOf(peerUrls), TTL: MARK_SECONDS });
}

/** False if the lease exists. */
async function grant(client: ApiClient, lease: { ID: bigint; TTL: bigint }): Promise<boolean> {
  try {
    await client.call(Lease.method.leaseGrant, lease, true);
    return true;
  } catch (error) {
    if (isClusterError(error, ETCD_ERRORS.leaseExists)) return false;
    throw error;
  }
}

export async function isMarked(client: ApiClient, peerUrls: readonly string[]): Promise<boolean> {
  return (await client.call(Lease.method.leaseTimeToLive, leaseOf(peerUrls), true)).TTL >= 0n;
}

export async function unmark(client: ApiClient, peerUrls: readonly string[]): Promise<void> {
  try {
    if (await isMarked(client, peerUrls)) {
      await client.call(Lease.method.leaseRevoke, leaseOf(peerUrls), true);
    }
  } catch {
    // A mark that is left behind expires.
  }
}
