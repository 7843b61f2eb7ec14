// Responses to `compact --physical`, which wait until this member has removed the compacted history. As in
// etcd, they have no timeout, and do not wait for other members.

import type { Revision } from "../../base/ids.ts";
import type { KvStore } from "../kv/kv_store.ts";

/** Each request with the revision that it compacted, oldest first. */
export type PhysicalCompactionsState = readonly (readonly [requestId: number, revision: Revision])[];

export class PhysicalCompactions {
  #waiting: PhysicalCompactionsState;

  constructor(from: PhysicalCompactionsState = []) {
    this.#waiting = from;
  }

  capture(): PhysicalCompactionsState {
    return this.#waiting;
  }

  get isEmpty(): boolean {
    return this.#waiting.length === 0;
  }

  add(requestId: number, revision: Revision): void {
    this.#waiting = [...this.#waiting, [requestId, revision]];
  }

  remove(requestId: number): void {
    if (!this.isEmpty) this.#waiting = this.#waiting.filter(([id]) => id !== requestId);
  }

  /** Takes out the requests that are done. A later compaction begins only once the earlier one has ended. */
  takeDone({ isCompacting, compactRevision }: KvStore): readonly number[] {
    const done = this.#waiting.filter(([, revision]) => !isCompacting || revision < compactRevision);
    this.#waiting = this.#waiting.slice(done.length);
    return done.map(([requestId]) => requestId);
  }
}
