// Lets the entered round trips follow a site whose name is corrected. Another site in its place starts afresh.

import type { Site } from "#core/cluster/sites/placement.ts";
import { isPair, type NamedRoundTrips, pairKey, type Said } from "./said.ts";

/** A slip is at most this many adjacent characters, as in "clodu". */
const SLIP_LENGTH_MAX = 2;

export class NameCorrections {
  /** From before the typing began, so that the half-typed names between cloud and cairo pass nothing on. */
  #entered: Pick<Said, "sites" | "roundTrips"> = { sites: [], roundTrips: new Map() };
  #lastResult: NamedRoundTrips | null = null;

  /** The round trips for newly typed sites. */
  roundTripsFor(sites: readonly Site[], before: Said): NamedRoundTrips {
    if (before.roundTrips !== this.#lastResult) this.#entered = before;
    const corrected = correctedNames(this.#entered.sites, sites);
    const carried = [...this.#entered.roundTrips].filter(([key]) => isPair(key)).map(([key, ms]) => {
      const [a, b] = key.split(" ").map((name) => corrected.get(name) ?? name);
      return [pairKey(a!, b!), ms] as const;
    });
    this.#lastResult = new Map([...carried, ...this.#entered.roundTrips]);
    return this.#lastResult;
  }
}

/** By the old name, in lower case, the new one in its place. */
export function correctedNames(before: readonly Site[], after: readonly Site[]): Map<string, string> {
  const [olds, news] = [before, after].map((sites) => sites.map(({ name }) => name.toLowerCase())) as [
    string[],
    string[],
  ];
  const gone = olds.filter((name) => !news.includes(name));
  const added = news.filter((name) => !olds.includes(name));
  const pairs = gone.map((old, at) => [old, added[at]!] as const);
  return new Map(gone.length === added.length ? pairs.filter(([old, name]) => isSlipOf(old, name)) : []);
}

function isSlipOf(old: string, name: string): boolean {
  const sharedLength = (a: string[], b: string[]) => {
    const at = a.findIndex((character, index) => character !== b[index]);
    return at < 0 ? a.length : at;
  };
  const [a, b] = [[...old], [...name]];
  const kept = sharedLength(a, b) + sharedLength(a.toReversed(), b.toReversed());
  return kept >= Math.max(1, Math.max(a.length, b.length) - SLIP_LENGTH_MAX);
}
