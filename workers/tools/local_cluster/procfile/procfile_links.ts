// The links between a Procfile's members. They have no relays, so the members apply partitions and delays
// themselves, like those that were started by hand.

import type { LocalCommand, LocalStatus } from "#core/cluster/local_status.ts";
import type { Reason } from "#core/base/reason.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { HandCluster } from "../external/external_cluster.ts";
import type { LocalCluster } from "../managed/local_cluster.ts";
import { whyNotAllServing } from "../client/probes.ts";
import type { WaitOptions } from "../client/waiting.ts";
import { RUN } from "../text/sentences.ts";

export const LINK_VERBS = ["isolate", "cut", "delay", "heal"];

export class ProcfileLinks {
  readonly #cluster: LocalCluster;
  readonly #members: HandCluster;

  constructor(cluster: LocalCluster) {
    const names = new Map(cluster.members.map(({ clientUrl, name }) => [clientUrl, name]));
    this.#cluster = cluster;
    this.#members = new HandCluster([...names.keys()], names);
  }

  /** Adds the members that have joined from other terminals, because a partition must cut their links too. */
  complete(status: LocalStatus): LocalStatus {
    const { members, leader } = this.#members.status;
    const added = members.filter(({ name }) => !status.members.some((one) => one.name === name));
    return {
      ...status,
      members: [...status.members, ...added],
      leader: status.leader ?? added.find(({ name, running }) => running && name === leader)?.name ?? null,
      holdsFaults: this.#members.isFound,
    };
  }

  async refresh(): Promise<void> {
    const { members, runner } = this.#cluster;
    // A paused member keeps its faults, and cannot report them.
    if (members.some(({ process }) => runner.isPaused(process))) return;
    await this.#members.refresh().catch((error) => {
      // Members that take no faults still run.
      if (!(error instanceof ClusterError)) throw error;
    });
    this.#copyLinks();
  }

  /** @throws ClusterError */
  async act(commands: readonly LocalCommand[]): Promise<void> {
    await this.#find();
    await this.#members.act(commands);
    this.#copyLinks();
  }

  /**
   * One of `LINK_VERBS`, whose operands may name processes.
   * @throws ClusterError
   */
  async perform(words: readonly string[], options: WaitOptions): Promise<readonly Reason[]> {
    const nameOf = (word: string) =>
      this.#cluster.members.find(({ process }) => process === word)?.name ?? word;
    await this.#find();
    const lines = await this.#members.perform([words[0]!, ...words.slice(1).map(nameOf)], options);
    this.#copyLinks();
    return lines;
  }

  async #find(): Promise<void> {
    await this.#members.refresh();
    if (this.#members.isFound) return;
    const { awake } = this.#cluster;
    if (awake.length === 0) throw new ClusterError(RUN.noneRunning());
    // A member that is still starting has not opened its port for faults.
    throw new ClusterError(await whyNotAllServing(awake) === null ? RUN.takesNoFaults() : RUN.notServing());
  }

  #copyLinks(): void {
    const { cuts, delays } = this.#members.status;
    this.#cluster.network.links = { cuts, troubles: delays };
  }
}
