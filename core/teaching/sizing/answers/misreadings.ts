// Input that can be read, but hardly in the way that its author meant. The reading stays, because scripts and links
// rely on it, so each notice says what was understood and what to write instead.

import { DISTANCES_MS, memberCountOf, siteIndexOf, sitePairs } from "#core/cluster/sites/placement.ts";
import { printPlacement, statedRoundTripMs } from "#core/cluster/sites/placement_text.ts";
import { type Description, statedValue } from "../model/description.ts";
import { plainText, rounded } from "../model/quantities.ts";
import { isAssumed } from "../model/round_trips.ts";
import { spreadOver } from "../model/sizes_compared.ts";
import type { AnswerStrings } from "./en.ts";

type Words = AnswerStrings["notices"];

/** etcd's histograms are in seconds. A number of milliseconds below this was probably copied from one. */
const PLAUSIBLE_MS_MIN = { fsync: 0.3, roundTrip: 0.2 };
/** Benchmarks such as fio print microseconds. A number of milliseconds from this on was probably one of those. */
const IMPLAUSIBLE_MS_MIN = 1_000;
/** Machines that are this far apart are not in one building. */
const DISTANT_MS_MIN = 10;

/** What people count, as in "members=5,zones=3". */
const COUNTED_WORDS = [
  ...["member", "node", "server", "voter", "learner", "master", "worker", "replica", "size", "quorum"],
  ...["site", "zone", "az", "region", "rack", "dc", "rtt", "key", "write"],
  ...["成员", "节点", "学习者", "站点", "机房", "可用区", "地域"],
];
/** "etcd1", "node-2" */
const MEMBER_NAME = /^(?:etcd|infra|node|member|server|master|host)-?\d+$/i;
/** "3 5", "3-5" or "3/5", but not "3+5". */
const LIST_OF_DIGITS = /^\d(?: ?[-,/:; ] ?\d)+$/;

/** Whether distances that suggest several sites were given for a cluster that has one. */
export function isMeantToSpread({ placement, stated: { roundTrips } }: Description): boolean {
  if (placement.sites.length > 1 || memberCountOf(placement) === 1 || isAssumed(roundTrips)) return false;
  return (roundTrips.get("all") ?? 0) >= DISTANCES_MS.zones ||
    placement.roundTripsMs[0]![0]! >= DISTANT_MS_MIN;
}

export function misreadPlacement(description: Description, words: Words): readonly (string | false)[] {
  const { placement, stated } = description;
  const names = placement.sites.map(({ name }) => name);
  const counted = names.find((name) => COUNTED_WORDS.includes(name.toLowerCase().replace(/s$/, "")));
  const pair = names.find((name) => isPairOfSites(name, description));
  const counts = placement.sites.map(({ voters }) => voters);
  // A placement is usually written with its largest site first, and a list of sizes with the smallest.
  const isRising = counts.at(-1)! >= 3 && counts.every((count, at) => at === 0 || count > counts[at - 1]!);
  const isListOfSizes = isRising && LIST_OF_DIGITS.test(plainText(stated.typedSites ?? ""));
  return [
    isMeantToSpread(description) && words.oneSite(spreadOf(description)),
    counted !== undefined && words.countAsSite(counted),
    pair !== undefined && words.pairAsSite(pair),
    names.length > 1 && names.every((name) => MEMBER_NAME.test(name)) && words.membersAsSites(names.length),
    isListOfSizes && words.sizesAsSites(printPlacement(placement), memberCountOf(placement)),
    ...misreadRoundTrips(description, words),
  ];
}

/** "a-c", beside the sites a and c. */
function isPairOfSites(name: string, { placement }: Description): boolean {
  return [...name.matchAll(/-/g)].some(({ index }) =>
    [name.slice(0, index), name.slice(index + 1)].every((half) => siteIndexOf(placement, half) >= 0)
  );
}

/** The same members in up to three sites. Learners stay in the first. */
function spreadOf({ placement: { sites: [only] } }: Description): string {
  const [first, ...others] = spreadOver(["A", "B", "C"], only!.voters);
  const learners = { name: "B", voters: 0, learners: only!.learners };
  const sites = others.length === 0
    ? [first!, learners]
    : [{ ...first!, learners: only!.learners }, ...others];
  return printPlacement({ sites });
}

function misreadRoundTrips({ placement, stated }: Description, words: Words): readonly (string | false)[] {
  const { sites, roundTripsMs } = placement;
  const between = sitePairs(sites.length).flatMap((pair) => statedRoundTripMs(stated.roundTrips, pair) ?? []);
  const tiny = between.find((ms) => ms > 0 && ms < PLAUSIBLE_MS_MIN.roundTrip);
  const huge = between.find((ms) => ms >= IMPLAUSIBLE_MS_MIN);
  const widestSiteMs = Math.max(...sites.map((_, site) => roundTripsMs[site]![site]!));
  return [
    tiny !== undefined && words.roundTripSeconds(tiny, rounded(1e3 * tiny, 6)),
    huge !== undefined && words.roundTripMicroseconds(huge, rounded(huge / 1e3, 6)),
    sites.length > 1 && widestSiteMs >= DISTANT_MS_MIN && words.wideSite(widestSiteMs),
  ];
}

export function misreadFsync({ stated, disk, fsyncMs }: Description, words: Words): string | false {
  const lacksUnit = disk === null && /\d$/.test(plainText(stated.fields.fsync!));
  if (!lacksUnit || fsyncMs === 0) return false;
  if (fsyncMs < PLAUSIBLE_MS_MIN.fsync) return words.fsyncUnit(fsyncMs, rounded(1e3 * fsyncMs, 6));
  return fsyncMs >= IMPLAUSIBLE_MS_MIN && words.fsyncMicroseconds(fsyncMs, rounded(fsyncMs / 1e3, 6));
}

/** Units are read in any letter case, but "1M" usually means a month, or a million. */
export function misreadRetention({ stated }: Description, words: Words): string | false {
  const seconds = statedValue(stated, "retention");
  const hasCapitalM = /^[\d. ]+M$/.test(stated.fields.retention?.normalize("NFKC").trim() ?? "");
  return hasCapitalM && typeof seconds === "number" && words.retentionMinutes(seconds / 60);
}
