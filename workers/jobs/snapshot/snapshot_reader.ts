// Parses an etcd snapshot once and answers queries about it. It runs in a worker, so a large file does not
// block the page.

import {
  type BackendState,
  isInvalidFile,
  readSnapshotFile,
  restoredDisk,
  snapshotStatus,
} from "#core/etcd/snapshot/mod.ts";
import { EMPTY_BYTES, equalBytes, fromHex, toHex, utf8 } from "#core/base/bytes.ts";
import { crc32c } from "#core/base/crc32c.ts";
import type { DiskOp } from "#core/base/disk.ts";
import type { ClusterId } from "#core/base/ids.ts";
import { rangeRequest } from "#core/member/kv/requests.ts";
import type { MemberInfo } from "#core/member/io.ts";
import { checkHash } from "./file_hash.ts";
import { formatKey, formatValue } from "./shown_bytes.ts";
import type {
  KeyHistory,
  KeyPage,
  ShownBytes,
  SnapshotApi,
  SnapshotKey,
  SnapshotOpening,
} from "./snapshot_protocol.ts";

const KEY_BYTES_MAX = 256;
/** In the table of keys, and in a key's history. */
const IN_TABLE = { bytesMax: 240, lineCountMax: 4 }, IN_HISTORY = { bytesMax: 4096 };
/** The range of all keys. */
const ALL = { key: new Uint8Array([0]), rangeEnd: new Uint8Array([0]) };

export class SnapshotReader implements SnapshotApi {
  #state: BackendState | null = null;

  async open(buffer: ArrayBuffer, skipHashCheck: boolean): Promise<SnapshotOpening> {
    this.#state = null;
    const bytes = new Uint8Array(buffer);
    const { hash, newSha256 } = await checkHash(bytes);
    const state = readSnapshotFile(bytes, { skipHashCheck, newSha256 });
    if (isInvalidFile(state)) {
      const canSkipHash = !skipHashCheck && !isInvalidFile(readSnapshotFile(bytes, { skipHashCheck: true }));
      return { kind: "error", why: state.why, canSkipHash };
    }
    const status = snapshotStatus(bytes);
    if (isInvalidFile(status)) return { kind: "error", why: status.why, canSkipHash: false };
    this.#state = state;
    const { kv } = state;
    return {
      kind: "opened",
      status,
      hash,
      compactRevision: kv.compactRevision,
      applied: state.applied,
      keyCount: kv.keyCount,
      changeCount: kv.recordCount,
      clusterVersion: state.clusterVersion,
      members: state.members,
      removedCount: state.removed.length,
      alarms: state.alarms,
      leases: kv.leases().map(({ id, grantedTtl }) => ({
        id,
        ttlSeconds: grantedTtl,
        keyCount: kv.leaseKeys(id).length,
      })),
      auth: {
        enabled: state.auth.enabled,
        userCount: state.auth.users().length,
        roleCount: state.auth.roles().length,
      },
    };
  }

  keys(contains: string, from: number, count: number): KeyPage {
    // Without a search, only the keys up to this page are needed, and the store counts the rest.
    const limit = contains === "" ? from + count : 0;
    const answer = this.#opened().kv.range(rangeRequest({ ...ALL, limit }));
    if (!("kvs" in answer)) return { total: 0, keys: [] };
    const wanted = utf8(contains);
    const found = answer.kvs.filter(({ key }) => containsBytes(key, wanted));
    return {
      total: contains === "" ? answer.count : found.length,
      keys: found.slice(from, from + count).map((kv): SnapshotKey => ({
        hex: toHex(kv.key),
        key: formatKey(kv.key, KEY_BYTES_MAX),
        checksum: kv.key.length > KEY_BYTES_MAX ? crc32c(kv.key).toString(16).padStart(8, "0") : null,
        value: formatValue(kv.value, IN_TABLE),
        createRevision: kv.createRevision,
        modRevision: kv.modRevision,
        version: kv.version,
        lease: kv.lease,
      })),
    };
  }

  history(hex: string, from: number, count: number): KeyHistory {
    const records = this.#recordsOf(hex).reverse();
    const versions = records.slice(from, from + count).map(({ modRevision, version, value }) => ({
      revision: modRevision,
      version,
      value: formatValue(version === 0 ? EMPTY_BYTES : value, IN_HISTORY),
    }));
    return { key: formatKey(fromHex(hex)), total: records.length, versions };
  }

  valueAt(hex: string, revision: number): ShownBytes {
    const record = this.#recordsOf(hex).find(({ modRevision, version }) =>
      modRevision === revision && version > 0
    );
    return formatValue(record?.value ?? EMPTY_BYTES);
  }

  disks(clusterId: ClusterId, members: readonly MemberInfo[]): readonly (readonly DiskOp[])[] {
    const { kv, keptDeletionsAt } = this.#opened();
    return members.map(({ id }) => restoredDisk({ kv, keptDeletionsAt }, { self: id, clusterId, members }));
  }

  #recordsOf(hex: string) {
    const key = fromHex(hex), found = [];
    for (const { kv } of this.#opened().kv.records()) if (equalBytes(kv.key, key)) found.push(kv);
    return found;
  }

  #opened(): BackendState {
    if (this.#state === null) throw new Error("no snapshot is open");
    return this.#state;
  }
}

function containsBytes(bytes: Uint8Array, wanted: Uint8Array): boolean {
  for (let at = 0; at + wanted.length <= bytes.length; at++) {
    let matched = 0;
    while (matched < wanted.length && bytes[at + matched] === wanted[matched]) matched += 1;
    if (matched === wanted.length) return true;
  }
  return false;
}
