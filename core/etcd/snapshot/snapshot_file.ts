// The file of `etcdctl snapshot save`: an etcd database followed by its SHA-256. The Snapshot stream of the
// Maintenance service sends the same bytes. (clientv3/snapshot/v3_snapshot.go,
// etcdserver/api/v3rpc/maintenance.go)

import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, equalBytes, inEqualPieces, toHex } from "../../base/bytes.ts";
import type { StateMachine } from "../../member/replication/state_machine.ts";
import { BboltFile } from "./bbolt_reader.ts";
import { runToEnd, type Steps } from "../../base/steps.ts";
import type { ByteSource } from "./bbolt_writer.ts";
import { type BackendOptions, type BackendState, decodeBackend, planBackend } from "./etcd_backend.ts";
import { type InvalidFile, invalidFile, isInvalidFile } from "./invalid_file.ts";
import { FILE_REASONS } from "./reasons.ts";

const HASH_BYTES = 32;
/**
 * Every page size is a multiple of the smallest disk sector, so the file's size shows whether a hash follows
 * the pages.
 */
const SECTOR_BYTES = 512;
/** Size of the messages in which etcd sends a snapshot. (snapshotSendBufferSize) */
const CHUNK_BYTES = 32 * 1024;
/** node:crypto refuses 2 GiB in one call. */
const HASHED_BYTES_MAX = 2 ** 30;

/** Begins a hash. A host passes its native one, if it has any. */
export type NewSha256 = () => { update(bytes: Uint8Array): unknown; digest(): Uint8Array };
const PORTABLE_SHA256: NewSha256 = () => sha256.create();

/**
 * A snapshot of the present state. It is planned in steps and then sent or written in chunks, while the
 * member continues. All chunks but the last two have 32 KiB. The last one is the hash alone, as in etcd.
 */
export function planSnapshotFile(
  machine: StateMachine,
  { newSha256 = PORTABLE_SHA256, ...options }: BackendOptions & { readonly newSha256?: NewSha256 } = {},
): Steps<ByteSource> {
  return withHash(planBackend(machine, options), newSha256);
}

/** The same snapshot in memory. */
export function encodeSnapshotFile(machine: StateMachine): Uint8Array<ArrayBuffer> {
  return concatBytes([...runToEnd(planSnapshotFile(machine)).chunks()]);
}

function* withHash(steps: Steps<ByteSource>, newSha256: NewSha256): Steps<ByteSource> {
  const database = yield* steps;
  return {
    sizeBytes: database.sizeBytes + HASH_BYTES,
    *chunks() {
      const hash = newSha256();
      for (const chunk of inEqualPieces(database.sizeBytes, CHUNK_BYTES, database.chunks())) {
        hash.update(chunk);
        yield chunk;
      }
      yield hash.digest();
    },
  };
}

export interface SnapshotReadOptions {
  /**
   * Accept a file with a missing or wrong hash. A database that was copied from a data directory has none.
   */
  readonly skipHashCheck: boolean;
  readonly newSha256?: NewSha256;
}

/**
 * The result of comparing the SHA-256 after the database: `missing` when the file ends with the database's
 * last page.
 */
export type SnapshotHash =
  | { readonly kind: "missing" }
  | { readonly kind: "matches" | "differs"; readonly expected: string; readonly actual: string };

/** Compares the hash at the end of a snapshot file with the database before it. */
export function hashOfSnapshot(bytes: Uint8Array, newSha256 = PORTABLE_SHA256): SnapshotHash {
  const database = databaseOf(bytes);
  if (database.length === bytes.length) return { kind: "missing" };
  const expected = bytes.subarray(database.length);
  const hash = newSha256();
  for (let at = 0; at < database.length; at += HASHED_BYTES_MAX) {
    hash.update(database.subarray(at, at + HASHED_BYTES_MAX));
  }
  const actual = hash.digest();
  const kind = equalBytes(expected, actual) ? "matches" : "differs";
  return { kind, expected: toHex(expected), actual: toHex(actual) };
}

function databaseOf(bytes: Uint8Array): Uint8Array {
  const hasHash = bytes.length % SECTOR_BYTES === HASH_BYTES;
  return hasHash ? bytes.subarray(0, bytes.length - HASH_BYTES) : bytes;
}

/** The content of a snapshot file, or the reason why it is invalid. Never throws for invalid bytes. */
export function readSnapshotFile(
  bytes: Uint8Array,
  options: SnapshotReadOptions,
): BackendState | InvalidFile {
  const database = databaseOf(bytes);
  // A file that is not a complete database gets that error, and not one about its hash.
  const file = BboltFile.open(database);
  if (isInvalidFile(file)) return file;
  const hash = options.skipHashCheck ? null : hashOfSnapshot(bytes, options.newSha256);
  if (hash?.kind === "missing") {
    return invalidFile(
      FILE_REASONS.noHash(),
    );
  }
  if (hash?.kind === "differs") {
    return invalidFile(
      FILE_REASONS.otherHash(hash.expected, hash.actual),
    );
  }
  return decodeBackend(database);
}
