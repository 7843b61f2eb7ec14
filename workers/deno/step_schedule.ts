// Decides when a member processes its inputs. Under load, all inputs of one event loop turn are batched into
// one step, with one append and one sync. Isolated inputs are processed immediately, which saves a turn.

import { setImmediate } from "node:timers";

/** Even a single client causes this many inputs at once: the replies of two followers, or a message and a tick. */
const SMALL_INPUTS_MAX = 2;
/** Batching stops after this many consecutive small steps. */
const SMALL_COUNT = 16;
/** After this many immediate steps, batching is tried again for a few steps to detect rising load. */
const AT_ONCE_COUNT = 64;

export class StepSchedule {
  #smallCount = 0;

  readonly schedule = (flush: () => void): void => {
    if (this.#smallCount >= SMALL_COUNT) queueMicrotask(flush);
    else setImmediate(flush);
  };

  /** Call this after each step. */
  stepped(inputCount: number): void {
    if (inputCount > SMALL_INPUTS_MAX) this.#smallCount = 0;
    else if (++this.#smallCount >= SMALL_COUNT + AT_ONCE_COUNT) this.#smallCount = SMALL_COUNT - 4;
  }
}
