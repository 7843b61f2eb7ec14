// Decides whose runs are on the stage. A page acquires the stage and gets a handle, the only way to open a
// run. When the page's scope ends, its overlay goes, and the visitor's own run returns, paused. Its runs go too,
// unless the visitor has worked in them. A detour from Watch keeps them instead, and can borrow the stage.

import type { Cluster } from "#workers/browser/cluster.ts";
import { abortable } from "#web/base/abortable.ts";
import type { Part } from "#web/app/router.svelte.ts";
import type { Player } from "./player/player.svelte.ts";
import { type Lane, OWN_ADDRESS, rootOf, type StageOwner } from "../model/lane.ts";
import { Emitter } from "./emitter.ts";

/** What a page adds to the picture of its run. Use getters for values that change. */
export interface Overlay {
  /** Shown above the stage. */
  readonly banner?: Part | null;
  /** Shown over the logs. */
  readonly card?: Part | null;
  /** Explains how the run ended: by a violation, or else as `ending` says once it is set. */
  readonly outcome?: (Part & { readonly name: string; readonly ending: string | null }) | null;
  /** A question is open that the text about the quorum would give away. */
  readonly hidesQuorum?: boolean;
  /** A scenario's acts, which are the chapters of its run. */
  readonly acts?: Acts | undefined;
  /** The label of a run that is compared with another. */
  laneName?(lane: Lane): string | undefined;
}

export interface Acts {
  readonly lane: Lane;
  readonly startsMs: readonly number[];
  readonly titles: readonly string[];
}

type Holder = Pick<Lane, "stageOwner" | "address">;

const PLAYGROUND: Holder = { stageOwner: null, address: OWN_ADDRESS };

export type StageHandle = Readonly<Handle>;

class Handle {
  overlay: Overlay = $state.raw({});
  /** Aborted when this handle loses the stage. */
  readonly signal: AbortSignal;
  /** Gives the stage back before the scope ends. */
  readonly release: () => void;
  readonly owner: StageOwner | null;
  /** The address of the playground or of a link. Null for any other page. */
  readonly address: string | null;
  readonly #player: Readonly<Player>;

  constructor(player: Readonly<Player>, { stageOwner, address }: Holder) {
    const controller = new AbortController();
    this.signal = controller.signal;
    player.runs.handTo(this.signal);
    this.release = () => controller.abort();
    this.owner = stageOwner;
    this.address = address;
    this.#player = player;
  }

  /**
   * Puts a cluster on the stage.
   * @throws an AbortError if the stage has been lost, and closes the cluster.
   */
  open(cluster: Cluster, stageOwner = this.owner, address = this.address): Lane {
    if (this.signal.aborted) cluster.close();
    this.signal.throwIfAborted();
    return this.#player.runs.open(cluster, { stageOwner, address });
  }

  setOverlay(overlay: Overlay): void {
    this.overlay = overlay;
  }

  /** Rejects with an AbortError if the stage has been lost by the time that `work` is done. */
  wait<T>(work: Promise<T>): Promise<T> {
    return abortable(work, this.signal);
  }

  /** Plays the run on the stage, and pauses it once when it reaches `endMs`. */
  playUntil(endMs: number, onEnd?: () => void): void {
    const player = this.#player;
    const { lane } = player;
    const stop = player.subscribe(() => {
      if (!player.isOnStage(lane) || player.now() < endMs) return;
      stop();
      player.pause();
      onEnd?.();
    });
    this.signal.addEventListener("abort", stop);
    player.resume();
  }
}

export class StageLock {
  /** The handle that has the stage. While no page has acquired it, this is the playground's. */
  handle: StageHandle;
  /** Another handle has got the stage. */
  readonly handedOver = new Emitter();
  readonly #player: Readonly<Player>;
  /** Runs that were paused only because no page shows them. */
  readonly #suspended = new WeakSet<Lane>();
  #isAcquired = false;
  /** The scope of the page that shows the stage. */
  #scope: AbortSignal | null = null;
  /** The owner of the parked runs, and the run to show when that owner returns. */
  #parked: { readonly owner: StageOwner; readonly lane: Lane } | null = null;
  /** Releasing it gives the stage back to the handle that it was borrowed from. */
  #borrower: StageHandle | null = null;

