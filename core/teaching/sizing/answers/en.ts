// The words of the three answers, for the page and the terminal. zh.ts has the same shape.

import { SUPPORT_EN } from "#core/etcd/setup/support.ts";
import { listed } from "#core/base/language.ts";
import type { Description, FieldName } from "../model/description.ts";
import { FSYNC_P99_MS_MAX } from "../model/disk.ts";
import type { Machine } from "../model/hardware.ts";
import { printBytes, printCount, rounded, timeUnitOf } from "../model/quantities.ts";
import type { Workload } from "../model/workload.ts";
import { TOLERANCE_EN } from "../tolerance_en.ts";

type MsBySite = readonly (readonly [site: string, ms: string])[];

const DISKS = { ssd: "Local SSD", cloud: "Cloud disk", hard: "Hard disk" };
const SCALES = { kubernetes: "Kubernetes node", patroni: "Patroni cluster", discovery: "service instance" };
const DISK_RULE = `etcd advises a p99 under ${FSYNC_P99_MS_MAX} ms`;
const counted = (count: number, noun: string) => `${printCount(count)} ${noun}${count === 1 ? "" : "s"}`;
const continued = (sentence: string) => sentence[0]!.toLowerCase() + sentence.slice(1);
export const COUNTS = ["none", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];

function time(seconds: number, digits = 2): string {
  const [unit, length] = timeUnitOf(seconds);
  return `${printCount(rounded(seconds / length, digits))} ${unit}`;
}

function history({ retention }: Pick<Workload, "retention">): string {
  if (retention === "none") return "no compaction";
  if (typeof retention === "object") return `${counted(retention.revisions, "revision")} of history`;
  return `${time(retention === "kubernetes" ? 300 : retention, 3)} of history`;
}

/** What was asked for, what is advised, and the peak that decides. */
interface Change {
  readonly from: string;
  readonly to: string;
  readonly peak: string;
}

