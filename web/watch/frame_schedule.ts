// Decides which part of the page is notified of a new frame, and when. The stage needs every frame, because
// messages move there. The logs have more to draw and need fewer updates, because they are read. The two
// never draw in the same animation frame: when it is the logs' turn, the stage waits for the next.

/** Real milliseconds between two updates of the logs: less than it takes to read a cell. */
const LOGS_MS_MIN = 100;

export class FrameSchedule {
  readonly #updateStage: () => void;
  readonly #updateLogs: () => void;
  #stageWaits = false;
  #logsWait = false;
  #wasStage = false;
  #logsUpdatedMs = Number.NEGATIVE_INFINITY;
  #request: number | null = null;

  constructor(updateStage: () => void, updateLogs: () => void) {
    this.#updateStage = updateStage;
    this.#updateLogs = updateLogs;
  }

  /** Called for each new frame. The stage is notified at once, unless it is the logs' turn. */
  frameArrived(): void {
    this.#stageWaits = true;
    this.#logsWait = true;
    if (this.#request === null) this.#flush(performance.now());
  }

  readonly #flush = (nowMs: number): void => {
    this.#request = null;
    const areLogsDue = this.#logsWait && nowMs - this.#logsUpdatedMs >= LOGS_MS_MIN;
    if (this.#stageWaits && !(areLogsDue && this.#wasStage)) {
      this.#stageWaits = false;
      this.#wasStage = this.#logsWait = true;
      this.#updateStage();
    } else if (areLogsDue) {
      this.#logsWait = false;
      this.#wasStage = false;
      this.#logsUpdatedMs = nowMs;
      this.#updateLogs();
    }
    if (this.#stageWaits || this.#logsWait) this.#request = requestAnimationFrame(this.#flush);
  };
}
