// Packs the events that a proxy has received into responses for its client. They cannot be forwarded unchanged:
// etcd and older members send responses of any size, and a header may be ahead of the events.

import { RESPONSE_BYTES_MAX, RESPONSE_OVERHEAD_BYTES } from "#core/member/kv/watch_reading.ts";
import type { EncodedEvent } from "./watch_encoding.ts";

/** Counted for each event, so that a limit on bytes also limits the number of small events that are held. */
const EVENT_OVERHEAD_BYTES = 64;
const EVENTS_BYTES_MAX = RESPONSE_BYTES_MAX - RESPONSE_OVERHEAD_BYTES;

export interface PackedEvents {
  readonly events: EncodedEvent[];
  /** Upper bound on their size. */
  sizeBytes: number;
  /** The next response continues this one's revision. */
  fragment: boolean;
}

/** Only a single revision exceeds the limit, and is then split if the client allows fragments. */
export function packEvents(events: readonly EncodedEvent[], allowsFragments: boolean): PackedEvents[] {
  const revisions = Map.groupBy(events, ({ revision }) => revision).values();
  return pack(revisions).flatMap((packed) => {
    if (!allowsFragments || packed.sizeBytes <= EVENTS_BYTES_MAX) return packed;
    const fragments = pack(packed.events.map((event) => [event]));
    for (const part of fragments.slice(0, -1)) part.fragment = true;
    return fragments;
  });
}

/** Fills responses with whole groups. */
function pack(groups: Iterable<readonly EncodedEvent[]>): PackedEvents[] {
  const responses: PackedEvents[] = [];
  for (const group of groups) {
    const sizeBytes = group.reduce((sum, { bytes }) => sum + EVENT_OVERHEAD_BYTES + bytes.length, 0);
    let last = responses.at(-1);
    if (last === undefined || last.sizeBytes + sizeBytes > EVENTS_BYTES_MAX) {
      responses.push(last = { events: [], sizeBytes: 0, fragment: false });
    }
    for (const event of group) last.events.push(event);
    last.sizeBytes += sizeBytes;
  }
  return responses;
}
