// The bounds of a model. Within them, every order of events is searched. Each bound limits how often an event
// may happen. Message losses have no bound: a message that is never delivered is lost, and no action requires
// a delivery.

import { assert } from "#core/base/assert.ts";
import type { BrokenRuleKey } from "../../broken_rules.ts";
import type { RuleCode } from "../../student_code.ts";

export interface ModelBounds {
  /** 2 to 4 members, all voters. */
  readonly size: number;
  /** No member begins a later term. All members start in term 0. */
  readonly termMax: number;
  /** Number of entries that clients propose. Each leader's empty entry comes in addition. */
  readonly proposalsMax: number;
  /**
   * Power failures, each with an immediate restart. A member that stays down is the same as one without
   * messages.
   */
  readonly crashesMax: number;
  /** Messages that are delivered and stay in the network. */
  readonly duplicatesMax: number;
  /** Heartbeats. After one, a leader sends lost messages again. */
  readonly beatsMax: number;
  /** Snapshots that a member takes of its applied entries, followed by a compaction of its log. */
  readonly compactionsMax: number;
  /**
   * Completing a write is a separate action, and a crash may happen before it. When false, every write
   * completes at once: a slow write alone only delays messages, which the network does already.
   */
  readonly slowWrites: boolean;
  /** Every member lacks this rule. Default: the unmodified core. */
  readonly broken?: BrokenRuleKey;
  /**
   * Student code for all members. It must not tell members apart by their names, because states that differ
   * only in them count as equal.
   */
  readonly learner?: RuleCode;
}

/** Only elections and the leaders' empty entries. Other bounds extend these. */
export const BARE_BOUNDS: ModelBounds = {
  size: 3,
  termMax: 2,
  proposalsMax: 0,
  crashesMax: 0,
  duplicatesMax: 0,
  beatsMax: 0,
  compactionsMax: 0,
  slowWrites: false,
};

/** Each count must fit into four bits of `ModelState.used`. */
const COUNT_MAX = 15;

/** @throws InvariantViolation when a bound is out of range. */
export function assertBounds(bounds: ModelBounds): void {
  const { size, termMax, proposalsMax, crashesMax, duplicatesMax, beatsMax, compactionsMax } = bounds;
  assert(Number.isInteger(size) && size >= 2 && size <= 4, `a model needs 2 to 4 members, not ${size}`);
  assert(Number.isInteger(termMax) && termMax >= 1, `termMax must be at least 1, not ${termMax}`);
  for (const count of [proposalsMax, crashesMax, duplicatesMax, beatsMax, compactionsMax]) {
    assert(Number.isInteger(count) && count >= 0 && count <= COUNT_MAX, `a bound of ${count}`);
  }
}
