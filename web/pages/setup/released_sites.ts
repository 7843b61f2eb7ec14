// Links up to 0.12.0 did not store the machines' sites. This finds the sites that those releases showed for them.

import { isPlacement, placementOf, type Site, voterCountOf } from "#core/cluster/sites/placement.ts";
import type { SetupMachine } from "#core/etcd/setup/mod.ts";

/**
 * By machine, the name of its site; empty for a cluster in one site.
 * @param fromSizing the sites of the description in the link.
 */
export function releasedSitesOf(machines: readonly SetupMachine[], fromSizing: readonly Site[]): string[] {
  // "etcd-fra-1" is in fra, and "etcd-a-1" in A.
  const labels = machines.map(({ name }) => /^etcd-(?<label>.+)-\d+$/.exec(name)?.groups?.label ?? "")
    .map((label) => label.length === 1 ? label.toUpperCase() : label);
  const own = [...new Set(labels)].map((name) => ({
    name,
    voters: labels.filter((label) => label === name).length,
  }));
  const voting = fromSizing.filter(({ voters }) => voters > 0);
  if (own.length > 1 && isPlacement(placementOf(own))) {
    const isSameShape = own.map(({ voters }) => voters).join() === voting.map(({ voters }) => voters).join();
    return isSameShape
      ? labels.map((label) => voting[own.findIndex(({ name }) => name === label)]!.name)
      : labels;
  }
  // Renamed machines are in the order of the description's sites.
  const isSameSize = voting.length > 1 && voterCountOf({ sites: voting }) === machines.length;
  return isSameSize ? voting.flatMap(({ name, voters }) => new Array<string>(voters).fill(name)) : [];
}
