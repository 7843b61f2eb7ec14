// A cache that npm's `etcd3` builds from its watch alone, as applications do. That client rejects messages above
// 4 MiB, and on reconnecting it resumes after the last header that it received.

import assert from "node:assert/strict";
import { Etcd3, type IKeyValue, type Watcher } from "etcd3";

const RETRY_MS = 50;

export function etcd3Of(hosts: string | string[]): Etcd3 {
  const watchBackoff = { duration: RETRY_MS, next: () => watchBackoff };
  return new Etcd3({
    hosts,
    defaultCallOptions: ({ isStream }) => (isStream ? {} : { deadline: Date.now() + 5_000 }),
    grpcOptions: {
      "grpc.use_local_subchannel_pool": 1,
      "grpc.initial_reconnect_backoff_ms": RETRY_MS,
      "grpc.max_reconnect_backoff_ms": 4 * RETRY_MS,
    },
    faultHandling: { watchBackoff },
  });
}

export class WatchedCache {
  readonly watcher: Watcher;
  /** The mod revision of each key. */
  readonly keys = new Map<string, string>();
  /** Every revision has an event under the prefix, so a missing one is a loss even if a later write hides it. */
  revision: number;
  readonly problems: string[] = [];

  /** @param revision a store revision at which no key has the prefix. */
  constructor(client: Etcd3, prefix: string, revision: number) {
    this.revision = revision;
    this.watcher = client.watch().prefix(prefix).withPreviousKV().startRevision(String(revision + 1))
      .watcher();
    this.watcher.on("put", (kv, previous) => this.#apply(kv, previous, false));
    this.watcher.on("delete", (kv, previous) => this.#apply(kv, previous, true));
    this.watcher.on("error", ({ message }) => this.problems.push(message));
    this.watcher.on(
      "disconnected",
      ({ message }) => /larger than max/.test(message) && this.problems.push(message),
    );
  }

  /** @throws at the first problem. */
  hasReached(revision: number): boolean {
    assert.equal(this.problems[0], undefined);
    return this.revision >= revision;
  }

  #apply(kv: IKeyValue, previous: IKeyValue | undefined, isDeletion: boolean): void {
    const key = String(kv.key), revision = Number(kv.mod_revision);
    if (revision > this.revision + 1 || revision < this.revision) {
      this.problems.push(`revision ${revision} came after ${this.revision}`);
    }
    if (previous?.mod_revision !== this.keys.get(key)) {
      this.problems.push(`a wrong previous value at ${revision}`);
    }
    this.revision = revision;
    if (isDeletion) this.keys.delete(key);
    else this.keys.set(key, kv.mod_revision);
  }
}
