/// <reference lib="dom" />
// How much a member may store before it refuses writes, as an etcd without space does. That is long before
// the memory of the tab or the browser's storage is used up: a member with a full disk or without memory
// would stop.

import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { withStorageDeadline } from "../deadline.ts";

/** Nine members and the record of their past fit into the memory that a browser grants a tab. */
const QUOTA_BYTES_MAX = 64 * 1024 * 1024;
const QUOTA_BYTES_MIN = 1024 * 1024;
/** A disk can hold two snapshots and the log. */
const COPIES_ON_DISK = 3;

export async function memberQuotaBytes(): Promise<number> {
  const { quota = Infinity } = await storageEstimate();
  const share = Math.floor(quota / (MEMBER_COUNT_MAX * COPIES_ON_DISK));
  return Math.max(QUOTA_BYTES_MIN, Math.min(QUOTA_BYTES_MAX, share));
}

/** Empty where the browser gives no estimate. */
export async function storageEstimate(): Promise<StorageEstimate> {
  if (navigator.storage?.estimate === undefined) return {};
  return await withStorageDeadline(navigator.storage.estimate()).catch(() => ({}));
}
