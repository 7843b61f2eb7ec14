// Counts the calls of each gRPC method and their results, for the grpc_server_* metrics.

import type { GrpcCode } from "#core/base/etcd_error.ts";
import { Histogram } from "../histogram.ts";

/** Prometheus' default buckets. */
const HANDLING_BOUNDS = [0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10];

/** Must be called once, at the end of the call. */
export type EndCall = (code: GrpcCode) => void;

export class MethodCounts {
  started = 0;
  readonly handled = new Map<GrpcCode, number>();
  readonly times = new Histogram(HANDLING_BOUNDS);
  readonly end: EndCall = (code) => void this.handled.set(code, (this.handled.get(code) ?? 0) + 1);
}

export class GrpcCallCounts {
  /** --metrics=extensive */
  readonly isTimed: boolean;
  /** The sizes of the messages, without their framing. */
  receivedBytes = 0;
  sentBytes = 0;
  readonly #methods = new Map<string, MethodCounts>();

  constructor(isTimed = false) {
    this.isTimed = isTimed;
  }

  of(path: string): MethodCounts {
    return this.#methods.getOrInsertComputed(path, () => new MethodCounts());
  }

  begin(path: string): EndCall {
    const counts = this.of(path);
    counts.started += 1;
    if (!this.isTimed) return counts.end;
    const beganMs = performance.now();
    return (code) => {
      counts.times.add((performance.now() - beganMs) / 1000);
      counts.end(code);
    };
  }
}
