// Searches all states within the bounds, breadth first, so that a counterexample is as short as possible.
// (TLC does the same for the TLA+ specification of Raft. Here the model is the real core.)

import { InvariantViolation } from "#core/base/assert.ts";
import type { InvariantName } from "../../violation.ts";
import { StateTable } from "./state_table.ts";
import type { ModelBounds } from "./bounds.ts";
import { fingerprint, Fingerprints } from "./fingerprints.ts";
import type { BrokenInvariant } from "./global_history.ts";
import { describeActions } from "./describe_actions.ts";
import {
  type Action,
  canonical,
  enabledActions,
  initialState,
  type ModelState,
  successorOf,
} from "./model_state.ts";
import { runToEnd } from "#core/base/steps.ts";

export interface ExploreOptions {
  /** The invariants to check. Default: all, and violations that a member detects itself. */
  readonly watched?: ReadonlySet<InvariantName>;
  /** Stop after this many states. */
  readonly statesMax?: number;
  /** Called after each depth. Returning false ends the search there. */
  readonly onDepth?: (progress: ExploreProgress) => boolean;
  /** Treat states as equal that differ only in the names of members. Default: true. */
  readonly symmetry?: boolean;
}

export interface ExploreProgress {
  readonly depth: number;
  readonly states: number;
  readonly actions: number;
  /** States that were first found at this depth. */
  readonly next: number;
}

export interface ExploreReport {
  readonly bounds: ModelBounds;
  /** Number of different states, and of actions that were tried. */
  readonly states: number;
  readonly actions: number;
  /** The longest distance from the initial state, in actions. */
  readonly depth: number;
  /** True when all states within the bounds were searched. */
  readonly complete: boolean;
  /** Number of steps of the real core, and of different member states and messages. */
  readonly steps: number;
  readonly memberStates: number;
  readonly messages: number;
  /** How often a member detected a violation itself. Counted only when `watched` is set. */
  readonly stopped: number;
  readonly finding: Counterexample | null;
}

export interface Counterexample {
  readonly invariant: InvariantName | "InvariantViolation";
  readonly message: string;
  /** The actions that lead to the violation. */
  readonly actions: readonly string[];
}

/** Searches the states within one set of bounds. */
export function explore(bounds: ModelBounds, options: ExploreOptions = {}): ExploreReport {
  return runToEnd(exploreInSteps(bounds, options));
}

/**
 * Like `explore`, for a caller that does other things in between: each step expands some thousand states at
 * most.
 */
export function exploreInSteps(
  bounds: ModelBounds,
  options: ExploreOptions = {},
): Generator<number, ExploreReport> {
  return new Explorer(bounds, options).walk();
}

const STEP_STATES = 2_000;

class Explorer {
  readonly #table: StateTable;
  readonly #watched: ReadonlySet<InvariantName> | null;
  readonly #statesMax: number;
  readonly #onDepth: (progress: ExploreProgress) => boolean;
  readonly #usesSymmetry: boolean;
  readonly #seen = new Fingerprints();
  /** For each state by number: the state before it, and the action between them. */
  readonly #parents: number[] = [];
  readonly #actions: number[] = [];
  #actionCount = 0;
  #stopped = 0;

  constructor(bounds: ModelBounds, options: ExploreOptions) {
    this.#table = new StateTable(bounds);
    this.#watched = options.watched ?? null;
    this.#statesMax = options.statesMax ?? Infinity;
    this.#onDepth = options.onDepth ?? (() => true);
    this.#usesSymmetry = options.symmetry ?? true;
  }

  /** Yields the number of states so far. */
  *walk(): Generator<number, ExploreReport> {
    let frontier: ModelState[] = [];
    let firstNumber = 0;
    this.#add(initialState(this.#table), -1, 0, frontier);
    for (let depth = 0;; depth++) {
      const next: ModelState[] = [];
      for (let at = 0; at < frontier.length; at++) {
        const finding = this.#expand(frontier[at]!, firstNumber + at, next);
        if (finding !== null) return this.#report(depth + 1, false, finding);
        if (this.#seen.size >= this.#statesMax) return this.#report(depth + 1, false, null);
        if (at % STEP_STATES === STEP_STATES - 1) yield this.#seen.size;
      }
      if (next.length === 0) return this.#report(depth, true, null);
      firstNumber += frontier.length;
      frontier = next;
      const states = this.#seen.size;
      const progress = { depth: depth + 1, states, actions: this.#actionCount, next: next.length };
      if (!this.#onDepth(progress)) return this.#report(depth + 1, false, null);
    }
  }

  #expand(state: ModelState, number: number, next: ModelState[]): Counterexample | null {
    for (const action of enabledActions(this.#table, state)) {
      this.#actionCount += 1;
      const successor = successorOf(this.#table, state, action, this.#counts);
      switch (successor.kind) {
        case "same":
          break;
        case "state":
          this.#add(successor.state, number, packAction(action), next);
          break;
        case "stopped":
          this.#stopped += 1;
          if (this.#watched !== null) break;
          return this.#finding(number, action, {
            invariant: InvariantViolation.name,
            message: successor.why,
          });
        case "broken":
          return this.#finding(number, action, successor.broken);
      }
    }
    return null;
  }

  #add(found: ModelState, parent: number, action: number, next: ModelState[]): void {
    const { state } = canonical(this.#table, found, this.#usesSymmetry);
    if (!this.#seen.add(fingerprint(state))) return;
    this.#parents.push(parent);
    this.#actions.push(action);
    next.push(state);
  }

  #counts = (broken: BrokenInvariant): boolean => this.#watched?.has(broken.invariant) ?? true;

  #finding(number: number, last: Action, broken: { invariant: string; message: string }): Counterexample {
    const actions = [last];
    for (let at = number; this.#parents[at]! >= 0; at = this.#parents[at]!) {
      actions.unshift(unpackAction(this.#actions[at]!));
    }
    return {
      invariant: broken.invariant as Counterexample["invariant"],
      message: broken.message,
      actions: describeActions(this.#table, actions, this.#usesSymmetry),
    };
  }

  #report(depth: number, complete: boolean, finding: Counterexample | null): ExploreReport {
    const table = this.#table;
    return {
      bounds: table.bounds,
      states: this.#seen.size,
      actions: this.#actionCount,
      depth,
      complete,
      steps: table.stepCount,
      memberStates: table.memberCount,
      messages: table.messageCount,
      stopped: this.#stopped,
      finding,
    };
  }
}

/** An action as one number, to store millions of them. */
function packAction({ place, input, stays }: Action): number {
  return input * 8 + place * 2 + (stays ? 1 : 0);
}

function unpackAction(packed: number): Action {
  return { input: Math.floor(packed / 8), place: (packed >> 1) & 3, stays: (packed & 1) === 1 };
}
