// Extracts a few operations of a real history for the linearizability puzzle. Each read comes with the write
// whose value it returned, so the excerpt is linearizable whenever the full history is.

import { fromUtf8 } from "../../base/bytes.ts";
import { isEtcdError } from "../../base/etcd_error.ts";
import type { ClientOperation } from "../../cluster/verification/history.ts";
import { type Bar, evenlySpaced, type KeyHistory } from "./points.ts";

type Operation = ClientOperation & { readonly client: string };

const BARS_MAX = 7;

/**
 * @param operations the puts, deletions and reads of one key, oldest first.
 * @param wanted requests that must be in it; the others are those just before them, or else the newest.
 * @returns null without a read.
 */
export function excerptOf(
  key: string,
  operations: readonly Operation[],
  wanted: readonly number[],
): KeyHistory | null {
  const usable = operations.filter(({ request, outcome }) =>
    request.kind === "range"
      ? outcome === "ok" && request.revision === 0 && !request.keysOnly && !request.countOnly
      : outcome !== "failed"
  );
  const first = usable.filter(({ requestId }) => wanted.includes(requestId));
  const last = first.at(-1) ?? usable.findLast(({ request }) => request.kind === "range");
  if (last === undefined) return null;
  const chosen = new Set<Operation>();
  let initial: string | null | undefined;
  for (const operation of [...first, ...usable.slice(0, usable.indexOf(last) + 1).toReversed()]) {
    const source = operation.request.kind === "range" ? sourceOf(operation, usable) : operation;
    // A value that no write explains must be the initial one, and there can be only one of those.
    if (source === undefined && initial !== undefined && initial !== valueOf(operation)) continue;
    if (new Set([...chosen, operation, source ?? operation]).size > BARS_MAX) break;
    if (source === undefined) initial = valueOf(operation);
    chosen.add(operation).add(source ?? operation);
  }
  const bars = [...chosen].map((operation): Bar => ({
    client: operation.client,
    kind: operation.request.kind === "range" ? "read" : "write",
    value: valueOf(operation),
    invokedAt: operation.invokedAt,
    returnedAt: operation.outcome === "ok" ? operation.returnedAt : null,
  }));
  return evenlySpaced({ key, initial: initial ?? null, bars });
}

function sourceOf(read: Operation, operations: readonly Operation[]): Operation | undefined {
  const result = resultOf(read);
  if (result?.kind !== "range") return undefined;
  const [found] = result.kvs;
  const fitting = operations.filter((one) =>
    one.request.kind !== "range" && one.invokedAt < read.returnedAt! && valueOf(one) === valueOf(read)
  );
  const confirmed = fitting.findLast((one) => {
    const written = resultOf(one);
    return written?.kind === "put"
      ? written.revision === found?.modRevision
      : written?.kind === "deleteRange" && written.deleted > 0 && written.revision <= result.revision;
  });
  return confirmed ?? fitting.findLast(({ outcome }) => outcome !== "ok");
}

/** What was written or read; null for a key that does not exist. */
export function valueOf(operation: ClientOperation): string | null {
  const [{ request }, result] = [operation, resultOf(operation)];
  const value = request.kind === "put"
    ? request.value
    : result?.kind === "range"
    ? result.kvs[0]?.value
    : undefined;
  return value === undefined ? null : fromUtf8(value);
}

function resultOf({ response }: ClientOperation) {
  return response === null || isEtcdError(response) ? null : response.result;
}
