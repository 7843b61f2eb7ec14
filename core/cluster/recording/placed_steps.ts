// Finds each step of a member among the events that the page received. Their order within a millisecond is
// the order of the account's lines, so a recording has to keep it.

import { assert } from "#core/base/assert.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { Input, Output } from "#core/member/io.ts";
import type { RecordedStart } from "#core/member/journal/member_journal.ts";
import { Member } from "#core/member/member.ts";
import { eventKey } from "#core/member/trace.ts";
import type { ClusterEvent } from "../events.ts";
import { isReplayed, type LivePast } from "./format.ts";

export interface PlacedStep {
  readonly atMs: number;
  /** Set for the step in which the member reads its disk. */
  readonly start?: RecordedStart;
  readonly inputs: readonly Input[];
  /** Undefined for a step without events. */
  readonly firstEvent: ClusterEvent | undefined;
  /** The requests that were cancelled before this step's response. */
  readonly unheard: readonly number[];
}

/**
 * Replays a member's journal, and matches each step with its archived events. If a step's events are missing,
 * it is dropped with all further steps until the member's next restart.
 */
export function placedSteps(
  id: MemberId,
  { lives, events }: Pick<LivePast, "lives"> & { readonly events: readonly ClusterEvent[] },
): PlacedStep[] {
  const own = events.filter(({ member, event }) => member === id && isReplayed(event));
  const placed: PlacedStep[] = [];
  let next = 0;
  const place = (
    step: Pick<PlacedStep, "atMs" | "inputs" | "start">,
    outputs: readonly Output[],
  ): boolean => {
    const first = next, unheard: number[] = [];
    for (const output of outputs) {
      if (output.kind !== "trace" || !isReplayed(output.event)) continue;
      if (eventKey(output.event) === eventKey(own[next]?.event ?? {})) next += 1;
      else if (output.event.kind === "responded") unheard.push(output.event.requestId);
      else return false;
    }
    const firstEvent = next > first ? own[first] : undefined;
    placed.push({ ...step, atMs: firstEvent?.atMs ?? step.atMs, firstEvent, unheard });
    return true;
  };
  for (const start of lives.filter(({ options }) => options.id === id)) {
    const recovery = Member.recover(start.options, start.image);
    assert(recovery.kind === "running", "a member that has run cannot read the same disk again");
    if (!place({ atMs: start.atMs, start, inputs: [] }, recovery.outputs)) continue;
    for (const step of start.steps) if (!place(step, recovery.member.handle(step.inputs))) break;
  }
  return placed;
}
