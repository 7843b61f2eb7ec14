// Sizing's answer on one sheet, in words. The page, the terminal and the clipboard lay out the same parts.

import { memberCountOf, voterCountOf } from "#core/cluster/sites/placement.ts";
import { quorumOf } from "../losses.ts";
import { peakRangeOf, releasesCovered } from "../model/advice.ts";
import { capacityOf } from "../model/capacity.ts";
import type { Service } from "../model/client_view.ts";
import { type Description, statedValue } from "../model/description.ts";
import { printBytes, rounded } from "../model/quantities.ts";
import type { Recommendation } from "../model/result.ts";
import { type SheetLoss, sheetRowsOf } from "../model/sheet_rows.ts";
import { verifyCommand } from "../real_commands.ts";
import { lossLabel, verdictOf } from "../verdict.ts";
import { type Fact, secondsRange } from "./answer.ts";
import { noticesFor } from "./notices.ts";
import { riskOf } from "./risk.ts";
import type { SheetText } from "./sheet_en.ts";
import { shortfallOf } from "./shortfall.ts";
import { distanceGuess } from "./speed.ts";
import { summaryOf } from "./summary.ts";
import { type WhyNot, whyNotOf } from "./why_not.ts";

/** A fact with a line to copy. */
export interface Section extends Fact {
  readonly code: string;
}

export interface Sheet {
  readonly load: string;
  readonly headline: string;
  readonly lead: string;
  /** The requirement that the user's own placement misses. */
  readonly missed: string | null;
  readonly notices: readonly string[];
  readonly whyNot: WhyNot | null;
  readonly siteCount: number;
  /** The sites whose clients the rows show. */
  readonly columns: readonly string[];
  /** `clients` is null where writes stop. */
  readonly rows: readonly {
    readonly label: string;
    readonly clients: readonly Service[] | null;
    readonly pause: string;
  }[];
  readonly flags: Section;
  readonly machines: string | null;
  readonly endpoints: Section;
  readonly risk: Section;
  readonly proof: Section;
  readonly assumptions: string;
}

export function sheetOf(result: Recommendation, text: SheetText): Sheet {
  const { asked, description, needs, missed, smaller, advice, nearSites, farSites, endpoints } = result;
  const { placement, workload } = description;
  const { answers, sheet: words } = text;
  const names = placement.sites.map(({ name }) => name);
  const voterCount = voterCountOf(placement);
  const risk = riskOf(result, text);
  const endpointsFlag = workload.preset === "kubernetes" ? "--etcd-servers" : "--endpoints";
  return {
    load: words.load(answers.summary.workload(workload)[0]!),
    headline: words.headline(placement.sites, asked.stated.choosesCounts === true),
    lead: answers.sentences([
      verdictOf(placement, answers.tolerance).headline,
      words.quorum(quorumOf(placement)),
    ]),
    missed: missed && words.missed(shortfallOf(description, { needs, need: missed.need }, text)),
    notices: noticesFor(asked, answers),
    whyNot: smaller && whyNotOf(description, smaller, text),
    siteCount: names.length,
    columns: nearSites.map((site) => names[site]!),
    rows: sheetRowsOf(description, nearSites).map(({ loss, clients, pauseMs }) => ({
      label: labelOf(loss, description, text),
      clients,
      pause: pauseMs ? secondsRange(pauseMs) : "",
    })),
    flags: { title: words.flags, text: quotaSentences(result, text), code: result.flags.join("\n") },
    machines: advice.needs && words.machines(advice.needs.machine, printBytes(advice.needs.volumeBytes, 4)),
    endpoints: {
      title: farSites.length > 0 ? words.nearEndpoints(endpoints.length) : words.endpoints,
      text: memberCountOf(placement) > voterCount ? words.noLearners : "",
      code: `${endpointsFlag}=${endpoints.join(",")}`,
    },
    risk: { title: words.risk(risk.title), text: risk.text, code: result.alert.expr },
    proof: { ...words.proof, code: verifyCommand(description) },
    assumptions: assumptionsOf(result, text),
  };
}

function labelOf(loss: SheetLoss, { placement }: Description, { answers, sheet }: SheetText): string {
  switch (loss.kind) {
    case "follower":
    case "leader":
    case "any-link":
    case "any-site+member":
      return sheet.losses[loss.kind];
    case "voters":
      return sheet.losses.voters(loss.count, memberCountOf(placement) > voterCountOf(placement));
    default:
      return lossLabel(loss, (site) => placement.sites[site]!.name, answers.tolerance);
  }
}

function quotaSentences({ description, advice }: Recommendation, { answers, sheet }: SheetText): string {
  const { workload, capacity } = advice;
  const peakBytes = peakRangeOf({ ...description, workload })?.max ?? capacity.neededBytes;
  const { secondsUntilQuota } = capacityOf(description.workload);
  return answers.sentences([
    sheet.quota[capacity.verdict](printBytes(workload.quotaBytes, 3), printBytes(peakBytes)),
    workload.retention === "kubernetes" && sheet.apiServerCompacts,
    secondsUntilQuota !== null && capacity.verdict !== "full" && sheet.needsFlags,
  ]);
}

function assumptionsOf({ asked, description, needs }: Recommendation, { answers, sheet }: SheetText): string {
  const assumed = summaryOf(description, answers).filter(({ assumed }) => assumed !== null);
  const isAssumed = (name: string) => assumed.some(({ part }) => part === name);
  const { member, site } = description.uptime;
  const assumesGoal = needs.survive !== null && statedValue(asked.stated, "survive") === null;
  const parts = [
    assumesGoal && sheet.assumed.goal(answers.suggestion.goals[needs.survive!]),
    distanceGuess(asked, answers),
    isAssumed("leader") && sheet.assumed.leader(description.placement.sites[description.leader]!.name),
    isAssumed("disk") && answers.guesses.fsync(description.fsyncMs),
    isAssumed("workload") && sheet.assumed.load(answers.summary.workload(description.workload).slice(-2)),
  ].filter((part) => typeof part === "string");
  return answers.sentences([
    sheet.predicted(releasesCovered(description)),
    parts.length > 0 && sheet.assumed.all(parts),
    needs.availability !== null && answers.speed.uptimes(rounded(100 * member, 10), rounded(100 * site, 10)),
  ]);
}
