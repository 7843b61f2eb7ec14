// Rewrites operations so that they pass over the hidden keys, and makes the responses that the client expects. An
// operation on both sides of the hidden range becomes two, next to each other in the same transaction.

import type { Steps } from "#core/base/steps.ts";
import type {
  DeleteRangeResponse,
  RangeResponse,
  RequestOp,
  ResponseOp,
  TxnRequest,
  TxnResponse,
} from "#core/member/kv/requests.ts";
import { isHidden, reachesHidden, visibleParts } from "./hidden_range.ts";
import { joinDeletions, joinRanges, rangeOfPart } from "./joined_responses.ts";
import { type Occupancy, splitCompare } from "./split_compares.ts";

export function mentionsHidden(op: RequestOp): boolean {
  if (op.kind === "put") return isHidden(op.key);
  if (op.kind !== "txn") return reachesHidden(op);
  return op.compare.some(reachesHidden) || op.success.some(mentionsHidden) || op.failure.some(mentionsHidden);
}

/** Whether it has a put or a deletion that is for hidden keys alone, in any branch. */
export function writesHidden(op: RequestOp): boolean {
  switch (op.kind) {
    case "put":
      return isHidden(op.key);
    case "deleteRange":
      return reachesHidden(op) && visibleParts(op).length === 0;
    case "range":
      return false;
    case "txn":
      return op.success.some(writesHidden) || op.failure.some(writesHidden);
  }
}

/** Call this for a transaction that does not `writesHidden`. */
export function splitTxn({ compare, success, failure }: TxnRequest, occupancy: Occupancy): TxnRequest {
  return {
    kind: "txn",
    compare: compare.flatMap((one) => splitCompare(one, occupancy)),
    success: success.flatMap((op) => splitOp(op, occupancy)),
    failure: failure.flatMap((op) => splitOp(op, occupancy)),
  };
}

function splitOp(op: RequestOp, occupancy: Occupancy): RequestOp[] {
  if (op.kind === "txn") return [splitTxn(op, occupancy)];
  if (op.kind === "put" || !reachesHidden(op)) return [op];
  const parts = visibleParts(op);
  if (op.kind === "deleteRange" || parts.length === 1) return parts.map((part) => ({ ...op, ...part }));
  // The store still checks the revision of a range that has nothing to show.
  return parts.length === 0 ? [{ ...op, countOnly: true }] : parts.map((part) => rangeOfPart(op, part));
}

/** The response to `asked`, from the response to its `splitTxn`. Further responses at the end are dropped. */
export function* joinTxn(asked: TxnRequest, response: TxnResponse): Steps<TxnResponse> {
  const unread = response.responses.values();
  const responses: ResponseOp[] = [];
  for (const op of response.succeeded ? asked.success : asked.failure) {
    responses.push(yield* joinOp(op, () => unread.next().value!));
  }
  return { ...response, responses };
}

function* joinOp(op: RequestOp, next: () => ResponseOp): Steps<ResponseOp> {
  const first = next();
  if (op.kind === "txn") return yield* joinTxn(op, first as TxnResponse);
  if (op.kind === "put" || !reachesHidden(op)) return first;
  const partCount = visibleParts(op).length;
  if (partCount === 0) return { kind: "range", revision: first.revision, kvs: [], more: false, count: 0 };
  if (partCount === 1) return first;
  return op.kind === "range"
    ? yield* joinRanges(op, [first as RangeResponse, next() as RangeResponse])
    : yield* joinDeletions([first as DeleteRangeResponse, next() as DeleteRangeResponse]);
}
