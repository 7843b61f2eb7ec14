// Parses the database quota and the WAL fsync latency from a member's Prometheus metrics.

import { readSyncHistogram, type SyncHistogram } from "./sync_histogram.ts";

export interface MemberMetrics {
  /** Null where it is not reported. */
  readonly quotaBytes: number | null;
  readonly syncCount: number;
  readonly syncSeconds: number;
  /** The mean of the syncs between two readings; null before the second one, or without a sync. */
  readonly syncMs: number | null;
  readonly syncs?: SyncHistogram | null;
}

export function parseMetrics(text: string, before: MemberMetrics | null): MemberMetrics {
  const valueOf = (name: string): number | null => {
    const value = Number(new RegExp(`^${name} (\\S+)$`, "m").exec(text)?.[1]);
    return Number.isFinite(value) ? value : null;
  };
  const syncSeconds = valueOf("etcd_disk_wal_fsync_duration_seconds_sum");
  const syncCount = valueOf("etcd_disk_wal_fsync_duration_seconds_count") ?? 0;
  const newCount = syncCount - (before?.syncCount ?? syncCount);
  return {
    quotaBytes: valueOf("etcd_server_quota_backend_bytes"),
    syncs: readSyncHistogram(text, before?.syncs ?? null),
    syncCount,
    syncSeconds: syncSeconds ?? 0,
    syncMs: newCount > 0 && syncSeconds !== null
      ? ((syncSeconds - before!.syncSeconds) / newCount) * 1000
      : before?.syncMs ?? null,
  };
}
