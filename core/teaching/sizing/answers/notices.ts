// What the user should know about the description itself: input that has no effect, that looks like a
// mistake, or that etcd would not accept.

import { DISTANCES_MS, memberCountOf, sitePairs, voterCountOf } from "#core/cluster/sites/placement.ts";
import { advisedWorkload } from "../model/advice.ts";
import { neededBytesOf } from "../model/capacity.ts";
import { type Description, type FieldName, statedValue } from "../model/description.ts";
import { footprintOf } from "../model/footprint.ts";
import { assumedRoundTripsMs } from "../model/guesses.ts";
import { printBytes } from "../model/quantities.ts";
import { implausiblePair } from "../model/round_trips.ts";
import { namesSeveralPlaces } from "../model/site_names.ts";
import { OLDER_RELEASE, totalWritesPerSecond } from "../model/workload.ts";
import type { AnswerStrings } from "./en.ts";
import {
  isCountedWord,
  isMeantToSpread,
  misreadFsync,
  misreadPlacement,
  misreadRetention,
} from "./misreadings.ts";

type Words = AnswerStrings["notices"];

/** @param question only those that concern this answer. */
export function noticesFor(
  description: Description,
  { notices: words }: AnswerStrings,
  question?: keyof AnswerStrings["questions"],
): string[] {
  const notices = {
    survive: placementNotices(description, words),
    fast: speedNotices(description, words),
    fit: workloadNotices(description, words),
  };
  return (question ? notices[question] : Object.values(notices).flat()).filter((notice) => notice !== false);
}

function placementNotices(description: Description, words: Words) {
  const { placement, stated } = description;
  const { sites } = placement, { roundTrips } = stated;
  const implausible = implausiblePair(placement)?.map((site) => sites[site]!.name);
  const isOnePerSite = memberCountOf(placement) === sites.length;
  const regions = new Set(sites.map(({ name }) => /^(.+\d)-?[a-z]$/i.exec(name)?.[1] ?? name));
  const looksLikeZones = sites.length > 2 && (regions.size === 1 || (isOnePerSite && sites.length === 3));
  const looksLikeRegions = namesSeveralPlaces(
    sites.map(({ name }) => name).filter((name) => !isCountedWord(name)),
  );
  const isAllOverridden = roundTrips.has("all") &&
    (sites.length === 1
      ? roundTrips.has("local") && roundTrips.get("all") !== placement.roundTripsMs[0]![0]
      : sitePairs(sites.length).every((pair) => roundTrips.has(pair.join("-"))));
  return [
    ...misreadPlacement(description, words),
    implausible !== undefined && words.implausible(implausible),
    looksLikeRegions && assumedRoundTripsMs(description).length > 0 &&
    words.regionNames(DISTANCES_MS.regions),
    looksLikeZones && !looksLikeRegions && roundTrips.size === 0 &&
    words.farThirdSite(sites[2]!.name, placement.roundTripsMs[0]![2]!),
    sites.length === 1 && !isMeantToSpread(description) && (roundTrips.has("0-1") || isAllOverridden) &&
    words.noOtherSite,
    sites.length > 1 && isAllOverridden && words.everyPairNamed,
    isOnePerSite && !stated.choosesCounts && roundTrips.has("local") && words.noNeighbour,
    sites.length === 1 && statedValue(stated, "leader") !== null && words.onlySite,
    memberCountOf(placement) - voterCountOf(placement) > 1 && words.learners,
  ];
}

function speedNotices(description: Description, words: Words) {
  const { stated, disk, uptime } = description;
  return [
    misreadFsync(description, words),
    disk === null && statedValue(stated, "disk") !== null && words.diskOverridden,
    (statedValue(stated, "up") ?? 0) > uptime.site && words.uptimeCapped,
  ];
}

function workloadNotices(description: Description, words: Words) {
  const { stated, workload } = description;
  const advised = advisedWorkload(description);
  const withLongLog = { ...advised, release: OLDER_RELEASE, snapshotCount: workload.snapshotCount };
  const has = (name: FieldName) => statedValue(stated, name) !== null;
  const todayBytes = statedValue(stated, "db-size");
  const support = words.support[workload.release];
  const areKeysDerived = workload.todayBytes === undefined;
  const estimatedBytes = neededBytesOf({ ...workload, todayBytes: 0 });
  return [
    support !== undefined && support,
    !has("release") && advised.snapshotCount !== workload.snapshotCount &&
    words.olderRelease(OLDER_RELEASE, printBytes(footprintOf(withLongLog).memoryBytes.max)),
    has("scale") && workload.preset === "general" && words.scaleWithoutPreset,
    has("scale") && has("keys") && has("writes") && ["patroni", "discovery"].includes(workload.preset) &&
    words.scaleOverridden,
    workload.todayBytes !== undefined &&
    (workload.todayBytes > estimatedBytes
      ? words.sizeAboveEstimate(printBytes(estimatedBytes))
      : words.sizeWillGrow),
    todayBytes !== null && areKeysDerived &&
    neededBytesOf({ ...workload, retention: "kubernetes" }) > 1.1 * todayBytes && words.sizeTooSmall,
    misreadRetention(description, words),
    has("retention") && totalWritesPerSecond(workload) === 0 && words.noHistory,
  ];
}
