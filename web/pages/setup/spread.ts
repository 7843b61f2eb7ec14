// Changes the number of machines, and keeps them spread over their sites as well as that number allows.

import { voterCountOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import type { SetupForm, SetupMachine } from "#core/etcd/setup/mod.ts";
import { votingSitesOf } from "#core/teaching/sizing/model/deployment.ts";
import { describe, type Description, statedFor } from "#core/teaching/sizing/model/description.ts";
import { usualWriteMs } from "#core/teaching/sizing/model/needs.ts";
import { spreadOver } from "#core/teaching/sizing/model/sizes_compared.ts";
import { nextMachine } from "./form.ts";
import { machinesBySite } from "./sizing_link.ts";

export class Spread {
  /** The cluster before the first change of size. Its sites remain available at every size. */
  readonly #first: Description;
  /** By the site's name, every machine that it has had, so that going from five to three and back loses nothing. */
  readonly #machines = new Map<string, SetupMachine[]>();
  #lastPlacement: string;

  constructor(first: Description) {
    this.#first = first;
    this.#lastPlacement = printPlacement(first.placement);
  }

  /** False once renaming the machines has given them other sites. */
  describes(now: Description): boolean {
    return printPlacement(now.placement) === this.#lastPlacement;
  }

  /** @param now describes `form`. */
  resize(
    form: SetupForm,
    now: Description,
    size: number,
  ): { readonly machines: SetupMachine[]; readonly description: Description } {
    const before = now.placement.sites;
    for (const [site, machines] of machinesBySite(form, before).entries()) {
      const { name } = before[site]!;
      this.#machines.set(name, [...machines, ...this.#machines.get(name)?.slice(machines.length) ?? []]);
    }
    const sites = this.#sitesFor(size);
    this.#lastPlacement = printPlacement({ sites });
    const machines = sites.flatMap(({ name, voters }) => {
      const own = this.#machines.get(name)!;
      while (own.length < voters) own.push(nextMachine([...this.#machines.values()].flat(), own.at(-1)));
      return own.slice(0, voters);
    });
    return { machines, description: describe(statedFor(this.#first, sites)) };
  }

  /** The sites that commit fastest get the extra members. */
  #sitesFor(size: number) {
    const first = this.#first, { sites } = first.placement;
    if (size === voterCountOf(first.placement)) return sites;
    const fastestFirst = votingSitesOf(first).sort((a, b) => usualWriteMs(first, a) - usualWriteMs(first, b));
    const spread = spreadOver(fastestFirst.map((site) => sites[site]!.name), size);
    return sites.flatMap(({ name }) => spread.filter((site) => site.name === name));
  }
}
