// The texts of the Timing panel in English.

import type { TimingInMs } from "#core/cluster/actions/timing_changes.ts";
import type { ReplacedPart } from "#core/teaching/timing/experiment.ts";
import type { QuietMinute } from "#core/teaching/timing/failover_trials.ts";
import type { DialRange } from "#core/teaching/timing/typed_amount.ts";
import { duration } from "#web/watch/text/account/storm_en.ts";

interface Rounding {
  readonly typed: string;
  readonly value: number;
  readonly grain: number;
  readonly unit: string;
}

const range = (min: number, max: number) => min === max ? `${min} ms` : `${min} to ${max} ms`;

export const timingEn = {
  space: " ",
  close: "Close Timing",
  roundTrip: "Round trip",
  longestRoundTrip: "Longest round trip",
  setSites: "Set by the sites",
  heartbeat: "Heartbeat",
  timeout: "Election timeout",
  timeoutEnds: ["Shortest election timeout", "Longest election timeout"],
  to: "to",
  loss: "Messages lost",
  lessLoss: "Lose fewer messages",
  moreLoss: "Lose more messages",
  units: { ms: "ms", "%": "%" },
  ms: (ms: number) => `${ms} ms`,
  inUnit: (label: string, unit: "ms" | "%") => `${label}, in ${unit === "ms" ? "milliseconds" : "percent"}`,
  refused: (typed: string, { min, max }: DialRange, unit: string) =>
    `Type a number from ${min} to ${max} ${unit}${typed.trim() && `, not “${typed}”`}.`,
  rounded: (label: string, { typed, value, grain, unit }: Rounding) =>
    `${label}: “${typed}” was rounded to ${value} ${unit}, as it moves in steps of ${grain} ${unit}.`,
  nowEqual: "So all timeouts are equal.",

  presets: "Presets",
  presetNames: { teaching: "Short timeouts, easy to watch.", etcd: "etcd’s timeouts." },
  presetNote: ({ heartbeatMs, electionMs }: TimingInMs, isNewCluster: boolean) =>
    `Heartbeat ${heartbeatMs} ms, timeout ${range(...electionMs)}.${
      isNewCluster ? " Starts a new cluster." : ""
    }`,
  reset: "Back to this cluster’s own values",

  start: (count: number) => `Crash the leader ${count} times`,
  fromHealthy: "Each time in a healthy copy, without this run’s faults.",
  withReplaced: (parts: readonly ReplacedPart[]) =>
    `Each time in a healthy cluster with the preset’s ${
      new Intl.ListFormat("en-GB").format(parts)
    }, not this run’s.`,
  quietMinute: ({ electionCount, leaderlessMs }: QuietMinute) =>
    `In a minute with no crash: ${electionCount} ${electionCount === 1 ? "election" : "elections"}${
      leaderlessMs === 0 ? "" : `, and ${duration(leaderlessMs)} without a leader`
    }.`,
  lastResults: "Show the last results",

  etcd: {
    flags: "In etcd:",
    tooFewHeartbeats:
      "etcd would refuse these timers: its election timeout must be at least five heartbeats.",
    otherSpread: "etcd has no such range: it always waits between one and two election timeouts.",
  },
};

export type TimingStrings = typeof timingEn;
