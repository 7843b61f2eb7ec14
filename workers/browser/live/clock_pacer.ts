// Keeps a live cluster's clock close to its slowest worker, so that a busy machine slows the clock and causes no
// election. Each worker reports the time of its oldest unfinished work, and the clock may pass the earliest of
// those times only by the allowed lag.

import type { MemberId } from "#core/base/ids.ts";
import type { Timing } from "#core/member/options.ts";
import { HANG_SECONDS, startDeadline } from "../deadline.ts";
import type { ClockNotice, LeadingClock } from "../virtual_clock.ts";
import { lagMsMaxOf } from "./lag.ts";

export interface PacedWorker {
  readonly info: { readonly id: MemberId };
  /** Infinity for a worker that the clock does not wait for. */
  readonly dueMs: number;
}

export interface ClockPacerOptions {
  readonly clock: LeadingClock;
  readonly timing: Timing;
  readonly workers: () => readonly PacedWorker[];
  readonly onNotice: (notice: ClockNotice) => void;
  readonly onHangingChanged: () => void;
}

export class ClockPacer {
  readonly #options: ClockPacerOptions;
  readonly #lagMsMax: number;
  /** Each move of the horizon costs a message to every worker, so it moves by at least this much. */
  readonly #strideMs: number;
  #hanging: readonly MemberId[] = [];
  /** Set while the clock waits at its horizon. */
  #endDeadline: (() => void) | null = null;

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
    const { clock, workers, onNotice } = this.#options;
    const horizonMs = Math.min(...workers().map(({ dueMs }) => dueMs)) + this.#lagMsMax;
    // Without a running worker the clock has no horizon, and the first one to run brings it back.
    const hasMoved = clock.horizonMs === Infinity
      ? horizonMs < Infinity
      : horizonMs >= clock.horizonMs + this.#strideMs;
    const notice = hasMoved ? clock.setHorizon(horizonMs) : null;
    if (notice !== null) onNotice(notice);
    if (clock.now() < clock.horizonMs) return this.#stopWaiting();
    this.#endDeadline ??= startDeadline(HANG_SECONDS, () => this.#findHanging());
    if (this.#hanging.length > 0) this.#findHanging();
  }

  #findHanging(): void {
    const { clock, workers } = this.#options;
    const neededMs = clock.horizonMs + this.#strideMs - this.#lagMsMax;
    this.#setHanging(workers().filter(({ dueMs }) => dueMs < neededMs).map(({ info }) => info.id));
  }

  #stopWaiting(): void {
    this.#endDeadline?.();
    this.#endDeadline = null;
    this.#setHanging([]);
  }

  #setHanging(members: readonly MemberId[]): void {
    if (members.join() === this.#hanging.join()) return;
    this.#hanging = members;
    this.#options.onHangingChanged();
  }
}
