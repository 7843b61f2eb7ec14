// The API of the worker that reads etcd snapshot files. It exchanges plain data, with keys and values
// formatted for display.

import type { SnapshotHash, SnapshotStatus } from "#core/etcd/snapshot/mod.ts";
import type { DiskOp } from "#core/base/disk.ts";
import type { ClusterId } from "#core/base/ids.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { Reason } from "#core/base/reason.ts";

export interface SnapshotSummary {
  readonly kind: "opened";
  readonly status: SnapshotStatus;
  readonly hash: SnapshotHash;
  readonly compactRevision: number;
  /** The last log index applied to the store. */
  readonly applied: number;
  readonly keyCount: number;
  /** The number of stored key versions, including deletions. */
  readonly changeCount: number;
  readonly clusterVersion: string | null;
  readonly members: readonly MemberInfo[];
  readonly removedCount: number;
  readonly alarms: readonly { readonly member: string; readonly alarm: string }[];
  readonly leases: readonly { readonly id: string; readonly ttlSeconds: number; readonly keyCount: number }[];
  readonly auth: { readonly enabled: boolean; readonly userCount: number; readonly roleCount: number };
}

export type SnapshotOpening = SnapshotSummary | {
  readonly kind: "error";
  readonly why: Reason;
  /** Only the integrity hash is missing or wrong, so the file can be opened with `skipHashCheck`. */
  readonly canSkipHash: boolean;
};

/** Bytes formatted for display: as text if they are UTF-8, otherwise as hex. */
export interface ShownBytes {
  readonly text: string;
  readonly isHex: boolean;
  readonly sizeBytes: number;
  /** `text` shows the beginning only. */
  readonly isCut: boolean;
}

export interface SnapshotKey {
  /** The full key in hex, to pass to `history`. */
  readonly hex: string;
  readonly key: ShownBytes;
  /** Of the whole key, if it is cut: two such keys may begin alike. */
  readonly checksum: string | null;
  /** Its first lines. */
  readonly value: ShownBytes;
  readonly createRevision: number;
  readonly modRevision: number;
  readonly version: number;
  readonly lease: string;
}

export interface KeyPage {
  readonly total: number;
  readonly keys: readonly SnapshotKey[];
}

export interface KeyVersion {
  readonly revision: number;
  /** 0 for a deletion. */
  readonly version: number;
  readonly value: ShownBytes;
}

export interface KeyHistory {
  /** Whole. */
  readonly key: ShownBytes;
  readonly total: number;
  readonly versions: readonly KeyVersion[];
}

export interface SnapshotApi {
  open(bytes: ArrayBuffer, skipHashCheck: boolean): Promise<SnapshotOpening>;
  /** Keys that contain this text, in their order; `from` counts from 0. */
  keys(contains: string, from: number, count: number): KeyPage;
  /** The key's uncompacted history, newest first; `from` counts from 0. */
  history(hex: string, from: number, count: number): KeyHistory;
  /** The whole value that the key was given at this revision. */
  valueAt(hex: string, revision: number): ShownBytes;
  /** Returns each member's initial disk contents for a new cluster restored from this snapshot. */
  disks(clusterId: ClusterId, members: readonly MemberInfo[]): readonly (readonly DiskOp[])[];
}
