// Load for clusters of processes: writers that record acknowledged writes, and the checks on them afterwards.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { KV, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { GrpcClient, GrpcError } from "#workers/tools/local_members/grpc_client.ts";
import { eventually, withClient } from "#workers/tools/local_members/member_process.ts";
import type { TestCluster } from "../support/test_cluster.ts";

export const WRITERS = 8;

/** Clients that put numbered keys through any member that answers, and record the acknowledged ones. */
export class Writers {
  readonly acknowledged = new Map<string, string>();
  /** How long each writer waits between writes, to keep the load below the cluster's capacity. */
  pauseMs: number;
  readonly #endpoints: readonly string[];
  #lastAtMs = 0;
  #longestPauseMs = 0;
  #stopping = false;
  #running: Promise<void>[] = [];

  constructor({ endpoints }: { readonly endpoints: readonly string[] }, pauseMs = 0) {
    this.#endpoints = endpoints;
    this.pauseMs = pauseMs;
  }

  /** The longest time without an acknowledged write. */
  get longestPauseMs(): number {
    return this.#longestPauseMs;
  }

  start(): void {
    this.#running = Array.from({ length: WRITERS }, (_, writer) => this.#write(writer));
  }

  /** Resolves when this many more writes are acknowledged. */
  async acknowledge(count: number): Promise<void> {
    const wanted = this.acknowledged.size + count;
    await eventually(`${count} more writes`, () => Promise.resolve(this.acknowledged.size >= wanted || null));
  }

  async stop(): Promise<void> {
    this.#stopping = true;
    await Promise.all(this.#running);
  }

  async #write(writer: number): Promise<void> {
    let at = writer;
    const next = () => new GrpcClient(this.#endpoints[at++ % this.#endpoints.length]!);
    let client = next();
    for (let count = 0; !this.#stopping; count++) {
      const key = `w${writer}/${count}`, value = `${writer}-${count}`;
      try {
        await client.call(KV.method.put, { key: utf8(key), value: utf8(value) }, 500);
        this.acknowledged.set(key, value);
        this.#onWritten();
        if (this.pauseMs > 0) await new Promise<void>((resolve) => setTimeout(resolve, this.pauseMs));
      } catch (error) {
        assert(error instanceof GrpcError);
        // The outcome is unknown, so nothing is recorded. The next member is tried after a pause.
        client.close();
        await new Promise<void>((resolve) => setTimeout(resolve, 10));
        client = next();
      }
    }
    client.close();
  }

  #onWritten(): void {
    const nowMs = performance.now();
    if (this.#lastAtMs > 0) this.#longestPauseMs = Math.max(this.#longestPauseMs, nowMs - this.#lastAtMs);
    this.#lastAtMs = nowMs;
  }
}

/** Puts the keys k0, k1 …, many at a time. */
export async function putMany(endpoint: string, count: number): Promise<void> {
  await withClient(endpoint, async (client) => {
    for (let first = 0; first < count; first += 700) {
      const keys = Array.from({ length: Math.min(700, count - first) }, (_, i) => utf8(`k${first + i}`));
      await Promise.all(keys.map((key) => client.call(KV.method.put, { key }, 60_000)));
    }
  });
}

export async function assertNoWritesLost(
  { endpoints }: { readonly endpoints: readonly string[] },
  acknowledged: ReadonlyMap<string, string>,
): Promise<void> {
  const range = { key: utf8("w"), rangeEnd: utf8("x") };
  // The last change of members may have been the leader's removal.
  const found = await eventually(
    "an answer",
    () => withClient(endpoints[0]!, (client) => client.call(KV.method.range, range)),
  );
  const decoder = new TextDecoder();
  const values = new Map(found.kvs.map(({ key, value }) => [decoder.decode(key), decoder.decode(value)]));
  const lost = [...acknowledged].filter(([key, value]) => values.get(key) !== value).map(([key]) => key);
  assert.deepEqual(lost, []);
}

export async function assertEqualHashes(cluster: TestCluster): Promise<void> {
  const hashes = await eventually("equal hashes", async () => {
    const answers = await Promise.all(cluster.endpoints.map((endpoint) => {
      return withClient(endpoint, (client) => client.call(Maintenance.method.hashKV, {}));
    }));
    const rows = answers.map(({ hash, header }) => `${hash} at ${header!.revision}`);
    return new Set(rows).size === 1 ? rows : null;
  });
  assert.equal(hashes.length, 3);
}
