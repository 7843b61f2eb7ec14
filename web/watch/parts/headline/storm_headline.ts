// The headline while elections keep failing, or leaders keep being replaced. No frame can show that, so it comes
// from the account.

import type { Account } from "#core/cluster/account/account.ts";
import { stormAt } from "#core/cluster/account/storms.ts";
import { type Situation, situationOf } from "#core/cluster/frame/situation.ts";
import type { Rich } from "#web/text/rich.ts";
import type { Moment } from "#web/watch/model/moment.ts";
import type { AccountWords } from "#web/watch/text/account/words.ts";

/** The other situations, such as a lost quorum, matter more. */
const REPLACED: readonly Situation["kind"][] = [
  "leads",
  "stale",
  "leaders",
  "waiting",
  "campaign",
  "splitVote",
];

/** Null at other times. */
export function stormHeadline(
  { frame, pastMs }: Pick<Moment, "frame" | "pastMs">,
  { storms }: Account,
  words: AccountWords,
): { readonly lines: readonly Rich[]; readonly detail: Rich } | null {
  const storm = stormAt(storms, pastMs ?? Infinity);
  if (storm === null || !REPLACED.includes(situationOf(frame).kind)) return null;
  const [sentence, detail] = words.stormHeadline(storm);
  return { lines: [[sentence]], detail: [detail] };
}
