// Encodes each event once for all the clients that share a watch.

import { create, toBinary } from "@bufbuild/protobuf";
import type { Event } from "#core/member/wire/gen/kv_pb.ts";
import { WatchResponseSchema } from "#core/member/wire/gen/rpc_pb.ts";
import type { Namespace } from "./namespace.ts";

export interface EncodedEvent {
  readonly revision: bigint;
  /** As a field of a response, which can be joined with others. */
  readonly bytes: Uint8Array;
}

export class EventEncoder {
  readonly #namespace: Namespace;
  readonly #plain = new WeakMap<Event, EncodedEvent>();
  readonly #withPrevKv = new WeakMap<Event, EncodedEvent>();

  constructor(namespace: Namespace) {
    this.#namespace = namespace;
  }

  /** The event as a client sees it: without the namespace. */
  encode(event: Event, { withPrevKv }: { readonly withPrevKv: boolean }): EncodedEvent {
    const known = withPrevKv ? this.#withPrevKv : this.#plain;
    const found = known.get(event);
    if (found !== undefined) return found;
    const events = [this.#namespace.leaveEvent(event, { withPrevKv })];
    const bytes = toBinary(WatchResponseSchema, create(WatchResponseSchema, { events }));
    const encoded = { revision: event.kv!.modRevision, bytes };
    known.set(event, encoded);
    return encoded;
  }
}
