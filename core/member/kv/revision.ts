// The full position of a change in history: the store's revision, and the change's position within that
// revision's transaction. Its encoding is etcd's key in the "key" bucket, which sorts in the same order.

import { assert } from "../../base/assert.ts";
import { writeUint64 } from "../../base/big_endian.ts";
import { newBytes } from "../../base/bytes.ts";
import type { Revision } from "../../base/ids.ts";

/** The store's revision before the first write. */
export const FIRST_REVISION: Revision = 1;
/** etcd's value for "never compacted". */
export const NEVER_COMPACTED: Revision = -1;

/** Length of `revisionBytes` for a put; a deletion has one byte more. */
export const REVISION_BYTES = 17;
const TOMBSTONE_MARK = 0x74; // "t"
const SEPARATOR = 0x5f; // "_"

export interface RevisionPlace {
  readonly main: Revision;
  readonly sub: number;
  readonly isDeletion: boolean;
}

/**
 * `main` as 8 bytes big-endian, "_", `sub` as 8 bytes, and "t" when the change is a deletion.
 * (mvcc/revision.go, mvcc/kvstore.go)
 */
export function revisionBytes(change: RevisionPlace): Uint8Array {
  const bytes = newBytes(REVISION_BYTES + (change.isDeletion ? 1 : 0));
  writeRevision(bytes, change);
  return bytes;
}

/**
 * Writes the result of `revisionBytes` to the beginning of `bytes`.
 * @returns the index after it.
 */
export function writeRevision(bytes: Uint8Array, { main, sub, isDeletion }: RevisionPlace): number {
  assert(Number.isSafeInteger(main) && main >= 0, () => `revision ${main} is no safe integer >= 0`);
  assert(Number.isSafeInteger(sub) && sub >= 0, () => `sub-revision ${sub} is no safe integer >= 0`);
  writeUint64(bytes, 0, main);
  bytes[8] = SEPARATOR;
  writeUint64(bytes, 9, sub);
  if (!isDeletion) return REVISION_BYTES;
  bytes[REVISION_BYTES] = TOMBSTONE_MARK;
  return REVISION_BYTES + 1;
}
