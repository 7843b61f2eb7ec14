// Checks a storm's record against its watched history, and counts what there was to check.

import { checkLeases } from "./check_leases.ts";
import { checkRequests } from "./check_requests.ts";
import { checkWatches } from "./check_watches.ts";
import { isAnswered, type Sample, type StormRecord } from "./record.ts";
import { WatchedHistory } from "./watched_history.ts";

export interface Violation {
  readonly kind:
    | "history"
    | "wrongRead"
    | "staleAnswer"
    | "wrongWrite"
    | "wrongError"
    | "wrongEvents"
    | "progressBack"
    | "earlyExpiry"
    | "wrongLease"
    | "size"
    | "hash";
  readonly text: string;
}

export function checkRecord(record: StormRecord): Violation[] {
  const history = new WatchedHistory(record);
  return [
    ...checkRequests(record, history),
    ...checkWatches(record, history),
    ...checkLeases(record, history),
    ...checkSamples("size", record.sizes),
    ...checkSamples("hash", record.hashes),
  ];
}

function* checkSamples(kind: "size" | "hash", samples: readonly Sample[]): Generator<Violation> {
  for (const [point, [first, ...others]] of Map.groupBy(samples, ({ point }) => point)) {
    const other = others.find(({ value }) => value !== first!.value);
    if (other === undefined) continue;
    const values = [first!, other].map(({ member, value }) => `${value} on infra${member + 1}`);
    yield { kind, text: `at ${point}, the ${kind} is ${values.join(" and ")}` };
  }
}

export function countsOf({ operations, watches, leases, sizes, hashes }: StormRecord) {
  const answered = operations.filter(isAnswered), replies = watches.flatMap(({ replies }) => replies);
  const failed = operations.filter((one) => !isAnswered(one) && one.request.kind === "range").length;
  const comparisons = (samples: readonly Sample[]) =>
    [...Map.groupBy(samples, ({ point }) => point).values()]
      .filter((group) => group.some(({ member }) => member !== group[0]!.member)).length;
  return {
    ok: answered.length,
    failed,
    unknown: operations.length - answered.length - failed,
    compactions: answered.filter(({ request }) => request.kind === "compact").length,
    watches: watches.length,
    events: replies.reduce((count, { events }) => count + events.length, 0),
    progressReports: replies.filter(({ events, compacted }) => events.length === 0 && !compacted).length,
    leases: leases.length,
    renewals: leases.flatMap(({ renewals }) => renewals).length,
    sizeComparisons: comparisons(sizes),
    hashComparisons: comparisons(hashes),
  };
}
