// Computes six per-second metrics over the last minute of cluster time. A second without a leader, or whose
// records were dropped, is a gap rather than a zero.

import type { ClientRequestRecord } from "./moment.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { Flight } from "#core/cluster/frame/frame.ts";

export interface LeaderSample {
  readonly atMs: number;
  /** Id of the leader; null while there was none. */
  readonly id: string | null;
}

export const METER_SECONDS = 60;

/** One value a second, oldest first; null: unknown, or no leader. */
export type Series = readonly (number | null)[];

/** A term that has begun, whether or not it has a winner. Timing's quiet minute counts the same. */
export interface Election {
  /** Seconds before now. */
  readonly ago: number;
  readonly term: number;
  readonly winner: string | null;
}

export interface Meters {
  readonly writes: Series;
  /** Milliseconds from the leader's log to the quorum: the median and the 99th percentile of the commits. */
  readonly commitHalf: Series;
  readonly commitMost: Series;
  readonly messages: Series;
  /** Kilobytes. */
  readonly bytes: Series;
  readonly syncs: Series;
  readonly elections: readonly Election[];
  /** Spans without a leader, in seconds before now: [from, to]. */
  readonly outages: readonly (readonly [number, number])[];
}

interface RecordedRun {
  readonly flights: readonly Flight[];
  readonly events: readonly ClusterEvent[];
  readonly leaders: readonly LeaderSample[];
  readonly operations: readonly ClientRequestRecord[];
  /** The time at which the page began to record. */
  readonly startMs: number;
  readonly droppedUntilMs?: Readonly<Partial<Record<"flights" | "events" | "requests", number | null>>>;
  readonly nowMs: number;
}

export function measure(recorded: RecordedRun): Meters {
  const { nowMs: endMs, startMs, droppedUntilMs: dropped } = recorded;
  const place = (ms: number): number => METER_SECONDS - 1 - Math.floor((endMs - ms) / 1000);
  const outages = outagesOf(recorded);
  const isKnown = (at: number, droppedUntilMs?: number | null): boolean => {
    const fromMs = endMs - (METER_SECONDS - at) * 1000;
    return fromMs + 1000 > startMs && fromMs >= (droppedUntilMs ?? -Infinity);
  };
  const isLeaderless = (at: number): boolean => {
    const ago = METER_SECONDS - at;
    return outages.some(([from, to]) => from >= ago && to <= ago - 1);
  };
  const series = (moments: Iterable<readonly [number, number]>, droppedUntilMs?: number | null): Series => {
    const sums = new Array<number>(METER_SECONDS).fill(0);
    for (const [ms, amount] of moments) {
      const at = place(ms);
      if (at >= 0 && at < METER_SECONDS) sums[at]! += amount;
    }
    return sums.map((
      sum,
      at,
    ) => (!isKnown(at, droppedUntilMs) || (sum === 0 && isLeaderless(at)) ? null : sum));
  };

  const leaderAt = leaderLookup(recorded.leaders);
  const fromLeader = recorded.flights.filter((flight) => flight.from === leaderAt(flight.sentAtMs));
  const writes = recorded.operations.filter(({ outcome, request }) =>
    outcome === "ok" && request.kind !== "range"
  );
  const syncs = recorded.events.filter(({ event }) => event.kind === "writeDurable");
  const latencies = commitLatencies(recorded);
  const quantile = (share: number): Series => {
    const buckets = Array.from({ length: METER_SECONDS }, (): number[] => []);
    for (const [ms, took] of latencies) buckets[place(ms)]?.push(took);
    return buckets.map((bucket) => {
      if (bucket.length === 0) return null;
      bucket.sort((a, b) => a - b);
      return bucket[Math.min(bucket.length - 1, Math.ceil(share * bucket.length) - 1)]!;
    });
  };
  return {
    writes: series(writes.map(({ returnedAtMs }) => [returnedAtMs ?? 0, 1] as const), dropped?.requests),
    commitHalf: quantile(0.5),
    commitMost: quantile(0.99),
    messages: series(fromLeader.map(({ sentAtMs }) => [sentAtMs, 1] as const), dropped?.flights),
    bytes: series(fromLeader.map((one) => [one.sentAtMs, (one.sizeBytes ?? 0) / 1000]), dropped?.flights),
    syncs: series(syncs.map(({ atMs }) => [atMs, 1] as const), dropped?.events),
    elections: electionsOf(recorded),
    outages,
  };
}

