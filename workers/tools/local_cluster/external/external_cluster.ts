// A cluster whose members run in terminals of their own. Each fault is held by one member on this machine, the first
// that the command names, so that restarting that member ends it.

import { setTimeout as pause } from "node:timers/promises";
import { type MemberId, shortId } from "#core/base/ids.ts";
import {
  type ClusterLinks,
  isLinkAction,
  type LinkAction,
  linksAfter,
} from "#core/cluster/actions/link_changes.ts";
import { HEALTHY_LINK, type LinkCut } from "#core/cluster/network/links.ts";
import type { LocalCommand, LocalStatus } from "#core/cluster/local_status.ts";
import { catchingUp } from "#core/etcd/story.ts";
import type { Faults } from "#core/etcd/link_faults.ts";
import { ctlCommand, joinCommand } from "#core/etcd/usage_hints.ts";
import type { MemberInfo } from "#core/member/io.ts";
import type { Reason } from "#core/base/reason.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { isLeaderWord, withFormerLeader } from "../run/former_leader.ts";
import { askMember, askWhoLags, findHandMembers, type HandMember } from "./fault_listeners.ts";
import { placesToLook } from "./endpoint_search.ts";
import { NO_DELAY } from "../processes/relay_network.ts";
import { commandsOf, membersNamed } from "../run/run_commands.ts";
import { mayBeUp, sideLines } from "../side_lines.ts";
import { jsonLines, leaderLine, memberLines } from "../text/status_text.ts";
import { waitFor, type WaitOptions } from "../client/waiting.ts";
import { RUN } from "../text/sentences.ts";

const WAIT_TIMEOUT_MS = 30_000;
/** A peer dials again within a few seconds of the end of a cut. */
const RECONNECT_MS_MAX = 8_000;
const RECONNECT_CHECK_MS = 200;
const VERBS = ["isolate", "cut", "delay", "heal", "status", "wait"];

export class HandCluster {
  #clientUrls: readonly string[];
  #local: readonly HandMember[] = [];
  /** The last list that a member has reported. */
  #members: readonly MemberInfo[] = [];
  readonly #names: ReadonlyMap<string, string>;
  #changeCount = 0;

  /** @param names by client URL, where the caller has names of its own for the members. */
  constructor(clientUrls: readonly string[], names: ReadonlyMap<string, string> = new Map()) {
    this.#clientUrls = clientUrls;
    this.#names = names;
  }

  /** Whether a member on this machine takes faults. */
  get isFound(): boolean {
    return this.#local.length > 0;
  }

  /**
   * The cluster at the first of `placesToLook` where a member answers.
   * @throws ClusterError
   */
  static async find(): Promise<HandCluster | null> {
    for (const urls of placesToLook()) {
      const cluster = new HandCluster(urls);
      await cluster.refresh();
      if (cluster.isFound) return cluster;
    }
    return null;
  }

  /** @throws ClusterError */
  async refresh(): Promise<void> {
    const changeCount = this.#changeCount;
    const found = await findHandMembers(this.#clientUrls).catch((error) => {
      this.#local = [];
      throw error;
    });
    // Answers from before a change would show it undone.
    if (changeCount !== this.#changeCount) return;
    this.#local = found;
    this.#members = this.#local.toSorted((a, b) => b.term - a.term)[0]?.members ?? this.#members;
    this.#clientUrls = [...new Set([...this.#clientUrls, ...this.#local.map(({ url }) => url)])];
  }

