// Changes to a placement that are made by pointing instead of typing.

import { type PlacedMember, type Site, siteLetter } from "#core/cluster/sites/placement.ts";
import { namesFor } from "#core/teaching/sizing/nearest_better.ts";

/**
 * With one more member in site `to`, which may be a new one. `moved` leaves its site; without it, a voter is
 * added.
 * @param keepsNames otherwise sites without names of their own are lettered from A again.
 */
export function withMemberIn(
  sites: readonly Site[],
  to: number,
  { moved, keepsNames = false }: { moved?: PlacedMember | undefined; keepsNames?: boolean } = {},
): Site[] {
  const kind = moved?.isLearner ? "learners" : "voters";
  const changed = namesFor({ sites }, Math.max(sites.length, to + 1)).map((name, index) => {
    const site = sites[index] ?? { name, voters: 0, learners: 0 };
    return { ...site, [kind]: site[kind] + Number(index === to) - Number(index === moved?.site) };
  }).filter(({ voters, learners }) => voters + learners > 0);
  return keepsNames || hasOwnNames(sites) ? changed : lettered(changed);
}

function hasOwnNames(sites: readonly Site[]): boolean {
  return sites.some(({ name }, index) => name !== siteLetter(index));
}

export function lettered(sites: readonly Site[]): Site[] {
  return sites.map((site, index) => ({ ...site, name: siteLetter(index) }));
}
