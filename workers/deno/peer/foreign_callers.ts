// Remembers the members of other clusters that dial this one, as evidence for its diagnosis. Their URLs are only
// printed, never dialled.

import { clusterId } from "#core/base/ids.ts";
import type { Caller } from "#core/etcd/diagnosis/evidence.ts";

/** A running member dials again several times within this time. */
const RETENTION_MS = 3_000;
const CALLER_COUNT_MAX = 16;

export class ForeignCallers {
  readonly #callers = new Map<string, Caller & { readonly atMs: number }>();

  get recent(): readonly Caller[] {
    for (const [url, { atMs }] of this.#callers) {
      if (performance.now() - atMs > RETENTION_MS) this.#callers.delete(url);
    }
    return [...this.#callers.values()];
  }

  /** Takes the texts of the request's headers. @returns whether this caller is new. */
  add({ cluster, peerUrls }: { readonly cluster: string; readonly peerUrls: string }): boolean {
    const peerUrl = peerUrls.split(",")[0]!, isFull = this.recent.length >= CALLER_COUNT_MAX;
    const isNew = !this.#callers.has(peerUrl);
    if (
      !/^[0-9a-f]{1,16}$/.test(cluster) || !/^\w{4,5}:\/\/[!-~]{1,300}$/.test(peerUrl) || (isNew && isFull)
    ) return false;
    this.#callers.set(peerUrl, {
      peerUrl,
      clusterId: clusterId(cluster.padStart(16, "0")),
      atMs: performance.now(),
    });
    return isNew;
  }
}
