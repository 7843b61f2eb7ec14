// The watch IDs of one stream. A client may choose any 64-bit integer, and some use a timestamp in nanoseconds.
// The member uses JavaScript numbers, so a large ID gets an alias for the lifetime of its watch.

import type { WatchResult } from "../../member/io.ts";
import type { WatchId } from "../../member/kv/watch_hub.ts";

/** IDs up to this magnitude are used unchanged. The numbers above it are aliases. */
const PLAIN_ID_MAX = 2 ** 52;

export class WatchIds {
  readonly #aliases = new Map<bigint, WatchId>();
  readonly #ids = new Map<WatchId, bigint>();
  /** Aliases without a watch. A pending create request may need one of them. */
  readonly #unused = new Set<WatchId>();
  #unansweredCount = 0;
  #lastAlias = PLAIN_ID_MAX;

  /** Call this for each create request. */
  toCreate(id: bigint): WatchId {
    this.#unansweredCount += 1;
    return this.find(id) ?? this.#addAlias(id);
  }

  /** Null for a large ID that matches no watch. */
  find(id: bigint): WatchId | null {
    if (-PLAIN_ID_MAX <= id && id <= PLAIN_ID_MAX) return Number(id);
    return this.#aliases.get(id) ?? null;
  }

  /** The client's ID for the watch. Call this once for each response, in order. */
  ofResponse({ watchId, created, cancelled }: WatchResult): bigint {
    const id = this.#ids.get(watchId);
    if (created) this.#unansweredCount -= 1;
    if (id !== undefined && created) this.#unused.delete(watchId);
    if (id !== undefined && cancelled) this.#unused.add(watchId);
    if (this.#unansweredCount === 0 && this.#unused.size > 0) this.#forgetUnused();
    return id ?? BigInt(watchId);
  }

  #addAlias(id: bigint): WatchId {
    const alias = ++this.#lastAlias;
    this.#aliases.set(id, alias);
    this.#ids.set(alias, id);
    this.#unused.add(alias);
    return alias;
  }

  #forgetUnused(): void {
    for (const alias of this.#unused) {
      this.#aliases.delete(this.#ids.get(alias)!);
      this.#ids.delete(alias);
    }
    this.#unused.clear();
  }
}
