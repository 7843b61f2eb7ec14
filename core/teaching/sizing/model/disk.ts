// Whether a disk is fast enough for etcd. Sizing and the live view share this rule.

/** etcd's FAQ asks for a p99 of etcd_disk_wal_fsync_duration_seconds below this. */
export const FSYNC_P99_MS_MAX = 10;

/** Assumed typical fsync times. */
export const DISK_FSYNC_MS = { ssd: 1, cloud: 6, hard: 16 } as const;
export type DiskKind = keyof typeof DISK_FSYNC_MS;
export const DISK_KINDS = Object.keys(DISK_FSYNC_MS) as readonly DiskKind[];

export type DiskVerdict = "fast" | "borderline" | "slow";

export function isSlowDisk(fsyncP99Ms: number): boolean {
  return fsyncP99Ms >= FSYNC_P99_MS_MAX;
}

/** From the typical fsync alone. The p99 is at least as long, and is assumed to be up to twice as long. */
export function diskVerdict(fsyncMs: number): DiskVerdict {
  return isSlowDisk(fsyncMs) ? "slow" : isSlowDisk(2 * fsyncMs) ? "borderline" : "fast";
}
