// The p99 of a member's WAL syncs, from the histogram in its metrics.

export interface SyncHistogram {
  /** Cumulative counts, by the bucket's limit in ms. */
  readonly counts: ReadonlyMap<number, number>;
  /** Covers the syncs since the previous histogram, or since the member started. */
  readonly p99Ms: number;
}

const BUCKET = /^etcd_disk_wal_fsync_duration_seconds_bucket\{le="([^"]+)"\} (\S+)$/gm;
/** In fewer syncs than this, a single slow one would decide the p99. */
const WINDOW_SYNCS = 200;

/** Keeps `before` until a window of new syncs is complete. Null while the member reports no syncs. */
export function readSyncHistogram(metrics: string, before: SyncHistogram | null): SyncHistogram | null {
  const counts = new Map(
    [...metrics.matchAll(BUCKET)].map((
      [, limit, count],
    ) => [limit === "+Inf" ? Infinity : 1e3 * Number(limit), Number(count)]),
  );
  const [total = 0, earlier = 0] = [counts.get(Infinity), before?.counts.get(Infinity)];
  if (!(total > 0)) return null;
  // The counts start over when the member restarts.
  const start = earlier >= WINDOW_SYNCS && total >= earlier ? before : null;
  if (start && total - earlier < WINDOW_SYNCS) return start;
  return {
    counts,
    p99Ms: p99Of([...counts].map(([ms, count]) => ({ ms, count: count - (start?.counts.get(ms) ?? 0) }))),
  };
}

/**
 * Interpolates inside the bucket, as Prometheus does. The two slowest syncs never count, however few there
 * are.
 */
function p99Of(buckets: readonly { readonly ms: number; readonly count: number }[]): number {
  const total = buckets.at(-1)!.count;
  const rank = Math.min(0.99 * total, total - 2);
  const at = buckets.findIndex(({ count }) => count >= rank);
  const [lower = { ms: 0, count: 0 }, upper] = [buckets[at - 1], buckets[at]];
  if (rank <= 0 || !upper || upper.ms === Infinity) return lower.ms;
  return lower.ms + (upper.ms - lower.ms) * (rank - lower.count) / (upper.count - lower.count);
}
