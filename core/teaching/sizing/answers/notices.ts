// What the user should know about the description itself: input that has no effect, that looks like a
// mistake, or that etcd would not accept.

import { DISTANCES_MS, memberCountOf, sitePairs, voterCountOf } from "#core/cluster/sites/placement.ts";
import { advisedWorkload } from "../model/advice.ts";
import { neededBytesOf } from "../model/capacity.ts";
import { type Description, type FieldName, statedValue } from "../model/description.ts";
import { footprintOf } from "../model/footprint.ts";
import { assumedRoundTripsMs } from "../model/guesses.ts";
import { machineFor } from "../model/hardware.ts";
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

/** A notice that changes no decision: it only says that an input has no effect, or how it was used. */
interface Remark {
  readonly remark: string;
}
type Finding = string | Remark | false;

/** @param question only those that concern this answer. */
export function noticesFor(
  description: Description,
  text: AnswerStrings,
  question?: keyof AnswerStrings["questions"],
): string[] {
  const findings = findingsOf(description, text);
  return (question ? findings[question] : Object.values(findings).flat()).filter((one) => one !== false)
    .map((one) => typeof one === "string" ? one : one.remark);
}

/** The same notices, as those that can change a decision, and the rest. */
export function noticesByWeight(
  description: Description,
  text: AnswerStrings,
): { readonly decisive: string[]; readonly remarks: string[] } {
  const findings = Object.values(findingsOf(description, text)).flat();
  return {
    decisive: findings.filter((one) => typeof one === "string"),
    remarks: findings.filter((one) => typeof one === "object").map(({ remark }) => remark),
  };
}

function findingsOf(
  description: Description,
  { notices: words }: AnswerStrings,
): Record<keyof AnswerStrings["questions"], Finding[]> {
  return {
    survive: placementNotices(description, words),
    fast: speedNotices(description, words),
    fit: workloadNotices(description, words),
  };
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
    sites.length > 1 && isAllOverridden && { remark: words.everyPairNamed },
    isOnePerSite && !stated.choosesCounts && roundTrips.has("local") && { remark: words.noNeighbour },
    sites.length === 1 && statedValue(stated, "leader") !== null && { remark: words.onlySite },
    memberCountOf(placement) - voterCountOf(placement) > 1 && words.learners,
  ];
}

function speedNotices(description: Description, words: Words) {
  const { stated, disk, uptime } = description;
  return [
    misreadFsync(description, words),
    disk === null && statedValue(stated, "disk") !== null && { remark: words.diskOverridden },
    (statedValue(stated, "up") ?? 0) > uptime.site && words.uptimeCapped,
  ];
}

function workloadNotices(description: Description, words: Words) {
  const { stated, workload } = description;
  const advised = advisedWorkload(description);
  const withLongLog = { ...advised, release: OLDER_RELEASE, snapshotCount: workload.snapshotCount };
  const longLogBytes = footprintOf(withLongLog).memoryBytes.max;
  const shortLogBytes = footprintOf({ ...advised, release: OLDER_RELEASE }).memoryBytes.max;
  const needsLargerMachine =
    machineFor(advised, longLogBytes).memoryGib > machineFor(advised, shortLogBytes).memoryGib;
  const has = (name: FieldName) => statedValue(stated, name) !== null;
  const todayBytes = statedValue(stated, "db-size");
  const support = words.support[workload.release];
  const areKeysDerived = workload.todayBytes === undefined;
  const estimatedBytes = neededBytesOf({ ...workload, todayBytes: 0 });
  return [
    support !== undefined && support,
    !has("release") && advised.snapshotCount !== workload.snapshotCount && needsLargerMachine &&
    words.olderRelease(OLDER_RELEASE, printBytes(longLogBytes)),
    has("scale") && workload.preset === "general" && words.scaleWithoutPreset,
    has("scale") && has("keys") && has("writes") && ["patroni", "discovery"].includes(workload.preset) &&
    { remark: words.scaleOverridden },
    workload.todayBytes !== undefined &&
    (workload.todayBytes > estimatedBytes
      ? words.sizeAboveEstimate(printBytes(estimatedBytes))
      : { remark: words.sizeWillGrow }),
    todayBytes !== null && areKeysDerived &&
    neededBytesOf({ ...workload, retention: "kubernetes" }) > 1.1 * todayBytes && words.sizeTooSmall,
    misreadRetention(description, words),
    has("retention") && totalWritesPerSecond(workload) === 0 && { remark: words.noHistory },
  ];
}
