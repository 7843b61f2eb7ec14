// How a placement falls short of a requirement, and what would meet it.

import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import type { Description } from "../model/description.ts";
import { type NeedName, type Needs, slowestWriteMs, uptimeOf } from "../model/needs.ts";
import { rounded } from "../model/quantities.ts";
import type { Refusal } from "../model/result.ts";
import { percentText } from "../sentences.ts";
import type { Fact } from "./answer.ts";
import type { SheetText } from "./sheet_en.ts";

/** Why no placement meets the needs, and what would. */
export function refusalOf({ description, needs, unmet }: Refusal, text: SheetText): Fact {
  return { title: text.sheet.impossible, text: closestOf(description, { needs, need: unmet }, text) };
}

interface Shortfall {
  readonly needs: Needs;
  readonly need: NeedName;
}

/** What the placement does, beside what is required: "it is available 99.97% of the time, not 99.99%". */
export function shortfallOf(
  description: Description,
  { needs, need }: Shortfall,
  { answers, sheet }: SheetText,
): string {
  switch (need) {
    case "survive":
      return sheet.shortfall.survive(answers.suggestion.goals[needs.survive!]);
    case "availability":
      return sheet.shortfall.availability(
        percentText(uptimeOf(description)),
        rounded(100 * needs.availability!, 12),
      );
    case "latency":
      return sheet.shortfall.latency(rounded(slowestWriteMs(description), 6), needs.latency!);
  }
}

export function closestOf(closest: Description, shortfall: Shortfall, text: SheetText): string {
  const name = printPlacement(closest.placement);
  const { closest: words } = text.sheet;
  if (shortfall.need === "survive") {
    return words.survive(name, text.answers.suggestion.goals[shortfall.needs.survive!]);
  }
  return words[shortfall.need](name, shortfallOf(closest, shortfall, text));
}
