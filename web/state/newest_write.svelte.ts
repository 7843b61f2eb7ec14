// Decides when the stage shows a client's newest write.

import type { ClusterFrame } from "#core/cluster/frame.ts";
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import { findNewestWrite, progressOf, type RequestedWrite, type WriteProgress } from "./write_progress.ts";

/** The parts of the session that `NewestWrite` reads. */
export interface WritingSession {
  readonly frame: ClusterFrame;
  readonly clientRequests: { readonly operations: readonly { readonly client: string }[] };
}

export class NewestWrite {
  readonly #session: WritingSession;
  /** Cached, because a pending write can outlast the recent events that a frame contains. */
  #cachedWrite: RequestedWrite | null = null;

  /** Writes from the load generator are hidden, because they are too fast to follow. */
  readonly isHidden: boolean = $derived.by(() => {
    const client = this.#session.clientRequests.operations.at(-1)?.client ?? "you";
    return client !== "you" && client !== "shell";
  });

  readonly #progress: WriteProgress | null = $derived.by(withStableIdentity(() => {
    const { frame } = this.#session;
    // After a forced restart, two different entries can have the same index and term, so copies cannot be
    // counted.
    if (this.isHidden || frame.forced !== undefined || frame.hasLostDisk) return null;
    const found = findNewestWrite(frame);
    const write = frame.past === undefined ? (this.#cachedWrite = found ?? this.#cachedWrite) : found;
    return write && progressOf(frame, write);
  }));

  /** The newest write, while a leader can still commit it, or else until the next fault or repair. */
  readonly shown: WriteProgress | null = $derived.by(() => {
    const write = this.#progress;
    if (write === null || write.phase === "spreading" || write.phase === "open") return write;
    const isOver = this.#session.frame.events.some(({ number, event }) =>
      number > write.number && event.kind === "operator" && event.facts
    );
    return isOver ? null : write;
  });

  constructor(session: WritingSession) {
    this.#session = session;
  }

  /** Called when another run comes on the stage. */
  forget(): void {
    this.#cachedWrite = null;
  }
}
