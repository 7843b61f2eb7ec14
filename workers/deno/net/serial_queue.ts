// A queue that runs tasks one at a time, such as the parts of a large response. If it is idle, a new task
// runs synchronously.

import { Queue } from "#core/base/queue.ts";

/**
 * After a response of this size, a stream encodes the next one only when the client has taken it. Until it is
 * encoded, a response shares its values with the store.
 */
export const AWAITED_BYTES_MIN = 16 * 1024;

/** Calls `onDone` when the next task may run. */
type Task = (onDone: () => void) => void;

export class SerialQueue {
  /** Null until a task must wait, because there are many of these objects. */
  #waiting: Queue<Task> | null = null;
  #isBusy = false;

  add(task: Task): void {
    if (this.#isBusy || this.#waiting !== null) {
      this.#waiting ??= new Queue();
      this.#waiting.push(task);
    } else this.#run(task);
    this.#runWaiting();
  }

  #runWaiting(): void {
    while (!this.#isBusy && this.#waiting !== null) {
      const task = this.#waiting.shift();
      if (task === undefined) this.#waiting = null;
      else this.#run(task);
    }
  }

  #run(task: Task): void {
    this.#isBusy = true;
    let isSynchronous = true;
    task(() => {
      this.#isBusy = false;
      if (!isSynchronous) this.#runWaiting();
    });
    isSynchronous = false;
  }
}
