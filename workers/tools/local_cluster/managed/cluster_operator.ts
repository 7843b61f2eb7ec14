// Carries out the commands of `cluster run` and the live view: faults, and membership changes from start to
// finish. It refuses what would not have the effect that the user expects.

import { setTimeout as sleep } from "node:timers/promises";
import { rmSync } from "node:fs";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import { isLinkAction } from "#core/cluster/actions/link_changes.ts";
import {
  isMembershipChange,
  type LocalChange,
  type LocalCommand,
  type LocalStatus,
  type ProcessStatus,
} from "#core/cluster/local_status.ts";
import { siteOf } from "#core/cluster/sites/sites.ts";
import { findLagging } from "#workers/deno/diagnosis/lagging.ts";
import { ClusterError } from "../text/cluster_error.ts";
import type { LocalCluster, LocalMember } from "./local_cluster.ts";
import { addToMembership, removeOrPromote } from "./membership_calls.ts";
import { labelOf, MembershipWatch } from "./membership_watch.ts";
import { positionOf, type Probed, whyNotServing } from "../client/probes.ts";
import { waitFor } from "../client/waiting.ts";
import type { CallOptions, Cluster, Lagging } from "../cluster.ts";
import { WAIT_TIMEOUT_MS, waitForLeader } from "../readiness.ts";
import { describeFailures } from "./startup.ts";
import { RUN } from "../text/sentences.ts";

const REFRESH_EVERY_MS = 1_000;

export class ClusterOperator implements Cluster {
  readonly cluster: LocalCluster;
  /** The members that have lost their data. */
  readonly wiped = new WeakSet<LocalMember>();
  readonly formerLeaders = new Set<string>();
  /** Called when the status may have changed. */
  onChange: () => void = () => {};
  readonly #watch: MembershipWatch;
  #isChanging = false;
  /** A new member that has its ports, and that the cluster has not accepted yet. The status leaves it out. */
  #proposed: string | null = null;
  #onRemoved: (name: string) => void = () => {};

  constructor(cluster: LocalCluster) {
    this.cluster = cluster;
    this.#watch = new MembershipWatch(cluster, ({ name }) => this.#onRemoved(name));
  }

