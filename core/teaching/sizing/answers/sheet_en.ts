// The words of the sheet, for the page and the terminal. sheet_zh.ts has the same shape.

import { listed } from "#core/base/language.ts";
import { memberCountOf, type Site } from "#core/cluster/sites/placement.ts";
import type { Machine } from "../model/hardware.ts";
import { APPLICATIONS_EN } from "./applications_en.ts";
import { type AnswerStrings, COUNTS } from "./en.ts";

const counted = (count: number, noun: string) => `${COUNTS[count]} ${noun}${count === 1 ? "" : "s"}`;
const capitalised = (text: string) => text[0]!.toUpperCase() + text.slice(1);
const uncapitalised = (text: string) => text[0]!.toLowerCase() + text.slice(1);

function membersIn({ voters, learners }: Site): string {
  const learning = `${learners} ${learners === 1 ? "learner" : "learners"}`;
  return learners === 0 ? `${voters}` : voters === 0 ? learning : `${voters} and ${learning}`;
}

export const SHEET_EN = {
  load: (workload: string) => `etcd for ${workload}`,
  headline: (sites: readonly Site[], isChosen: boolean) => {
    const members = counted(memberCountOf({ sites }), "member");
    const [first] = sites as [Site];
    const isPlain = sites.length === 1 && first.learners === 0;
    const where = isPlain
      ? ` in ${first.name === "A" ? "one site" : first.name}`
      : `: ${sites.map((site) => `${membersIn(site)} in ${site.name}`).join(", ")}`;
    return `${isChosen ? `Run ${members}` : capitalised(members)}${where}.`;
  },
  quorum: (quorum: number) => `The quorum is ${quorum}.`,
  count: (count: number) => capitalised(COUNTS[count]!),
  missed: (shortfall: string) => `This placement misses your requirement: ${shortfall}.`,
  shortfall: {
    survive: (goal: string) => `it must survive losing ${goal}`,
    availability: (share: string, wantedPercent: number) =>
      `it is available ${share} of the time, and you need ${wantedPercent}%`,
    latency: (ms: number, wantedMs: number) =>
      `its slowest write takes ${ms} ms, and you allow ${wantedMs} ms`,
  },
  chooseOrPlace:
    "Give a placement or --choose, not both. Write its sites without spaces, like --choose dc1,dc2,cloud.",
  orChoose: (names: string) => `To have the counts chosen for you, write --choose ${names}`,
  impossible: "No cluster of up to nine members can do that.",
  closest: {
    survive: (placement: string, goal: string) =>
      `Surviving a site takes three sites: with fewer, one holds at least half of the voters. With three, ${placement} would survive losing ${goal}.`,
    availability: (placement: string, shortfall: string) =>
      `The closest is ${placement}: ${shortfall}. Ask for that much, add sites, or repair failed members sooner.`,
    latency: (placement: string, shortfall: string) =>
      `The closest is ${placement}: ${shortfall}. Allow that much, or use closer sites or faster disks.`,
  },
  whyNot: {
    title: (size: number) => `Why not ${COUNTS[size]}?`,
    alone: "A single member stops at its first failure or restart.",
    survive: ({ goal, name, left, quorum }: { goal: string; name: string; left: number; quorum: number }) =>
      `It cannot survive losing ${goal}. Even ${name} would keep ${counted(left, "voter")}, and needs ${
        COUNTS[quorum]
      }.`,
    atBest: (name: string, shortfall: string) => `The closest of that size is ${name}: ${shortfall}.`,
    restart: (name: string, usualMs: string, slowMs: string) =>
      `With ${name}, a near follower’s restart would slow writes from ${usualMs} to ${slowMs} ms.`,
    restartOverLimit: (name: string, slowMs: string, wantedMs: number) =>
      `With ${name}, a write can take ${slowMs} ms while a follower restarts, and you allow ${wantedMs} ms.`,
    tolerance: (size: number, tolerated: number) =>
      `${capitalised(COUNTS[size - 2]!)} survive ${counted(tolerated - 1, "failure")}. ${
        capitalised(COUNTS[size]!)
      } survive ${COUNTS[tolerated]}, so a crash during maintenance does less harm.`,
    nothing: (size: number) =>
      `${capitalised(counted(size, "member"))} would tolerate as many failures, with a smaller quorum.`,
    votersLeft: "Voters left after that loss",
    slowestWrite: "The slowest write",
    restartWrite: "A write during that restart",
  },
  caption: "Time of a write, in ms",
  writeFrom: (site: string | null) => site === null ? "Write (ms)" : `From ${site}`,
  rerouted: "rerouted",
  slower: "slower writes",
  applications: APPLICATIONS_EN,
  pause: "Pause",
  allStop: "all writes stop",
  losses: {
    "follower": "One follower",
    "leader": "The leader",
    "any-link": "Any one link",
    "any-site+member": "A site and a member",
    "voters": (count: number, hasLearners: boolean) =>
      `Any ${counted(count, hasLearners ? "voter" : "member")}`,
  },
  flags: "Flags for every member",
  quota: {
    fits: (quota: string, peak: string) =>
      `The ${quota} quota is at least twice the estimated peak of ${peak}.`,
    tight: (quota: string, peak: string) =>
      `The ${quota} quota is less than twice the estimated peak of ${peak}.`,
    full: (quota: string, peak: string) =>
      `The load does not fit: it needs ${peak}, and the quota is ${quota}.`,
  },
  apiServerCompacts: "The API server compacts the history.",
  needsFlags: "Without these flags, the database fills up.",
  machines: ({ cores, memoryGib }: Machine, disk: string) =>
    `Each machine: ${cores} cores, ${memoryGib} GiB of memory, and ${disk} or more of SSD.`,
  endpoints: {
    general: "Endpoints for clients",
    kubernetes: "Endpoints for the API servers",
    patroni: "Endpoints for patroni.yml",
    discovery: "Endpoints for etcd’s Go client",
  },
  machineSites: (sites: readonly (readonly [site: string, machines: readonly string[]])[]) =>
    `${sites.map(([site, machines]) => `${site}: ${machines.join(", ")}`).join("; ")}.`,
  nearEndpoints: (count: number) =>
    `Give clients only the ${count === 1 ? "near member" : `${COUNTS[count]} near members`}`,
  noLearners: "Learners serve no writes, so leave them out.",
  risk: (risk: string) => `Main risk: ${risk}`,
  risks: {
    alert: "Alert on:",
    missed: "it misses your requirement",
    instead: (placement: string) => `${placement} would meet it.`,
    full: "the database fills up",
    tight: "the database has little room to grow",
    disk: (ms: number) => `an fsync of ${ms} ms is too slow`,
    rate: "the write rate is out of reach",
    anyMember: "Any member",
    harm: (loss: string, effect: string) => `if you lose ${uncapitalised(loss)}, ${effect}`,
    pause: (loss: string, seconds: number) =>
      `losing ${uncapitalised(loss)} pauses writes for up to ${seconds} s`,
    farLeader: (
      { farSites, site, slowMs, usualMs }: {
        farSites: readonly string[];
        site: string;
        slowMs: string;
        usualMs: string;
      },
    ) => ({
      title: `an election can move the leader to ${listed(farSites, "or")}`,
      text: `Writes from ${site} then take ${
        farSites.length > 1 ? "up to " : ""
      }${slowMs} ms instead of ${usualMs}. When this alert fires, run \`etcdctl move-leader\` on the leader.`,
    }),
    site: (names: readonly string[]) => `losing site ${listed(names, "or")} stops all writes`,
    members: (count: number) => `losing ${counted(count, "voter")} stops all writes`,
    repair: "Repair a failed member at once, and keep snapshots elsewhere.",
  },
  proof: {
    title: "Prove it on your machine",
    text: "This times each loss, without your load. Add `--etcd PATH` to use your etcd.",
  },
  predicted: (releases: readonly string[]) =>
    `Predicted for an idle cluster on etcd ${listed(releases, "or")}.`,
  assumed: {
    all: (parts: readonly string[]) => `Assumed: ${parts.join("; ")}.`,
    goal: (goal: string) => `it must survive losing ${goal}`,
    leader: (site: string) => `the leader is in ${site}`,
    ttl: (seconds: number) => `leases last ${seconds} s`,
  },
  workload: {
    all: (parts: readonly string[], assumed: "all" | "some" | null) =>
      `${assumed === "all" ? "Assumed load" : assumed === "some" ? "Load, partly assumed" : "Load"}: ${
        parts.join(", ")
      }.`,
    upTo: (keys: string) => `up to ${keys}`,
    keySize: (size: string) => `key size ${size}`,
    today: (size: string) => `${size} today`,
  },
};

export type SheetStrings = typeof SHEET_EN;

/** The sheet also uses words of the three answers. */
export interface SheetText {
  readonly answers: AnswerStrings;
  readonly sheet: SheetStrings;
}
