// Estimates the memory of recorded steps. Shared objects are counted once.

import type { Entry, Snapshot } from "../raft/types.ts";
import type { LogRequest } from "../wire/request_codec.ts";
import type { Input } from "../io.ts";
import { costOf } from "../replication/backend_quota.ts";
import { LongBytes, longBytesOf } from "../shared_values/long_bytes.ts";
import { isLight } from "./light_snapshot.ts";

/** Approximate size of an object with few fields, and of a buffer without its content. */
const OBJECT_BYTES = 100;

/** What steps refer to. */
export type Held = string | Uint8Array | LongBytes | Entry | Snapshot | Input;

/**
 * Size of what `held` adds to the memory.
 * @param seen everything that was counted before.
 */
export function sizeOfHeld(held: Held, seen: Set<unknown>): number {
  if (typeof held === "string" || seen.has(held)) return 0;
  seen.add(held);
  if (held instanceof Uint8Array) return sizeOfBuffers([held.buffer], seen);
  if (held instanceof LongBytes) return OBJECT_BYTES + sizeOfBuffers(held.buffers, seen);
  if ("index" in held) {
    const long = longBytesOf(held);
    return OBJECT_BYTES + (long === null ? held.data.length : sizeOfHeld(long, seen));
  }
  if ("meta" in held) return OBJECT_BYTES + (isLight(held) ? 0 : held.data.length);
  return 2 * OBJECT_BYTES + (held.kind === "request" ? costOf(held.request as LogRequest) : 0);
}

export function sizeOfBuffers(buffers: Iterable<ArrayBufferLike>, seen: Set<unknown>): number {
  let sizeBytes = 0;
  for (const buffer of buffers) {
    if (seen.has(buffer)) continue;
    seen.add(buffer);
    sizeBytes += OBJECT_BYTES + buffer.byteLength;
  }
  return sizeBytes;
}
