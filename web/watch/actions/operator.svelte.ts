// Actions on the cluster that is on the stage. Buttons, menus, gestures, keys and the console all call this
// class, so that an action is reported, refused and undone in the same way wherever it comes from.

import type { MemberId } from "#core/base/ids.ts";
import type { MemberAction } from "#core/cluster/actions/action_rows.ts";
import { type ClusterCommand, type FrameFate, isHarmless } from "#core/cluster/actions/actions.ts";
import type { ClusterFrame, Flight } from "#core/cluster/frame/frame.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { FirstDisks } from "#workers/browser/cluster.ts";
import type { ActionRow } from "./action_table.ts";
import type { KeyClient } from "../clients/key_client.svelte.ts";
import { demandMember, isUp, leaderOf, timingOf } from "#core/cluster/frame/reading.ts";
import type { Player } from "../player/player.svelte.ts";
import type { Lane } from "../player/runs.svelte.ts";
import type { Page } from "#web/app/page.svelte.ts";
import { abortable } from "#web/kit/abortable.ts";

/** The parts of the session that the operator needs. */
export interface OperatorSession {
  readonly page: Page;
  /** The newest frame, even if components have not been notified of it yet. */
  readonly newest: ClusterFrame;
  readonly client: KeyClient;
  touched(): void;
  readonly panels: { closeMenu(): void };
  /**
   * Called when another cluster is about to take the stage. `begin` puts it there; nothing recorded so far
   * applies to it.
   */
  replaceCluster(begin: () => Promise<void>): Promise<void>;
}

/**
 * Something that can be undone: an action in a run, or the replacement of the cluster that existed before
 * this one.
 */
export interface Undoable {
  readonly kind: "deed" | "startOver";
  readonly lane: Lane;
  readonly atMs: number;
  /** Earlier actions with the same timestamp. While the clock is paused, all actions share one. */
  readonly before: readonly ActionCommands[];
}

/** The commands of one action. */
type ActionCommands = readonly ClusterCommand[];

const UNDO_COUNT_MAX = 20;
/** The maximum number of same-timestamp actions that an undo replays. */
const MOMENT_COUNT_MAX = 100;
/** Undo goes back to this many virtual milliseconds before the action. */
const UNDO_BEFORE_MS = 1;

export class Operator {
  actionCount = 0;

  readonly #player: Player;
  readonly #session: OperatorSession;
  /** Actions that can be undone, from all runs, the newest last. */
  #undoStack: readonly Undoable[] = $state.raw([]);
  /** The actions at the latest moment. */
  #latestActions: Undoable["before"] = [];
  #latestActionTime: Pick<Undoable, "lane" | "atMs"> | null = null;
  /**
   * Settles when the undo or the start over in progress does. An undo waits for it, so pressing twice undoes
   * two actions in order.
   */
  #undoing: Promise<void> = Promise.resolve();

  constructor(player: Player, session: OperatorSession) {
    this.#player = player;
    this.#session = session;
  }

  /**
   * What can be undone from the moment on the stage, the newest last. Actions of unrelated runs are left out.
   */
  get undoable(): readonly Undoable[] {
    return this.#undoStack.filter((entry) => this.#player.runs.isBehind(entry));
  }

