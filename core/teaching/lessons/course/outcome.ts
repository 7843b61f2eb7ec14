// What a client saw after one of a step's actions, for the caption and the timeline.

import { fromUtf8 } from "#core/base/bytes.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import type { LessonEvent, WatchNotice } from "../lesson_events.ts";

export type Outcome =
  | { readonly kind: "written"; readonly pair: string; readonly ms: number }
  | { readonly kind: "read"; readonly pair: string | null; readonly version: number }
  | { readonly kind: "compared"; readonly holds: boolean; readonly found: string }
  | { readonly kind: "lease"; readonly secondsLeft: number }
  | { readonly kind: "watched"; readonly events: WatchNotice["events"] }
  | { readonly kind: "compacted" | "leaderless" | "expired" }
  | {
    readonly kind: "failed";
    readonly request: "write" | "read" | "change";
    readonly isTimeout: boolean;
    /** In etcd's words. */
    readonly message: string;
  };

const VALUE_LENGTH_MAX = 14;

/** @returns null for an event that tells a client nothing worth a caption. */
export function outcomeOf(event: LessonEvent): Outcome | null {
  if (event.kind === "answered") return responseOutcome(event.operation);
  if (event.kind !== "watch") return null;
  if (event.what === "compacted" || event.what === "leaderless") return { kind: event.what };
  return event.events.length === 0 ? null : { kind: "watched", events: event.events };
}

function responseOutcome({ request, response, invokedAtMs, returnedAtMs }: ClientOperation): Outcome | null {
  if (response === null) return null;
  if (response.kind === "error") {
    const { message } = response;
    const kind = request.kind === "range"
      ? "read"
      : /^member|^voters/.test(request.kind)
      ? "change"
      : "write";
    return { kind: "failed", request: kind, isTimeout: /timed out|deadline/.test(message), message };
  }
  if (request.kind === "put") {
    return { kind: "written", pair: pairOf(request), ms: Math.round(returnedAtMs! - invokedAtMs) };
  }
  const { result } = response;
  switch (result.kind) {
    case "range": {
      const [found] = result.kvs;
      return { kind: "read", pair: found ? pairOf(found) : null, version: found?.version ?? 0 };
    }
    case "txn": {
      const found = result.responses.flatMap((one) => one.kind === "range" ? one.kvs.map(pairOf) : []);
      return { kind: "compared", holds: result.succeeded, found: found.join(", ") };
    }
    case "leaseKeepAlive":
      return result.ttl > 0 ? null : { kind: "expired" };
    case "leaseTimeToLive":
      return { kind: "lease", secondsLeft: Math.max(0, result.ttl) };
    default:
      return null;
  }
}

export function pairOf({ key, value }: { readonly key: Uint8Array; readonly value: Uint8Array }): string {
  const text = fromUtf8(value);
  return `${fromUtf8(key)}=${text.length > VALUE_LENGTH_MAX ? "…" : text}`;
}
