// The speed at which a goal plays. It starts slowly enough to follow a message and keeps doubling, so that
// even a timeout of several seconds passes quickly. It slows down again for an election.

import type { LessonMoment } from "#core/teaching/lessons/mod.ts";

const FIRST_SCALE = 1 / 50;
/** The focused layout has no speed control, so a cluster that runs freely must not be too slow. */
const EXPLORING_SCALE = 1 / 10;
const SCALE_MAX = 4;
const DOUBLED_EVERY_MS = 600;
const UPDATE_MS = 100;

export class GoalPace {
  readonly #setMinScale: (scale: number) => void;
  #timer: ReturnType<typeof setInterval> | undefined;
  #sinceMs = 0;
  #hasSlowed = false;

  constructor(setMinScale: (scale: number) => void) {
    this.#setMinScale = setMinScale;
  }

  start(): void {
    this.stop();
    this.#sinceMs = performance.now();
    this.#hasSlowed = false;
    this.#timer = setInterval(() => this.#update(), UPDATE_MS);
  }

  observe({ what }: LessonMoment): void {
    if (this.#timer === undefined || this.#hasSlowed || what.kind !== "trace") return;
    if (what.event.kind !== "role" || what.event.role !== "candidate") return;
    this.#hasSlowed = true;
    this.#sinceMs = performance.now() + DOUBLED_EVERY_MS;
    this.#update();
  }

  explore(): void {
    if (this.#timer === undefined) this.#setMinScale(EXPLORING_SCALE);
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#setMinScale(0);
  }

  #update(): void {
    const doublings = (performance.now() - this.#sinceMs) / DOUBLED_EVERY_MS;
    this.#setMinScale(Math.min(SCALE_MAX, FIRST_SCALE * 2 ** doublings));
  }
}
