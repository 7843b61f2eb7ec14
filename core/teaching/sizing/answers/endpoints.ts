// The sheet's endpoints, as the application's configuration takes them, and the sites of their machines.

import { memberCountOf, voterCountOf } from "#core/cluster/sites/placement.ts";
import { votingSitesOf } from "../model/deployment.ts";
import { labelOf, machineNamesOf } from "../model/machine_names.ts";
import type { Recommendation } from "../model/result.ts";
import type { Preset } from "../model/workload.ts";
import type { Section } from "./answer.ts";
import type { SheetText } from "./sheet_en.ts";

const SETTINGS: Readonly<Record<Preset, (urls: readonly string[]) => string>> = {
  general: (urls) => `--endpoints=${urls.join(",")}`,
  kubernetes: (urls) => `--etcd-servers=${urls.join(",")}`,
  patroni: (urls) => `etcd3:\n  protocol: https\n  hosts: ${urls.join(",").replaceAll("https://", "")}`,
  // A field of clientv3.Config.
  discovery: (urls) => `Endpoints: []string{${urls.map((url) => `"${url}"`).join(", ")}},`,
};

export function endpointsSection(
  { description, clientSites, endpoints }: Recommendation,
  { answers, sheet: words }: SheetText,
): Section {
  const { placement, workload } = description;
  const siteNames = placement.sites.map(({ name }) => name);
  const machines = machineNamesOf(placement.sites);
  const voting = votingSitesOf(description);
  const spellsSite = (site: number) =>
    labelOf(siteNames[site]!, siteNames) === siteNames[site]!.toLowerCase();
  const needsLegend = voting.length > 1 && !voting.every(spellsSite);
  return {
    title: clientSites.length < voting.length
      ? words.nearEndpoints(endpoints.length)
      : words.endpoints[workload.preset],
    text: answers.sentences([
      needsLegend && words.machineSites(voting.map((site) => [siteNames[site]!, machines[site]!])),
      memberCountOf(placement) > voterCountOf(placement) && words.noLearners,
    ]),
    code: SETTINGS[workload.preset](endpoints),
  };
}
