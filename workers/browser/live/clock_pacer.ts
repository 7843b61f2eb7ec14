// In a live cluster, each member runs in a Web Worker and follows the page's virtual clock. This keeps that clock
// close to the slowest worker, so that a busy machine slows the clock and causes no election. It does so by moving
// the clock's horizon, the time at which the clock stops: the oldest unfinished work of any worker, plus a lag.

import type { MemberId } from "#core/base/ids.ts";
import type { Timing } from "#core/member/options.ts";
import { HANG_SECONDS, startDeadline } from "../deadline.ts";
import type { ClockNotice, LeadingClock } from "../virtual_clock.ts";
import { lagMsMaxOf } from "./lag.ts";

export interface PacedWorker {
  readonly info: { readonly id: MemberId };
  /** When its oldest unfinished work was due. Infinity for a worker that the clock does not wait for. */
  readonly dueMs: number;
}

export interface ClockPacerOptions {
  readonly clock: LeadingClock;
  readonly timing: Timing;
  readonly workers: () => readonly PacedWorker[];
  /** Receives each change of the clock that the workers must be told of. */
  readonly onNotice: (notice: ClockNotice) => void;
  readonly onHangingChanged: () => void;
}

export class ClockPacer {
  readonly #options: ClockPacerOptions;
  readonly #lagMsMax: number;
  /** Each move of the horizon costs a message to every worker, so it moves by at least this much. */
  readonly #strideMs: number;
  #hanging: readonly MemberId[] = [];
  /** Set while the clock waits at its horizon. It cancels the timer that looks for hanging workers. */
  #cancelHangTimer: (() => void) | null = null;

  constructor(options: ClockPacerOptions) {
    this.#options = options;
    this.#lagMsMax = lagMsMaxOf(options.timing);
    this.#strideMs = this.#lagMsMax / 3;
  }

  /** The members for which the clock has waited longer than `HANG_SECONDS`. */
  get hanging(): readonly MemberId[] {
    return this.#hanging;
  }

  /** Call this after a worker's progress or state has changed, and now and then while the clock runs. */
  update(): void {
    const { clock } = this.#options;
    this.#moveHorizon();
    if (clock.now() < clock.horizonMs) return this.#stopWaiting();
    this.#cancelHangTimer ??= startDeadline(HANG_SECONDS, () => this.#findHanging());
    // Once a hang is reported, each update checks which workers still hang.
    if (this.#hanging.length > 0) this.#findHanging();
  }

  #moveHorizon(): void {
    const { clock, workers, onNotice } = this.#options;
    const oldestDueMs = Math.min(...workers().map(({ dueMs }) => dueMs));
    const horizonMs = oldestDueMs + this.#lagMsMax;
    // Without a running worker the clock has no horizon, and the first one to run brings it back.
    const isWorthMoving = clock.horizonMs === Infinity
      ? horizonMs < Infinity
      : horizonMs >= clock.horizonMs + this.#strideMs;
    if (!isWorthMoving) return;
    const notice = clock.setHorizon(horizonMs);
    if (notice !== null) onNotice(notice);
  }

  /** Reports the workers that keep the horizon from moving by another stride. */
  #findHanging(): void {
    const { clock, workers } = this.#options;
    const neededMs = clock.horizonMs + this.#strideMs - this.#lagMsMax;
    const behind = workers().filter(({ dueMs }) => dueMs < neededMs);
    this.#setHanging(behind.map(({ info }) => info.id));
  }

  #stopWaiting(): void {
    this.#cancelHangTimer?.();
    this.#cancelHangTimer = null;
    this.#setHanging([]);
  }

  #setHanging(members: readonly MemberId[]): void {
    if (members.join() === this.#hanging.join()) return;
    this.#hanging = members;
    this.#options.onHangingChanged();
  }
}