export const ANSWER_EN = {
  tolerance: TOLERANCE_EN,
  time,
  sentences: (parts: readonly (string | false)[]) => parts.filter(Boolean).join(" "),
  questions: { survive: "What does it survive?", fast: "How fast is it?", fit: "Will it fit?" },
  moreDetails: "Add --details for every loss, the reasons, and memory and disk sizes.",
  strayUnit: (unit: string) => `Write a quantity without a space or in quotes, like 2${unit} or "2 ${unit}".`,
  strayNumber: (word: string) =>
    `"${word}" belongs neither to the placement nor to a flag. A flag takes one word, like --rtt A-B=2,A-C=30.`,
  repeatedRoundTrips: "Give all round trips in one flag, like --rtt A-B=2,A-C=30.",
  invalid: {
    "leader": "Name a site that has a voter, like A.",
    "disk": "Choose a kind of disk, like ssd, cloud or hard.",
    "fsync": "Write a time of up to 10 s, like 4ms or 0.5ms.",
    "workload": "Choose a preset, like general, kubernetes, patroni or discovery.",
    "scale": "Write a whole number from 1 to a million, like 250.",
    "keys": "Write a whole number from 1 to a billion, like 100k or 100,000.",
    "db-size": "Write a size from 64 KiB to 1 TiB with its unit, like 260MB.",
    "key-bytes": "Write a size from 1 byte to 1 MiB, like 50 or 50 B.",
    "value-bytes": "Write a size of up to 10 MiB, like 200, 1.5 KB or 4KiB.",
    "writes": "Write a rate of up to a million per second, like 100, 1.5k or 30/min.",
    "retention":
      "Write a time from 1 s to 365 days with its unit, like 30s, 5m or 1h; or a count like 1000revisions, or none, or kubernetes.",
    "quota": "Write a size from 64 KiB to 1 TiB, like 2GiB or 8Gi.",
    "clients": "Write a whole number from 1 to a million, like 50.",
    "watchers": "Write a whole number of up to a million, like 500.",
    "snapshot-count": "Write a whole number from 1 to ten million, like 10000.",
    "release": "Choose an etcd release from 3.4 to 3.7, like 3.5.",
    "up": "Write a percentage from 0 to 100, like 99.5.",
    "zoneUp": "Write a percentage from 0 to 100, like 99.95.",
    "survive": "Choose a loss, like member, two-members, site or site+member.",
    "availability": "Write a percentage from 50 to 100, like 99.99.",
    "latency": "Write a time of up to a minute, like 50ms.",
  } satisfies Record<FieldName, string>,
  summary: {
    parts: { roundTrips: "Round trips", leader: "Leader", disk: "Disk", workload: "Workload" },
    assumed: { all: "assumed", some: "partly assumed" },
    disks: DISKS,
    local: (ms: number) => `${ms} ms between members`,
    farSite: (nearPair: string, ms: number, site: string) => `${nearPair}, ${ms} ms to ${site}`,
    between: (ms: string) => `${ms} ms between sites`,
    leader: (site: string) => `Starts in site ${site}`,
    disk: ({ disk, fsyncMs }: Description) => `${disk ? `${DISKS[disk]}, ` : ""}${fsyncMs} ms per fsync`,
    workload: ({ preset, scale, keys, valueBytes, writesPerSecond, retention }: Workload) => [
      ...(preset === "general" ? [] : [counted(scale, SCALES[preset])]),
      `${counted(keys, "key")} of ${printBytes(valueBytes, 3)}`,
      `${counted(writesPerSecond, "write")}/s, ${history({ retention })}`,
    ],
    history,
  },
  changes: {
    history: ({ from, to, peak }: Change) =>
      `This plan keeps ${to}. You asked for ${from}, which would need ${peak}.`,
    compaction: (to: string) => `This plan keeps ${to}. You asked for no compaction, which fills any quota.`,
    quota: ({ from, to, peak }: Change) =>
      `This plan’s quota is ${to}. You asked for ${from}, but a peak of ${peak} needs twice its size.`,
  },
  guesses: {
    provided: (conditions: readonly string[], sentence: string) =>
      `If ${listed(conditions)}, ${continued(sentence)}`,
    sites: (range: string) => `the sites are ${range} apart`,
    members: (range: string) => `the members are ${range} apart`,
    otherTrips: (range: string) => `the round trips that you left out are ${range}`,
    fsync: (ms: number) => `an fsync takes ${ms} ms`,
    short: (range: string) => `est. ${range}`,
    latencies: (condition: string) => `The latencies below assume that ${condition}.`,
    load: (sentence: string) => `With the assumed workload, ${continued(sentence)}`,
  },
  sizes: {
    placement: "Per site",
    downtime: "Downtime a year",
    price: "Leader sends per write",
    copies: (count: number) => (count === 0 ? "nothing" : `${count} ${count === 1 ? "copy" : "copies"}`),
    verdict: "Verdict",
    odd: [
      "no fault tolerance",
      "the usual choice",
      "survives a failure during maintenance",
      "the most etcd advises",
      "rarely worth it",
    ],
    worse: (size: number) => `worse than ${COUNTS[size]}`,
    noGain: (size: number) => `same tolerance as ${COUNTS[size]}`,
    uneven: (placement: string) => `better as ${placement}`,
    spread: (count: number) =>
      count === 1 ? "All members share one site." : `The members are spread over ${COUNTS[count]} sites.`,
  },
  notices: {
    regionNames: (ms: number) =>
      `These names look like separate regions or cities, which can be ${ms} ms apart or more. Enter measured round trips, or set them to “regions”.`,
    olderRelease: (release: string, memory: string) =>
      `You gave no etcd release, so the advice covers ${release} too. Without the advised \`--snapshot-count\`, that release needs up to ${memory} of memory.`,
    implausible: ([a, b, via]: readonly string[]) =>
      `Check the round trips: ${a}–${b} takes much longer than the detour through ${via}.`,
    farThirdSite: (site: string, ms: number) =>
      `Site ${site} is assumed to be ${ms} ms away. If the sites are in one region, set the round trips to “zones”.`,
    oneSite: (spread: string) =>
      `These answers are for one site, whose members can all fail together: round trips do not spread them. For separate zones or regions, write the members per site: ${spread}.`,
    countAsSite: (name: string) =>
      `“${name}” is read as the name of a site. Write the members per site, like 2+2+1, or 3+1L with a learner.`,
    pairAsSite: (name: string) =>
      `“${name}” is read as the name of a site. If it is a round trip, join it to the others with a comma.`,
    membersAsSites: (count: number) =>
      `These names look like members, but each is read as a site that fails by itself. If they share one site, write ${count}.`,
    sizesAsSites: (placement: string, count: number) =>
      `This is read as ${placement}: one cluster of ${count} members. To compare sizes, leave out the placement.`,
    roundTripSeconds: (ms: number, ifSeconds: number) =>
      `A round trip between sites is read as ${ms} ms. If that figure is in seconds, as in etcd’s metrics, write ${ifSeconds}.`,
    roundTripMicroseconds: (ms: number, ifMicroseconds: number) =>
      `A round trip is read as ${ms} ms, more than it takes around the world. If that figure is in microseconds, write ${ifMicroseconds}.`,
    wideSite: (ms: number) =>
      `The round trip within a site is read as ${ms} ms. Members that far apart belong in separate sites.`,
    fsyncMicroseconds: (ms: number, ifMicroseconds: number) =>
      `The fsync time is read as ${ms} ms. If that figure is in microseconds, as fio prints it, write ${ifMicroseconds}ms.`,
    retentionMinutes: (minutes: number) =>
      `The history limit is read as ${minutes} min. For a month, write 30d; for a million revisions, 1000000revisions.`,
    noOtherSite:
      "Round trips between sites have no effect on a cluster in one site. Set the one within the site.",
    everyPairNamed: "The general round trip has no effect, because every pair of sites has its own.",
    noNeighbour: "No site has two members, so no write takes the round trip within a site.",
    learners: "By default, etcd allows only one learner. From 3.6, `--max-learners` raises that limit.",
    support: SUPPORT_EN,
    fsyncUnit: (ms: number, ifSeconds: number) =>
      `The fsync time is read as ${ms} ms. etcd’s metrics are in seconds: if it comes from there, write ${ifSeconds}ms.`,
    diskOverridden: "The kind of disk has no effect, because you gave an fsync time.",
    onlySite: "The leader’s site has no effect, because there is only one.",
    scaleWithoutPreset: "The scale has no effect without a preset.",
    scaleOverridden: "The scale has no effect, because you gave both the keys and the writes.",
    sizeAboveEstimate: (estimate: string) =>
      `These keys and writes explain only ${estimate} of today’s database, so the answer uses today’s size. A defragmentation returns any free space in it.`,
    sizeWillGrow: "These keys and writes will make the database larger than it is today.",
    sizeTooSmall:
      "These nodes and writes alone need more than today’s database size, so the estimate is larger.",
    noHistory: "The history limit has no effect without writes.",
    uptimeCapped: "A member is down whenever its site is, so an uptime above the site’s has no effect.",
  },
  survival: {
    outage: {
      kubernetes: {
        title: "Without a quorum, running pods normally keep running.",
        text:
          "But nothing can be scheduled, scaled or deployed, and the pods of a failed node are not replaced.",
      },
      patroni: {
        title: "Without a quorum, Patroni makes PostgreSQL read-only.",
        text:
          "The primary cannot renew its lock, so it is demoted. With `failsafe_mode`, it stays primary while it reaches every other Patroni member.",
      },
      discovery: {
        title: "Without a quorum, the list of instances freezes.",
        text:
          "Clients can use the addresses that they have cached, but new instances cannot register, and dead ones do not expire.",
      },
    },
    linkCaveat: (quorum: number, voters: number) =>
      `The quorum is ${quorum} of ${voters}. A broken link can still cut one site’s clients off from the leader.`,
    latencyFor: "Write latency for clients in",
    latencyMsFor: "Write latency (ms) for clients in",
    clientsIn: (site: string) => `Clients in ${site}`,
    pause: "Failover pause",
    service: { "down": "down", "not-served": "not served", "depends": "at risk" },
    depends: "A site that is at risk is served only if the next leader can reach it.",
    moveLeader: (sites: readonly string[]) =>
      `A leader in ${listed(sites, "or")} would reach every site: move it there with etcdctl move-leader.`,
  },
  suggestion: {
    goals: {
      "member": "any one member",
      "site": "any one site",
      "two-members": "any two members",
      "site+member": "a site and a member",
    },
    wouldSurvive: (placement: string, goal: string) => `${placement} would survive losing ${goal}.`,
    enough: (placement: string) => `${placement} is enough for most clusters.`,
    also: (placement: string) => `${placement} also survives a site and a member.`,
    zones: (ms: number) => `The sites are assumed to be zones of one region, ${ms} ms apart.`,
    newSite: (site: string, trips: MsBySite) =>
      `${site} is assumed to be ${listed(trips.map(([from, ms]) => `${ms} ms from ${from}`))}.`,
    latency: (site: string, before: string, after: string) =>
      `Writes in ${site} go from ${before} to ${after} ms.`,
    degraded: (site: string, ms: string) => `While ${site} is down, a write takes ${ms} ms.`,
    traffic: (factor: number) =>
      `The leader would send ${factor === 2 ? "twice" : `${factor} times`} as much.`,
    overSeven: "etcd advises at most seven members.",
  },
  speed: {
    takes: (range: string) => `A write takes ${range}.`,
    takesBySite: (latencies: MsBySite) =>
      `A write takes ${listed(latencies.map(([site, ms]) => `${ms} ms in ${site}`))}.`,
    idle: (leader: string | null) =>
      `That is network and disk time on an idle cluster${leader ? `, with the leader in ${leader}` : ""}.`,
    mayMove: (site: string) => `Any election can move it to ${site}.`,
    slowDisk: "Disk too slow",
    tooManyWrites: "Too many writes",
    defaultTimeouts: "The default timeouts are enough.",
    raiseTimeouts: "Raise the timeouts on every member.",
    fixDiskFirst: "Fix the disk before you tune the timeouts.",
    lateHeartbeats:
      "Syncs this slow delay the leader’s heartbeats, and the flags below allow only for the network.",
    longestTrip: (ms: number, isAssumed: boolean) =>
      `The defaults allow round trips of up to 100 ms; your longest is ${
        isAssumed ? "assumed to be " : ""
      }${ms} ms.`,
    pause: (range: string) => `With these flags, a failover pauses writes for ${range}.`,
    farApart: "Check that your platform supports this distance: k3s wants its servers in one location.",
    disk: {
      fast: (ms: number) => ({
        title: `A disk with ${ms} ms per fsync is fast enough.`,
        text: `Check its slowest syncs too: ${DISK_RULE}.`,
      }),
      borderline: (ms: number) => ({
        title: `A disk with ${ms} ms per fsync is borderline.`,
        text: `${DISK_RULE}. If ${ms} ms is its p99, it passes; if that is its median, it may not.`,
      }),
      slow: (ms: number) => ({
        title: `A disk with ${ms} ms per fsync is too slow.`,
        text: `${DISK_RULE}. Slow syncs delay writes and can cause elections. Give etcd an SSD of its own.`,
      }),
    },
    measureRate: "Only a load test can confirm the write rate.",
    inFlight: (rate: number, count: number) =>
      `${printCount(rate)} writes/s need at least ${printCount(count)} requests in flight.`,
    ruledOut: (rate: number, clients: number) =>
      `${counted(clients, "client")} cannot reach ${printCount(rate)} writes/s.`,
    outOfReach: (rate: number, benchmark: number) => ({
      title: `Do not plan for ${printCount(rate)} writes/s on one cluster.`,
      text: `etcd’s own benchmark reaches about ${
        printCount(benchmark)
      }, with small values and 1,000 clients. More members do not help: write less, or split the keys between clusters.`,
    }),
    enoughClients: (count: number) =>
      `With ${counted(count, "request")} in flight, latency is not the limit.`,
    perClient: (rate: number) =>
      `A client that waits for each response gets at most ${printCount(rate)} writes/s.`,
    checkPerf: (load: string, rate: number) =>
      `On a test cluster, \`etcdctl check perf --load=${load}\` tries ${printCount(rate)} writes/s${
        rate > 1_000 ? ", and adds 1 to 2 GB to the database" : ""
      }.`,
    members: {
      title: "More members cost traffic, and add no speed.",
      text: "The leader sends every write to every member, so peak throughput falls.",
    },
    ceiling: (rate: number) =>
      `At 1 Gbit/s, its link is full at ${
        printCount(rate)
      } writes/s. That is a ceiling: the disk or the CPU may stop you sooner.`,
    overCeiling: (rate: number) => `A link of 1 Gbit/s is too slow for ${printCount(rate)} writes/s.`,
    uptimes: (memberUp: number, siteUp: number) =>
      `Downtime assumes ${memberUp}% uptime for members and ${siteUp}% for sites.`,
    costHead: ["Voters", "Fastest write", "Leader sends", "Downtime a year"],
  },
  fit: {
    fits: (peak: string, quota: string, isCompacted: boolean) => ({
      title: `It fits${isCompacted ? " with compaction" : ""}: ${peak} of the ${quota} quota.`,
      short: `Yes${isCompacted ? ", with compaction" : ""}`,
    }),
    tight: (peak: string, quota: string) => ({
      title: `It is tight: ${peak} of the ${quota} quota.`,
      short: "Tight",
    }),
    exceeds: (range: string, quota: string) => ({
      title: `It does not fit at its highest estimate: ${range}, and the quota is ${quota}.`,
      short: "Not at its peak",
    }),
    full: (after: string, quota: string) => ({
      title: `It fills the ${quota} quota in about ${after}, and writes stop.`,
      short: `Full in ${after}`,
    }),
    fullToday: (size: string, quota: string) => ({
      title: `It does not fit: today’s database of ${size} already fills the ${quota} quota.`,
      text:
        "etcd refuses writes until the database is smaller or the quota is larger, and the alarm is disarmed.",
      short: "No",
    }),
    tooLarge: (live: string, quota: string, keysMax: number) => ({
      title: `It does not fit: the keys alone take ${live}.`,
      text: `The ${quota} quota holds about ${counted(keysMax, "key")} of this size, without any history.`,
      short: "No",
    }),
    requestTooLarge: {
      title: "By default, etcd rejects values this large.",
      text:
        "A request can have 1.5 MiB unless you raise `--max-request-bytes`. The figures below assume that you do.",
      short: "Values too large",
    },
    live: (size: string) => `The live data takes ${size}.`,
    range: (min: string, max: string) => `${min} to ${max}`,
    typical: (size: string) =>
      `Kubernetes objects vary widely in number and size. A typical cluster takes ${size}; enter today’s database size for a closer answer.`,
    couldBe: (range: string) => `Depending on its objects, it may need ${range}.`,
    neverCompacted: "Without compaction, etcd also keeps every old revision.",
    wouldNeed: (size: string) => `With its history, it would need ${size}.`,
    room: (keys: number, rate: number | null) =>
      `The database would be full at about ${counted(keys, "key")}${
        rate === null ? "" : `, or at ${printCount(rate)} writes/s`
      }.`,
    settings: (history: string | null, quota: string | null, mayBeOff: boolean): string => {
      if (history === null) return quota ? `Raise the quota to ${quota}.` : "These settings are enough.";
      return quota
        ? `Keep ${history} of history, and raise the quota to ${quota}.`
        : mayBeOff
        ? `Turn on compaction, and keep ${history} of history.`
        : `Keep only ${history} of history.`;
    },
    offByDefault: "Compaction is off by default.",
    apiServerCompacts: "The Kubernetes API server compacts every 5 minutes.",
    thenPeaks: (size: string) => `With these flags, the database settles at about ${size}.`,
    headroom: "A quota of at least twice the peak leaves room for bursts.",
    quotaEnough: "The quota is large enough.",
    smallQuota: (quota: string) => `A quota of ${quota} is plenty, and allows a smaller machine.`,
    storeLess: "Store less, or split the data between clusters.",
    splitEvents: "Move Events to an etcd of their own, and delete unused objects.",
    atLimit: "Keep these settings, and watch the size.",
    noHeadroom: "That leaves little room for bursts, and etcd advises no larger quota.",
    neverFits: (quota: string) =>
      `Even with a short history it exceeds ${quota}, so there is no estimate of memory, disk or hardware.`,
    overAdvised:
      "etcd accepts more than 8 GiB with a warning, but memory use and recovery time grow with the database.",
    memory: (min: string, max: string, releases: readonly string[]) =>
      `Expect ${min} to ${max} of memory per member, on etcd ${listed(releases, "or")}.`,
    memoryLimits:
      "That is with these flags, and without reads. Large reads can take many times more, so do not use it as a container limit.",
    logGrows: (horizon: string, size: string) =>
      `It covers the first ${horizon}, in which the Raft log grows by ${size}. The log keeps growing after that.`,
    shortenLog: "Shorten the Raft log.",
    raftLog: (count: number) =>
      `Before 3.6, etcd keeps the log in memory, values included, so \`--snapshot-count=${count}\` saves at least a third of the memory.`,
    disk: (volume: string, peak: string) => ({
      title: `Order at least ${volume} of disk per member.`,
      text:
        `The data directory takes up to ${peak}: the database, its copy during a defragmentation, and the WAL. The rest lets you repair a database that has reached its quota. Backups are extra.`,
    }),
    machine: ({ cores, memoryGib }: Machine) => `Start with ${cores} cores and ${memoryGib} GiB of memory.`,
    beyondExamples: (gib: number) => `This needs more than the ${gib} GiB of etcd’s largest example machine.`,
    tinyLoad:
      "The load is far below etcd’s smallest example, which has 8 GiB. The memory is at least twice the quota, so raise them together.",
    loadClass: (loadClass: Exclude<Machine["loadClass"], "tiny">) =>
      `The load is “${loadClass}” in etcd’s terms.`,
    moreData: (mb: number) =>
      `The cores follow etcd’s example for this many requests and clients. That example stores at most ${
        printCount(mb)
      } MB. For millions of keys, etcd’s rule of thumb is 8 to 16 cores, so test with your own data.`,
    machineRule:
      "The memory is that of etcd’s example for this load, or twice the quota or the estimate if that is more. Many reads call for more.",
    watchers: (count: number, memory: string, traffic: string) => ({
      title: `Allow ${memory} of memory for ${counted(count, "watching client")}.`,
      text:
        `The memory estimate includes that. Events cost more: if each client watched every key, the members would send ${traffic}/s in all.`,
    }),
    caveat: "These are estimates for an even rate of writes, so enter your busiest period.",
    unmeasured: (parts: readonly string[]) =>
      `The model was not measured with ${listed(parts, "or")}, so this is an extrapolation.`,
    beyond: {
      database: "databases above 1 GB",
      history: "more than an hour of history",
      revisions: "compaction by revisions",
      values: "values above 500 kB",
      rate: (rate: number) => `more than ${printCount(rate)} writes/s`,
    },
    roughPreset: "Presets are rough: replace their assumptions with your own figures.",
    largeValues: "Values above 4 KiB fragment the file, which makes the estimate less certain.",
  },
};

export type AnswerStrings = typeof ANSWER_EN;
