// The processes, data directories and network of a cluster on this machine. It takes the playground's
// actions, with the members' names as their IDs. Membership changes are the job of cluster_operator.ts.

import { rmSync } from "node:fs";
import type { MemberId } from "#core/base/ids.ts";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { isLinkAction } from "#core/cluster/actions/link_changes.ts";
import type { ProcessStatus } from "#core/cluster/local_status.ts";
import type { SitedCluster } from "#core/cluster/actions/site_commands.ts";
import { type LayoutAction, layoutAfter, ONE_SITE, siteOf } from "#core/cluster/sites/sites.ts";
import type { Reason } from "#core/base/reason.ts";
import { exists } from "#workers/deno/disk/files.ts";
import { isFree } from "../../local_members/ports.ts";
import { ClusterError } from "../text/cluster_error.ts";
import type { ClusterRunner, ProcessExit } from "../processes/cluster_runner.ts";
import { shadowedVariables, withoutOverridden } from "../processes/etcd_flags.ts";
import {
  type LocalMember,
  memberAt,
  type MemberTemplate,
  ownFlags,
  takenPortOf,
} from "../processes/members.ts";
import { raftStatusOf } from "../client/probes.ts";
import { portTaken, RelayNetwork } from "../processes/relay_network.ts";
import { RUN } from "../text/sentences.ts";

export { ClusterError, type LocalMember };

export interface ClusterParts {
  readonly runner: ClusterRunner;
  readonly members: readonly LocalMember[];
  /** Both are left out for a Procfile. */
  readonly template?: MemberTemplate;
  readonly network?: RelayNetwork;
}

export class LocalCluster implements AsyncDisposable {
  readonly runner: ClusterRunner;
  readonly network: RelayNetwork;
  /** Null for a Procfile. */
  readonly template: MemberTemplate | null;
  #members: readonly LocalMember[];

  constructor({ runner, members, template, network = new RelayNetwork(ONE_SITE) }: ClusterParts) {
    this.runner = runner;
    this.network = network;
    this.template = template ?? null;
    this.#members = members;
    if (template !== undefined) { for (const member of members) this.#define(member, []); }
  }

  get members(): readonly LocalMember[] {
    return this.#members;
  }

  /** The members that are running and not paused. */
  get awake(): readonly LocalMember[] {
    return this.#members.filter(({ process }) =>
      this.runner.isRunning(process) && !this.runner.isPaused(process)
    );
  }

  /** While false, the relays leave out the placement's round trips. */
  set hasDistances(isOn: boolean) {
    this.network.hasDistances = isOn;
  }

