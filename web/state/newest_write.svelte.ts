// Decides when the stage shows a client's newest write, and when the caption describes it.

import type { ClusterFrame } from "#core/cluster/frame.ts";
import type { Description } from "#core/cluster/sentences/sentences.ts";
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import { findNewestWrite, progressOf, type RequestedWrite, type WriteProgress } from "./write_progress.ts";

/** The parts of the session that `NewestWrite` reads. */
export interface WritingSession {
  readonly frame: ClusterFrame;
  readonly clientRequests: { readonly operations: readonly { readonly client: string }[] };
  readonly captionChooser: { readonly caption: Description | null };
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
    if (this.isHidden || frame.forced !== undefined) return null;
    const found = findNewestWrite(frame);
    const write = frame.past === undefined ? (this.#cachedWrite = found ?? this.#cachedWrite) : found;
    return write && progressOf(frame, write);
  }));

  /** The newest write if the current caption describes it; otherwise null. */
  readonly told: WriteProgress | null = $derived.by(() => {
    const write = this.#progress;
    const { caption } = this.#session.captionChooser;
    const isCaptioned = caption?.key === "action"
      ? caption.values.verb === "put" || caption.values.verb === "del"
      : caption?.key === "write.committed" && caption.values.index === write?.entry?.index;
    return isCaptioned ? write : null;
  });

  /** The write to draw: the newest one, if its outcome is undecided or the caption describes it. */
  readonly shown: WriteProgress | null = $derived.by(() => {
    const phase = this.#progress?.phase;
    return phase === "spreading" || phase === "open" ? this.#progress : this.told;
  });

  /** Describes the write's current progress. It replaces the event's caption, which may be out of date. */
  readonly caption: Description | null = $derived.by(withStableIdentity((): Description | null => {
    if (this.told?.entry == null) return null;
    const { label, entry: { index }, diskCount: disks, voterCount: size, needed, phase } = this.told;
    return phase === "committed"
      ? { key: "write.committed", values: { index, label, disks, size } }
      : { key: "write.onDisks", values: { label, disks, needed, sure: phase === "spreading" } };
  }));

  constructor(session: WritingSession) {
    this.#session = session;
  }

  /** Called when another run comes on the stage. */
  forget(): void {
    this.#cachedWrite = null;
  }
}
