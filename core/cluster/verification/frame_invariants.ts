// Feeds the frames of one run to `ViewInvariants`. A restart may lower a member's commit index, so two of its
// views are compared only if no restart can lie between them.

import type { ClusterFrame } from "../frame/frame.ts";
import { type InvariantName, isDamage } from "../violation.ts";
import { invariantsFor } from "./broken_rule_invariants.ts";
import { SHOWN_INVARIANTS, ViewInvariants } from "./view_invariants.ts";

export class FrameInvariants extends ViewInvariants {
  #lastEventNumber = 0;

  takeFrame({ events, members }: Pick<ClusterFrame, "events" | "members">): void {
    const fresh = events.filter(({ number }) => number > this.#lastEventNumber);
    const newest = Math.max(this.#lastEventNumber, ...fresh.map(({ number }) => number));
    // A frame holds only the latest events.
    const hasMissedEvents = fresh.length < newest - this.#lastEventNumber;
    this.#lastEventNumber = newest;
    for (const { member, event } of fresh) {
      if (member !== null && event.kind !== "operator") this.takeEvent(member, event);
    }
    for (const { id, state, view } of members) {
      if (hasMissedEvents || (state !== "running" && state !== "paused")) this.forget(id);
      if (state === "running" && view !== null) this.takeView(view);
    }
  }
}

/** These are judged at the end of a test, and not while a run plays. */
const JUDGED_AT_END: readonly InvariantName[] = ["convergence", "leadershipStays", "acknowledgedStays"];

/** The invariants that the page may say hold in this run, because it checks them as the run plays. */
export function checkedInvariants(
  { plan, forced, hasLostDisk, reported, violation }: Pick<
    ClusterFrame,
    "plan" | "forced" | "hasLostDisk" | "reported" | "violation"
  >,
): readonly InvariantName[] {
  if (forced !== undefined || hasLostDisk || reported !== undefined || isDamage(violation)) return [];
  return [...invariantsFor(plan) ?? SHOWN_INVARIANTS].filter((name) => !JUDGED_AT_END.includes(name));
}
