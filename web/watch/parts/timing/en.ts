// The texts of the Timing panel in English.

import type { TimingInMs } from "#core/cluster/actions/timing_changes.ts";
import type { QuietMinute } from "#core/teaching/timing/failover_trials.ts";
import { duration } from "#web/watch/text/account/storm_en.ts";
import type { DialRange } from "./typed_amount.ts";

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
  rounded: (value: number, grain: number, unit: string) =>
    `Rounded to ${value} ${unit}: this value moves in steps of ${grain} ${unit}.`,

  presets: "Presets",
  presetNames: { teaching: "Short timeouts, easy to watch.", etcd: "etcd’s timeouts." },
  presetNote: ({ heartbeatMs, electionMs }: TimingInMs, isNewCluster: boolean) =>
    `Heartbeat ${heartbeatMs} ms, timeout ${range(...electionMs)}.${
      isNewCluster ? " Starts a new cluster." : ""
    }`,
  reset: "Back to this cluster’s own values",

  start: (count: number) => `Crash the leader ${count} times`,
  stop: "Stop",
  fromHealthy: "Each time in a healthy copy, without this run’s faults.",
  progress: (count: number, of: number) => `${count} of ${of} crashes …`,
  lead: (settings: string, isPrevious: boolean) =>
    isPrevious ? `Before${settings && `, with ${settings}`}:` : settings && `With ${settings}:`,
  median: (ms: number) => `A new leader after ${duration(ms)} (median).`,
  mostlyNoLeader: (count: number, of: number, limitMs: number) =>
    `${count} of ${of} had no leader after ${limitMs / 1000} s (×).`,
  stopped: (count: number) => `Stopped after ${count} ${count === 1 ? "crash" : "crashes"}.`,
  moreTerms: (count: number) => `${count} needed more than one term (○).`,
  noLeader: (count: number, limitMs: number) => `${count} had no leader after ${limitMs / 1000} s (×).`,
  noQuorum: "Without its leader, this cluster has no quorum.",
  quietMinute: ({ electionCount, leaderlessMs }: QuietMinute) =>
    `In a minute with no crash: ${electionCount} ${electionCount === 1 ? "election" : "elections"}${
      leaderlessMs === 0 ? "" : `, and ${duration(leaderlessMs)} without a leader`
    }.`,
  later: "later",
  settings: {
    size: (sizes: string, learnerCount: number) =>
      `${sizes} ${sizes === "1" ? "member" : "members"}${
        learnerCount === 0 ? "" : ` (${learnerCount} not voting)`
      }`,
    rules: { etcd: "etcd’s rules", textbook: "textbook rules", paper: "the paper’s rules" },
    withoutRule: (key: string) => ` without ${key}`,
    roundTrip: (timesMs: readonly number[]) =>
      `${timesMs.length > 1 ? "round trips" : "a round trip"} of ${timesMs.join("/")} ms`,
    heartbeat: (ms: number) => `a heartbeat every ${ms} ms`,
    timeouts: (min: number, max: number) => `timeouts of ${range(min, max)}`,
    loss: (percent: number): string => percent === 0 ? "no loss" : `${percent}% loss`,
  },

  etcd: {
    flags: "In etcd:",
    tooFewHeartbeats:
      "etcd would refuse these timers: its election timeout must be at least five heartbeats.",
    otherSpread: "etcd has no such range: it always waits between one and two election timeouts.",
  },
};

export type TimingStrings = typeof timingEn;
