// Undoes the visitor's last action, by branching just before it, or by returning to the run that it branched
// from. Nothing is rewritten. What can be undone is derived from the run's events, since each action's events
// carry the number of its press.

import type { ClusterEvent } from "#core/cluster/events.ts";
import { abortable } from "#web/base/abortable.ts";
import { pressIdOf } from "#workers/browser/event_log.ts";
import type { Player } from "../player/player.svelte.ts";
import { returnAfterUndo } from "../runs/visitor_work.ts";

/**
 * Puts the run without this action on the stage, paused.
 * @returns the presses of earlier actions that it lacks, in order.
 */
export async function takeBack(action: ClusterEvent, player: Readonly<Player>): Promise<readonly number[]> {
  const press = pressIdOf(action)!;
  const left = returnAfterUndo(press, player.runs);
  if (left === null) return await branchBefore(action, player);
  player.runs.returnTo(left.lane, press);
  if (left.pastMs !== null) await abortable(player.seek(left.pastMs), player.runs.signal);
  return [];
}

/**
 * Puts a paused branch without this action on the stage. The simulator can branch between two actions of one
 * moment. Live members can be copied only between milliseconds, so that branch lacks the whole moment.
 */
async function branchBefore(action: ClusterEvent, player: Readonly<Player>): Promise<readonly number[]> {
  const { archive, lane, runs } = player;
  const run = lane.cluster.branchBefore?.(action) ?? null;
  const atMs = Math.floor(action.atMs);
  const undoes = pressIdOf(action)!;
  await abortable(player.seek(run === null ? atMs - 1 : atMs), runs.signal);
  if (run !== null) {
    await player.branch(atMs, true, { from: run, undoes });
    return [];
  }
  const earlier = archive.filter((event) => event.atMs > atMs - 1).flatMap((event) => pressIdOf(event) ?? []);
  await player.branch(atMs - 1, true, { undoes });
  await player.lane.cluster.advance?.(atMs);
  return [...new Set(earlier)].filter((id) => id < undoes);
}
