// The responses on a watch stream, and how large ones are split.

import type { KvStore } from "../kv/kv_store.ts";
import { StoredEvents, type WatchEvent } from "../kv/stored_events.ts";
import type { WatchId } from "../kv/watch_hub.ts";
import { RESPONSE_OVERHEAD_BYTES } from "../kv/watch_reading.ts";
import type { WatchResult } from "../io.ts";

/** Size of a protobuf event without its keys and values, at most. */
const EVENT_OVERHEAD_BYTES = 64;
const storedEvents = new WeakMap<WatchResult, StoredEvents>();

/** A response with these events. */
export function eventsResult(
  { watchId, revision, fragment }: Pick<WatchResult, "watchId" | "revision" | "fragment">,
  events: readonly WatchEvent[] | StoredEvents,
): WatchResult {
  const isStored = events instanceof StoredEvents;
  const response: WatchResult = {
    kind: "watch",
    revision,
    created: false,
    cancelled: false,
    cancelReason: "",
    compactRevision: 0,
    fragment,
    events: isStored ? [] : events,
    watchId,
  };
  if (!isStored) return response;
  Object.defineProperty(response, "events", { get: () => events.events });
  storedEvents.set(response, events);
  return response;
}

/** The events of a large response, or null. */
export function storedEventsOf(response: WatchResult): StoredEvents | null {
  return storedEvents.get(response) ?? null;
}

type ResultFields =
  & Partial<Omit<WatchResult, "kind">>
  & { readonly watchId: WatchId; readonly store: KvStore };

export function result({ store, ...fields }: ResultFields): WatchResult {
  const { watchId } = fields;
  return { ...eventsResult({ watchId, revision: store.revision, fragment: false }, []), ...fields };
}

/**
 * Splits between events so that each part stays below `bytesMax`. A single event may be larger.
 * (sendFragments)
 */
export function fragmentsOf(
  events: readonly WatchEvent[],
  bytesMax: number,
): readonly (readonly WatchEvent[])[] {
  const parts: WatchEvent[][] = [[]];
  let bytes = RESPONSE_OVERHEAD_BYTES;
  for (const event of events) {
    const eventBytes = sizeOf(event);
    if (parts.at(-1)!.length > 0 && bytes + eventBytes >= bytesMax) {
      parts.push([]);
      bytes = RESPONSE_OVERHEAD_BYTES;
    }
    parts.at(-1)!.push(event);
    bytes += eventBytes;
  }
  // Other watches may share the list.
  return parts.length === 1 ? [events] : parts;
}

function sizeOf({ kv, prevKv }: WatchEvent): number {
  const before = prevKv ? prevKv.key.length + prevKv.value.length + EVENT_OVERHEAD_BYTES : 0;
  return EVENT_OVERHEAD_BYTES + kv.key.length + kv.value.length + before;
}
