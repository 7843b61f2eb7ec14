// The events of the watch responses that a host has yet to send. They point into the store's pages, which is free
// until a compaction replaces those pages. Each response of a stuck client would then hold its own version of the
// store, so the events are detached first. No client can tell, so this is not part of the member's state.

import type { KeyValue } from "../kv/requests.ts";
import { StoredEvents, type WatchEvent } from "../kv/stored_events.ts";

type Events = readonly WatchEvent[] | StoredEvents;

export class UnsentEvents {
  /** By stream, oldest first. */
  readonly #attached = new Map<number, Events[]>();

  add(streamId: number, events: Events): void {
    const responses = this.#attached.get(streamId);
    if (responses === undefined) this.#attached.set(streamId, [events]);
    else responses.push(events);
  }

  /** @param unackedCount the responses of any kind that the stream has left. */
  onAcked(streamId: number, unackedCount: number): void {
    const responses = this.#attached.get(streamId);
    while (responses !== undefined && responses.length > unackedCount) responses.shift();
  }

  close(streamId: number): void {
    this.#attached.delete(streamId);
  }

  /** Call this when the store's pages are about to be replaced. */
  detach(): void {
    // Watches may share their events.
    const responses = [...new Set([...this.#attached.values()].flat())];
    this.#attached.clear();
    StoredEvents.detach(responses.filter((events) => events instanceof StoredEvents));
    const copies = new PairCopies();
    for (const events of responses) {
      if (events instanceof StoredEvents) continue;
      // The host holds these very objects.
      for (const event of events) {
        Object.assign(event, { kv: copies.of(event.kv), prevKv: event.prevKv && copies.of(event.prevKv) });
      }
    }
  }
}

/** Copies each pair once, however many watches report it. */
class PairCopies {
  /** By where the key is stored. */
  readonly #copies = new Map<ArrayBufferLike, Map<number, KeyValue>>();

  of(pair: KeyValue): KeyValue {
    const { buffer, byteOffset } = pair.key;
    const ofPage = this.#copies.get(buffer) ?? new Map<number, KeyValue>();
    this.#copies.set(buffer, ofPage);
    const copy = ofPage.get(byteOffset) ??
      { ...pair, key: new Uint8Array(pair.key), value: new Uint8Array(pair.value) };
    ofPage.set(byteOffset, copy);
    return copy;
  }
}
