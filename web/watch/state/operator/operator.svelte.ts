// Actions on the cluster that is on the stage. Buttons, menus, gestures, keys and the console all call this
// class, so that an action is reported, refused and undone in the same way wherever it comes from.

import type { MemberId } from "#core/base/ids.ts";
import type { MemberAction } from "#core/cluster/actions/action_rows.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterCommand, FrameFate } from "#core/cluster/actions/actions.ts";
import type { ClusterFrame, Flight } from "#core/cluster/frame/frame.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { FirstDisks } from "#workers/browser/cluster.ts";
import { demandMember, leaderOf } from "#core/cluster/frame/reading.ts";
import type { Player } from "../player/player.svelte.ts";
import { droppedFrom, lastActionIn } from "#workers/browser/event_log.ts";
import { takeBack } from "./undo.ts";
import { type Lane, rootOf } from "#web/watch/model/lane.ts";
import type { Page } from "#web/app/page.svelte.ts";
import { abortable } from "#web/base/abortable.ts";
import type { Operation } from "#web/watch/model/operation.ts";
import type { Presses } from "../player/presses.ts";
import type { Clients } from "../clients/clients.svelte.ts";
import type { Panels } from "../panels.svelte.ts";
import type { OwnCluster } from "../own_cluster/own_cluster.svelte.ts";
import { alignedTimers, spreadTimers } from "./timers.ts";

interface Deps {
  readonly page: Page;
  readonly player: Readonly<Player>;
  readonly presses: Readonly<Presses>;
  readonly clients: Pick<Clients, "own">;
  readonly panels: Pick<Panels, "closeMenu">;
  readonly ownCluster: Pick<OwnCluster, "replace">;
}

/** What Undo takes back: an action, given by its first event, or the replacement of the previous cluster. */
export interface Undoable {
  readonly lane: Lane;
  readonly action: ClusterEvent | "startOver";
}

export class Operator {
  readonly #player: Readonly<Player>;
  readonly #deps: Deps;
  /** The run that began by replacing a cluster that can be brought back. */
  #replacement: Lane | null = $state.raw(null);
  /**
   * Settles when the undo or the start over in progress does. An undo waits for it, so pressing twice undoes
   * two actions in order.
   */
  #undoing: Promise<unknown> = Promise.resolve();

  constructor(deps: Deps) {
    this.#player = deps.player;
    this.#deps = deps;
  }

  /** The visitor's last action in a run. */
  undoableIn(lane: Lane): Undoable | null {
    const { archive } = lane.cluster;
    const action = lastActionIn(archive);
    if (action !== null) return { lane, action };
    const isWhole = droppedFrom(archive).untilMs === undefined;
    const isUntouched = isWhole && rootOf(lane) === this.#replacement &&
      !this.#player.runs.hasWorkSinceStartOver;
    return isUntouched ? { lane, action: "startOver" } : null;
  }

  /** Carries out all commands as one action, which is undone as one. */
  act(...commands: readonly ClusterCommand[]): Promise<void> {
    return this.actAs(this.#deps.presses.nextId(), commands);
  }

  /** The same for an action that can have further parts. */
  actAs(id: number, commands: readonly ClusterCommand[]): Promise<void> {
    const { signal } = this.#player.runs;
    const pressAt = (at: number) => ({ id, isLast: at === commands.length - 1 });
    this.#deps.presses.record(
      id,
      () => Promise.all(commands.map((command, at) => this.#player.lane.cluster.act(command, pressAt(at)))),
    );
    return this.#try(async () => {
      for (const [at, command] of commands.entries()) {
        await abortable(this.#player.act(command, pressAt(at)), signal);
      }
    });
  }

  /**
   * Resolves an intent, such as "crash the leader", against the current state instead of the frame on screen.
   * If a branch is being made, that is the state of the branch.
   */
  async resolve<T>(intent: (frame: ClusterFrame) => T | Promise<T>): Promise<T> {
    if (this.#player.branching !== null) await this.#player.branching;
    return await intent(this.#player.frame);
  }

  /** Acts on whichever member is the leader now. "reboot" crashes it and restarts it at once. */
  actOnLeader(intent: "crash" | "reboot" | "isolate"): Promise<void> {
    const { page } = this.#deps;
    return this.resolve(async (frame) => {
      const member = leaderOf(frame)?.id;
      if (member === undefined) this.#refuse((now) => leaderOf(now) ? null : page.text.verbs.off.noLeader);
      else if (intent === "crash") await this.act({ kind: "crash", member });
      else if (intent === "reboot") await this.act({ kind: "crash", member }, { kind: "restart", member });
      else {
        const others = frame.members.filter(({ id }) => id !== member);
        await this.act(...others.map(({ id }) => ({ kind: "cutBoth", a: member, b: id } as const)));
      }
    });
  }

  /** Carries out the row that `find` chooses in the current state, or shows why it is disabled. */
  choose(find: (frame: ClusterFrame) => Operation | undefined): Promise<void> {
    return this.resolve(async (frame) => {
      const row = find(frame);
      if (row?.disabledReason === null) await this.perform(row);
      else if (row !== undefined) this.#refuse((frame) => find(frame)?.disabledReason ?? null);
    });
  }

  /** Shows a reason for as long as it holds. It is looked up each time, so it follows the page's language too. */
  #refuse(reasonIn: (frame: ClusterFrame) => string | null): void {
    const newest = this.#player.frame;
    this.noticeWhile(() => reasonIn(newest) ?? "", (frame) => reasonIn(frame) === reasonIn(newest));
  }

  /** Shows a notice until the first frame for which it no longer holds. */
  noticeWhile(notice: () => string, holds: (frame: ClusterFrame) => boolean): void {
    const { page } = this.#deps;
    page.notice = notice;
    const stop = this.#player.subscribe((frame) => {
      if (page.notice === notice && !holds(frame)) page.notice = null;
      if (page.notice !== notice) stop();
    });
  }

