// Keeps the account of each run up to date with the run's events.

import { type Account, AccountBuilder } from "#core/cluster/account/account.ts";
import type { Origin } from "#core/cluster/account/folded_cluster.ts";
import type { Section } from "#core/cluster/account/lines.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { Cluster } from "#workers/browser/cluster.ts";
import type { Moment } from "./moment.ts";

export interface RecordedRun {
  readonly cluster: Pick<Cluster, "frame" | "archive" | "settledMs" | "origin" | "hasFuture" | "eventsAhead">;
  readonly parent: RecordedRun | null;
}

interface Feed {
  readonly builder: AccountBuilder;
  readonly origin: Origin | null;
  last: ClusterEvent | null;
}

const feeds = new WeakMap<RecordedRun, Feed>();

/** @param reachedMs the time that the run has reached, which can be long after its newest event. */
export function accountOf(run: RecordedRun, reachedMs = -Infinity): Account {
  const feed = feedOf(run);
  const { archive, settledMs = Infinity } = run.cluster;
  for (const event of archive.slice(archive.lastIndexOf(feed.last!) + 1)) {
    if (event.atMs > settledMs) break;
    feed.builder.take(feed.last = event);
  }
  if (feed.last === archive.at(-1)) feed.builder.passTo(reachedMs);
  return feed.builder.account;
}

const accounts = new WeakMap<Moment, Account>();

/** The account of a moment on screen. It stays the same while the run moves on. */
export function accountAt(moment: Moment): Account {
  if (!accounts.has(moment)) accounts.set(moment, accountOf(moment.lane, moment.span?.toMs));
  return accounts.get(moment)!;
}

const sectionsToCome = new WeakMap<RecordedRun, readonly Section[]>();

/** The headings of the recorded actions that a run has not reached yet. */
export function sectionsAhead(run: RecordedRun, reached = accountOf(run).sections): readonly Section[] {
  const { cluster } = run;
  if (!cluster.hasFuture) return [];
  if (!sectionsToCome.has(run)) {
    const builder = new AccountBuilder(cluster.frame.plan, feedOf(run).origin);
    for (const event of [...cluster.archive, ...cluster.eventsAhead?.() ?? []]) builder.take(event);
    sectionsToCome.set(
      run,
      builder.account.sections.map((section) => ({ ...section, lines: [], fates: [] })),
    );
  }
  const lastId = reached.at(-1)?.id ?? 0;
  return sectionsToCome.get(run)!.filter(({ id }) => id > lastId);
}

function feedOf(run: RecordedRun): Feed {
  if (!feeds.has(run)) {
    const { frame, archive } = run.cluster;
    // A simulated run without events is still at its origin.
    const own = run.cluster.origin ?? (frame.run && archive.length === 0 ? frame : null);
    const origin = run.parent ? feedOf(run.parent).origin : own;
    feeds.set(run, { builder: new AccountBuilder(frame.plan, origin), origin, last: null });
  }
  return feeds.get(run)!;
}
