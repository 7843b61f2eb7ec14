// The cluster of a Procfile. Its members are those on the cluster's member list, and each is matched with the process
// that runs it. They have no relays, so they apply partitions and delays themselves.

import { type MemberId, shortId } from "#core/base/ids.ts";
import { isLinkAction } from "#core/cluster/actions/link_changes.ts";
import type { LocalCommand, LocalStatus } from "#core/cluster/local_status.ts";
import { shareUrl } from "#core/etcd/flags/urls.ts";
import type { MemberInfo } from "#core/member/io.ts";
import {
  memberListAt,
  type Probed,
  type RaftStatus,
  raftStatusOf,
  whyNotAllServing,
} from "../client/probes.ts";
import type { CallOptions, Lagging } from "../cluster.ts";
import { ExternalCluster } from "../external/external_cluster.ts";
import { listedStatus, nameIn } from "../external/listed_status.ts";
import { ClusterOperator } from "../managed/cluster_operator.ts";
import { LocalCluster } from "../managed/local_cluster.ts";
import type { ClusterRunner } from "../processes/cluster_runner.ts";
import { isRemote } from "../processes/members.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { RUN } from "../text/sentences.ts";
import type { EtcdSettings } from "./etcd_settings.ts";

export interface EtcdProcess extends EtcdSettings {
  readonly process: string;
}

export class ProcfileOperator extends ClusterOperator {
  /** Without the proxies. */
  readonly #servers: readonly EtcdProcess[];
  readonly #faults: ExternalCluster;
  /** The ID with which each process has last answered. */
  readonly #ids = new Map<EtcdProcess, string>();
  #list: readonly MemberInfo[] = [];
  #answers: readonly RaftStatus[] = [];
  #refreshCount = 0;
  /** The number of the refresh that the status is from. Refreshes overlap, and can end in any order. */
  #shownRefresh = 0;

  constructor(runner: ClusterRunner, processes: readonly EtcdProcess[]) {
    const unknown = { peerUrl: "", dataDir: "", isLearner: false, isFounder: true, relay: null };
    const members = processes.map(({ process, clientUrl }) => ({
      name: process,
      process,
      clientUrl,
      ...unknown,
    }));
    super(new LocalCluster({ runner, members }));
    this.#servers = processes.filter(({ isProxy }) => !isProxy);
    this.#faults = new ExternalCluster(this.#servers.map(({ clientUrl }) => clientUrl));
  }

