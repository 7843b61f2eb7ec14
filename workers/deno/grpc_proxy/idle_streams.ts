// The watch streams that require a leader, and have no watch now. They have no stream to the cluster that could
// tell them of a lost leader, so they share an empty one.

import type { GrpcCode } from "#core/base/etcd_error.ts";
import { Watch } from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import { type GrpcChannel, REQUIRE_LEADER } from "../client/grpc_channel.ts";

export interface IdleStream {
  end(code: GrpcCode, message: string): void;
}

export class IdleStreams {
  readonly #channel: GrpcChannel;
  readonly #streams = new Set<IdleStream>();
  /** The empty stream stays open, because every new client is idle for a moment. */
  #isOpen = false;

  constructor(channel: GrpcChannel) {
    this.#channel = channel;
  }

  add(stream: IdleStream): void {
    this.#streams.add(stream);
    if (this.#isOpen) return;
    this.#isOpen = true;
    this.#channel.open(pathOf(Watch.method.watch), {
      onMessage: () => {},
      onStatus: (code, message) => {
        this.#isOpen = false;
        for (const stream of [...this.#streams]) stream.end(code, message);
      },
    }, [REQUIRE_LEADER]);
  }

  delete(stream: IdleStream): void {
    this.#streams.delete(stream);
  }
}
