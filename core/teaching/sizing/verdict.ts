// The fault tolerance table in words: a verdict, one thing worth knowing, and how to reach a better
// placement.

import { type Placement, voterCountOf } from "../../cluster/sites/placement.ts";
import { type Loss, quorumOf } from "./losses.ts";
import type { BetterPlacement } from "./nearest_better.ts";
import type { ToleranceStrings } from "./tolerance_en.ts";
import { needsFarSite, type ToleranceRow, toleranceRow } from "./tolerance_table.ts";

export interface PlacementVerdict {
  readonly headline: string;
  readonly detail: string;
}

export function verdictOf(placement: Placement, text: ToleranceStrings): PlacementVerdict {
  return { headline: headlineOf(placement, text.verdict), detail: detailOf(placement, text.detail) };
}

export function lossLabel(
  loss: Loss,
  nameOf: (site: number) => string,
  { losses }: ToleranceStrings,
): string {
  if ("site" in loss) return losses[loss.kind](nameOf(loss.site));
  return "link" in loss ? losses.link(nameOf(loss.link[0]), nameOf(loss.link[1])) : losses[loss.kind];
}

/** "Move one voter from A to a new site." */
export function changeSentence(
  from: Placement,
  { changes }: BetterPlacement,
  text: ToleranceStrings,
): string {
  const namesWhere = (sign: number) =>
    from.sites.filter((_, site) => Math.sign(changes[site]!) === sign).map(({ name }) => name);
  const total = (sign: number) => changes.reduce((sum, change) => sum + Math.max(0, sign * change), 0);
  const moved = Math.min(total(1), total(-1));
  if (changes.every((change, site) => change >= 0 && change <= (from.sites[site]?.learners ?? 0))) {
    return text.better.promote(total(1), namesWhere(1));
  }
  return text.better.change({
    moved,
    added: total(1) - moved,
    removed: total(-1) - moved,
    sources: namesWhere(-1),
    targets: namesWhere(1),
    newSites: changes.slice(from.sites.length).filter((change) => change > 0).length,
  });
}

/** The footnotes that these rows need, each as a term and the rest of its explanation. */
export function notesFor(rows: readonly ToleranceRow[], { notes }: ToleranceStrings): [string, string][] {
  const has = (risk: ToleranceRow["forcedRestart"]) =>
    rows.some(({ forcedRestart }) => forcedRestart === risk);
  return [
    notes.writes,
    notes.latency,
    ...(rows.some(({ writes }) => !writes) ? [notes.forced] : []),
    ...(has("can-lose") ? [notes.canLose] : []),
    ...(has("restore-only") ? [notes.learner] : []),
    ...(has("copy-survives") || has("one-side") ? [notes.newest] : []),
  ];
}

function headlineOf(placement: Placement, text: ToleranceStrings["verdict"]): string {
  const { sites } = placement;
  const tolerated = voterCountOf(placement) - quorumOf(placement);
  const fatal = sites.filter(({ voters }) => voters > tolerated).map(({ name }) => name);
  if (fatal.length === 2) return text.stopsWithEither(fatal);
  if (tolerated === 0) return text.noTolerance(voterCountOf(placement));
  if (sites.length === 1) return text.oneSite(tolerated);
  if (fatal.length === 1) return text.notSite(tolerated, fatal[0]!);
  return text.anySite(tolerated, tolerated - Math.max(...sites.map(({ voters }) => voters)));
}

function detailOf(placement: Placement, text: ToleranceStrings["detail"]): string {
  const { sites } = placement;
  const voterCount = voterCountOf(placement);
  const quorum = quorumOf(placement);
  const rows = sites.map((_, site) => toleranceRow(placement, { kind: "site", site }));
  const standby = sites.find(({ learners }, site) => learners > 0 && rows[site]!.writes);
  if (standby && rows.some(({ writes }) => !writes)) return text.learner(standby.name);
  const alone = sites.find(({ voters }) => voters >= quorum);
  if (alone && sites.length > 1) return text.commitsAlone(alone.name);
  if (rows.filter(({ writes }) => !writes).length === 2) return text.storedInBoth;
  if (voterCount % 2 === 0) return text.even(voterCount);

  const fastest = ({ latencyMs }: (typeof rows)[number]) =>
    Math.min(...latencyMs.map((ms) => ms?.min ?? Infinity));
  const slowest = Math.max(...rows.map(fastest));
  const usual = fastest(toleranceRow(placement, { kind: "none" }));
  if (sites.length > 1 && slowest > usual && needsFarSite(placement, slowest)) {
    return text.slower(
      sites.filter((_, site) => fastest(rows[site]!) === slowest).map(({ name }) => name),
      slowest,
    );
  }
  return text.quorum(quorum, voterCount);
}
