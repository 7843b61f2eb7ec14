// Decides which parts of the page draw a new frame, and when. Messages and timers move without new frames, and
// the rest is read, so a busy page can let its parts take turns: no two of them draw in one animation frame.

export type FramePace =
  /** All parts draw each frame, in step. */
  | "together"
  /** The first part draws each frame, unless it is another's turn. */
  | "stageFirst"
  /** Each part draws when it has rested. */
  | "turns";

/** Real milliseconds between two turns of the first part, and of each other one. */
const RESTS_MS = { stageFirst: { stage: 0, other: 100 }, turns: { stage: 100, other: 200 } };

interface Part {
  readonly update: () => void;
  isBehind: boolean;
  updatedMs: number;
}

export class FrameSchedule {
  readonly #parts: readonly Part[];
  #pace: FramePace = "together";
  #isRequested = false;

  /** @param updates that of the stage first. The others draw the frame that the stage has. */
  constructor(updates: readonly (() => void)[]) {
    this.#parts = updates.map((update) => ({ update, isBehind: false, updatedMs: -Infinity }));
  }

  frameArrived(pace: FramePace): void {
    this.#pace = pace;
    this.#parts[0]!.isBehind = true;
    if (!this.#isRequested) this.#flush(performance.now());
  }

  readonly #flush = (nowMs: number): void => {
    const due = this.#dueAt(nowMs);
    // After an update, further frames wait for the next animation frame.
    this.#isRequested = due.length > 0 || this.#parts.some(({ isBehind }) => isBehind);
    if (this.#isRequested) requestAnimationFrame(this.#flush);
    for (const part of due) {
      if (part === this.#parts[0]) this.#parts.forEach((other) => other.isBehind = true);
      part.isBehind = false;
      part.updatedMs = nowMs;
      part.update();
    }
  };

  #dueAt(nowMs: number): readonly Part[] {
    const behind = this.#parts.filter(({ isBehind }) => isBehind);
    if (this.#pace === "together") return behind.length > 0 ? this.#parts : [];
    const { stage, other } = RESTS_MS[this.#pace];
    const restMsOf = (part: Part) => part === this.#parts[0] ? stage : other;
    const rested = behind.filter((part) => nowMs - part.updatedMs >= restMsOf(part));
    return rested.sort((a, b) => a.updatedMs - b.updatedMs).slice(0, 1);
  }
}
