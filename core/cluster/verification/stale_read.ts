// Determines from a request history whether a serializable read was stale.

import { fromUtf8 } from "../../base/bytes.ts";
import type { ClientOperation } from "./history.ts";

/** A read returned `value`, although a write of `newer` had been acknowledged before it began. */
export interface StaleRead {
  readonly key: string;
  readonly value: string;
  readonly newer: string;
}

export function staleReadOf(read: ClientOperation, operations: readonly ClientOperation[]): StaleRead | null {
  const { request, response } = read;
  if (request.kind !== "range" || !request.serializable || request.revision > 0) return null;
  if (response === null || response.kind === "error" || response.result.kind !== "range") return null;
  const [found] = response.result.kvs;
  if (found === undefined) return null;
  const key = fromUtf8(found.key);
  for (const { request: write, response: reply, returnedAt } of operations.toReversed()) {
    if (write.kind !== "put" || fromUtf8(write.key) !== key || reply === null || reply.kind === "error") {
      continue;
    }
    const isMissed = returnedAt! < read.invokedAt && reply.header.revision > found.modRevision;
    if (isMissed) return { key, value: fromUtf8(found.value), newer: fromUtf8(write.value) };
  }
  return null;
}
