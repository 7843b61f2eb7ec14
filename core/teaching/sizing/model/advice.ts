// The cluster that Sizing advises: its settings, and the machines that it needs with them.

import type { SetupRelease } from "#core/etcd/setup/form.ts";
import { type Capacity, capacityOf, compactionCycle, HEADROOM, neededBytesOf } from "./capacity.ts";
import { type Description, type FieldName, statedValue } from "./description.ts";
import { type ByteRange, type Footprint, footprintOf, snapshotCountOf, walBytes } from "./footprint.ts";
import { isTiny, type Machine, machineFor, TINY } from "./hardware.ts";
import { kubernetesExtremes } from "./kubernetes.ts";
import { GIB } from "./quantities.ts";
import { ADVISED_QUOTA_BYTES_MAX, OLDER_RELEASE, type Retention, type Workload } from "./workload.ts";

export interface Advice {
  readonly workload: Workload;
  readonly capacity: Capacity;
  /** Null if the database fills up even so. */
  readonly needs: Needs | null;
}

export interface Needs extends Footprint {
  readonly machine: Machine;
  /** The volume to order. */
  readonly volumeBytes: number;
}

const HOUR_SECONDS = 3_600;
/** Longest first: whole days, whole hours below two days, then minutes. */
const RETENTIONS_SECONDS = [
  ...Array.from({ length: 364 }, (_, at) => (365 - at) * 24 * HOUR_SECONDS),
  ...Array.from({ length: 47 }, (_, at) => (47 - at) * HOUR_SECONDS),
  ...[45, 30, 20, 15, 10, 5].map((minutes) => minutes * 60),
];
/** The default from etcd 3.6 on. It is advised where a higher count takes this many times the memory. */
const SHORT_LOG = { snapshotCount: 10_000, memoryFactor: 1.5 };
/** Without headroom either way, history is given up only if keeping it costs more than this factor. */
const HISTORY_COST_MAX = 1.1;
/** A full database, its copy during a defragmentation, and a snapshot to restore. */
const QUOTAS_PER_VOLUME = 3;
const YEAR_SECONDS = 365 * 86_400;

export function adviceFor(description: Description): Advice {
  const workload = advisedWorkload(description);
  const capacity = capacityFor({ ...description, workload });
  if (capacity.verdict === "full") return { workload, capacity, needs: null };
  const [light, heavy] = extremesOf({ ...description, workload });
  const [release] = releasesCovered(description);
  const typical = footprintOf({ ...workload, release });
  const memoryBytes = {
    min: footprintOf(light).memoryBytes.min,
    max: footprintOf({ ...heavy, release }).memoryBytes.max,
  };
  const volumeBytes = Math.max(
    typical.diskBytes,
    QUOTAS_PER_VOLUME * workload.quotaBytes + walBytes({ ...workload, release }, YEAR_SECONDS),
  );
  return {
    workload,
    capacity,
    needs: {
      memoryBytes,
      diskBytes: typical.diskBytes,
      machine: machineFor(workload, memoryBytes.max),
      volumeBytes: Math.ceil(volumeBytes / GIB) * GIB,
    },
  };
}

/** The workload's capacity, which is also tight if the upper end of its range leaves no headroom. */
export function capacityFor(description: Description): Capacity {
  const { workload } = description;
  const capacity = capacityOf(workload);
  const mayBeTight = HEADROOM * (peakRangeOf(description)?.max ?? 0) > workload.quotaBytes;
  return capacity.verdict === "fits" && mayBeTight ? { ...capacity, verdict: "tight" } : capacity;
}

/** The releases that the advice holds on. The first needs the most memory and disk. */
export function releasesCovered(
  { stated, workload }: Description,
): readonly [SetupRelease, ...SetupRelease[]] {
  return statedValue(stated, "release") === null ? [OLDER_RELEASE, workload.release] : [workload.release];
}

