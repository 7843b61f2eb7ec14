// Sizing's answer as facts: the placement, why not a smaller one, how to run it, and its main risk.

import { voterCountOf } from "#core/cluster/sites/placement.ts";
import { tuningFlags } from "#core/etcd/setup/flags.ts";
import { type AlertName, alertsOf } from "#core/etcd/setup/production/alerts.ts";
import { survives } from "../losses.ts";
import { type Advice, adviceFor } from "./advice.ts";
import { mindsSlowWrites } from "./application.ts";
import { bestAmong, type Choice, choose, spares } from "./choice.ts";
import { advisedTuning, farSitesOf, votingSitesOf } from "./deployment.ts";
import type { Description } from "./description.ts";
import { diskVerdict } from "./disk.ts";
import { isHarmful, worstBy } from "./effects.ts";
import { machineNamesOf } from "./machine_names.ts";
import {
  meets,
  NEED_NAMES,
  type NeedName,
  type Needs,
  needsOf,
  NO_NEEDS,
  usualGoalOf,
  votersOf,
} from "./needs.ts";
import { everyRowOf, type SheetRow } from "./sheet_rows.ts";
import { isRateRuledOut } from "./write_rate.ts";

export type SizingResult = Recommendation | Refusal;

interface Asked {
  /** What the user described: a placement, or the sites to choose among. */
  readonly asked: Description;
  readonly needs: Needs;
}

export interface Recommendation extends Asked {
  readonly kind: "placement";
  /** The user's own placement, or the chosen one. */
  readonly description: Description;
  /** The first need that the user's own placement misses, and what Sizing would choose in its sites. */
  readonly missed: { readonly need: NeedName; readonly instead: Choice } | null;
  /** Null for a single voter. */
  readonly smaller: Smaller | null;
  readonly advice: Advice;
  readonly flags: readonly string[];
  /** The sites whose voters clients use. Far ones are left out where slower writes matter. */
  readonly clientSites: readonly number[];
  readonly farSites: readonly number[];
  readonly endpoints: readonly string[];
  /** For the application, the worst of the losses to survive and of the broken links; null if it is unknown. */
  readonly worstLoss: SheetRow | null;
  readonly risk: Risk;
  /** The risk's rule, as the production files have it. */
  readonly alert: { readonly name: AlertName; readonly expr: string };
}

/** No placement in these sites meets the needs. */
export interface Refusal extends Asked {
  readonly kind: "impossible";
  readonly unmet: NeedName;
  /** The placement that comes closest. */
  readonly description: Description;
}

/** The best placement of the next smaller odd size, and what speaks against it. */
export interface Smaller {
  readonly description: Description;
  /** "nothing": it tolerates as many failures. */
  readonly objection: NeedName | "restart" | "tolerance" | "nothing";
  /** Those that `objection` refers to. */
  readonly needs: Needs;
}

/** In the order in which they are checked, with their alerts. */
const RISKS = {
  "missed": "EtcdMemberDown",
  "database": "EtcdQuotaNearlyUsed",
  "disk": "EtcdSlowDisk",
  "rate": "EtcdApplyBehind",
  "application": "EtcdMemberDown",
  "far-leader": "EtcdFarLeader",
  "quorum": "EtcdMemberDown",
} as const satisfies Record<string, AlertName>;
export type Risk = keyof typeof RISKS;

export function resultOf(asked: Description): SizingResult {
  const needs = needsOf(asked);
  const { description, unmet } = asked.stated.choosesCounts
    ? choose(asked, needs)
    : { description: asked, unmet: null };
  if (unmet !== null) return { kind: "impossible", asked, needs, unmet, description };

  const missedNeed = NEED_NAMES.find((name) => !meets(description, needs, name));
  const advice = adviceFor(description);
  const tuning = advisedTuning(description);
  const farSites = farSitesOf(description);
  const avoided = mindsSlowWrites(description.workload) ? farSites : [];
  const clientSites = votingSitesOf(description).filter((site) => !avoided.includes(site));
  const worstLoss = worstLossOf(description, { needs, clientSites });
  const worst = worstLoss?.effect ?? null;
  const names = machineNamesOf(description.placement.sites);
  const applies: Readonly<Record<Risk, boolean>> = {
    "missed": missedNeed !== undefined,
    "database": advice.capacity.verdict !== "fits",
    "disk": diskVerdict(description.fsyncMs) === "slow",
    "rate": isRateRuledOut(description),
    // A far leader lasts, so it is worse than a pause that the application rides out.
    "application": worst !== null && worst.kind !== "stop" && (isHarmful(worst) || avoided.length === 0),
    "far-leader": avoided.length > 0 && worst?.kind !== "stop",
    "quorum": true,
  };
  const risk = (Object.keys(RISKS) as Risk[]).find((name) => applies[name])!;
  const alerts = alertsOf(tuning.timeouts, farSites.flatMap((site) => names[site]!));
  const isLinkRisk = risk === "application" && worstLoss!.loss.kind === "link";
  const linkAlert = worst?.kind === "cut-off" ? "EtcdMemberWithoutLeader" : "EtcdPeerUnreachable";
  const isFarRisk = missedNeed === "latency" && farSites.length > 0;
  const alertName = isFarRisk ? RISKS["far-leader"] : isLinkRisk ? linkAlert : RISKS[risk];
  return {
    kind: "placement",
    asked,
    needs,
    description,
    missed: missedNeed === undefined ? null : { need: missedNeed, instead: choose(asked, needs) },
    smaller: smallerThan(description, { asked, needs: missedNeed === undefined ? needs : NO_NEEDS }),
    advice,
    flags: tuningFlags(tuning).map(({ flag, value }) => `--${flag}=${value}`),
    clientSites,
    farSites,
    endpoints: clientSites.flatMap((site) => names[site]!).map((name) => `https://${name}:2379`),
    worstLoss,
    risk,
    alert: { name: alertName, expr: alerts[alertName].expr },
  };
}

function worstLossOf(
  description: Description,
  { needs, clientSites }: { readonly needs: Needs; readonly clientSites: readonly number[] },
): SheetRow | null {
  const goal = needs.survive ?? usualGoalOf(votingSitesOf(description).length);
  const isAsked = ({ loss: { kind } }: SheetRow) =>
    ["member", "follower", "leader", "link", goal].includes(kind) ||
    (kind === "site" && goal === "site+member");
  const rows = everyRowOf(description, clientSites).filter((row) => row.effect !== null && isAsked(row));
  return worstBy(rows, ({ effect }) => effect!) ?? null;
}

function smallerThan(own: Description, { asked, needs: stated }: Asked): Smaller | null {
  const size = voterCountOf(own.placement);
  if (size === 1) return null;
  // A typed placement that survives a site is compared with one that does too.
  const needs: Needs = {
    ...stated,
    survive: stated.survive ?? (survives(votersOf(own), "site") ? "site" : null),
  };
  const { description, unmet } = bestAmong(asked, needs, [size - 1 - size % 2]);
  const sparesRestart = size > 3 && spares(own, description, needs);
  const objection = unmet ?? (sparesRestart ? "restart" : size % 2 === 1 ? "tolerance" : "nothing");
  return { description, objection, needs };
}
