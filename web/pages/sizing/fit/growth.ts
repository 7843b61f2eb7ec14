// What the chart of database size shows: its ranges, ticks and curves, in seconds and bytes.

import { ticks } from "d3";
import { capacityOf, compactionCycle, usageCurve } from "#core/teaching/sizing/model/capacity.ts";
import { timeUnitOf } from "#core/teaching/sizing/model/quantities.ts";
import type { Workload } from "#core/teaching/sizing/model/workload.ts";

export function growthOf(workload: Workload) {
  const { liveBytes, peakBytes, secondsUntilQuota: fullAt } = capacityOf(workload);
  const { historySeconds } = compactionCycle(workload);
  const uncompactedFullAt = fullAt === null
    ? capacityOf({ ...workload, retention: "none" }).secondsUntilQuota
    : null;
  // A quota far above the data would flatten the curve, so it is left off the scale.
  const showsQuota = workload.quotaBytes < 10 * peakBytes;
  const topBytes = showsQuota ? Math.max(workload.quotaBytes, peakBytes) : 2 * peakBytes;
  const uncompactedTopAt = uncompactedFullAt &&
    uncompactedFullAt * (topBytes - liveBytes) / (workload.quotaBytes - liveBytes);
  const settledEnd = historySeconds === Infinity ? 86_400 : 4 * historySeconds;
  const endSeconds = fullAt
    ? 1.3 * fullAt
    : Math.min(2 * settledEnd, Math.max(settledEnd, 1.1 * (uncompactedTopAt ?? 0)));
  const [, unitSeconds] = timeUnitOf(endSeconds / 2);
  const dashedEnd = Math.min(endSeconds, uncompactedTopAt ?? 0);
  return {
    peakBytes,
    fullAt,
    uncompactedFullAt,
    showsQuota,
    topBytes,
    endSeconds,
    timeTicks: ticks(0, endSeconds / unitSeconds, 4).map((count) => count * unitSeconds),
    used: [
      ...usageCurve(workload, fullAt ?? endSeconds),
      ...(fullAt === null ? [] : [fullAt, endSeconds].map((seconds) => ({ seconds, bytes: peakBytes }))),
    ],
    uncompacted: usageCurve({ ...workload, retention: "none" }, dashedEnd),
  };
}
