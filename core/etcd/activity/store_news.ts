// The keys that a member has changed and the leases that it has ended, between two lines of its trace.

import type { Revision } from "../../base/ids.ts";
import type { Changes } from "../../member/kv/changes.ts";
import type { KeyText } from "../../member/kv/key_text.ts";
import {
  CHANGED_KEYS_MAX,
  type ChangedKey,
  type ClientReport,
  type EndedLeases,
  KEY_BYTES_MAX,
  LISTED_COUNT_MAX,
} from "../../member/view/client_report.ts";

export class StoreNews {
  readonly #isHidden: (key: KeyText) => boolean;
  readonly #changes = new Map<string, ChangedKey>();
  #untoldCount = 0;
  #listed: EndedLeases[] = [];
  readonly #counted = new Map<EndedLeases["how"], EndedLeases>();

  /** @param isHidden whether a key belongs to a store that no client of this API can see. */
  constructor(isHidden: (key: KeyText) => boolean) {
    this.#isHidden = isHidden;
  }

  addChanges(revision: Revision, changes: Changes): void {
    let at = 0;
    for (; at < Math.min(changes.count, CHANGED_KEYS_MAX) && this.#changes.size < CHANGED_KEYS_MAX; at++) {
      const record = changes.recordAt(at), key = record.key.slice(0, KEY_BYTES_MAX);
      if (this.#isHidden(key)) continue;
      const kind = record.isDeletion ? "delete" : record.lease === "" ? "put" : "leased";
      const { count = 0, first = revision } = this.#changes.get(kind + key) ?? {};
      this.#changes.set(kind + key, { key, kind, count: count + 1, first, last: revision });
    }
    this.#untoldCount += changes.count - at;
  }

  addEnd(ended: EndedLeases): void {
    if (this.#listed.length < LISTED_COUNT_MAX) this.#listed.push(ended);
    else this.#count(ended);
  }

  #count({ how, count, keyCount, index, ttl }: EndedLeases): void {
    const before = this.#counted.get(how) ?? { count: 0, keyCount: 0, index, ttl };
    this.#counted.set(how, {
      how,
      count: before.count + count,
      keyCount: before.keyCount + keyCount,
      index: Math.max(before.index, index),
      ttl: Math.max(before.ttl, ttl),
    });
  }

  take(showsKeys: boolean): Pick<ClientReport, "changes" | "untoldChangeCount" | "endedLeases"> {
    const changes = [...this.#changes.values()];
    if (!showsKeys) {
      for (const ended of this.#listed.splice(0)) this.#count(ended);
      for (const { count } of changes.splice(0)) this.#untoldCount += count;
    }
    const endedLeases = [...this.#listed, ...this.#counted.values()];
    const news = { changes, untoldChangeCount: this.#untoldCount, endedLeases };
    this.#changes.clear();
    this.#untoldCount = 0;
    this.#listed = [];
    this.#counted.clear();
    return news;
  }
}
