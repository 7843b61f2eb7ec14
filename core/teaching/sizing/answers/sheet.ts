// Sizing's answer on one sheet, in words. The page, the terminal and the clipboard lay out the same parts.

import { quorumOf } from "../losses.ts";
import { heaviestOf, releasesCovered } from "../model/advice.ts";
import { applicationOf } from "../model/application.ts";
import { capacityOf, HEADROOM, neededBytesOf } from "../model/capacity.ts";
import { statedValue } from "../model/description.ts";
import { isHarmful } from "../model/effects.ts";
import { parseBytes, printBytes, rounded } from "../model/quantities.ts";
import type { Recommendation } from "../model/result.ts";
import { sheetRowsOf, type SheetService } from "../model/sheet_rows.ts";
import { verifyCommand } from "../real_commands.ts";
import { verdictOf } from "../verdict.ts";
import { secondsRange, type Section } from "./answer.ts";
import { changesOf } from "./changes.ts";
import { endpointsSection } from "./endpoints.ts";
import { effectText, labelOf } from "./losses.ts";
import { noticesByWeight } from "./notices.ts";
import { riskOf } from "./risk.ts";
import type { SheetText } from "./sheet_en.ts";
import { shortfallOf } from "./shortfall.ts";
import { distanceGuess } from "./speed.ts";
import { summaryOf } from "./summary.ts";
import { type WhyNot, whyNotOf } from "./why_not.ts";

/** Smaller keys change the peak by less than its rounding. */
const KEY_SHARE_SHOWN = 0.05;

export interface Sheet {
  readonly load: string;
  readonly headline: string;
  readonly lead: string;
  /** The requirement that the user's own placement misses. */
  readonly missed: string | null;
  /** What can change a decision: first how the advice departs from the request. */
  readonly notices: readonly string[];
  readonly whyNot: WhyNot | null;
  readonly siteCount: number;
  /** The sites whose clients the rows show. */
  readonly columns: readonly string[];
  /** The head of the column of effects; null if the application is unknown. */
  readonly application: string | null;
  /** `clients` is null where writes stop. */
  readonly rows: readonly {
    readonly label: string;
    readonly clients: readonly SheetService[] | null;
    readonly pause: string;
    readonly effect: string;
    readonly isHarmful: boolean;
  }[];
  readonly flags: Section;
  readonly machines: string | null;
  readonly endpoints: Section;
  readonly risk: Section;
  readonly proof: Section;
  readonly assumptions: string;
}

export function sheetOf(result: Recommendation, text: SheetText): Sheet {
  const { asked, description, needs, missed, smaller, advice, clientSites } = result;
  const { placement, workload } = description;
  const { answers, sheet: words } = text;
  const names = placement.sites.map(({ name }) => name);
  const risk = riskOf(result, text);
  const application = applicationOf(workload);
  const { decisive, remarks } = noticesByWeight(asked, answers);
  const changes = changesOf(description, answers);
  return {
    load: words.load(answers.summary.workload(workload)[0]!),
    headline: words.headline(placement.sites, asked.stated.choosesCounts === true),
    lead: answers.sentences([
      verdictOf(placement, answers.tolerance).headline,
      words.quorum(quorumOf(placement)),
    ]),
    missed: missed && words.missed(shortfallOf(description, { needs, need: missed.need }, text)),
    notices: changes === null ? decisive : [changes, ...decisive],
    whyNot: smaller && whyNotOf(description, smaller, text),
    siteCount: names.length,
    columns: clientSites.map((site) => names[site]!),
    application: application && words.applications[application.name].name,
    rows: sheetRowsOf(description, clientSites).map((row) => ({
      label: labelOf(row.loss, description, text),
      clients: row.clients,
      pause: row.pauseMs ? secondsRange(row.pauseMs) : "",
      effect: effectText(row, description, text),
      isHarmful: row.effect !== null && isHarmful(row.effect),
    })),
    flags: { title: words.flags, text: quotaSentences(result, text), code: result.flags.join("\n") },
    machines: advice.needs && words.machines(advice.needs.machine, printBytes(advice.needs.volumeBytes, 4)),
    endpoints: endpointsSection(result, text),
    risk: { title: words.risk(risk.title), text: risk.text, code: result.alert.expr },
    proof: { ...words.proof, code: verifyCommand(description) },
    assumptions: answers.sentences([loadSentence(result, text), assumptionsOf(result, text), ...remarks]),
  };
}

function quotaSentences(
  { description, advice: { workload } }: Recommendation,
  { answers, sheet }: SheetText,
): string {
  const peakBytes = neededBytesOf(heaviestOf({ ...description, workload }));
  const verdictFor = (quota: number, peak: number) =>
    peak >= quota ? "full" : HEADROOM * peak > quota ? "tight" : "fits";
  const verdict = verdictFor(workload.quotaBytes, peakBytes);
  // The printed figures must give the same verdict: 8 GiB is not "less than twice 4 GiB".
  const printed = [2, 3, 4, 6, 12].map((digits) => ({
    quota: printBytes(workload.quotaBytes, Math.max(3, digits)),
    peak: printBytes(peakBytes, digits),
  }));
  const { quota, peak } =
    printed.find((one) => verdictFor(parseBytes(one.quota)!, parseBytes(one.peak)!) === verdict) ??
      printed[0]!;
  const { secondsUntilQuota } = capacityOf(description.workload);
  return answers.sentences([
    sheet.quota[verdict](quota, peak),
    workload.retention === "kubernetes" && sheet.apiServerCompacts,
    secondsUntilQuota !== null && verdict !== "full" && sheet.needsFlags,
  ]);
}

/** All that the estimated peak is computed from. */
function loadSentence({ description, advice }: Recommendation, { answers, sheet }: SheetText): string {
  const heaviest = heaviestOf({ ...description, workload: advice.workload });
  const { keyBytes, todayBytes, keys, valueBytes } = heaviest;
  const { assumed } = summaryOf(description, answers).find(({ part }) => part === "workload")!;
  const isUpperEnd = keys !== advice.workload.keys || valueBytes !== advice.workload.valueBytes;
  const lines = answers.summary.workload(heaviest);
  const parts = [
    ...lines.slice(0, -2),
    isUpperEnd ? sheet.workload.upTo(lines.at(-2)!) : lines.at(-2)!,
    keyBytes > KEY_SHARE_SHOWN * valueBytes && sheet.workload.keySize(printBytes(keyBytes, 3)),
    lines.at(-1)!,
    todayBytes !== undefined && sheet.workload.today(printBytes(todayBytes, 3)),
  ];
  return sheet.workload.all(parts.filter((part) => part !== false), assumed);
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
    description.workload.preset === "discovery" &&
    sheet.assumed.ttl(applicationOf(description.workload)!.pauseMsMax / 1e3),
  ].filter((part) => typeof part === "string");
  return answers.sentences([
    sheet.predicted(releasesCovered(description)),
    parts.length > 0 && sheet.assumed.all(parts),
    needs.availability !== null && answers.speed.uptimes(rounded(100 * member, 10), rounded(100 * site, 10)),
  ]);
}
