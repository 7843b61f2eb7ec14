// What a storm's clients share: their connections, their record, and what they know about the cluster.

import type { Prng } from "#core/base/prng.ts";
import { GrpcClient } from "#workers/tools/local_members/grpc_client.ts";
import { callKv, messageOf } from "./kv_calls.ts";
import type { Answer, Request, Step, StormRecord } from "./record.ts";

/**
 * The load repeats three phases. "spread": clients use all members. "burst": they use only the leader, without
 * a pause, which is when it paces its messages. "lull": they write nothing, so members reach the same entry.
 */
export type Phase = "spread" | "burst" | "lull";
const SPREAD_MS = 700, BURST_MS = 600, LULL_MS = 200;

export interface SessionOptions {
  readonly endpoints: readonly string[];
  /** The first members, this many, are real etcd. */
  readonly etcdCount: number;
  /** At least 1. A long storm thins its load by this factor, so that its record fits in memory. */
  readonly stretch: number;
}

export class Session {
  readonly record: StormRecord;
  readonly options: SessionOptions;
  /** False once the clients should end. Watchers go on until `isWatching` is false too. */
  isOn = true;
  isWatching = true;
  /** The highest revision in any answer, and the highest up to which watches have delivered all. */
  newest: number;
  watched: number;
  /** By member, the term of each that last said that it leads. A deposed leader can be among them. */
  readonly leaders = new Map<number, number>();
  longestOutageMs = 0;
  #writtenAtMs = performance.now();
  #valueCount = 0;
  readonly #startedMs = performance.now();
  readonly #clients = new Map<number, GrpcClient>();

  constructor(record: StormRecord, options: SessionOptions) {
    this.record = record;
    this.options = options;
    this.newest = this.watched = record.base;
  }

  get members(): readonly number[] {
    return [...this.options.endpoints.keys()];
  }

  get phase(): Phase {
    const spreadMs = SPREAD_MS * this.options.stretch;
    const ms = (performance.now() - this.#startedMs) % (spreadMs + BURST_MS + LULL_MS);
    return ms < spreadMs ? "spread" : ms < spreadMs + BURST_MS ? "burst" : "lull";
  }

  /** The member for a client's next request. */
  pick(prng: Prng): number {
    const [leader] = [...this.leaders].sort((a, b) => b[1] - a[1])[0] ?? [];
    return this.phase === "burst" && leader !== undefined ? leader : prng.pick(this.members);
  }

  client(member: number): GrpcClient {
    if (this.#clients.get(member)?.closed !== false) {
      this.#clients.get(member)?.close();
      this.#clients.set(member, new GrpcClient(this.options.endpoints[member]!));
    }
    return this.#clients.get(member)!;
  }

  /** Each value is new, so it identifies its request. Their lengths differ, so sizes do. */
  put(key: string): Step {
    return { kind: "put", key, value: `${++this.#valueCount}`.padEnd(this.#valueCount % 40, ".") };
  }

  /** Sends a request and records it. Null after an error. */
  async send(member: number, request: Request): Promise<Answer | null> {
    const sentMs = performance.now();
    const answer = await callKv(this.client(member), request).catch(messageOf);
    const endedMs = performance.now();
    this.record.operations.push({ member, request, sentMs, endedMs, answer });
    if (typeof answer === "string") return null;
    this.newest = Math.max(this.newest, answer.revision);
    if (answer.results.includes(null) && this.isOn) {
      this.longestOutageMs = Math.max(this.longestOutageMs, endedMs - this.#writtenAtMs);
      this.#writtenAtMs = endedMs;
    }
    return answer;
  }

  close(): void {
    this.isOn = this.isWatching = false;
    for (const client of this.#clients.values()) client.close();
  }
}