  /** Until a member has sent its list, the processes stand in for the members. */
  override get status(): LocalStatus {
    const list = this.#list, { runner } = this.cluster;
    const { cuts, delays, holdsFaults, members: reported } = this.#faults.status;
    const newestTerm = Math.max(...this.#answers.map(({ term }) => term));
    const lead = this.#answers.find(({ term, lead }) => term === newestTerm && lead !== "0")?.lead;
    const { isByHand: _, ...listed } = listedStatus(list, {
      leader: list.find(({ id }) => shortId(id) === lead)?.id,
      runs: (id) =>
        this.#answers.some((one) => one.id === shortId(id)) ||
        reported.some(({ name, running }) => running && name === nameIn(list, id)),
    });
    const stateOf = ({ process, clientUrl }: EtcdProcess) => (
      { process, clientUrl, running: runner.isRunning(process), paused: runner.isPaused(process) }
    );
    const members = list.length === 0
      ? this.#servers.map((one) => ({
        name: one.name ?? one.process,
        site: "A",
        isLearner: false,
        ...stateOf(one),
      }))
      : listed.members.map((member) => {
        const server = this.#serverOf(list.find(({ id }) => nameIn(list, id) === member.name)!);
        return { ...member, ...(server ? stateOf(server) : { isExternal: true }) };
      });
    const leader = members.find(({ name, running, paused }) => name === listed.leader && running && !paused);
    return { ...listed, members, leader: leader?.name ?? null, cuts, delays, holdsFaults };
  }

  override get probed(): readonly Probed[] {
    return this.status.members.filter(({ clientUrl }) =>
      clientUrl.startsWith("http:") && !isRemote(clientUrl)
    );
  }

  override async refresh(): Promise<void> {
    const count = ++this.#refreshCount, { runner } = this.cluster;
    const awake = this.#servers.filter(({ process }) =>
      runner.isRunning(process) && !runner.isPaused(process)
    );
    const external = this.status.members.filter(({ isExternal }) => isExternal).map(({ name }) => name);
    const [own, others] = await Promise.all([
      Promise.all(awake.map(raftStatusOf)),
      Promise.all(this.probed.filter(({ name }) => external.includes(name)).map(raftStatusOf)),
      // Members that take no faults still run.
      this.#refreshFaults().catch((error) => error instanceof ClusterError || Promise.reject(error)),
    ]);
    const answered = awake.flatMap((server, at) =>
      typeof own[at] === "object" ? [{ server, ...own[at] }] : []
    );
    for (const { server, id } of answered) this.#ids.set(server, id);
    // A Procfile may hold more than one cluster. The first to answer is followed, by its newest list.
    const isListed = ({ id }: RaftStatus) => this.#list.some((one) => shortId(one.id) === id);
    const sources = answered.some(isListed) ? answered.filter(isListed) : answered;
    const source = sources.toSorted((a, b) => b.applied - a.applied)[0]?.server;
    const list = source && await memberListAt(source);
    if (count > this.#shownRefresh || this.#list.length === 0) {
      this.#shownRefresh = Math.max(count, this.#shownRefresh);
      if (list?.length) this.#list = list;
      this.#answers = [...own, ...others].filter((one) => typeof one !== "string").filter(isListed);
    }
    this.onChange();
  }

  override findLagging(names: readonly string[]): Promise<Lagging> {
    return this.#faults.isFound ? this.#faults.findLagging(names) : super.findLagging(names);
  }

  override async act(commands: readonly LocalCommand[], options: CallOptions = {}): Promise<void> {
    const onLinks = commands.filter(isLinkAction);
    const onProcesses = commands.filter((command) => !isLinkAction(command)).map((command) => {
      if (!("member" in command)) return command;
      const member = this.status.members.find(({ name }) => name === command.member);
      if (member?.isExternal) throw new ClusterError(RUN.notInProcfile(member.name));
      return { ...command, member: (member?.process ?? command.member) as MemberId };
    });
    // A member can report its faults only until it is paused.
    if (commands.some(({ kind }) => kind === "pause")) await this.refresh();
    if (onLinks.length > 0) await this.#requireFaults().then(() => this.#faults.act(onLinks));
    await super.act(onProcesses, options);
  }

  /** @throws ClusterError with the reason why no member takes a fault. */
  async #requireFaults(): Promise<void> {
    await this.#refreshFaults();
    if (this.#faults.isFound) return;
    const { awake } = this.cluster;
    if (awake.length === 0) throw new ClusterError(RUN.noneRunning());
    // A member that is still starting has not opened its port for faults.
    throw new ClusterError(await whyNotAllServing(awake) === null ? RUN.takesNoFaults() : RUN.notServing());
  }

  #refreshFaults(): Promise<void> {
    const paused = this.#servers.filter(({ process }) => this.cluster.runner.isPaused(process));
    this.#faults.pausedUrls = paused.map(({ clientUrl }) => clientUrl);
    return this.#faults.refresh();
  }

  /** A proxy that discovery has chosen passes on a member's answers, so the member's name decides between two. */
  #serverOf({ id, name, peerUrls }: MemberInfo): EtcdProcess | undefined {
    const matching = this.#servers.filter((one) =>
      this.#ids.has(one) ? this.#ids.get(one) === shortId(id) : shareUrl(one.advertisedPeerUrls, peerUrls)
    );
    return matching.find((one) => one.name === name) ?? matching[0];
  }
}