  constructor(player: Readonly<Player>) {
    this.#player = player;
    player.runs.ownReplaced.on((lane) => this.#suspendIfUnseen(lane));
    this.handle = $state.raw(new Handle(player, PLAYGROUND));
  }

  get overlay(): Overlay {
    return this.handle.overlay;
  }

  /** Shows the visitor's own runs, and lets them play until `signal` is aborted. */
  showOwn(signal: AbortSignal): void {
    signal.throwIfAborted();
    this.#borrower?.release();
    if (this.#isAcquired) this.handle.release();
    this.#holdUntil(signal, () => this.rest());
    this.wake();
  }

  /**
   * Takes the stage until `signal` is aborted or another page acquires it.
   * @param owner the runs of the most recent owner are parked instead of closed, and return with it.
   */
  acquire(signal: AbortSignal, owner: StageOwner | null = null): StageHandle {
    signal.throwIfAborted();
    if (owner === null || owner !== this.handle.owner) this.#handOver({ stageOwner: owner, address: null });
    this.#holdUntil(signal, this.handle.release);
    return this.handle;
  }

  /** Acquires the stage for a link. The visitor's work on it outlives `signal`. */
  acquireForLink(signal: AbortSignal, address: string): StageHandle {
    signal.throwIfAborted();
    this.#handOver({ stageOwner: null, address });
    this.#holdUntil(signal, this.handle.release);
    return this.handle;
  }

  /** Keeps Watch's runs and overlay as they are, paused, until `signal` is aborted. */
  keep(signal: AbortSignal): void {
    this.#borrower?.release();
    if (this.handle.address === null) this.handle.release();
    this.#holdUntil(signal, this.#isAcquired ? this.handle.release : () => this.rest());
    this.rest();
  }

  /** @returns whether this link's runs were kept. If so, they play on until `signal` is aborted. */
  resumeLink(signal: AbortSignal, address: string): boolean {
    this.#borrower?.release();
    if (this.handle.address !== address) return false;
    this.#holdUntil(signal, this.handle.release);
    this.wake();
    return true;
  }

  /** Like `acquireForLink`, but the kept run returns afterwards, with its playhead and the run beside it. */
  borrow(signal: AbortSignal, address: string): StageHandle {
    this.keep(signal);
    const { handle: lender } = this, player = this.#player;
    const { runs, pastMs } = player;
    const { lanes, lane, beside, besideIsOther } = runs;
    const borrower = this.#borrower = this.handle = new Handle(player, { stageOwner: null, address });
    signal.addEventListener("abort", borrower.release);
    borrower.signal.addEventListener("abort", () => {
      this.#borrower = null;
      this.rest();
      this.handle = lender;
      runs.handTo(lender.signal);
      player.show(runs.lanes.includes(lane) ? lane : runs.lanes[0]!);
      for (const one of this.#openedSince(lanes).toReversed()) runs.drop(one);
      this.handedOver.emit();
      // Too many runs have displaced it, so a link opens afresh.
      if (player.lane !== lane) return void (this.#isAcquired && lender.release());
      runs.compare(runs.lanes.includes(beside!) ? beside : null, besideIsOther);
      if (pastMs !== null) player.seek(pastMs).catch(() => {});
    });
    this.handedOver.emit();
    return borrower;
  }

  /** Pauses the run while no page shows it, so that it uses no CPU. */
  rest(): void {
    if (this.#player.state === "replaying") this.#player.pause();
    const { lane } = this.#player;
    if (lane.cluster.frame.clock.paused) return;
    this.#suspended.add(lane);
    lane.cluster.pauseClock();
  }

  /** Undoes `rest`. A clock that the visitor has paused stays paused. */
  wake(): void {
    const { lane } = this.#player;
    if (this.#suspended.delete(lane) && this.#player.isOnStage(lane)) lane.cluster.resumeClock();
  }

  /** The visitor's own cluster can start while another run has the stage, or while no page shows it. */
  #suspendIfUnseen(lane: Lane): void {
    if (lane !== this.#player.lane) this.#suspended.add(lane);
    else if (this.#scope?.aborted) this.rest();
  }

  #holdUntil(signal: AbortSignal, end: () => void): void {
    this.#scope = signal;
    signal.addEventListener("abort", () => this.#scope === signal && end());
  }

  #handOver(holder: Holder): void {
    const player = this.#player;
    this.#borrower?.release();
    if (this.#isAcquired) this.handle.release();
    // Ends the playground's pending work, such as a branch that is being made.
    this.handle.release();
    this.rest();
    const { lanes, lane: home } = player.runs;
    this.handle = new Handle(player, holder);
    this.handle.signal.addEventListener("abort", () => this.#restoreOwnRun(lanes, home));
    this.#isAcquired = true;
    this.handedOver.emit();
    if (this.#parked?.owner !== holder.stageOwner) return;
    player.runs.unpark(this.#parked.lane);
    this.#parked = null;
    this.wake();
  }

  #restoreOwnRun(before: readonly Lane[], home: Lane): void {
    const player = this.#player;
    this.#borrower?.release();
    const { owner } = this.handle;
    const { lane } = player;
    const opened = this.#openedSince(before);
    this.rest();
    this.handle = new Handle(player, PLAYGROUND);
    this.#isAcquired = false;
    if (rootOf(lane).id !== 0) player.show(player.runs.lanes.includes(home) ? home : player.runs.lanes[0]!);
    if (owner !== null && opened.length > 0) {
      this.#parked = { owner, lane: opened.includes(lane) ? lane : opened.at(-1)! };
      player.runs.park(opened);
    } else for (const one of opened.toReversed()) player.runs.drop(one);
    this.handedOver.emit();
  }

  #openedSince(before: readonly Lane[]): readonly Lane[] {
    return this.#player.runs.lanes.filter((one) => rootOf(one).id !== 0 && !before.includes(rootOf(one)));
  }
}
