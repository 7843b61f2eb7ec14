// Keeps the account of each run up to date with the run's events.

import { type Account, AccountBuilder } from "#core/cluster/account/account.ts";
import type { Origin } from "#core/cluster/account/known_cluster.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame } from "#core/cluster/frame.ts";

export interface RecordedRun {
  readonly cluster: { readonly frame: ClusterFrame; readonly archive: readonly ClusterEvent[] };
  readonly parent: RecordedRun | null;
}

interface Feed {
  readonly builder: AccountBuilder;
  readonly origin: Origin | null;
  readonly taken: WeakSet<ClusterEvent>;
}

/** Below this speed, a message takes much longer than a worker's report, so causes are reported first. */
const ORDERED_SCALE_MAX = 1 / 12;
/** A late report is inserted at most this many events before the end. */
const LOOK_BACK = 1_000;

const feeds = new WeakMap<RecordedRun, Feed>();

export function accountOf(run: RecordedRun): Account {
  const { builder, taken } = feedOf(run);
  const { archive, frame } = run.cluster;
  const untilMs = reportedUntilMs(frame);
  const from = Math.max(0, archive.findLastIndex((event) => taken.has(event)) - LOOK_BACK);
  for (let at = from; at < archive.length && archive[at]!.atMs <= untilMs; at++) {
    const event = archive[at]!;
    if (taken.has(event)) continue;
    taken.add(event);
    builder.take(event);
  }
  return builder.account;
}

function feedOf(run: RecordedRun): Feed {
  if (!feeds.has(run)) {
    const { frame, archive } = run.cluster;
    // A link to a moment has a state, and no events that lead to it.
    const origin = run.parent ? feedOf(run.parent).origin : frame.run && archive.length === 0 ? frame : null;
    feeds.set(run, { builder: new AccountBuilder(frame.plan, origin), origin, taken: new WeakSet() });
  }
  return feeds.get(run)!;
}

/**
 * Workers report independently, so at high speed a win can arrive before the vote that caused it. Events then
 * wait until every running member has reported past them, which each does at its next tick.
 */
function reportedUntilMs({ run, clock, members }: ClusterFrame): number {
  if (run !== undefined || clock.paused || clock.scale <= ORDERED_SCALE_MAX) return Infinity;
  return Math.min(...members.filter(({ state }) => state === "running").map(({ viewAtMs }) => viewAtMs));
}
