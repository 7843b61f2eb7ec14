// A loss in words, and what it means for the application.

import { memberCountOf, voterCountOf } from "#core/cluster/sites/placement.ts";
import { applicationOf } from "../model/application.ts";
import type { Description } from "../model/description.ts";
import { isHarmful } from "../model/effects.ts";
import { rounded } from "../model/quantities.ts";
import type { SheetLoss, SheetRow } from "../model/sheet_rows.ts";
import { lossLabel } from "../verdict.ts";
import type { Fact } from "./answer.ts";
import type { SheetText } from "./sheet_en.ts";

export function labelOf(loss: SheetLoss, { placement }: Description, { answers, sheet }: SheetText): string {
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

/** A few words; empty while nothing is lost, or if the application is unknown. */
export function effectText(
  { loss, effect }: SheetRow,
  description: Description,
  { sheet }: SheetText,
): string {
  const application = applicationOf(description.workload);
  if (application === null || effect === null || loss.kind === "none") return "";
  const words = sheet.applications[application.name];
  switch (effect.kind) {
    case "none":
    case "pause":
      // What runs in a lost site is lost with it.
      return words[effect.kind]("site" in loss || loss.kind === "any-site+member");
    case "slower":
      return sheet.slower;
    case "silence":
    case "long-pause":
      return words.harm([]);
    case "cut-off": {
      // A client that waits may be waiting for a member across the broken link, in whichever site it runs.
      const sites = application.failover === "waits" ? [] : effect.sites;
      return words.harm(sites.map((site) => description.placement.sites[site]!.name));
    }
    case "stop":
      return words.stop;
  }
}

/** The worst loss as the main risk, with the setting that changes it. Writes continue after that loss. */
export function applicationRisk(row: SheetRow, description: Description, text: SheetText): Fact {
  const { name, pauseMsMax } = applicationOf(description.workload)!;
  const { applications, risks } = text.sheet;
  const words = applications[name];
  const effect = row.effect!;
  const loss = row.loss.kind === "follower" ? risks.anyMember : labelOf(row.loss, description, text);
  if (!isHarmful(effect)) {
    return {
      title: risks.pause(loss, rounded((row.pauseMs?.max ?? 0) / 1e3)),
      text: words.limit(pauseMsMax / 1e3),
    };
  }
  const title = risks.harm(loss, effectText(row, description, text));
  if (effect.kind === "long-pause") return { title, text: words.raise(Math.ceil(effect.neededMs / 1e3)) };
  const link = "link" in row.loss ? row.loss.link : [];
  const bridge = description.placement.sites.find(({ voters }, site) =>
    voters > 0 && !link.some((end) => end === site)
  );
  return { title, text: effect.kind === "cut-off" ? words.cutOff(bridge?.name ?? null) : words.raise(0) };
}
