// Carries out a v3 request that reaches the hidden keys, as one transaction on the visible ones. Every member, of
// any release or etcd, applies that like any other.

import { isEtcdError, otherError } from "#core/base/etcd_error.ts";
import { isLocalRead } from "#core/member/clients/request_kinds.ts";
import type { ClientResponse, RewrittenTxn } from "#core/member/io.ts";
import {
  isReadOnlyTxn,
  type RangeRequest,
  rangeRequest,
  type RangeResponse,
  type RequestOp,
  type ResponseOp,
  type TxnRequest,
  txnRequest,
  type TxnResponse,
} from "#core/member/kv/requests.ts";
import type { KeyRange } from "#core/member/kv/txn.ts";
import { runCooperatively } from "../turns.ts";
import { nameOf, type Occupancy, occupancyCompare, partsToProbe } from "./split_compares.ts";
import { joinTxn, splitTxn } from "./split_ops.ts";

/** An attempt fails only if a compared range has gained its first key meanwhile, or lost its last. */
const ATTEMPTS_MAX = 64;
const CONTENDED = otherError("etcdserver: the compared range keeps changing; try again", "aborted");

/** A transaction that is right for one occupancy of the compared parts. */
interface Attempt {
  readonly txn: TxnRequest;
  /** The response to the split transaction in it; null if the occupancy has changed, and nothing was written. */
  readonly unwrap: (response: TxnResponse) => TxnResponse | null;
}

export async function askSplit(
  original: RequestOp,
  ask: (request: RewrittenTxn) => Promise<ClientResponse>,
): Promise<ClientResponse> {
  const asked = asTxn(original), parts = partsToProbe(asked);
  for (let attemptCount = 0; attemptCount < ATTEMPTS_MAX; attemptCount++) {
    let occupancy: Occupancy = new Map();
    if (parts.length > 0) {
      const probed = await ask({ ...txnRequest({ success: probesOf(parts, isLocalRead(asked)) }), original });
      if (isEtcdError(probed)) return probed;
      occupancy = occupancyIn(parts, probed.result as TxnResponse);
    }
    const { txn, unwrap } = attemptOf(splitTxn(asked, occupancy), { parts, occupancy });
    const answer = await ask({ ...txn, original });
    if (isEtcdError(answer)) return answer;
    const response = unwrap(answer.result as TxnResponse);
    if (response === null) continue;
    const joined = await runCooperatively(joinTxn(asked, response));
    return { ...answer, result: original.kind === "txn" ? joined : joined.responses[0]! };
  }
  return CONTENDED;
}

function asTxn(request: RequestOp): TxnRequest {
  if (request.kind === "txn") return request;
  // A negative revision means the present one, except in a transaction.
  const op = request.kind === "range" ? { ...request, revision: Math.max(0, request.revision) } : request;
  return txnRequest({ success: [op] });
}

function attemptOf(
  split: TxnRequest,
  { parts, occupancy }: { readonly parts: readonly KeyRange[]; readonly occupancy: Occupancy },
): Attempt {
  if (parts.length === 0) return { txn: split, unwrap: (response) => response };
  if (!isReadOnlyTxn(split)) {
    const compare = parts.map((part) => occupancyCompare(part, occupancy));
    return {
      txn: txnRequest({ compare, success: [split] }),
      unwrap: ({ succeeded, responses: [inner], revision }) =>
        succeeded ? { ...inner as TxnResponse, revision } : null,
    };
  }
  // A nested transaction would go through the log, so a read checks the occupancy afterwards.
  const probes = probesOf(parts, true);
  return {
    txn: { ...split, success: [...split.success, ...probes], failure: [...split.failure, ...probes] },
    unwrap: (response) => {
      const isSame = occupancyIn(parts, response).entries().every(([name, has]) =>
        occupancy.get(name) === has
      );
      return isSame ? response : null;
    },
  };
}

function probesOf(parts: readonly KeyRange[], serializable: boolean): RangeRequest[] {
  return parts.map((part) => rangeRequest({ ...part, countOnly: true, serializable }));
}

/** @param responses end with those to `probesOf` these parts. */
function occupancyIn(
  parts: readonly KeyRange[],
  { responses }: { readonly responses: readonly ResponseOp[] },
): Occupancy {
  const probed = responses.slice(-parts.length) as RangeResponse[];
  return new Map(parts.map((part, at) => [nameOf(part), probed[at]!.count > 0]));
}
