// A cluster whose members apply faults themselves, because no relay stands between them. Each fault is held by one
// member on this machine, the first that the command names, so that restarting that member ends it.

import { setTimeout as pause } from "node:timers/promises";
import type { MemberId } from "#core/base/ids.ts";
import {
  type ClusterLinks,
  isLinkAction,
  type LinkAction,
  linksAfter,
} from "#core/cluster/actions/link_changes.ts";
import { HEALTHY_LINK, type LinkCut } from "#core/cluster/network/links.ts";
import type { LocalCommand, LocalStatus } from "#core/cluster/local_status.ts";
import { shareUrl } from "#core/etcd/flags/urls.ts";
import type { Faults } from "#core/etcd/link_faults.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { Probed } from "../client/probes.ts";
import type { Cluster, Lagging } from "../cluster.ts";
import { isRemote } from "../processes/members.ts";
import { NO_DELAY } from "../processes/relay_network.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { RUN } from "../text/sentences.ts";
import { askListener, askWhoLags, findListeners, type ListenerReport } from "./fault_listeners.ts";
import { listedStatus, nameIn } from "./listed_status.ts";

/** A peer dials again within a few seconds of the end of a cut. */
const RECONNECT_MS_MAX = 8_000;
const RECONNECT_CHECK_MS = 200;

export class ExternalCluster implements Cluster {
  /** The last member list that a member has reported. */
  list: readonly MemberInfo[] = [];
  /** The client URLs of members that are known to be frozen. They keep their faults, and cannot report them. */
  pausedUrls: readonly string[] = [];
  readonly #clientUrls: readonly string[];
  #reports: readonly ListenerReport[] = [];
  #pausedReports: readonly ListenerReport[] = [];
  #changeCount = 0;

  constructor(clientUrls: readonly string[]) {
    this.#clientUrls = clientUrls;
  }

  /** Whether a member on this machine takes faults. */
  get isFound(): boolean {
    return this.#reports.length > 0;
  }