  get status(): LocalStatus {
    const { status, members, awake, nextName } = this.cluster;
    const unmanaged = this.#watch.unmanaged.map(labelOf);
    const leader =
      [...awake.map(({ name }) => name), ...unmanaged].find((name) => name === this.#watch.leader) ?? null;
    const wiped = members.filter((member) => this.wiped.has(member)).map(({ name }) => name);
    return { ...withoutMember(status, this.#proposed), leader, nextName, wiped, unmanaged };
  }

  get probed(): readonly Probed[] {
    return this.cluster.members;
  }

  /** When the relays last cut or mended a link. */
  get cutAtMs(): number | undefined {
    return this.cluster.network.cutAtMs;
  }

  async findLagging(names: readonly string[]): Promise<Lagging> {
    const lagging = await findLagging(this.probed.filter(({ name }) => names.includes(name)), positionOf);
    return lagging.map((lag) => ({ ...lag, member: lag.member.name }));
  }

  async refresh(): Promise<void> {
    await this.#watch.refresh();
    this.onChange();
  }

  /** Keeps refreshing until the cluster is closed. */
  async follow(
    log: (line: string) => void,
    onRemoved = (name: string) => log(`${name} was removed from the cluster.`),
  ): Promise<void> {
    this.#onRemoved = onRemoved;
    while (!this.cluster.runner.isClosed) {
      await this.refresh().catch((error: Error) => log(`error: ${error.message}`));
      await sleep(REFRESH_EVERY_MS);
    }
  }

  /**
   * Faults take effect in the same instant, then membership changes one by one.
   * @throws ClusterError
   */
  async act(commands: readonly LocalCommand[], options: CallOptions = {}): Promise<void> {
    const actions = commands.filter((command): command is OperatorAction => !isMembershipChange(command));
    if (actions.some(isLinkFault)) await this.#refuseIfBypassed();
    for (const action of actions) {
      if ("member" in action && this.status.unmanaged.includes(action.member)) {
        throw new ClusterError(RUN.notManaged(action.member));
      }
      if (action.kind === "restart") this.refuseIfWiped(action.member);
    }
    await this.cluster.act(actions);
    for (const action of actions) {
      if (action.kind === "wipe") this.wiped.add(this.cluster.member(action.member));
    }
    this.onChange();
    if (actions.some(({ kind }) => kind === "wipe" || kind === "move")) this.#watch.save();
    for (const change of commands.filter(isMembershipChange)) await this.#change(change, options);
  }

  /** With an empty disk, a member could vote twice in a term or forget entries that it has acknowledged. */
  refuseIfWiped(name: string): void {
    if (!this.wiped.has(this.cluster.member(name))) return;
    throw new ClusterError(RUN.mustNotRejoin(name));
  }

  async #refuseIfBypassed(): Promise<void> {
    await this.refresh();
    const names = this.status.unmanaged.join(" ");
    if (names === "") return;
    throw new ClusterError(RUN.wouldBypass(names));
  }

  async #change(change: LocalChange, options: CallOptions): Promise<void> {
    this.cluster.requireTemplate("number");
    if (this.#isChanging) throw new ClusterError(RUN.changeInProgress());
    this.#isChanging = true;
    try {
      await this.refresh();
      if (change.kind === "add") await this.#add(change, options);
      else await this.#removeOrPromote(change.kind, change.member, options);
    } finally {
      this.#isChanging = false;
      this.#proposed = null;
    }
    await this.refresh();
  }

  async #add({ learner, site }: Extract<LocalChange, { kind: "add" }>, options: CallOptions): Promise<void> {
    const { cluster } = this, { network } = cluster;
    // After `etcdctl member add` with one of our URLs, only the process is missing.
    const awaited = this.#watch.unmanaged.filter(({ name }) => name === "").flatMap(({ peerUrls }) =>
      peerUrls
    );
    const name = cluster.vacancies().find(({ peerUrl }) => awaited.includes(peerUrl))?.name;
    const { layout } = network;
    const member = await cluster.reserve({ name, site, isLearner: learner });
    this.#proposed = member.name;
    network.copyFaults(this.#neighbourOf(member).name, member.name);
    try {
      const flags = await addToMembership(cluster, member, options);
      this.#watch.save();
      cluster.startMember(member.name, flags);
      this.#proposed = null;
    } catch (error) {
      await cluster.release(member.name);
      network.layout = layout;
      throw error;
    }
    await waitFor(RUN.toJoin(member.name), () => {
      if (cluster.isRunning(member.name)) return whyNotServing(member);
      throw new ClusterError(describeFailures(cluster, [member.process]));
    }, { timeoutMs: WAIT_TIMEOUT_MS, ...options });
  }

  /** The member with the fewest faulty links, in the same site if there is one. */
  #neighbourOf(member: LocalMember): LocalMember {
    const { layout, links } = this.cluster.network;
    const others = this.cluster.members.filter((other) => other !== member);
    const near = others.filter(({ name }) => siteOf(layout, name) === siteOf(layout, member.name));
    const faultCount = ({ name }: LocalMember) =>
      [...links.cuts, ...links.troubles].filter(({ from }) => from === name).length;
    return (near.length > 0 ? near : others).sort((a, b) => faultCount(a) - faultCount(b))[0] ?? member;
  }

  async #removeOrPromote(kind: "remove" | "promote", name: string, options: CallOptions): Promise<void> {
    const { cluster } = this;
    if (this.#watch.find(name) === undefined) await waitForLeader(this, options);
    const entry = this.#watch.find(name);
    if (entry === undefined) throw new ClusterError(RUN.notListed(name));
    if (kind === "promote" && !entry.isLearner) throw new ClusterError(RUN.isVoter(name));
    const member = cluster.members.find((one) => one.name === name);
    if (kind === "remove" && cluster.members.every((other) => other === member || other.isLearner)) {
      throw new ClusterError(RUN.lastVoter(name));
    }
    const wasLeader = this.status.leader === name;
    await removeOrPromote(cluster, kind, { id: entry.id, name }, options);
    if (kind === "promote") return;
    await cluster.release(name);
    this.#watch.forget(entry.id);
    this.#watch.save();
    if (member !== undefined) rmSync(member.dataDir, { recursive: true, force: true });
    // A removed leader does not hand over, and requests that are forwarded to it are lost.
    if (wasLeader) await waitForLeader(this, options);
  }
}

function withoutMember(status: ProcessStatus, name: string | null): ProcessStatus {
  const isOfOthers = ({ from, to }: { readonly from: string; readonly to: string }) =>
    from !== name && to !== name;
  const members = status.members.filter((member) => member.name !== name);
  return {
    ...status,
    members,
    cuts: status.cuts.filter(isOfOthers),
    delays: status.delays.filter(isOfOthers),
  };
}

/** Repairs are always allowed. */
function isLinkFault(action: OperatorAction): boolean {
  if (action.kind === "link") return Boolean(action.settings.delayMsMax);
  if (action.kind === "slowNetwork") return action.delayMs > 0;
  return isLinkAction(action) && !["heal", "mend", "mendBoth"].includes(action.kind);
}
