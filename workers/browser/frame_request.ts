// Requests an animation frame, at once or after a rest. Even a frame that draws nothing wakes the page and the
// compositor, so a loop with nothing to do for a while waits on a timer instead.

export class FrameRequest {
  readonly #onFrame: () => void;
  #isRequested = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(onFrame: () => void) {
    this.#onFrame = onFrame;
  }

  /** Ends any rest. Several calls share one frame. */
  now(): void {
    if (this.#isRequested) return;
    clearTimeout(this.#timer);
    this.#isRequested = true;
    requestAnimationFrame(() => {
      this.#isRequested = false;
      this.#onFrame();
    });
  }

  /** Replaces an earlier rest, but never delays a frame that is already requested. */
  after(restMs: number): void {
    if (restMs <= 0 || this.#isRequested) return this.now();
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.now(), Math.ceil(restMs));
  }
}
