// The grpc-proxy's cache for serializable reads, which may return old data. A write through this proxy
// removes the answers for its range. (proxy/grpcproxy/cache)

import { compareBytes, EMPTY_BYTES } from "#core/base/bytes.ts";
import type { GrpcAnswer } from "../grpc/grpc_server.ts";
import { forEachPart } from "./namespace.ts";
import type { KeyRange } from "#core/member/kv/txn.ts";

/** (cache.DefaultMaxEntries) */
const ENTRIES_MAX = 2048;

interface Asked extends KeyRange {
  /** 0 or less for the newest. */
  readonly revision: bigint;
}

export class RangeCache {
  /** By the request's bytes, the least recently used first. */
  readonly #answers = new Map<string, Asked & { readonly answer: GrpcAnswer }>();
  /** Reads in flight that no write has overlapped so far. */
  readonly #loading = new Set<Asked>();

  get(request: Uint8Array): GrpcAnswer | null {
    const key = request.toHex();
    const found = this.#answers.get(key);
    if (found === undefined) return null;
    this.#answers.delete(key);
    this.#answers.set(key, found);
    return found.answer;
  }

  /** Caches the result of `read`, unless a write may have overtaken it. */
  async load(request: Uint8Array, asked: Asked, read: () => Promise<GrpcAnswer>): Promise<GrpcAnswer> {
    this.#loading.add(asked);
    try {
      const answer = await read();
      if (answer.kind === "message" && this.#loading.has(asked)) this.#add(request, asked, answer);
      return answer;
    } finally {
      this.#loading.delete(asked);
    }
  }

  #add(request: Uint8Array, { key, rangeEnd, revision }: Asked, answer: GrpcAnswer): void {
    this.#answers.set(request.toHex(), { key, rangeEnd, revision, answer });
    if (this.#answers.size <= ENTRIES_MAX) return;
    const [oldest] = this.#answers.keys();
    this.#answers.delete(oldest!);
  }

  /** Removes the answers for all keys in a request, except those at older revisions, which never change. */
  invalidate(request: object): void {
    forEachPart(request, ({ key, rangeEnd = EMPTY_BYTES }) => {
      if (key === undefined) return;
      this.#evict((asked) => asked.revision <= 0n && overlap(asked, { key, rangeEnd }));
    });
  }

  /** Removes the answers from before the compacted revision. */
  compact(revision: bigint): void {
    this.#evict((asked) => asked.revision > 0n && asked.revision < revision);
  }

  #evict(isStale: (asked: Asked) => boolean): void {
    for (const [name, cached] of this.#answers) if (isStale(cached)) this.#answers.delete(name);
    for (const asked of this.#loading) if (isStale(asked)) this.#loading.delete(asked);
  }
}

function overlap(a: KeyRange, b: KeyRange): boolean {
  return startsBeforeEnd(a, b) && startsBeforeEnd(b, a);
}

function startsBeforeEnd(inner: KeyRange, outer: KeyRange): boolean {
  const { key, rangeEnd } = outer;
  if (rangeEnd.length === 0) return compareBytes(inner.key, key) <= 0;
  if (rangeEnd.length === 1 && rangeEnd[0] === 0) return true;
  return compareBytes(inner.key, rangeEnd) < 0;
}
