// Builds the file member/snap/db from a member's log: an etcd database without a snapshot's trailing hash.

import type { DiskImage } from "#core/base/disk.ts";
import { encodeSnapshotFile } from "#core/etcd/snapshot/mod.ts";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import { memberOptions } from "#core/etcd/start/member_options.ts";
import { Member } from "#core/member/member.ts";
import { logIdentity } from "#core/member/wal/log_identity.ts";

const HASH_BYTES = 32;

/** Empty when the log cannot be read. */
export function databaseFile(image: DiskImage): Uint8Array {
  const identity = logIdentity(image);
  const config = parseCommandLine([], new Map());
  if (identity === null || config.kind !== "config") return new Uint8Array();
  const recovery = Member.recover(
    memberOptions(config, { identity, first: null, seed: 1, startId: 1 }),
    image,
  );
  if (recovery.kind === "refused") return new Uint8Array();
  return encodeSnapshotFile(recovery.member.machine).slice(0, -HASH_BYTES);
}
