// Members over a number of sites: in all, or in each.

import { Failure } from "#core/base/reason.ts";
import { SITE_COUNT_MAX } from "../placement.ts";
import { PLACEMENT_REASONS as REASONS } from "../placement_reasons.ts";
import { listedCounts } from "./count_list.ts";
import { isBare } from "./counts.ts";
import type { Phrase } from "./grammar.ts";
import { type Described, disagreement, type Group, membersOf, type Sites } from "./groups.ts";
import { is, notUnderstood, quotable, textOf, type Word } from "./words.ts";

/** "5 nodes in 3 zones", "3 zones, 2 nodes each", "3 nodes, one per zone" or "3 zones: 2+2+1". */
export function spreadSites(
  phrases: readonly Phrase[],
  sites: Sites | null,
  words: readonly Word[],
): Described {
  const groups = phrases.filter((phrase): phrase is Group => "amounts" in phrase);
  const isProduct = phrases.length === 2 && sites !== null && phrases[1]!.separator?.kind === "times";
  const perSite = groups.filter(({ each }) => isProduct || each !== null);
  const totals = groups.filter((group) => !perSite.includes(group));
  // "2 sites with 3 nodes" may have three or six.
  const unclear = phrases.find((phrase) =>
    !perSite.includes(phrase as Group) && !isProduct && is(phrase.separator ?? undefined, "with", "times")
  );
  if (unclear !== undefined) throw notUnderstood([unclear.separator!]);
  if (sites !== null && sites.count > SITE_COUNT_MAX) {
    throw new Failure(REASONS.placementTooWide(SITE_COUNT_MAX));
  }
  if (perSite.length > 1) throw disagreement(perSite[0]!, perSite[1]!);
  if (perSite.length === 1) return repeatedSites(perSite[0]!, { totals, sites });

  const { count, distance } = sites!;
  const [total, ...others] = totals as [Group, ...Group[]];
  if (count > 1 && totals.some((group) => membersOf(group).learners > 0) && others.length < count - 1) {
    throw new Failure(REASONS.placementLearnersUnplaced());
  }
  if (others.length > 0) {
    // Between the counts, the sites belong to the first: "3 nodes in 2 zones, 1 node".
    const isApart = sites === phrases[0] || (sites === phrases.at(-1) && totals.length > 2) ||
      (sites === phrases.at(-1) && others[0]!.separator?.text === "+");
    if (totals.length !== count || !isApart) throw disagreement(sites!, totals.at(-1)!);
    return { sites: listedCounts(totals), distance };
  }
  const { voters, learners } = membersOf(total);
  // "3+2 DCs" may be five members, and "2 nodes + 1 site" three.
  const isSum = isBare(total.amounts[0]!)
    ? !sites!.hasPreposition
    : count === 1 && sites!.separator?.text === "+";
  if (count === 0 || voters < count || isSum) throw disagreement(total, sites!);
  // "2 DCs of 3 nodes" may have three or six, too.
  const afterSites = words[words.indexOf(sites!.noun) + 1];
  const mayBePerSite = sites === phrases[0] && /^(of|has|have|runs?)$/i.test(afterSites?.text ?? "");
  if (count > 1 && mayBePerSite) throw disagreement(sites!, total);
  // As evenly as possible: 2+2+1.
  const spread = Array.from({ length: count }, (_, site) => Math.ceil((voters - site) / count));
  return { sites: spread.map((voters) => ({ voters, learners })), distance };
}

function repeatedSites(
  group: Group,
  { totals: [total, otherTotal], sites }: { readonly totals: readonly Group[]; readonly sites: Sites | null },
): Described {
  const members = membersOf(group);
  const noun = group.each?.noun ?? null;
  if (otherTotal !== undefined) throw disagreement(total!, otherTotal);
  if (sites === null && (noun === null || total === undefined)) {
    throw new Failure(REASONS.placementWithoutSiteCount(group.each!.word.text));
  }
  // "3 zones, 1 per rack". A site can be any of these.
  if (sites !== null && noun !== null && noun.thing !== sites.noun.thing && noun.thing !== "site") {
    throw new Failure(REASONS.placementWithoutSiteCount(quotable(textOf([group.each!.word, noun]))));
  }
  const all = total && membersOf(total);
  const count = sites?.count ?? all!.voters / members.voters;
  const addsUp = all === undefined ||
    (all.voters === count * members.voters && all.learners === count * members.learners);
  if (!Number.isInteger(count) || count === 0 || !addsUp) throw disagreement(total ?? sites!, group);
  if (count > SITE_COUNT_MAX) throw new Failure(REASONS.placementTooWide(SITE_COUNT_MAX));
  return {
    sites: new Array(count).fill(members),
    distance: sites === null ? noun!.distance : sites.distance,
  };
}
