// Brings a local cluster up: first its founders and the members with data, then new learners one by one.

import type { KnownStatus } from "#core/cluster/facts/local_facts.ts";
import { exists } from "#workers/deno/disk/files.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { describeForeign, findForeign } from "./foreign_data.ts";
import type { LocalCluster } from "./local_cluster.ts";
import { addToMembership } from "./membership_calls.ts";
import { whyNotAllPublished, whyNotAllServing } from "../client/probes.ts";
import { waitFor, type WaitOptions } from "../client/waiting.ts";
import { voterShortage } from "../readiness.ts";
import { RUN } from "../text/sentences.ts";

/** What users can do about common last lines of etcd's and Flotilla's logs. */
const REMEDIES: readonly [RegExp, (data: string) => string][] = [
  [
    /downgrade/i,
    (data) => `A newer etcd wrote this data. Run that version, or move ${data} elsewhere to start over.`,
  ],
  [
    /already been bootstrapped|tocommit|lost its/i,
    (data) =>
      `It has lost its data. Start only the other members and replace it, or move ${data} elsewhere to start over.`,
  ],
];

/**
 * Starts these processes, and waits until their members serve clients.
 * @returns the processes that have failed instead.
 * @throws ClusterError
 */
export async function startProcesses(
  cluster: LocalCluster,
  processes: readonly string[],
  { statusOf = () => cluster.status, ...waitOptions }: WaitOptions & {
    readonly statusOf?: () => KnownStatus;
  },
): Promise<readonly string[]> {
  await cluster.open(processes);
  const { runner } = cluster;
  const hasFailed = (process: string) => {
    const exit = runner.exitOf(process);
    return exit !== null && !exit.wasRemoved && (exit.code !== 0 || cluster.template !== null);
  };
  const isOver = () => runner.isClosed || processes.some(hasFailed);
  const allServe = () =>
    waitFor("the cluster", async () => {
      const problem = isOver() ? null : await whyNotAllServing(cluster.awake);
      if (isOver()) return null;
      const { foreign, silent: [silent] } = await findForeign(cluster);
      if (!silent && foreign.length > 0) throw new ClusterError(await describeForeign(foreign, cluster));
      if (problem !== null) {
        const shortage = voterShortage(statusOf());
        return shortage === null ? problem : RUN.withFaults(problem, shortage);
      }
      return silent ? `${silent.name} has not sent its member list` : await whyNotAllPublished(cluster.awake);
    }, waitOptions);
  const joiners = cluster.members.filter(({ process, isFounder, dataDir }) =>
    processes.includes(process) && !isFounder && !exists(dataDir)
  );
  for (const process of processes) {
    if (!joiners.some((joiner) => joiner.process === process)) cluster.startProcess(process);
  }
  await allServe();
  for (const joiner of joiners) {
    if (isOver()) break;
    cluster.startMember(joiner.name, await addToMembership(cluster, joiner, waitOptions));
    await allServe();
  }
  const hasNoMemberLeft = cluster.members.length > 0 && cluster.awake.length === 0;
  return processes.filter((process) =>
    hasNoMemberLeft ? runner.exitOf(process) !== null : hasFailed(process)
  );
}

/** Why these processes ended, and what to do about it. */
export function describeFailures(cluster: LocalCluster, processes: readonly string[]): string {
  const byCause = Map.groupBy(processes, (process) => cluster.runner.exitCause(process));
  const text = [...byCause].map(([cause, names]) => `${names.join(", ")} failed to start: ${cause}`).join(
    "\n",
  );
  const remedy = cluster.template && REMEDIES.find(([pattern]) => pattern.test(text))?.[1];
  return remedy ? `${text}\n${remedy(dataLocation(cluster))}` : text;
}

/** What holds the data of a cluster that is not a Procfile's. */
export function dataLocation({ template }: LocalCluster): string {
  return template!.folder === "." ? "infra*.etcd" : template!.folder;
}