  get probed(): readonly Probed[] {
    return this.#reports.filter(({ url }) => url.startsWith("http:"))
      .map(({ id, url }) => ({ name: this.#nameOf(id), clientUrl: url }));
  }

  /** No state outlasts a command, but the member that `isolate leader` meant still holds that fault. */
  get formerLeaders(): Set<string> {
    const holders = this.#reports.filter(({ cuts, delays }) => cuts.length + delays.length > 0);
    return new Set(holders.map(({ id }) => this.#nameOf(id)));
  }

  /** @throws ClusterError if there are only members that refuse faults. */
  async refresh(): Promise<void> {
    const changeCount = this.#changeCount;
    const found = await findListeners(this.#clientUrls, { known: this.list, skippedUrls: this.pausedUrls })
      .catch((error) => {
        this.#reports = [];
        throw error;
      });
    // Answers from before a change would show it undone.
    if (changeCount !== this.#changeCount) return;
    this.#pausedReports = [...this.#pausedReports, ...this.#reports]
      .filter(({ id, url }) => shareUrl([url], this.pausedUrls) && !found.some((one) => one.id === id));
    this.#reports = found;
    // A follower applies a change of the list after its leader.
    const leads = ({ id, leader }: ListenerReport) => Number(id === leader);
    this.list = found.toSorted((a, b) => b.term - a.term || leads(b) - leads(a))[0]?.members ?? this.list;
  }

  /** A member counts as running if it answers here, or is connected to one that does. */
  get status(): LocalStatus {
    const reports = this.#reports;
    const links = [...reports, ...this.#pausedReports].map((one) => this.#namedLinks(one));
    const newestTerm = Math.max(...reports.map(({ term }) => term));
    const leader = reports.find(({ term, leader }) => term === newestTerm && leader !== null)?.leader ??
      undefined;
    const runs = (id: MemberId) => reports.some((one) => one.id === id || one.connected.includes(id));
    return {
      ...listedStatus(this.list, { leader, runs }),
      cuts: links.flatMap(({ cuts }) => cuts),
      delays: links.flatMap(({ troubles }) => troubles),
      holdsFaults: this.isFound,
    };
  }

  /** A member can also ask those on other machines. The leader reaches all that can catch up. */
  async findLagging(names: readonly string[]): Promise<Lagging> {
    const { leader } = this.status;
    const isLeader = (id: MemberId | null) => id !== null && this.#nameOf(id) === leader;
    const witness = this.#reports.find(({ id }) => isLeader(id)) ??
      this.#reports.find((one) => isLeader(one.leader));
    const lagging = witness && await askWhoLags(witness);
    return (lagging ?? []).map((lag) => ({ ...lag, member: this.#nameOf(lag.member) }))
      .filter(({ member }) => names.includes(member));
  }

  /** Changes nothing unless every command can be carried out. */
  async act(commands: readonly LocalCommand[]): Promise<void> {
    await this.refresh();
    if (!this.isFound) throw new ClusterError(RUN.noneAnswers());
    const { cuts } = this.status;
    const held = new Map(this.#reports.map((one) => [this.#nameOf(one.id), this.#namedLinks(one)]));
    const members = this.list.map(({ id }) => this.#nameOf(id));
    const after = (links: ClusterLinks, action: LinkAction) =>
      linksAfter(links, action, { members, base: NO_DELAY });
    const actions = commands.flatMap((command) => linkActionsOf(command, members));
    // Both directions of a delay go to the same member.
    const [first] = actions.flatMap(endsOf);
    for (const action of actions) {
      const undo = undoOf(action), ends = endsOf(action);
      for (const [name, links] of held) held.set(name, after(links, undo));
      if (undo === action) continue;
      const holder = [...ends.filter((end) => end === first), ...ends].find((end) => held.has(end));
      if (holder === undefined) throw new ClusterError(RUN.elsewhere(ends[0]!, ends[1]!));
      held.set(holder, after(held.get(holder)!, action));
    }
    this.#reports = await Promise.all(this.#reports.map(async (report) => {
      const name = this.#nameOf(report.id);
      const answer = await askListener(report, this.#faultsOf(held.get(name)!));
      if (answer === null) throw new ClusterError(RUN.notTaken(name));
      return answer;
    }));
    this.#changeCount += 1;
    if (commands.some(({ kind }) => kind === "heal" || kind === "mendBoth")) await this.#waitForLinks(cuts);
  }

  /** A member on another machine counts as running only once it has connected again. */
  async #waitForLinks(mended: readonly LinkCut[]): Promise<void> {
    const isAwaited = () => {
      const { members, cuts } = this.status;
      const hasEnd = (links: readonly LinkCut[], name: string) =>
        links.some(({ from, to }) => from === name || to === name);
      return members.some(({ name, running, clientUrl }) =>
        !running && isRemote(clientUrl) && hasEnd(mended, name) && !hasEnd(cuts, name)
      );
    };
    for (const endMs = performance.now() + RECONNECT_MS_MAX; isAwaited() && performance.now() < endMs;) {
      await pause(RECONNECT_CHECK_MS);
      await this.refresh();
    }
  }

  #nameOf(id: MemberId): MemberId {
    return nameIn(this.list, id);
  }

  #namedLinks({ cuts, delays }: Faults): ClusterLinks {
    const named = <Link extends LinkCut>(link: Link) => ({
      ...link,
      from: this.#nameOf(link.from),
      to: this.#nameOf(link.to),
    });
    return { cuts: cuts.map(named), troubles: delays.map((delay) => named({ ...HEALTHY_LINK, ...delay })) };
  }

  /** Without the links of members that were removed meanwhile. */
  #faultsOf({ cuts, troubles }: ClusterLinks): Faults {
    const idOf = (name: string) => this.list.find(({ id }) => this.#nameOf(id) === name)?.id;
    const withIds = <Link extends LinkCut>(link: Link) => {
      const [from, to] = [idOf(link.from), idOf(link.to)];
      return from && to ? [{ ...link, from, to }] : [];
    };
    return { cuts: cuts.flatMap(withIds), delays: troubles.flatMap(withIds) };
  }
}

function linkActionsOf(command: LocalCommand, members: readonly MemberId[]): LinkAction[] {
  if (!isLinkAction(command)) throw new ClusterError(RUN.notByHand(command.kind));
  if (command.kind !== "slowNetwork") return [command];
  const { member: from, delayMs } = command, settings = { delayMsMin: delayMs, delayMsMax: delayMs };
  return members.filter((to) => to !== from).map((to) => ({ kind: "link", from, to, settings }));
}

function endsOf(action: LinkAction): MemberId[] {
  return "a" in action ? [action.a, action.b] : "from" in action ? [action.from, action.to] : [];
}

/** What takes a fault from whichever member holds it. A repair is its own. */
function undoOf(action: LinkAction): LinkAction {
  if (action.kind === "cut") return { ...action, kind: "mend" };
  if (action.kind === "cutBoth") return { ...action, kind: "mendBoth" };
  return action.kind === "link" && action.settings.delayMsMin ? { ...action, settings: {} } : action;
}
