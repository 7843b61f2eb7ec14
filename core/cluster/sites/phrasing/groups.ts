// What the readings of a placement share. A group is a phrase that counts members.

import { Failure } from "#core/base/reason.ts";
import type { Distance, Site } from "../placement.ts";
import { PLACEMENT_REASONS as REASONS } from "../placement_reasons.ts";
import { counts } from "./counts.ts";
import type { Members, Phrase } from "./grammar.ts";
import { quotable, textOf } from "./words.ts";

export interface Described {
  /** Their names and sizes are not checked yet. */
  readonly sites: readonly Partial<Site>[];
  /** If the text calls them zones or regions. */
  readonly distance: Distance | null;
}

export type Group = Extract<Phrase, Members>;
export type Sites = Exclude<Phrase, Members>;

export function membersOf({ amounts }: Members): Pick<Site, "voters" | "learners"> {
  const voters = amounts.find((amount) => !counts(amount, "learner"));
  const learners = amounts.find((amount) => counts(amount, "learner"));
  return { voters: voters?.count ?? 0, learners: learners?.count ?? 0 };
}

export function disagreement(one: Phrase, other: Phrase): Failure {
  return new Failure(REASONS.placementCountsUnclear(quoted(one), quoted(other)));
}

export function quoted(phrase: Phrase): string {
  return quotable(textOf("amounts" in phrase ? phrase.amounts[0]!.words : phrase.words));
}
