// Compares responses with the store's history. etcd numbers every change, so the order is known: a history is
// linearizable if each response is true at its revision (checked here) and revisions follow real time
// (real_time_order.ts). This is fast, and exact for histories with revisions in their responses.
// `linearizability.ts` checks independently and needs no revisions.

import { fromUtf8, utf8 } from "../../base/bytes.ts";
import { isEtcdError } from "../../base/etcd_error.ts";
import type { Revision } from "../../base/ids.ts";
import type { Member } from "../../member/member.ts";
import { rangeRequest } from "../../member/kv/requests.ts";
import type { WorkloadRecord } from "../sim/workload.ts";
import { Violation } from "../violation.ts";

/**
 * @param member one that has converged, so that its store holds every committed change.
 * @throws Violation "acknowledgedStays" for the first response that cannot be true.
 */
export function checkRevisionOrder(records: readonly WorkloadRecord[], member: Member): void {
  const answered = records.filter((record) => record.outcome?.kind === "ok");
  for (const record of answered) checkContent(record, member);
}

/** The content that was read or written at a revision must be what the history holds there. */
function checkContent({ op, outcome, requestId }: WorkloadRecord, member: Member): void {
  if (outcome?.kind !== "ok") return;
  const { revision, applied } = outcome;
  const expected = op.kind === "get" ? outcome.value : op.kind === "del" ? null : op.value;
  if (op.kind === "cas" && !applied) return;
  const found = valueAt(member, op.key, revision);
  if (found === "compacted") return;
  if (found !== expected) {
    fail(
      member,
      `request ${requestId} (${op.kind} ${op.key}) was told ${expected} at revision ${revision}, ` +
        `the history holds ${found} there`,
    );
  }
}

function valueAt(member: Member, key: string, revision: Revision): string | null {
  const answer = member.read(rangeRequest({ key: utf8(key), revision, serializable: true }));
  if (isEtcdError(answer)) return answer.message.includes("compacted") ? "compacted" : answer.message;
  const kv = answer.kvs[0];
  return kv ? fromUtf8(kv.value) : null;
}

function fail(member: Member, message: string): never {
  throw new Violation("acknowledgedStays", [member.id], message);
}
