// Recovers the client history of a run that is opened midway. Runs do not store responses, so it is replayed.

import { EVENT_COUNT_MAX, SimRun } from "#core/cluster/timeline/run.ts";
import type { ClientCall } from "../cluster.ts";

/** Returns null if the run is too long to replay, or runs student code. */
export function earlierCalls(run: SimRun): readonly ClientCall[] | null {
  const { plan, from, eventsBefore, nowMs } = run;
  const actions = run.actions.slice(0, run.actions.length - run.aheadCount);
  if (!actions.some(({ action }) => action.kind === "request")) return [];
  if (plan.learner !== undefined || run.eventNumber - eventsBefore > EVENT_COUNT_MAX) return null;
  const calls: ClientCall[] = [];
  const open = new Set<number>();
  const again: SimRun = new SimRun(
    { plan, from, eventsBefore, actions },
    {
      onEvent: ({ event, atMs }) => {
        if (event.kind !== "action" || event.action.kind !== "request") return;
        const { member, request } = event.action;
        const requestId = again.nextRequestId - 1;
        open.add(requestId);
        calls.push({ kind: "asked", requestId, member, request, atMs });
      },
      onResponse: (requestId, response) => {
        if (open.delete(requestId)) {
          calls.push({ kind: "answered", requestId, response, atMs: again.sim.nowMs });
        }
      },
    },
  );
  again.advanceTo(nowMs);
  return calls;
}
