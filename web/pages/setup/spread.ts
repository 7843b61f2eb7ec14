// Spreads another number of machines over a cluster's sites, as well as that number allows.

import { type Site, voterCountOf } from "#core/cluster/sites/placement.ts";
import { votingSitesOf } from "#core/teaching/sizing/model/deployment.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { usualWriteMs } from "#core/teaching/sizing/model/needs.ts";
import { spreadOver } from "#core/teaching/sizing/model/sizes_compared.ts";

/** The sites that commit fastest get the extra members. */
export function sitesFor(size: number, description: Description): readonly Site[] {
  const { sites } = description.placement;
  if (size === voterCountOf(description.placement)) return sites;
  const fastestFirst = votingSitesOf(description).sort((a, b) =>
    usualWriteMs(description, a) - usualWriteMs(description, b)
  );
  const spread = spreadOver(fastestFirst.map((site) => sites[site]!.name), size);
  return sites.flatMap(({ name }) => spread.filter((site) => site.name === name));
}
