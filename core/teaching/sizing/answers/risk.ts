// A cluster's main risk in words, and what to do about it.

import { voterCountOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { quorumOf } from "../losses.ts";
import { heaviestOf } from "../model/advice.ts";
import { capacityOf } from "../model/capacity.ts";
import { writeLatencyMs } from "../model/client_view.ts";
import { fastestSiteOf } from "../model/deployment.ts";
import { usualWriteMs } from "../model/needs.ts";
import { printMs } from "../model/quantities.ts";
import type { Recommendation } from "../model/result.ts";
import type { Fact } from "./answer.ts";
import { fitAnswer } from "./fit.ts";
import { applicationRisk } from "./losses.ts";
import type { SheetText } from "./sheet_en.ts";
import { closestOf } from "./shortfall.ts";
import { distanceGuess, rateFact } from "./speed.ts";

export function riskOf(result: Recommendation, text: SheetText): Fact {
  const { description, needs, missed, farSites } = result;
  const { answers, sheet: { risks: words } } = text;
  const { placement } = description;
  const withAlert = (title: string, ...parts: string[]) => ({
    title,
    text: answers.sentences([...parts, words.alert]),
  });
  switch (result.risk) {
    case "missed": {
      const { description: instead, unmet } = missed!.instead;
      const remedy = unmet === null
        ? words.instead(printPlacement(instead.placement))
        : closestOf(instead, { needs, need: unmet }, text);
      return withAlert(words.missed, remedy);
    }
    case "database": {
      const { workload } = result.advice;
      const isFull = capacityOf(heaviestOf({ ...description, workload })).verdict === "full";
      const verdict = fitAnswer({ ...description, workload }, answers).title;
      const split = workload.preset === "kubernetes" ? answers.fit.splitEvents : answers.fit.storeLess;
      return withAlert(isFull ? words.full : words.tight, verdict, split);
    }
    case "disk":
      return withAlert(words.disk(description.fsyncMs), answers.speed.disk.slow(description.fsyncMs).text);
    case "rate": {
      const { title, text: reason } = rateFact(description, answers);
      return withAlert(words.rate, title, reason);
    }
    case "application": {
      const { title, text: remedy } = applicationRisk(result.worstLoss!, description, text);
      return withAlert(title, remedy);
    }
    case "far-leader": {
      const site = fastestSiteOf(description);
      const slowMs = Math.max(...farSites.map((leader) => writeLatencyMs(description, { leader, site })!));
      const { title, text: cost } = words.farLeader({
        farSites: farSites.map((far) => placement.sites[far]!.name),
        site: placement.sites[site]!.name,
        slowMs: printMs(slowMs),
        usualMs: printMs(usualWriteMs(description, site)),
      });
      const guess = distanceGuess(description, answers);
      return { title, text: guess ? answers.guesses.provided([guess], cost) : cost };
    }
    case "quorum": {
      const tolerated = voterCountOf(placement) - quorumOf(placement);
      const fatal = placement.sites.filter(({ voters }) => voters > tolerated).map(({ name }) => name);
      const title = fatal.length > 0 && tolerated > 0 ? words.site(fatal) : words.members(tolerated + 1);
      return withAlert(title, words.repair);
    }
  }
}
