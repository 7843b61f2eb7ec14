// Builds a live cluster's frame when it is first read, and gives it to the subscribers once in an animation frame.

import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { FrameRequest } from "../frame_request.ts";

export class FramePublisher {
  readonly #build: () => ClusterFrame;
  readonly #subscribers = new Set<(frame: ClusterFrame) => void>();
  readonly #nextFrame: FrameRequest;
  #frame: ClusterFrame | null = null;
  /** Subscribers have not received the newest frame yet, even if another caller has read it. */
  #hasNewFrame = true;

  /** @param prepare begins each animation frame. It returns the real time until the next one is due, if any is. */
  constructor(build: () => ClusterFrame, prepare: () => number | null) {
    this.#build = build;
    this.#nextFrame = new FrameRequest(() => {
      const restMs = prepare();
      if (restMs !== null) this.#nextFrame.after(restMs);
      this.#publish();
    });
  }

  get frame(): ClusterFrame {
    return this.#frame ??= this.#build();
  }

  subscribe(onFrame: (frame: ClusterFrame) => void): () => void {
    this.#subscribers.add(onFrame);
    this.#nextFrame.now();
    return () => this.#subscribers.delete(onFrame);
  }

  changed(): void {
    this.#frame = null;
    this.#hasNewFrame = true;
    this.#nextFrame.now();
  }

  /** Counts as a change only if the frame has another record. */
  noteClock(record: ClusterFrame["clock"]): void {
    if (this.#frame !== null && this.#frame.clock !== record) this.changed();
  }

  /** Subscribers get the same frame again, which tells them that only time has passed. */
  repeat(): void {
    this.#hasNewFrame = true;
  }

  close(): void {
    this.#subscribers.clear();
  }

  #publish(): void {
    if (!this.#hasNewFrame || this.#subscribers.size === 0) return;
    this.#hasNewFrame = false;
    const { frame } = this;
    for (const onFrame of this.#subscribers) onFrame(frame);
  }
}