  get status(): ProcessStatus {
    const { layout, links } = this.network;
    const members = this.#members.map(({ name, process, clientUrl, isLearner }) => ({
      name,
      site: siteOf(layout, name),
      clientUrl,
      running: this.runner.isRunning(process),
      paused: this.runner.isPaused(process),
      isLearner,
      process,
    }));
    return { members, cuts: links.cuts, delays: links.troubles, layout, hasRelays: this.template !== null };
  }

  /** For `siteCommands`. */
  get sited(): SitedCluster {
    const { members, cuts, layout } = this.status;
    const state = (running: boolean) => running ? "running" : "stopped";
    return {
      layout,
      cuts,
      members: members.map(({ name, running }) => ({ id: name as MemberId, name, state: state(running) })),
    };
  }

  /** @throws ClusterError */
  member(name: string): LocalMember {
    const found = this.#members.find((member) => member.name === name);
    if (found !== undefined) return found;
    throw new ClusterError(`there is no member ${name}; there are ${this.#names.join(", ")}`);
  }

  isRunning(name: string): boolean {
    return this.runner.isRunning(this.member(name).process);
  }

  /** Null unless the member has ended by itself since its last start. */
  exitOf(name: string): ProcessExit | null {
    return this.runner.exitOf(this.member(name).process);
  }

  /** Of the members that consider themselves the leader, the one with the highest term. */
  async leader(): Promise<LocalMember | null> {
    const claims = await Promise.all(this.awake.map(async (member) => {
      const status = await raftStatusOf(member);
      const leads = typeof status !== "string" && status.lead !== "0" && status.lead === status.id;
      return leads ? [{ member, term: status.term }] : [];
    }));
    return claims.flat().sort((a, b) => b.term - a.term)[0]?.member ?? null;
  }

  /**
   * Checks the ports of the processes that are about to start, and opens the relays.
   * @throws ClusterError
   */
  async open(processes: readonly string[]): Promise<void> {
    // Otherwise another etcd on the same port would answer for ours.
    for (const member of this.#members) if (processes.includes(member.process)) this.#checkPorts(member);
    await Promise.all(this.#members.map((member) => this.#connect(member)));
  }

  /**
   * Starts a member, or another process of a Procfile.
   * @throws ClusterError
   */
  startProcess(process: string): void {
    const member = this.#members.find((one) => one.process === process);
    if (member !== undefined && this.template !== null) this.startMember(member.name);
    else throwIf(this.runner.start(process));
  }

  /**
   * Does not wait for the member.
   * @param flags override the usual ones, for this start only.
   */
  startMember(name: string, flags: readonly string[] = []): void {
    const member = this.member(name);
    if (!this.isRunning(name) && this.template !== null) {
      this.#checkPorts(member);
      this.#define(member, flags);
    }
    throwIf(this.runner.start(member.process));
  }

  async stopMember(name: string, signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<void> {
    throwIf(await this.runner.stop(this.member(name).process, signal));
  }

  /** Unlike `vacancies`, this does not touch any port, so it can be polled. */
  get nextName(): string | null {
    return (this.template && this.#unusedSlots().find(({ dataDir }) => !exists(dataDir)))?.name ?? null;
  }

  /** The members that could be added: their names, ports and data directories are unused. */
  vacancies(): LocalMember[] {
    return this.#unusedSlots().filter((member) =>
      !exists(member.dataDir) && takenPortOf(member) === undefined && isFree(member.relay!.port)
    );
  }

  /** Gives a new member its ports and relay. It is neither added to the membership nor started. */
  async reserve(
    { name, site, isLearner = false }: {
      name?: string | undefined;
      site?: string | undefined;
      isLearner?: boolean;
    } = {},
  ): Promise<LocalMember> {
    const slot = name === undefined
      ? this.vacancies()[0]
      : this.#unusedSlots().find((one) => one.name === name);
    if (slot === undefined) {
      throw new ClusterError(
        `cannot add ${
          name ?? "a member"
        }: a local cluster has infra1 to infra${MEMBER_COUNT_MAX}, and a new ` +
          "member needs an unused name, free ports and no data directory",
      );
    }
    if (this.runner.isClosed) throw new ClusterError("the cluster is shutting down");
    const member = { ...slot, isLearner };
    if (site !== undefined) this.#changeLayout({ kind: "move", name: member.name, site });
    await this.#connect(member);
    this.#members = [...this.#members, member].sort((a, b) => a.name.localeCompare(b.name));
    this.#define(member, []);
    return member;
  }

  /** Kills a member, closes its relay and forgets it. Its data directory stays. */
  async release(name: string): Promise<void> {
    const member = this.#members.find((one) => one.name === name);
    if (member === undefined) return;
    await this.runner.remove(member.process);
    this.#members = this.#members.filter((one) => one !== member);
    this.network.disconnect(name);
  }

  /**
   * Carries the actions out in the same instant.
   * @throws ClusterError
   */
  async act(actions: readonly OperatorAction[]): Promise<void> {
    const results = await Promise.allSettled(actions.map((action) => this.#act(action)));
    for (const result of results) if (result.status === "rejected") throw result.reason;
  }

  async close(): Promise<void> {
    this.runner.isClosed = true;
    // With its relays closed, a leader does not wait to hand over to a member that is stopping too.
    this.network.close();
    await this.runner.stopAll();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  /** @throws ClusterError for a Procfile. */
  requireTemplate(what: "number" | "data" | "sites"): MemberTemplate {
    if (this.template !== null) return this.template;
    throw new ClusterError(RUN.notForProcfile(what));
  }

  async #act(action: OperatorAction): Promise<void> {
    if (isLinkAction(action)) return this.network.apply(action);
    switch (action.kind) {
      case "crash":
        return await this.stopMember(action.member, "SIGKILL");
      case "restart":
        // A double click sends the action twice.
        return this.isRunning(action.member) ? undefined : this.startMember(action.member);
      case "pause":
      case "resume":
        return throwIf(this.runner.setPaused(this.member(action.member).process, action.kind === "pause"));
      case "wipe": {
        this.requireTemplate("data");
        const { process, dataDir } = this.member(action.member);
        await this.runner.stop(process, "SIGKILL");
        return rmSync(dataDir, { recursive: true, force: true });
      }
      case "move":
      case "roundTrip":
        return this.#changeLayout(action);
      default:
        throw new ClusterError(`real processes cannot do "${action.kind}"`);
    }
  }

  get #names(): string[] {
    return this.#members.map(({ name }) => name);
  }

  #unusedSlots(): LocalMember[] {
    const template = this.requireTemplate("number"), role = { isLearner: false, isFounder: false };
    return Array.from({ length: MEMBER_COUNT_MAX }, (_, place) => memberAt(place, template, role))
      .filter(({ name }) => !this.#names.includes(name));
  }

  #changeLayout(action: LayoutAction): void {
    this.requireTemplate("sites");
    const layout = layoutAfter(this.network.layout, action, this.#names);
    if (!("sites" in layout)) throw new ClusterError(layout.text);
    this.network.layout = layout;
  }

  #connect(member: LocalMember): Promise<void> {
    return this.network.connect(member, () => this.runner.pidOf(member.process));
  }

  #checkPorts(member: LocalMember): void {
    const port = takenPortOf(member);
    if (port !== undefined) throw new ClusterError(`${member.process} failed to start: ${portTaken(port)}`);
  }

  #define(member: LocalMember, extra: readonly string[]): void {
    const { program, flags: shared } = this.template!;
    const flags = [...withoutOverridden(ownFlags(member, this.#members), extra), ...shared, ...extra];
    this.runner.define({
      name: member.process,
      command: [...program, ...flags],
      unset: shadowedVariables(flags),
    });
  }
}

function throwIf(problem: Reason | string | null): void {
  if (problem !== null) throw new ClusterError(problem);
}
