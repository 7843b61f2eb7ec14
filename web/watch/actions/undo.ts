// Takes back the visitor's last action, by branching just before it. Nothing is rewritten. The run's own events
// say what can be undone, since each action's events carry the number of its press.

import type { ClusterEvent } from "#core/cluster/events.ts";
import { abortable } from "#web/kit/abortable.ts";
import { pressIdOf } from "#workers/browser/event_log.ts";
import type { Player } from "../player/player.svelte.ts";

/** Does a part of an action again, on the run that is now on the stage. It takes effect at once. */
export type Repeat = () => Promise<unknown>;

/**
 * Puts a paused branch without this action on the stage. The simulator can branch between two actions of one
 * moment. Live members can be copied only between milliseconds, so that branch lacks the whole moment.
 * @returns the presses of the earlier actions that it lacks, in order.
 */
export async function branchBefore(action: ClusterEvent, player: Player): Promise<readonly number[]> {
  const { archive, lane, runs } = player;
  const run = lane.cluster.branchBefore?.(action) ?? null;
  const atMs = Math.floor(action.atMs);
  await abortable(player.seek(run === null ? atMs - 1 : atMs), runs.signal);
  if (run !== null) {
    await player.branch(atMs, true, run);
    return [];
  }
  const earlier = archive.filter((event) => event.atMs > atMs - 1).flatMap((event) => pressIdOf(event) ?? []);
  await player.branch(atMs - 1, true);
  await player.lane.cluster.advance?.(atMs);
  return [...new Set(earlier)].filter((id) => id < pressIdOf(action)!);
}
