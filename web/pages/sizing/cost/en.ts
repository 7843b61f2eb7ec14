// The cost table in English. zh.ts has the same shape.

import { msText, SIZING_ENGLISH, type SizingSentences } from "#core/teaching/sizing/mod.ts";
import { TOLERANCE_EN } from "#core/teaching/sizing/tolerance_en.ts";

const number = (value: number) => value.toLocaleString("en");
const members = (count: number) => (count === 1 ? "1 member" : `${count} members`);

export const costEn = {
  sentences: SIZING_ENGLISH as SizingSentences,
  tolerance: TOLERANCE_EN,

  measure: "Check by simulation",
  again: "Run again",
  measureRest: "Simulate the rest",
  cancel: "Cancel",
  progress: (percent: number) => `Simulating: ${percent}%`,
  measuring: {
    idle: "Simulates every combination of failures, and compares the results with the formulas.",
    pending: "These settings are simulated next.",
    cancelled: "Cancelled. The results so far are kept.",
    done: (m: { sets: number; cuts: number; writes: number; years: number; seed: string }) =>
      `Simulated ${number(m.sets)} combinations of failures, ${number(m.cuts)} partitions, ${
        number(m.writes)
      } writes, ${number(m.years)} years per size; seed ${m.seed}`,
    noWorkers: "The simulation needs Web Workers, which this browser has disabled. The formulas still apply.",
    failed: "The simulation failed. The results so far are kept.",
  },

  up: {
    label: "Each member is up",
    value: (percent: string) => `${percent}% of the time`,
    exact: "Member availability in per cent",
    notANumber: "Enter an availability in per cent, from 0 to 100.",
    never: "If members are never up, no cluster size helps.",
    always: "Members that never fail need no spare: one is as good as nine.",
  },
  links: {
    label: "Environment",
    names: {
      lan: "one rack",
      zones: "three zones",
      regions: "three regions",
      straggler: "one slow disk",
      own: "custom RTTs",
    },
    notes: {
      lan: "0.2–0.4 ms one way; disks 0.5–2 ms.",
      zones: "0.5–0.9 ms one way between zones, members placed round-robin.",
      regions: "32–75 ms one way between regions, members placed round-robin.",
      straggler: "0.2–0.4 ms one way; the last member’s disk takes 40 ms.",
      own: "The round trips of your link, members placed round-robin.",
    },
  },
  shared: {
    label: "Failures",
    names: { none: "independent", rack: "shared racks", zone: "shared sites" },
    count: { none: "", rack: "racks", zone: "sites" },
    up: "each up",
    notes: {
      none: "Members fail independently; their outages can overlap.",
      rack: "Racks also fail as a whole.",
      zone: "Sites also fail as a whole.",
    },
  },

  table: {
    caption:
      "Availability and cost of 1 to 9 members: each figure by formula, with the simulated value below it",
    tolerated: ["Failures", "tolerated"],
    triangle: ["One square per combination of failures,", "solid if writes continue"],
    nines: ["Availability in nines", "(bar: formula, dot: simulated)"],
    up: ["Time with", "a quorum"],
    down: ["Downtime", "per year"],
    cuts: ["Partitions with", "no quorum"],
    messages: ["Messages", "per write"],
    half: ["Median", "latency"],
    most: ["p99", "latency"],
    words: "In short",
    none: "none",
    of: (count: number, total: number) => `${count} of ${total}`,
    measured: (value: string) => `simulated ${value}`,
    agrees: "agrees",
    near: "agrees within sampling error",
    outside: "outside the 95% interval of the simulation, as expected for 1 value in 20",
    differs: "differs",
    unmeasured: "not simulated",
    inWords: [
      "no fault tolerance",
      "worse than one",
      "the usual choice",
      "worse than three",
      "survives a failure during maintenance",
      "worse than five",
      "the most etcd advises",
      "worse than seven",
      "rarely worth it",
    ],
    legend:
      "The simulated value is below each figure: equal (=), within sampling error (≈) or different (≠). An arrow means that the simulation saw no outage.",
    triangleLabel: (size: number, tolerated: number, tried: number, total: number) =>
      `${members(size)}: any ${tolerated} can be down; ${tried} of ${total} combinations tried`,
    ninesLabel: (exact: string, alone: string | null) =>
      alone === null ? `exact ${exact}` : `exact ${exact}; ${alone} if failures were independent`,
    livedLabel: (years: string, simulated: string, low: string, high: string) =>
      `${years} simulated years: ${simulated}, 95% interval ${low} to ${high}`,
    notSeenLabel: (years: string, low: string) => `no outage seen in ${years} years: at least ${low}`,
    outline: "Dotted bars show the availability if failures were independent.",
    inside: (inside: number, total: number) =>
      `${inside} of ${total} exact values lie inside the 95% interval of the simulation; about 1 in 20 is expected to lie outside.`,
  },
  duration: (minutes: number): string => {
    if (minutes >= 1440) return `${(minutes / 1440).toFixed(1)} days`;
    if (minutes >= 60) return `${Math.floor(minutes / 60)} h ${Math.floor(minutes % 60)} min`;
    if (minutes >= 1) return `${minutes.toFixed(1)} min`;
    if (minutes === 0) return "none";
    return minutes * 60 >= 1 ? `${Math.round(minutes * 60)} s` : "under 1 s";
  },
  ms: msText,
  number,

  subsets: {
    title: "Why four is no safer than three",
    text:
      "Every combination of failed members. Solid rings still have a quorum: 4 of 8 for three members, only 5 of 16 for four.",
    three: "three",
    four: "four",
  },
  messages: {
    title: "Messages per write grow with size",
    text:
      "The leader sends to each follower, and each responds: 2(n\u00a0−\u00a01). A lone write costs twice that, because its commit is announced separately.",
    formula: "formula",
    dots: "dots: simulated",
  },
  latency: {
    title: "Latency barely grows without load",
    titleFar: "Latency depends on the links",
    text: "A write waits for the fastest quorum, not for the slowest member.",
    half: "median",
    most: "p99",
    axis: (value: number) => `${value} ms`,
  },
  chartLabel: (title: string, values: string) => `${title} By size: ${values}.`,

  exports: {
    title: "Download",
    table: "This table (CSV)",
    failures: "All failure combinations (CSV)",
    years: "Simulated outages (CSV)",
    picture: "Charts (SVG)",
    wait: "Run the simulation first.",
  },
};

export type CostStrings = typeof costEn;
