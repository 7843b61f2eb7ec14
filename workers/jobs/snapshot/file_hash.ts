// Compares a snapshot's SHA-256 once, and with the browser's own code where the page may use it.

import { fromHex } from "#core/base/bytes.ts";
import { hashOfSnapshot, type NewSha256, type SnapshotHash } from "#core/etcd/snapshot/snapshot_file.ts";

const HASH_BYTES = 32;

/** @returns the comparison, and a hash function that repeats its digest without reading the file again. */
export async function checkHash(
  bytes: Uint8Array<ArrayBuffer>,
): Promise<{ readonly hash: SnapshotHash; readonly newSha256: NewSha256 | undefined }> {
  const digest = await nativeDigest(bytes.subarray(0, -HASH_BYTES));
  const hash = hashOfSnapshot(bytes, digest && repeating(digest));
  return { hash, newSha256: hash.kind === "missing" ? undefined : repeating(fromHex(hash.actual)) };
}

/** Undefined outside a secure context, and if the browser has no memory for its copy of the bytes. */
async function nativeDigest(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array | undefined> {
  const digest = await crypto.subtle?.digest("SHA-256", bytes).catch(() => undefined);
  return digest && new Uint8Array(digest);
}

function repeating(digest: Uint8Array): NewSha256 {
  return () => ({ update: () => {}, digest: () => digest });
}