  /** Carries out one action on the member with this name. */
  async actOn(kind: MemberAction, name: string): Promise<void> {
    await this.act({ kind, member: this.idOf(name) });
  }

  /** Carries out a row of a menu, a key or the palette. */
  async perform({ commands, writesThrough, readsThrough, shownKeyRead }: Operation): Promise<void> {
    this.#deps.panels.closeMenu();
    if (writesThrough !== undefined) return await this.#deps.clients.own.writeNext(writesThrough);
    if (shownKeyRead) return await this.#deps.clients.own.readShown(readsThrough, shownKeyRead);
    if (readsThrough !== undefined) return await this.#deps.clients.own.readAgain(readsThrough);
    await this.act(...commands);
  }

  /** Decides what happens to one message that is in flight. */
  steer(flight: Flight, fate: FrameFate): Promise<void> {
    return this.#try(() =>
      this.#player.steer(flight, fate, { id: this.#deps.presses.nextId(), isLast: true })
    );
  }

  /** Restarts every stopped member and resumes every paused one. */
  async bringAllBack(): Promise<void> {
    const commands = this.#player.frame.members.flatMap(({ id, state }): ClusterCommand[] =>
      state === "stopped"
        ? [{ kind: "restart", member: id }]
        : state === "paused"
        ? [{ kind: "resume", member: id }]
        : []
    );
    if (commands.length === 0) this.#deps.page.notice = () => this.#deps.page.text.verbs.off.allRun;
    else await this.act(...commands);
  }

  /**
   * Removes chance from the next election: the followers' election timers expire all at the same tick, or one
   * after the other. Each member keeps its setting until its role or term changes.
   */
  async setTimers(how: "align" | "spread"): Promise<void> {
    const { frame } = this.#player;
    await this.act(...how === "align" ? alignedTimers(frame) : spreadTimers(frame));
  }

  /** @throws Error that lists the existing names. */
  idOf(name: string): MemberId {
    return demandMember(this.#player.frame, name).id;
  }

  // --- Replacing the cluster, and undo

  /**
   * @param disks initial contents of the new members' disks, from a restored snapshot. Left out: empty disks.
   */
  async startOver(plan: ClusterPlan, disks?: FirstDisks): Promise<void> {
    const started = this.#deps.ownCluster.replace(() =>
      this.#try(() => this.#player.runs.startOver(plan, disks))
    )
      .then(
        () => {
          this.#replacement = this.#player.runs.canTakeBack ? this.#player.runs.lanes[0]! : null;
        },
      );
    this.#undoing = started.catch(() => {});
    await started;
  }

  /**
   * Replaces the cluster on the stage. If the stage has an owner, the owner creates the new cluster, and the
   * page's own is left alone.
   */
  async replace(plan: ClusterPlan): Promise<void> {
    const { stageOwner } = this.#player.runs;
    if (stageOwner === null) await this.startOver(plan);
    else await this.#try(async () => stageOwner.startOver(plan));
  }

  /**
   * Takes back the last action. The cluster continues on a branch that begins just before it, and a cluster that
   * was replaced is restored from its disks. Rejects when the moment or the disks are gone.
   * @returns what was undone, if anything.
   */
  undo(): Promise<Undoable | null> {
    const undone = abortable(this.#undoing, this.#player.runs.signal).then(() => this.#undoLast());
    this.#undoing = undone.catch(() => {});
    return undone;
  }

  async #undoLast(): Promise<Undoable | null> {
    const player = this.#player;
    // The last action may still be waiting for its branch.
    await player.branching;
    // A live member's crash is reported a moment after its press.
    await abortable(player.lane.cluster.drain?.() ?? Promise.resolve(), player.runs.signal);
    const last = this.undoableIn(player.lane);
    if (last === null) return null;
    const { action } = last;
    if (action === "startOver") {
      await this.#deps.ownCluster.replace(() => this.#try(() => player.runs.takeBack()));
      return last;
    }
    const wasPlaying = player.isMeantToPlay;
    const missing = await this.#try(() => takeBack(action, player));
    this.#deps.presses.repeat(missing);
    if (wasPlaying && !player.isPast) player.resume();
    return last;
  }

  // --- Internals

  /**
   * Actions reject with a plain sentence. The page shows the sentence, and the caller receives the rejection
   * as well.
   */
  async #try<T>(act: () => Promise<T>): Promise<T> {
    try {
      const result = await abortable(act(), this.#player.runs.signal);
      this.#deps.page.notice = null;
      return result;
    } catch (error) {
      this.#deps.page.report(error);
      throw error;
    }
  }
}
