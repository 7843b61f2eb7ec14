// The fault tolerance table in words, for the pages and the terminal. Each verdict follows from the downtimes.

import { memberCountOf, placementOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { majorityOf, toleratedFailures } from "#core/member/raft/quorum.ts";
import { type Description, withSites } from "../model/description.ts";
import { rounded } from "../model/quantities.ts";
import { availabilityOf, everySize, spreadOver } from "../model/sizes_compared.ts";
import type { AnswerStrings } from "./en.ts";
import { downtimeText } from "./speed.ts";

export type SizeRow = ReturnType<typeof sizeRows>[number];

export function sizeRows(description: Description, text: AnswerStrings) {
  const all = everySize(description);
  return all.map((sized, at) => {
    const size = at + 1, objection = objectionTo(size, all, text);
    const copyCount = memberCountOf(sized.placement) - 1;
    return {
      sized,
      size,
      quorum: majorityOf(size),
      tolerates: toleratedFailures(size),
      placement: countsText(sized),
      downtime: downtimeText(downMinutes(sized), text),
      downMinutes: downMinutes(sized),
      copyCount,
      copies: text.sizes.copies(copyCount),
      verdict: objection ?? text.sizes.odd[at / 2]!,
      isAdvised: objection === null && (size === 3 || size === 5),
    };
  });
}

/** What the rows assume. */
export function sizeRowsNote(description: Description, text: AnswerStrings): string {
  const { member, site } = description.uptime;
  return text.sentences([
    text.sizes.spread(everySize(description).at(-1)!.placement.sites.length),
    text.speed.uptimes(rounded(100 * member, 10), rounded(100 * site, 10)),
  ]);
}

/** Null for an odd size that neither a smaller cluster nor an even spread beats. */
function objectionTo(size: number, all: readonly Description[], text: AnswerStrings): string | null {
  const own = all[size - 1]!;
  // A difference that the table rounds away does not count.
  const beats = (other: Description) =>
    downMinutes(other) < downMinutes(own) &&
    downtimeText(downMinutes(other), text) !== downtimeText(downMinutes(own), text);
  if (size === 1) return null;
  if (size % 2 === 0) return text.sizes[beats(all[size - 2]!) ? "worse" : "noGain"](size - 1);
  const spread = withSites(own, spreadOver(own.placement.sites.map(({ name }) => name), size));
  if (beats(spread)) return text.sizes.uneven(countsText(spread));
  return beats(all[size - 3]!) ? text.sizes.worse(size - 2) : null;
}

const downMinutes = (sized: Description) => availabilityOf(sized).downMinutesPerYear;

function countsText({ placement }: Description): string {
  return printPlacement(placementOf(placement.sites.map(({ voters, learners }) => ({ voters, learners }))));
}
