// The guide's figures on database size, memory and disks. They use the same model as the Sizing page.

import { capacityOf, limitOf } from "../model/capacity.ts";
import { isSlowDisk } from "../model/disk.ts";
import { footprintOf } from "../model/footprint.ts";
import { GIB, KIB, printBytes, printCount, rounded } from "../model/quantities.ts";
import { revisionBytes } from "../model/revision_size.ts";
import { presetWorkload, type Retention, type Workload } from "../model/workload.ts";
import { type Figure, type Film, type Row, tableFilm, type Translate } from "./figure.ts";

const RETENTIONS: readonly Retention[] = [300, 3_600, 8 * 3_600, "none"];
/** The first buckets of etcd's fsync histogram. */
const BUCKETS_MS = [1, 2, 4, 8, 16, 32, 64];

export const CAPACITY_FIGURES = {
  history: { values: [0, 1, 2, 3], first: 1, play: history },
  keys: { values: [100, KIB, 1.5 * KIB, 2.5 * KIB, 5 * KIB, 20 * KIB], first: KIB, play: keysPerQuota },
  memory: { values: [KIB, 10 * KIB, 50 * KIB], first: 10 * KIB, play: memory },
  histogram: { values: [1, 2, 4, 8], first: 8, play: histogram },
} satisfies Record<string, Figure>;

function history(choice: number, translate: Translate): Film {
  const workload = { ...presetWorkload(), retention: RETENTIONS[choice]! };
  const { liveBytes, neededBytes, secondsUntilQuota } = capacityOf(workload);
  const sizes = { live: liveBytes, peak: neededBytes, quota: workload.quotaBytes };
  const rows = Object.entries(sizes).map(([key, bytes]): Row => ({
    label: translate(key),
    cells: [{
      share: Math.min(1, bytes / (1.75 * workload.quotaBytes)),
      text: bytes === Infinity ? translate("unbounded") : printBytes(bytes),
    }],
    look: key === "peak" ? "chosen" : undefined,
  }));
  const load = [printCount(workload.keys), workload.writesPerSecond];
  const caption = secondsUntilQuota === null
    ? translate("caption", ...load, printBytes(neededBytes))
    : translate("full", ...load, rounded(secondsUntilQuota / 3_600));
  return tableFilm([], rows, caption);
}

function keysPerQuota(valueBytes: number, translate: Translate): Film {
  const workload = { ...presetWorkload(), valueBytes, writesPerSecond: 0 };
  const rows = [2, 4, 8].map((gib): Row => {
    const keys = limitOf({ ...workload, quotaBytes: gib * GIB }, "keys");
    return {
      label: translate("quota", printBytes(gib * GIB)),
      cells: [{ share: gib / 8, text: printCount(rounded(keys)) }],
    };
  });
  return tableFilm([], rows, translate("caption", printBytes(revisionBytes(workload).packed)));
}

function memory(valueBytes: number, translate: Translate): Film {
  const workload: Workload = {
    ...presetWorkload(),
    keys: 1_000,
    valueBytes,
    writesPerSecond: 10,
    retention: 300,
  };
  const sizes = {
    database: capacityOf(workload).peakBytes,
    old: footprintOf({ ...workload, release: "3.5" }).memoryBytes.max,
    new: footprintOf({ ...workload, release: "3.6" }).memoryBytes.max,
  };
  const rows = Object.entries(sizes).map(([key, bytes]): Row => ({
    label: translate(key),
    cells: [{ share: bytes / sizes.old, text: printBytes(bytes) }],
  }));
  return tableFilm([], rows, translate("caption", printCount(workload.keys), workload.writesPerSecond));
}

/** Shows how to read a p99 from cumulative buckets. The example's sync times are log-logistic. */
function histogram(medianMs: number, translate: Translate): Film {
  const shareWithin = (ms: number) => 1 / (1 + (medianMs / ms) ** 4);
  const upperMs = BUCKETS_MS.find((ms) => shareWithin(ms) >= 0.99)!;
  const rows = BUCKETS_MS.map((ms): Row => ({
    label: `le="${ms / 1_000}"`,
    cells: [{ share: shareWithin(ms), text: `${(100 * shareWithin(ms)).toFixed(1)}%` }],
    look: ms === upperMs ? "chosen" : ms > upperMs ? "muted" : undefined,
  }));
  const verdict = isSlowDisk(upperMs / 2) ? "slow" : isSlowDisk(upperMs) ? "unclear" : "caption";
  return tableFilm([], rows, translate(verdict, upperMs / 2, upperMs));
}
