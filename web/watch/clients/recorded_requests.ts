// The recent puts and reads as a frame's events tell them. A link or a branch has no other record of the
// requests that came before it.

import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { OperationOutcome } from "#core/cluster/verification/history.ts";
import { CANCELLED } from "#core/member/trace.ts";

export interface RecordedRequest {
  readonly member: MemberId;
  readonly what: string;
  readonly invokedAtMs: number;
  requestId?: number;
  returnedAtMs?: number;
  outcome: OperationOutcome;
  found?: string | null;
}

export function requestsIn({ events }: ClusterFrame): readonly RecordedRequest[] {
  const requests: RecordedRequest[] = [];
  const openAt = (id: MemberId | null) =>
    requests.filter(({ member, outcome }) => member === id && outcome === "waiting");
  for (const { atMs, member, event } of events) {
    if (event.kind === "operator" && event.sent && ["put", "get", "del"].includes(event.verb)) {
      const what = `${event.verb} ${event.names.join("=")}`;
      requests.push({ member: event.sent.member, what, invokedAtMs: atMs, outcome: "waiting" });
    } else if (event.kind === "operator" && event.facts?.kind === "crash") {
      for (const open of openAt(event.facts.member)) {
        Object.assign(open, { outcome: "unknown", returnedAtMs: atMs });
      }
    } else if (event.kind === "requested" && event.facts) {
      const sent = openAt(member).find(({ requestId }) => requestId === undefined);
      if (sent) sent.requestId = event.requestId;
    } else if (event.kind === "responded") {
      const open = openAt(member).find(({ requestId }) => requestId === event.requestId);
      if (open === undefined) continue;
      const isUnknown = event.outcome === CANCELLED || event.outcome.startsWith(ETCD_ERRORS.timeout.message);
      open.outcome = event.outcome === "ok" ? "ok" : isUnknown ? "unknown" : "failed";
      open.returnedAtMs = atMs;
      open.found = event.facts?.found?.value;
    }
  }
  return requests;
}
