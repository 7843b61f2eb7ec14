// The alert at the end of a report in English, for the page and the terminal. `alerts_zh.ts` has the same
// shape.

import type { ByKind } from "#core/base/by_kind.ts";
import { type AlertName, type AlertOutcome, isInTime } from "../alerts.ts";

const seconds = (ms: number) => `${Math.round(Math.abs(ms) / 1_000)} s`;

export const ALERTS_EN = {
  head: "The alert that detects it",
  about: {
    down: "Members that Prometheus cannot reach. Each one uses up a failure that the cluster could tolerate.",
    few: "The number of members. With fewer than three, any failure stops the cluster.",
    leaders: "The number of leaders. Two for more than a moment mean two clusters.",
    leaderless: "Whether every member has a leader. An election takes only a moment.",
    quota: "The fraction of the quota that the largest database uses.",
    fsync: "Tail latency of WAL fsyncs, in seconds. etcd recommends less than 0.01.",
    revision: "The current revision minus its peak up to a minute ago. Only a restore makes it negative.",
    defrag: "Members that are being defragmented. Reported since etcd 3.5.",
    disk: "Usage of the fullest disk, from the node exporter.",
    memory: "The fraction of a machine’s memory that the largest etcd process uses.",
    certificate: "Days until the first certificate expires. A timer reports this, because etcd does not.",
    hashes:
      "Different results of etcdctl endpoint hashkv at one revision. etcd does not report it: the snapshot job does.",
    backup:
      "Keys in the newest backup, as a fraction of the cluster’s. The snapshot job reports them, and 0 for a file that it cannot read.",
  } satisfies Record<AlertName, string>,
  /** The second argument gives the time of the day. */
  outcome: {
    notMeasured: () => "This drill does not measure it; the browser version does.",
    silent: ({ worst }) => `It would not have fired in this run: the worst value was ${worst}.`,
    fires: ({ atMs, forMinutes, value, earlyMs, isFromStart, worstBefore }, clock) => {
      if (isFromStart) return `Its condition held before this run began, with the value ${value}.`;
      const firesMs = atMs + 60_000 * forMinutes;
      const crossing = `In this run the value crossed the threshold at ${clock(atMs)}, with ${value}, ` +
        (earlyMs > 0
          ? `${seconds(earlyMs)} before the outage began. By then it had reached ${worstBefore}.`
          : `${seconds(earlyMs)} after the outage began.`);
      const firing = forMinutes === 0
        ? "The rule fires immediately"
        : `If that lasts, the rule fires at ${clock(firesMs)}`;
      const use = isInTime({ earlyMs, forMinutes })
        ? ", in time."
        : ": too late for a warning here, but it points to the cause.";
      return `${crossing} ${firing}${use}`;
    },
  } as ByKind<AlertOutcome, [(atMs: number) => string], string>,
  legend: "Dashed: the threshold. Dot: the threshold is crossed. Vertical line: the outage begins.",
  note:
    "This is one of the production alert rules from the Real cluster page. Here it is evaluated once a second; Prometheus lags by its scrape interval, plus that of any timer that reports the value.",
};
