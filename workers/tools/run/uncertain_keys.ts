// The keys whose value depends on timing: a write that timed out may be applied at any later time, and a
// lease may have expired. Such a key may have any of these values, but no other.

import { fromUtf8 } from "#core/base/bytes.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import type { ClientRequest } from "#core/member/io.ts";
import type { RequestOp } from "#core/member/kv/requests.ts";

/** Null stands for an absent key. */
export type UncertainKeys = ReadonlyMap<string, ReadonlySet<string | null>>;

type Write = readonly [key: string, value: string | null];

export function uncertainKeys(
  history: readonly ClientOperation[],
  { withLeases = false } = {},
): UncertainKeys {
  const acknowledged = new Map<string, string | null>(), possible = new Map<string, Set<string | null>>();
  const allow = ([key, value]: Write) => possible.getOrInsert(key, new Set()).add(value);
  for (const { request, response, outcome } of history) {
    if (outcome === "failed") continue;
    const known = [...acknowledged.keys(), ...possible.keys()];
    const isCertain = outcome === "ok" && !(request.kind === "txn" && touches(request, possible));
    const result = response?.kind === "ok" ? response.result : null;
    const ops = isCertain && request.kind === "txn" && result?.kind === "txn"
      ? (result.succeeded ? request.success : request.failure)
      : [request];
    for (const write of ops.flatMap((op) => writesOf(op, known))) {
      if (isCertain) acknowledged.set(...write);
      else allow(write);
    }
    if (withLeases && request.kind === "put" && /[^0]/.test(request.lease)) {
      allow([fromUtf8(request.key), null]);
    }
  }
  for (const key of possible.keys()) allow([key, acknowledged.get(key) ?? null]);
  return possible;
}

/** Whether the request reads or deletes one of these keys. */
export function touches(request: ClientRequest, keys: UncertainKeys): boolean {
  if (request.kind === "txn") {
    return request.compare.some(({ key }) => keys.has(fromUtf8(key))) ||
      [...request.success, ...request.failure].some((op) => touches(op, keys));
  }
  return (request.kind === "range" || request.kind === "deleteRange") &&
    keys.keys().some((key) => covers(request, key));
}

/** Scenarios have single keys and prefixes, but no other ranges. */
export function covers({ key, rangeEnd }: Extract<RequestOp, { rangeEnd: unknown }>, name: string): boolean {
  return rangeEnd.length > 0 ? name.startsWith(fromUtf8(key)) : name === fromUtf8(key);
}

function writesOf(request: ClientRequest, known: readonly string[]): readonly Write[] {
  if (request.kind === "txn") {
    return [...request.success, ...request.failure].flatMap((op) => writesOf(op, known));
  }
  if (request.kind === "put") return [[fromUtf8(request.key), fromUtf8(request.value)]];
  return request.kind === "deleteRange"
    ? known.filter((key) => covers(request, key)).map((key) => [key, null])
    : [];
}
