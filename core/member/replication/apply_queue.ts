// Applies committed entries in order. An entry that changes very many keys is applied in steps, and later
// ones wait for it.

import type { LogIndex } from "../../base/ids.ts";
import { Pace, type Steps } from "../../base/steps.ts";
import { LONG_KEY_COUNT } from "../kv/apply.ts";
import type { Entry } from "../raft/types.ts";
import { type Applier, type ApplyTarget, longEntry } from "./applier.ts";
import { SEEN_COUNT_MAX } from "./proposals.ts";

export interface ApplyHost {
  readonly applyEntry: Applier;
  target(pace: Pace): ApplyTarget;
  onApplied(appliedBefore: LogIndex): void;
}

/** The waiting entries, without the steps themselves. */
export interface ApplyQueueState {
  readonly entries: readonly Entry[];
  readonly stepCount: number;
  /** Left out when the first entry has begun. */
  readonly waits?: true;
}

export class ApplyQueue {
  readonly #host: ApplyHost;
  /**
   * Until the `steps` of the first entry are done, the state machine is as before it. Without `steps`, all
   * entries wait for the next step.
   */
  #long: { entries: Entry[]; stepCount: number; steps: Steps<void> | null } | null = null;
  /** Counts the keys that the entries of a step change or read. */
  #pace = new Pace(LONG_KEY_COUNT);

  constructor(host: ApplyHost) {
    this.#host = host;
  }

  get isEmpty(): boolean {
    return this.#long === null;
  }

  /** Applies the entries at once, as far as this step allows. */
  add(entries: readonly Entry[]): void {
    if (entries.length === 0) return;
    if (this.#long === null) return this.#applyAll(entries);
    for (const entry of entries) this.#long.entries.push(entry);
  }

  step(): void {
    const long = this.#long;
    if (long === null) return;
    long.stepCount += 1;
    if (long.steps !== null && !long.steps.next().done) return;
    this.#long = null;
    this.#pace = new Pace(LONG_KEY_COUNT);
    this.#applyAll(long.steps === null ? long.entries : long.entries.slice(1));
  }

  /** Gives the member's next step a full allowance of keys. */
  renewPace(): void {
    if (this.#pace.left < LONG_KEY_COUNT) this.#pace = new Pace(LONG_KEY_COUNT);
  }

  clear(): void {
    this.#long = null;
  }

  capture(): ApplyQueueState | null {
    if (this.#long === null) return null;
    const { entries, stepCount, steps } = this.#long;
    return { entries: entries.slice(), stepCount, ...(steps === null && { waits: true }) };
  }

  /** Takes the captured steps again. */
  restore({ entries, stepCount, waits }: ApplyQueueState): void {
    const steps = waits ? null : longEntry(entries[0]!, this.#host.target(this.#pace));
    for (let i = 0; i < stepCount; i++) steps?.next();
    this.#long = { entries: entries.slice(), stepCount, steps };
  }

  #applyAll(entries: readonly Entry[]): void {
    const { applyEntry } = this.#host;
    const target = this.#host.target(this.#pace), appliedBefore = target.machine.applied;
    for (let i = 0; i < entries.length; i++) {
      const isOver = i > 0 && this.#pace.left <= 0;
      const steps = isOver ? "later" : applyEntry(entries[i]!, target, entries.length - i <= SEEN_COUNT_MAX);
      if (steps === null) continue;
      this.#long = { entries: entries.slice(i), stepCount: 0, steps: steps === "later" ? null : steps };
      break;
    }
    this.#host.onApplied(appliedBefore);
  }
}
