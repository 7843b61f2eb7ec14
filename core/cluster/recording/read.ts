// Reads a recording, which may come from anyone. It is accepted only if its whole replay has the stated digest.

import { isCount } from "#core/base/json.ts";
import { Failure, type Reason, reasonOf } from "#core/base/reason.ts";
import { founders, isMemberList } from "../member_list.ts";
import type { ClusterPlan } from "../plan.ts";
import { REASONS } from "../reasons.ts";
import { ENTRY_COUNT_MAX, type Recording } from "./format.ts";
import { inKeyOrder } from "./key_order.ts";
import { Replay } from "./replay.ts";

export function readRecording(recording: Recording, plan: ClusterPlan): Replay | Reason {
  try {
    const { members, entries, delays, endMs, digest } = recording;
    if (entries.length > ENTRY_COUNT_MAX) return REASONS.runTooLarge();
    const planned = founders(plan.size, plan.nonVoters);
    const roster = members.map((member, at) => member ?? planned[at]);
    if (!isMemberList(roster) || !isCount(endMs)) return REASONS.badRunField("recording");
    let sentCount = 0;
    const replay = new Replay({ plan, roster }, () => delays[sentCount++]!);
    for (const entry of entries) replay.apply(entry);
    if (replay.digestOf(recording) === digest || replay.digestOf(inKeyOrder(recording)) === digest) {
      return replay;
    }
    // Release 0.5.0 wrote rare objects in orders that cannot be restored.
    const isReordered = `${Object.keys(recording)}` !== `${Object.keys(inKeyOrder(recording))}`;
    return isReordered ? REASONS.keysReordered() : REASONS.replayDiffers();
  } catch (error) {
    return error instanceof Failure ? reasonOf(error) : REASONS.replayDiffers();
  }
}
