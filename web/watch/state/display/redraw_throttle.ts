// Combines requests for a redraw into one per animation frame, or fewer. The last request is always served.

import { inNextTask } from "#web/base/next_task.ts";

export class RedrawThrottle {
  readonly #redraw: () => void;
  /** The least real time between two redraws; null while none is wanted. */
  #intervalMs: number | null = null;
  #drawnMs = -Infinity;
  #isWaiting = false;

  constructor(redraw: () => void) {
    this.#redraw = redraw;
  }

  request(intervalMs: number): void {
    this.#intervalMs = intervalMs;
    if (!this.#isWaiting) requestAnimationFrame(this.#onAnimationFrame);
    this.#isWaiting = true;
  }

  /** Redraws at once. */
  flush(): void {
    this.#intervalMs = null;
    this.#drawnMs = performance.now();
    this.#redraw();
  }

  readonly #onAnimationFrame = (): void => {
    this.#isWaiting = false;
    if (this.#intervalMs === null) return;
    if (performance.now() - this.#drawnMs < this.#intervalMs) this.request(this.#intervalMs);
    else if (this.#intervalMs === 0) this.flush();
    // A rare redraw is a large one. Its script runs in the rest of this frame's time, and its layout and painting
    // in the next frame. Together they would overrun one.
    else inNextTask(() => this.#intervalMs !== null && this.flush());
  };
}
