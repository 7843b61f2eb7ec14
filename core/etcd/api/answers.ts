// Helpers that the API services share for unpacking a member's response and building its header.

import { assert } from "../../base/assert.ts";
import type { ClientResult, ResponseHeader } from "../../member/io.ts";
import { idToUint64 } from "../../member/wire/integers.ts";
import type { WireHeader } from "../../member/wire/kv_messages.ts";

/** A member's successful response. */
export interface MemberAnswer {
  readonly header: ResponseHeader;
  readonly result: ClientResult;
}

export type ResultKind = ClientResult["kind"];

export type ResultOf<Kind extends ResultKind> = Extract<ClientResult, { readonly kind: Kind }>;

/** The result, which must have the requested kind. */
export function resultOf<Kind extends ResultKind>({ result }: MemberAnswer, kind: Kind): ResultOf<Kind> {
  assert(result.kind === kind, () => `a ${result.kind} where a ${kind} was asked for`);
  return result as ResultOf<Kind>;
}

/**
 * The revision comes from the result if it has one, because the member's revision may have grown before it
 * answered.
 */
export function headerOf({ header, result }: MemberAnswer): WireHeader {
  const revision = "revision" in result ? result.revision : header.revision;
  return { ...headerWithoutRevision(header), revision: BigInt(revision) };
}

/** Wraps a converter for one kind of result, so that its output also has the response header. */
export function withHeader<Kind extends ResultKind, Fields>(
  kind: Kind,
  fieldsOf: (result: ResultOf<Kind>) => Fields,
): (answer: MemberAnswer) => { readonly header: WireHeader } & Fields {
  return (answer) => ({ header: headerOf(answer), ...fieldsOf(resultOf(answer, kind)) });
}

/** The header of etcd's Cluster service, which has no revision. */
export function clusterHeaderOf({ header }: MemberAnswer): WireHeader {
  return headerWithoutRevision(header);
}

function headerWithoutRevision({ clusterId, memberId, raftTerm }: ResponseHeader) {
  return {
    clusterId: idToUint64(clusterId),
    memberId: idToUint64(memberId),
    raftTerm: BigInt(raftTerm),
  };
}
