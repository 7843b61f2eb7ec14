// A local cluster with the members and the round trips of a placement.

import { CLUSTER_TOKEN, placeOfName } from "#core/cluster/identity.ts";
import { placedMembers, type Placement } from "#core/cluster/sites/placement.ts";
import { placedPlan } from "#core/cluster/sites/sites.ts";
import { closedEtcd } from "../../local_members/closed_flags.ts";
import { TASK_ENV, taskArguments } from "../../local_members/member_command.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { ClusterRunner, type RunnerOptions } from "../processes/cluster_runner.ts";
import { sharedFlags } from "../processes/etcd_flags.ts";
import { type ClusterParts, LocalCluster } from "./local_cluster.ts";
import { memberAt, type MemberTemplate } from "../processes/members.ts";
import { RelayNetwork } from "../processes/relay_network.ts";
import type { Roster } from "./roster_file.ts";

export interface PlacedOptions
  extends Omit<MemberTemplate, "program" | "runsEtcd">, Pick<RunnerOptions, "write" | "isColoured"> {
  /** The path of a real etcd; null for Flotilla's members. */
  readonly etcd: string | null;
  /** Flags that `flags` and ETCD_* variables override. */
  readonly defaultFlags?: readonly string[];
  /** The members of an earlier run, which replace the placement's. */
  readonly roster?: Roster | null;
}

export function localClusterOf(placement: Placement, options: PlacedOptions): LocalCluster {
  return new LocalCluster(partsOf(placement, options));
}

/** @throws ClusterError */
export function partsOf(placement: Placement, options: PlacedOptions): ClusterParts {
  const { etcd, firstPort, folder, roster } = options;
  const placed = placedMembers(placement);
  const defaults = [
    `--initial-cluster-token=${CLUSTER_TOKEN}`,
    "--logger=zap",
    "--log-outputs=stderr",
    ...(etcd === null ? ["--experimental-flotilla-trace"] : closedEtcd()),
    ...learnerFlags(placed.filter(({ isLearner }) => isLearner).length, etcd),
    ...options.defaultFlags ?? [],
  ];
  const flags = sharedFlags([...new Set(defaults)], options.flags);
  const template = {
    program: etcd === null ? [Deno.execPath(), ...taskArguments()] : [etcd],
    runsEtcd: etcd !== null,
    flags,
    firstPort,
    folder,
  };
  const members =
    roster?.members.map(({ name, isLearner }) =>
      memberAt(placeOfName(name)!, template, { isLearner, isFounder: false })
    ) ??
      placed.map(({ isLearner }, place) => memberAt(place, template, { isLearner, isFounder: !isLearner }));
  const runner = new ClusterRunner({
    ...options,
    entries: [],
    cwd: Deno.cwd(),
    env: etcd === null ? TASK_ENV : {},
  });
  return { runner, members, template, network: networkOf(placement, roster) };
}

function networkOf(placement: Placement, roster: Roster | null | undefined): RelayNetwork {
  const { sites, roundTripsMs } = placement;
  const planned = placedPlan(placement).layout ??
    { sites: [{ name: sites[0]!.name, members: [] }], roundTrips: [] };
  const layout = { ...planned, sites: roster?.layout.sites ?? planned.sites };
  return new RelayNetwork(
    layout,
    new Map(sites.map(({ name }, index) => [name, roundTripsMs[index]![index]!])),
  );
}

function learnerFlags(count: number, etcd: string | null): string[] {
  if (count < 2) return [];
  const old = etcd && /^etcd Version: (3\.[0-5])\./.exec(versionOf(etcd))?.[1];
  if (!old) return [`--max-learners=${count}`];
  throw new ClusterError(
    `${count} learners need etcd 3.6 or later; ${etcd} is etcd ${old}, which allows one`,
  );
}

function versionOf(etcd: string): string {
  try {
    return new TextDecoder().decode(new Deno.Command(etcd, { args: ["--version"] }).outputSync().stdout);
  } catch (error) {
    throw new ClusterError(`cannot start ${etcd}: ${(error as Error).message}`);
  }
}