  /** A member counts as running if it answers here, or is connected to one that does. */
  get status(): LocalStatus {
    const links = this.#local.map((one) => this.#namedLinks(one));
    const newestTerm = Math.max(...this.#local.map(({ term }) => term));
    const leader = this.#local.find(({ term, leader }) => term === newestTerm && leader !== null)?.leader;
    const members = this.#members.map(({ id, clientUrls, isLearner }) => ({
      name: this.#nameOf(id),
      process: this.#nameOf(id),
      site: "A",
      clientUrl: clientUrls[0] ?? "",
      running: this.#local.some((one) => one.id === id || one.connected.includes(id)),
      paused: false,
      isLearner,
    })).sort((a, b) => a.name < b.name ? -1 : 1);
    return {
      members,
      cuts: links.flatMap(({ cuts }) => cuts),
      delays: links.flatMap(({ troubles }) => troubles),
      layout: { sites: [{ name: "A", members: members.map(({ name }) => name) }], roundTrips: [] },
      hasRelays: false,
      isByHand: true,
      leader: leader ? this.#nameOf(leader) : null,
      nextName: null,
      wiped: [],
      unmanaged: [],
    };
  }

  /**
   * One request of `cluster run`.
   * @returns the lines to print.
   * @throws ClusterError
   */
  async perform(typed: readonly string[], options: WaitOptions): Promise<readonly Reason[]> {
    const holders = this.#local.filter(({ cuts, delays }) => cuts.length + delays.length > 0);
    const formerLeaders = new Set(holders.map(({ id }) => this.#nameOf(id)));
    if (!VERBS.includes(typed[0]!)) throw this.#refusalOf(typed);
    const words = withFormerLeader({ status: this.status, formerLeaders }, typed), [verb] = words;
    if (verb === "wait" || words.some(isLeaderWord)) await this.#waitForLeader(options);
    const { cuts } = this.status;
    if (verb !== "status" && verb !== "wait") await this.act(commandsOf(this.status, words));
    if (verb === "heal") await this.#waitForLinks(cuts);
    if (verb === "wait") await this.#waitForCatchUp(options);
    const status = verb === "status" ? { ...this.status, catchingUp: await this.#catchingUp() } : this.status;
    if (words.includes("--json")) return jsonLines(status);
    if (verb === "wait") return [leaderLine(status)];
    const [running, others] = [true, false].map((is) =>
      status.members.filter(({ running }) => running === is)
    );
    return [
      ...memberLines({ ...status, members: running! }),
      ...others!.map(({ name }) => RUN.row(name, RUN.absent())),
      ...verb === "status" ? [leaderLine(status)] : [],
      ...verb === "isolate" || verb === "cut" ? sideLines(status) : [],
    ];
  }

  /**
   * Changes nothing unless every command can be carried out.
   * @param commands name their members.
   * @throws ClusterError
   */
  async act(commands: readonly LocalCommand[]): Promise<void> {
    await this.refresh();
    if (this.#local.length === 0) throw new ClusterError(RUN.noneAnswers());
    const held = new Map(this.#local.map((one) => [this.#nameOf(one.id), this.#namedLinks(one)]));
    const members = this.#members.map(({ id }) => this.#nameOf(id));
    const after = (links: ClusterLinks, action: LinkAction) =>
      linksAfter(links, action, { members, base: NO_DELAY });
    const actions = commands.flatMap((command): LinkAction[] => {
      if (!isLinkAction(command)) throw notForHandMembers(command.kind);
      if (command.kind !== "slowNetwork") return [command];
      const settings = { delayMsMin: command.delayMs, delayMsMax: command.delayMs };
      return members.filter((to) => to !== command.member).map((to) => ({
        kind: "link",
        from: command.member,
        to,
        settings,
      }));
    });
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
    this.#local = await Promise.all(this.#local.map(async (member) => {
      const { id } = member;
      const answer = await askMember(member, this.#faultsOf(held.get(this.#nameOf(id))!));
      if (answer === null) throw new ClusterError(RUN.notTaken(this.#nameOf(id)));
      return answer;
    }));
    this.#changeCount += 1;
  }

  /** Names the command that changes the membership of such a cluster. */
  #refusalOf([verb = "", ...names]: readonly string[]): ClusterError {
    const { status } = this,
      voters = status.members.filter(({ running, isLearner }) => running && !isLearner);
    if (verb === "add" && voters.length > 0) {
      return new ClusterError(RUN.changeByHand(verb, `\n  ${joinCommand(voters[0]!.clientUrl)}`));
    }
    if (verb !== "remove" && verb !== "promote") return notForHandMembers(verb);
    const named = names.flatMap((name) => membersNamed(status, name));
    const others = voters.filter((one) => !named.includes(one));
    const ctl = ctlCommand((others.length > 0 ? others : status.members).map(({ clientUrl }) => clientUrl));
    const ids = this.#members.filter(({ id }) => named.some(({ name }) => name === this.#nameOf(id)))
      .map(({ id }) => shortId(id));
    const commands = (ids.length > 0 ? ids : ["ID"]).map((id) => `\n  ${ctl} member ${verb} ${id}`);
    return new ClusterError(RUN.changeByHand(verb, commands.join("")));
  }

  /** A member on another machine counts as running only once it has connected again. */
  async #waitForLinks(mended: readonly LinkCut[]): Promise<void> {
    const isAwaited = () => {
      const { members, cuts } = this.status;
      const hasEnd = (links: readonly LinkCut[], name: string) =>
        links.some(({ from, to }) => from === name || to === name);
      return members.some((one) =>
        !one.running && mayBeUp(one) && hasEnd(mended, one.name) && !hasEnd(cuts, one.name)
      );
    };
    for (const endMs = performance.now() + RECONNECT_MS_MAX; isAwaited() && performance.now() < endMs;) {
      await pause(RECONNECT_CHECK_MS);
      await this.refresh();
    }
  }

  async #waitForLeader(options: WaitOptions): Promise<void> {
    await waitFor(RUN.aLeader(), async () => {
      await this.refresh();
      const { leader, members, cuts } = this.status;
      if (leader === null) return RUN.noneElected();
      // A leader that has just lost its quorum does not know it yet.
      const voters = members.filter(({ isLearner }) => !isLearner);
      const isCutOff = (name: string) => cuts.some(({ from, to }) => from === leader && to === name);
      const isRemote = !this.#local.some(({ id }) => this.#nameOf(id) === leader);
      const near = voters.filter(({ name, running }) => (running || isRemote) && !isCutOff(name));
      const isUp = members.some(({ name, running }) => name === leader && running);
      return isUp && near.length > voters.length / 2 ? null : RUN.lacksQuorum(leader);
    }, { timeoutMs: WAIT_TIMEOUT_MS, ...options });
  }

  async #waitForCatchUp(options: WaitOptions): Promise<void> {
    await waitFor(RUN.theMembers(), async () => {
      const [lag] = await this.#catchingUp() ?? [];
      return lag === undefined ? null : RUN.lags(lag.member, catchingUp(lag));
    }, { timeoutMs: WAIT_TIMEOUT_MS, ...options });
  }

  /** A member can also ask those on other machines. The leader reaches all that can catch up. */
  async #catchingUp(): Promise<LocalStatus["catchingUp"]> {
    const { leader, cuts } = this.status;
    const isLeader = (id: MemberId | null) => id !== null && this.#nameOf(id) === leader;
    const witness = this.#local.find(({ id }) => isLeader(id)) ??
      this.#local.find((one) => isLeader(one.leader));
    const lagging = witness && await askWhoLags(witness);
    return lagging?.map((lag) => ({ ...lag, member: this.#nameOf(lag.member) }))
      .filter(({ member }) => !cuts.some(({ from, to }) => from === leader && to === member));
  }

  /** Commands and the status use names where the types say IDs. */
  #nameOf(id: MemberId): MemberId {
    const { name, clientUrls = [] } = this.#members.find((one) => one.id === id) ?? {};
    const given = clientUrls.map((url) => this.#names.get(url)).find((one) => one !== undefined);
    if (given !== undefined) return given as MemberId;
    const isUnique = this.#members.filter((one) => one.name === name).length === 1;
    return (name && isUnique ? name : shortId(id)) as MemberId;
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
    const idOf = (name: string) => this.#members.find(({ id }) => this.#nameOf(id) === name)?.id;
    const withIds = <Link extends LinkCut>(link: Link) => {
      const [from, to] = [idOf(link.from), idOf(link.to)];
      return from && to ? [{ ...link, from, to }] : [];
    };
    return { cuts: cuts.flatMap(withIds), delays: troubles.flatMap(withIds) };
  }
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

function notForHandMembers(verb: string): ClusterError {
  return new ClusterError(RUN.notByHand(verb, VERBS.join(", ")));
}
