// The texts of the hundred crashes in English.

import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { CRASH_COUNT } from "#core/teaching/timing/experiment.ts";
import { PARAMETERS } from "#core/teaching/timing/experiment_address.ts";
import type { Failover } from "#core/teaching/timing/failover_trials.ts";
import { duration } from "#web/watch/text/account/storm_en.ts";

const orMore = (ms: number) => Number.isFinite(ms) ? `${duration(ms)} or more` : "no leader";

export const crashesEn = {
  title: `${CRASH_COUNT} crashes of the leader`,
  progress: (count: number) => `${count} of ${CRASH_COUNT} crashes …`,
  headline: (medianMs: number, slowTenthMs: number) =>
    `A new leader in ${duration(medianMs)} (median). Slowest tenth: ${orMore(slowTenthMs)}.`,
  noLeader: (count: number, limitMs: number) =>
    `${count} of ${CRASH_COUNT} had no leader after ${limitMs / 1000} s.`,
  moreTerms: (count: number) => `${count} of ${CRASH_COUNT} crashes needed another term.`,
  stalling: "Stalling the leader …",
  stall: (ms: number | null) =>
    ms === null
      ? "Even without a stall, a leader does not always last."
      : Number.isFinite(ms)
      ? `The leader can stall for ${duration(ms)} without an election.`
      : "No stall of the leader causes an election.",
  whyASecond:
    "Slow disks and busy machines do stall leaders, which is why etcd’s default timeout is a whole second.",
  noQuorum: "Without its leader, this cluster has no quorum.",

  sentence: (words: string) => `${words}.`,
  setting: (name: string, value: string) => `${name}: ${value}`,
  names: {
    timeouts: "Timeouts",
    n: "Members",
    rules: "Rules",
    rtt: "Round trip",
    heartbeat: "Heartbeat",
    loss: "Lost",
    disk: "Disk writes",
    drift: "Clock drift",
    preset: "Preset",
    seed: "Seeds",
    v: "Behaviour",
  },
  ms: (amount: string) => `${amount} ms`,
  size: (counts: string, learnerCount: number) =>
    learnerCount === 0 ? counts : `${counts} (${learnerCount} not voting)`,
  rules: {
    etcd: "etcd’s",
    textbook: "textbook",
    paper: "the paper’s",
    literal: "the paper’s, to the letter",
  },
  withoutRule: (key: string) => ` without ${key}`,
  presets: { teaching: "short timeouts", etcd: "etcd’s" },

  moreTermsKey: "needed another term",
  noLeaderKey: "had no leader",
  stallKey: "safe stall",
  stallFigure: (ms: number | null) => ms === null ? "none" : Number.isFinite(ms) ? duration(ms) : "any",
  median: "median",
  slowTenth: "slowest tenth",
  time: (ms: number) => Number.isFinite(ms) ? duration(ms) : "no leader",
  orMore,
  axis: "Time, in ms",
  later: "later",
  hint: "Each dot is one crash. Press a dot, or use the arrow keys.",
  keys: "Left and right step by time. End finds the slowest crash, and Enter plays it.",
  crash: (number: number, failover: Failover) =>
    failover === null
      ? `Crash ${number}: no leader`
      : `Crash ${number}: ${duration(failover.ms)}, ${failover.termCount} term${
        failover.termCount === 1 ? "" : "s"
      }`,
  play: "Play it in Watch",
  playSlowest: "Play the slowest crash",
  playBrief: "Play",
  previous: "Previous crash",
  next: "Next crash",

  settings: "Settings",
  stop: "Stop",
  copy: { copy: "Copy link", copied: "Copied", byHand: "Copy it from the address bar." },
  backToCluster: "Back to the cluster",
  backToCrashes: `Back to the ${CRASH_COUNT} crashes`,
  neverLed: "No first leader was elected, so there was none to crash.",
  steppedDown: (leaderlessMs: number) =>
    `That is since the crash; since the earlier step-down, ${duration(leaderlessMs)}.`,
  cutShort: "A violation stops the playback before that.",

  faults: {
    unknownName: `There is no such setting. The settings are ${PARAMETERS.join(", ")}.`,
    repeated: "This setting is given twice. To compare values, separate them with commas.",
    tooMany: "Up to three values can be compared.",
    otherLength: (count: number) => `Give one value, or ${count} as in the other list.`,
  },
  expected: {
    n: "Give a number of members, such as 5, or a placement, such as 2+2+1.",
    rules: "The rules are etcd, textbook, paper or literal.",
    without: "Name a rule of the bug gallery, such as randomTimeouts.",
    preset: "The presets are teaching and etcd.",
    timeouts: "Give a range in milliseconds, such as 150-300.",
    heartbeat: "Give milliseconds, such as 60.",
    rtt: "Give milliseconds, such as 24. With sites, give only those between them, such as A-B=2.",
    loss: "Give a percentage, such as 10.",
    seed: "Give a whole number of up to nine digits.",
    v: `This release has behaviours 1 to ${BEHAVIOUR}. A later one needs a newer Flotilla.`,
    result: "Give the number of one of the results, from 1.",
    crash: `Give a number from 1 to ${CRASH_COUNT}.`,
  },
};

export type CrashesStrings = typeof crashesEn;