/** The workload with the advised retention, quota and snapshot count. */
export function advisedWorkload(description: Description): Workload {
  const hasOwnQuota = statedValue(description.stated, "quota") !== null;
  // A smaller machine needs a smaller quota, so that even a full database fits in its memory.
  const typical = !hasOwnQuota && isTiny(description.workload)
    ? { ...description.workload, quotaBytes: TINY.quotaBytes }
    : withHeadroom(description.workload);
  // A Kubernetes database may settle anywhere in a range, and the quota has to hold twice its upper end.
  const highestBytes = peakRangeOf({ ...description, workload: typical })?.max ?? 0;
  const wantedBytes = Math.min(Math.ceil(HEADROOM * highestBytes / GIB) * GIB, ADVISED_QUOTA_BYTES_MAX);
  const needsMore = HEADROOM * highestBytes > typical.quotaBytes && wantedBytes > typical.quotaBytes;
  const workload = needsMore ? { ...typical, quotaBytes: wantedBytes } : typical;
  const oldest = { ...workload, release: releasesCovered(description)[0] };
  const snapshotCount = Math.min(snapshotCountOf(oldest), SHORT_LOG.snapshotCount);
  const [before, after] = [oldest, { ...oldest, snapshotCount }].map((one) =>
    footprintOf(one).memoryBytes.max
  );
  return before! > SHORT_LOG.memoryFactor * after! ? { ...workload, snapshotCount } : workload;
}

/**
 * The workload's own retention and quota if they leave headroom, else a larger quota, else the largest quota
 * and the longest history that it holds. If nothing leaves headroom, it is what comes closest.
 */
function withHeadroom(stated: Workload): Workload {
  const isUnbounded = neededBytesOf(stated) === Infinity;
  const workload = isUnbounded ? { ...stated, retention: HOUR_SECONDS } : stated;
  const neededWith = (retention: Retention) => neededBytesOf({ ...workload, retention });
  const historyWith = (retention: Retention) => compactionCycle({ ...workload, retention }).historySeconds;
  const wanted = HEADROOM * neededWith(workload.retention);
  if (wanted <= workload.quotaBytes) return workload;
  if (wanted <= ADVISED_QUOTA_BYTES_MAX) return { ...workload, quotaBytes: Math.ceil(wanted / GIB) * GIB };

  const quotaBytes = Math.max(workload.quotaBytes, ADVISED_QUOTA_BYTES_MAX);
  const choices = [
    workload.retention,
    ...RETENTIONS_SECONDS.filter((seconds) => historyWith(seconds) < historyWith(workload.retention)),
  ];
  const least = neededWith(choices.at(-1)!);
  const limit = HEADROOM * least <= quotaBytes
    ? quotaBytes / HEADROOM
    : Math.min(HISTORY_COST_MAX * least, least < quotaBytes ? quotaBytes - 1 : Infinity);
  return { ...workload, quotaBytes, retention: choices.find((retention) => neededWith(retention) <= limit)! };
}

/** The sizes at which a Kubernetes database may settle; null if the description leaves no range. */
export function peakRangeOf(description: Description): ByteRange | null {
  const [min, max] = extremesOf(description).map((workload) => neededBytesOf(workload));
  return min! < max! ? { min: min!, max: max! } : null;
}

/** The workload that the highest estimated peak is for. Kubernetes' objects may be more and larger than assumed. */
export function heaviestOf(description: Description): Workload {
  return { ...extremesOf(description)[1], quotaBytes: description.workload.quotaBytes };
}

function extremesOf({ workload, stated }: Description): readonly [light: Workload, heavy: Workload] {
  const has = (name: FieldName) => statedValue(stated, name) !== null;
  const unlimited = { ...workload, quotaBytes: Infinity };
  if (workload.preset !== "kubernetes" || (has("db-size") && !has("keys"))) return [unlimited, unlimited];
  return kubernetesExtremes(unlimited, { count: has("keys"), size: has("value-bytes") });
}