  /** Carries out all commands as one action, which is undone as one. */
  act(...commands: readonly ClusterCommand[]): Promise<void> {
    const { lane, pastMs, branching, runs: { signal } } = this.#player;
    // The action belongs to the branch that it begins, and is undone there.
    if (pastMs !== null || branching !== null) {
      return this.#try(() => this.#player.present()).then(() => this.act(...commands));
    }
    const id = ++this.actionCount;
    const send = (command: ClusterCommand, at: number) =>
      abortable(this.#player.act(command, { id, isLast: at === commands.length - 1 }), signal);
    const run = async () => {
      try {
        for (const [at, command] of commands.entries()) await send(command, at);
      } finally {
        // An action that began a branch was not done to this run.
        if (this.#player.lane !== lane) {
          this.#latestActions = this.#latestActions.filter((action) => action !== commands);
        }
      }
    };
    const needsNoUndo = commands.every((command) =>
      isHarmless(command) || (command.kind === "heal" && this.#session.newest.cuts.length === 0)
    );
    if (!needsNoUndo) this.markUndoPoint();
    this.#latestActions = [...this.#actionsNow(), commands].slice(-MOMENT_COUNT_MAX);
    return this.#try(run);
  }

  /**
   * Resolves an intent, such as "crash the leader", against the current state instead of the frame on screen.
   * If a branch is being made, that is the state of the branch.
   */
  async resolve<T>(intent: (frame: ClusterFrame) => T | Promise<T>): Promise<T> {
    if (this.#player.branching !== null) await this.#player.branching;
    return await intent(this.#session.newest);
  }

  /** Acts on whichever member is the leader now. "reboot" crashes it and restarts it at once. */
  actOnLeader(intent: "crash" | "reboot" | "isolate"): Promise<void> {
    const { page } = this.#session;
    return this.resolve(async (frame) => {
      const member = leaderOf(frame)?.id;
      if (member === undefined) page.notice = () => page.text.verbs.off.noLeader;
      else if (intent === "crash") await this.act({ kind: "crash", member });
      else if (intent === "reboot") await this.act({ kind: "crash", member }, { kind: "restart", member });
      else {
        const others = frame.members.filter(({ id }) => id !== member);
        await this.act(...others.map(({ id }) => ({ kind: "cutBoth", a: member, b: id } as const)));
      }
    });
  }

  /** Carries out the row that `find` chooses in the current state, or shows why it is disabled. */
  choose(find: (frame: ClusterFrame) => ActionRow | undefined): Promise<void> {
    return this.resolve(async (frame) => {
      const row = find(frame);
      if (row?.disabledReason === null) await this.perform(row);
      // The row is looked up again, so that the notice follows the page's language.
      else if (row !== undefined) this.#session.page.notice = () => find(frame)?.disabledReason ?? "";
    });
  }

  /** Carries out one action on the member with this name. */
  async actOn(kind: MemberAction, name: string): Promise<void> {
    await this.act({ kind, member: this.idOf(name) });
  }

  /** Carries out a row of a menu, a key or the palette. */
  async perform({ commands, writesThrough, readsThrough, shownKeyRead }: ActionRow): Promise<void> {
    this.#session.panels.closeMenu();
    if (writesThrough !== undefined) return await this.#session.client.writeNext(writesThrough);
    if (shownKeyRead) return await this.#session.client.readShown(readsThrough, shownKeyRead);
    if (readsThrough !== undefined) return await this.#session.client.readAgain(readsThrough);
    await this.act(...commands);
  }

  /** Decides what happens to one message that is in flight. */
  steer(flight: Flight, fate: FrameFate): Promise<void> {
    return this.#try(() => this.#player.steer(flight, fate));
  }

  /** Restarts every stopped member and resumes every paused one. */
  async bringAllBack(): Promise<void> {
    const commands = this.#session.newest.members.flatMap(({ id, state }): ClusterCommand[] =>
      state === "stopped"
        ? [{ kind: "restart", member: id }]
        : state === "paused"
        ? [{ kind: "resume", member: id }]
        : []
    );
    if (commands.length === 0) this.#session.page.notice = () => this.#session.page.text.verbs.off.allRun;
    else await this.act(...commands);
  }

  /**
   * Removes chance from the next election: the followers' election timers expire all at the same tick, or one
   * after the other. Each member keeps its setting until its role or term changes.
   */
  async setTimers(how: "align" | "spread"): Promise<void> {
    const { newest } = this.#session;
    const { electionTicks } = timingOf(newest);
    const waiting = newest.members.filter((member) => isUp(member) && member.view!.role === "follower");
    // With a leader, its heartbeats reset every timer at once, so all timers start together. Without one,
    // each timer is at a different point.
    const hasLeader = leaderOf(newest) !== null;
    await this.act(...waiting.map(({ id, view }, place): ClusterCommand => {
      const timeoutTicks = how === "align"
        ? Math.round(1.5 * electionTicks)
        : electionTicks + Math.round((place * (electionTicks - 1)) / Math.max(waiting.length - 1, 1));
      const deadlineTicks = timeoutTicks + (hasLeader ? 0 : view!.timer.elapsedTicks);
      return { kind: "pin", member: id, deadlineTicks, gesture: how };
    }));
  }

  /** @throws Error that lists the existing names. */
  idOf(name: string): MemberId {
    return demandMember(this.#session.newest, name).id;
  }

  // --- Replacing the cluster, and undo

  /**
   * @param disks initial contents of the new members' disks, from a restored snapshot. Left out: empty disks.
   */
  async startOver(plan: ClusterPlan, disks?: FirstDisks): Promise<void> {
    const started = this.#session.replaceCluster(() =>
      this.#try(() => this.#player.runs.startOver(plan, disks))
    )
      .then(
        () => {
          if (this.#player.runs.canTakeBack) this.#pushUndo("startOver", 0);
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
   * Undoes the last action that can be undone. History is not rewritten: the cluster continues on a branch
   * that begins just before the action, and earlier actions at the same moment are repeated there. A cluster
   * that was replaced is restored from its disks. Rejects when the moment or the disks are gone.
   */
  undo(): Promise<void> {
    const undone = abortable(this.#undoing, this.#player.runs.signal).then(() => this.#undoLast());
    this.#undoing = undone.catch(() => {});
    return undone;
  }

  async #undoLast(): Promise<void> {
    const last = this.undoable.at(-1);
    if (last === undefined) return;
    if (last.kind === "startOver") {
      return await this.#session.replaceCluster(() => this.#try(() => this.#player.runs.takeBack()));
    }
    await this.#try(async () => {
      await abortable(this.#player.seek(last.atMs - UNDO_BEFORE_MS), this.#player.runs.signal);
      await this.#player.branch();
      await Promise.all(last.before.map((commands) => this.act(...commands)));
    });
  }

  /** Called in the present, before an action that can be undone. */
  markUndoPoint(): void {
    this.#pushUndo("deed", this.#nowMs);
  }

  #pushUndo(kind: Undoable["kind"], atMs: number): void {
    const { lane, lanes } = this.#player.runs;
    const known = this.#undoStack.filter((entry) =>
      lanes.includes(entry.lane) || this.#player.runs.isBehind(entry)
    );
    this.#undoStack = [...known, { kind, lane, atMs, before: this.#actionsNow() }].slice(-UNDO_COUNT_MAX);
  }

  // --- Internals

  /** The clock of a simulated run is slightly ahead of its members. */
  get #nowMs(): number {
    return Math.floor(this.#player.span?.toMs ?? this.#player.now());
  }

  /** The actions at this moment so far. */
  #actionsNow(): Undoable["before"] {
    const { lane } = this.#player;
    const atMs = this.#nowMs;
    if (this.#latestActionTime?.lane !== lane || this.#latestActionTime.atMs !== atMs) {
      this.#latestActionTime = { lane, atMs };
      this.#latestActions = [];
    }
    return this.#latestActions;
  }

  /**
   * Actions reject with a plain sentence. The page shows the sentence, and the caller receives the rejection
   * as well.
   */
  async #try<T>(act: () => Promise<T>): Promise<T> {
    this.#session.touched();
    try {
      const result = await abortable(act(), this.#player.runs.signal);
      this.#session.page.notice = null;
      return result;
    } catch (error) {
      this.#session.page.report(error);
      throw error;
    }
  }
}
