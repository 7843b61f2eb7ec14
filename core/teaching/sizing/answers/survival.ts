// Builds the answer to "What does it survive?", and suggests a better placement with its costs.

import { DISTANCES_MS, memberCountOf, voterCountOf } from "#core/cluster/sites/placement.ts";
import { printPlacement, statedRoundTripMs } from "#core/cluster/sites/placement_text.ts";
import { quorumOf } from "../losses.ts";
import {
  type ClientRow,
  clientRow,
  clientTable,
  healthyLatenciesMs,
  type Service,
  writeLatencyMs,
} from "../model/client_view.ts";
import { type Description, withSites } from "../model/description.ts";
import { printMs, rounded } from "../model/quantities.ts";
import { ASSUMED } from "../model/round_trips.ts";
import { nearestBetter } from "../nearest_better.ts";
import { changeSentence, verdictOf } from "../verdict.ts";
import { type Fact, msRange } from "./answer.ts";
import type { AnswerStrings } from "./en.ts";

export interface Suggestion extends Fact {
  readonly better: Description;
  /** The present placement already survives a site, or two members. */
  readonly isEnough: boolean;
}

export function survivalAnswer(description: Description, text: AnswerStrings): Fact {
  const { placement } = description;
  const { headline, detail } = verdictOf(placement, text.tolerance);
  const voters = voterCountOf(placement);
  const survivesAnySite = voters % 2 === 1 &&
    clientTable(description).every(({ loss, writes }) => loss.kind !== "site" || writes);
  return {
    title: headline,
    text: survivesAnySite ? text.survival.linkCaveat(quorumOf(placement), voters) : detail,
  };
}

/** What the preset's application suffers without a quorum; null if the application is unknown. */
export function outageFact({ workload: { preset } }: Description, text: AnswerStrings): Fact | null {
  return preset === "general" ? null : text.survival.outage[preset];
}

export function serviceText(service: Service, text: AnswerStrings): string {
  return typeof service === "string" ? text.survival.service[service] : msRange(service);
}

/** What to do about a site that a broken link cuts off; null if no leader could serve every site. */
export function remedyFor(
  description: Description,
  { outage, clients }: ClientRow,
  text: AnswerStrings,
): string | null {
  const { sites } = description.placement;
  if (outage.cut === null || clients.every((service) => typeof service !== "string")) return null;
  const bridges = sites.filter((_, leader) =>
    sites.every((_, site) => writeLatencyMs(description, { outage, leader, site }) !== null)
  );
  if (bridges.length === 0) return null;
  return text.sentences([
    clients.includes("depends") && text.survival.depends,
    text.survival.moveLeader(bridges.map(({ name }) => name)),
  ]);
}

export function suggestionFor(description: Description, text: AnswerStrings): Suggestion | null {
  const { placement, stated } = description;
  const found = nearestBetter(placement);
  if (found === null) return null;
  const words = text.suggestion;
  // The usual way out of one site is to spread over the zones of its region.
  const assumesZones = placement.sites.length === 1 && found.placement.sites.length > 1 &&
    stated.roundTrips.size === 0;
  const roundTrips = assumesZones ? ASSUMED.zones : stated.roundTrips;
  const better = withSites({ ...description, stated: { ...stated, roundTrips } }, found.placement.sites);
  const name = printPlacement(better.placement);
  const isEnough = found.survives === "site+member";
  const opening = isEnough ? words.also(name) : changeSentence(placement, found, text.tolerance);
  return {
    better,
    isEnough,
    title: isEnough
      ? words.enough(printPlacement(placement))
      : words.wouldSurvive(name, words.goals[found.survives]),
    text: text.sentences([
      opening,
      assumesZones && words.zones(DISTANCES_MS.zones),
      ...describeCosts(description, better, words),
    ]),
  };
}

function describeCosts(
  now: Description,
  better: Description,
  words: AnswerStrings["suggestion"],
): (string | false)[] {
  const { placement: { sites, roundTripsMs }, leader, stated } = better;
  const [before, after] = [now, better].map((one) => healthyLatenciesMs(one)[leader]!) as [number, number];
  const added = [...sites.keys()].slice(now.placement.sites.length);
  const assumed = added.findLast((site) =>
    statedRoundTripMs(stated.roundTrips, [leader, site]) === undefined
  );
  const [degraded] = sites.flatMap(({ name }, site) => {
    const service = clientRow(better, { kind: "site", site }).clients[leader]!;
    return added.length > 0 && typeof service !== "string" && service.max > after
      ? [{ name, ms: service.max }]
      : [];
  }).sort((a, b) => b.ms - a.ms);
  const traffic = (memberCountOf(better.placement) - 1) / (memberCountOf(now.placement) - 1);
  return [
    assumed !== undefined &&
    words.newSite(
      sites[assumed]!.name,
      sites.slice(0, now.placement.sites.length).map((
        { name },
        site,
      ) => [name, printMs(roundTripsMs[site]![assumed]!)]),
    ),
    after !== before && words.latency(sites[leader]!.name, printMs(before), printMs(after)),
    degraded !== undefined && words.degraded(degraded.name, printMs(degraded.ms)),
    traffic > 1 && traffic < Infinity && words.traffic(rounded(traffic)),
    voterCountOf(better.placement) > 7 && words.overSeven,
  ];
}
