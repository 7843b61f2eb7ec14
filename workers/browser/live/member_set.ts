/// <reference lib="dom" />
// The members of a cluster in a tab, with or without a worker. Finds the leader, and the member for a
// request.

import type { MemberId } from "#core/base/ids.ts";
import type { HostedMember } from "#core/cluster/frame/frame.ts";
import type { ListedMember } from "#core/cluster/member_list.ts";
import { NotSent } from "../cluster.ts";
import { CausalOrder } from "./causal_order.ts";
import { MemberHandle, type MemberWatcher } from "./member_handle.ts";
import type { DroppedCounts } from "./member_protocol.ts";
import { Failure, type Reason } from "#core/base/reason.ts";
import { REASONS } from "#core/cluster/reasons.ts";
import { TAB_REASONS } from "../reasons.ts";

/** How long `started` waits for the members to read their disks, in real milliseconds. */
const START_MS_MAX = 5_000;

export class MemberSet {
  readonly #watcher: MemberWatcher;
  readonly #order = new CausalOrder();
  #handles: readonly MemberHandle[] = [];
  /** Called whenever a member's state changes, while `started` waits. */
  readonly #onStarts = new Set<() => void>();

  /** @param watcher gets the reports of current members, not of removed ones. */
  constructor(watcher: MemberWatcher) {
    this.#watcher = watcher;
  }

  get all(): readonly MemberHandle[] {
    return this.#handles;
  }

  /** The running leader of the newest term. An older leader that was cut off can still have the role. */
  get leader(): MemberHandle | null {
    const leaders = this.#handles.filter(({ state, view }) => state === "running" && view?.role === "leader");
    leaders.sort((a, b) => b.view!.term - a.view!.term);
    return leaders[0] ?? null;
  }

  /**
   * The member for a request without a chosen member: the leader or, without one, any running member.
   * @throws NotSent when no member runs.
   */
  get anyone(): MemberHandle {
    const handle = this.leader ?? this.#handles.find(({ state }) => state === "running");
    if (handle === undefined) throw new NotSent(TAB_REASONS.noneRuns());
    return handle;
  }

  /** @throws Error with the existing names when there is no such member. */
  named(name: string): MemberHandle {
    const handle = this.#handles.find((each) => each.name === name);
    if (handle !== undefined) return handle;
    const names = this.#handles.map((each) => each.name).join(", ");
    throw new Failure(REASONS.noMember(name, names));
  }

  /** @throws Error when the member was removed. */
  withId(id: MemberId): MemberHandle {
    const handle = this.#handles.find(({ info }) => info.id === id);
    if (handle === undefined) throw new Failure(TAB_REASONS.memberGone());
    return handle;
  }

  /** Members that refuse connections, as a host without a running process does. */
  get down(): readonly MemberId[] {
    return this.#handles.filter(({ isReachable }) => !isReachable).map(({ info }) => info.id);
  }

  get up(): readonly MemberId[] {
    return this.#handles.filter(({ isReachable }) => isReachable).map(({ info }) => info.id);
  }

  /** Total number of messages that members dropped because they were not from their cluster. */
  get dropped(): DroppedCounts {
    const sum = (count: (dropped: DroppedCounts) => number) =>
      this.#handles.reduce((total, handle) => total + count(handle.dropped), 0);
    return {
      strangers: sum(({ strangers }) => strangers),
      malformed: sum(({ malformed }) => malformed),
      overflow: sum(({ overflow }) => overflow),
    };
  }

  snapshots(): readonly HostedMember[] {
    return this.#handles.map((handle) => handle.snapshot());
  }

  /** Replaces all members with those of a member list. None of them has a worker yet. */
  setMembers(roster: readonly ListedMember[]): void {
    this.#handles = roster.filter(({ removed }) => !removed).map((member) => this.#handleFor(member));
  }

  /** Brings back the members that `setMembers` has replaced. */
  restore(handles: readonly MemberHandle[]): void {
    this.#handles = handles;
  }

  /** Adds a member without a worker. */
  join(member: ListedMember): MemberHandle {
    const handle = this.#handleFor(member);
    this.#handles = [...this.#handles, handle];
    return handle;
  }

  /**
   * Drops members that were removed and have stopped. A removed member that still runs stays, because it has
   * not applied its removal yet.
   */
  dropRemoved(): void {
    this.#handles = this.#handles.filter(({ member, state }) =>
      !member.removed || (state !== "stopped" && state !== "refused")
    );
  }

  /** Ends all workers. */
  halt(why: Reason | null = null): void {
    for (const handle of this.#handles) handle.halt("stopped", why);
  }

  /** The page has every member's events before this time. */
  get reportedUntilMs(): number {
    return Math.min(...this.#handles.map(({ reportedUntilMs }) => reportedUntilMs));
  }

  reportUntil(atMs: number): void {
    for (const handle of this.#handles) handle.reportUntil(atMs);
  }

  /** Calls every worker. */
  send(call: Parameters<MemberHandle["send"]>[0]): void {
    for (const handle of this.#handles) handle.send(call);
  }

  /** Waits until every member has read its disk or failed to, up to a time limit. */
  async started(): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    const check = () => {
      if (this.#handles.every(({ state }) => state !== "starting")) resolve();
    };
    this.#onStarts.add(check);
    check();
    const timer = setTimeout(resolve, START_MS_MAX);
    await promise;
    clearTimeout(timer);
    this.#onStarts.delete(check);
  }

  #handleFor(member: ListedMember): MemberHandle {
    return new MemberHandle(member, this.#order, {
      onNews: (handle, batch) => {
        if (!this.#handles.includes(handle)) return;
        if (batch === null) this.dropRemoved();
        this.#watcher.onNews(handle, batch);
        if (batch === null) this.#onStarts.forEach((check) => check());
      },
      onEvents: (handle, events) => this.#handles.includes(handle) && this.#watcher.onEvents(handle, events),
      onProgress: () => this.#watcher.onProgress(),
    });
  }
}