/**
 * Whether there is a curve to draw. It needs two successive seconds with a leader's messages, which even an
 * idle leader sends.
 */
export function hasCurves({ messages }: Meters): boolean {
  return messages.some((count, at) => count !== null && (messages[at + 1] ?? null) !== null);
}

/** The elections that began in each second. */
export function electionCountsOf({ elections }: Meters): Series {
  return Array.from(
    { length: METER_SECONDS },
    (_, at) => elections.filter(({ ago }) => Math.floor(ago) === METER_SECONDS - 1 - at).length,
  );
}

/** The newest whole second that was measured; null when none was. */
export function latest(series: Series): number | null {
  for (let at = METER_SECONDS - 2; at >= 0; at--) if (series[at] !== null) return series[at]!;
  return null;
}

function electionsOf({ events, nowMs }: RecordedRun): readonly Election[] {
  const byTerm = new Map<number, Election>();
  for (const { atMs, member, event } of events) {
    if (event.kind !== "role" || (event.role !== "candidate" && event.role !== "leader")) continue;
    const { term } = event;
    const begun = byTerm.get(term) ?? { ago: (nowMs - atMs) / 1000, term, winner: null };
    byTerm.set(term, event.role === "leader" ? { ...begun, winner: member } : begun);
  }
  return [...byTerm.values()].filter(({ ago }) => ago <= METER_SECONDS);
}

function outagesOf({ leaders, nowMs }: RecordedRun): [number, number][] {
  const ago = (ms: number) => Math.min(METER_SECONDS, (nowMs - ms) / 1000);
  return leaders.flatMap(({ atMs, id }, at): [number, number][] => {
    // In the past, the samples go on beyond the playhead.
    if (id !== null || atMs > nowMs) return [];
    const endMs = Math.min(leaders[at + 1]?.atMs ?? nowMs, nowMs);
    return nowMs - endMs > METER_SECONDS * 1000 ? [] : [[ago(atMs), ago(endMs)]];
  });
}

function leaderLookup(leaders: readonly LeaderSample[]): (ms: number) => string | null {
  return (ms) => {
    for (let at = leaders.length - 1; at >= 0; at--) if (leaders[at]!.atMs <= ms) return leaders[at]!.id;
    return leaders[0]?.id ?? null;
  };
}

/** For each entry, the time at which the leader that appended it committed it, and how long that took. */
function commitLatencies({ events }: RecordedRun): (readonly [number, number])[] {
  const taken = new Map<string, { atMs: number; last: number }[]>();
  const found: (readonly [number, number])[] = [];
  const leading = new Set<string>();
  for (const { atMs, member, event } of events) {
    const id = member ?? "";
    if (event.kind === "role") {
      if (event.role === "leader") leading.add(id);
      else leading.delete(id);
      taken.delete(id);
    } else if (event.kind === "appended" && (leading.has(id) || leading.size === 0)) {
      taken.set(id, [...(taken.get(id) ?? []), { atMs, last: event.last }]);
    } else if (event.kind === "committed") {
      const waiting = taken.get(id) ?? [];
      for (const { atMs: tookAtMs, last } of waiting) {
        if (last <= event.index) found.push([atMs, atMs - tookAtMs]);
      }
      taken.set(id, waiting.filter(({ last }) => last > event.index));
    }
  }
  return found;
}
