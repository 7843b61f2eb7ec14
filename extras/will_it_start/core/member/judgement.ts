// What etcd does with one member's settings, as data.

import type { Doubt } from "../cannot_tell.ts";
import type { Fault } from "../fault.ts";

/** A member with none of the three is sound. */
export interface Judgement {
  /** Why it exits. If there is a doubt too, it exits whatever the unknown value is. */
  readonly exit: Fault | null;
  /** A mistake with which it starts all the same. */
  readonly warning: Fault | null;
  readonly doubts: readonly Doubt[];
}
