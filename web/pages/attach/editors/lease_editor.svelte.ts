// The leases of an attached cluster and the time left of each. etcd does not stream them, so they are polled
// while a pane shows them.

import type { Gateway } from "../connection/gateway.ts";
import { pause } from "../connection/pause.ts";
import { decimalOf, type LeaseLeft, readLeaseIds, readLeaseLeft } from "../connection/responses.ts";

const POLL_INTERVAL_MS = 1_000;
/** Each lease needs a request of its own. */
export const LEASE_COUNT_MAX = 20;

/** An answer with its time of arrival. */
export interface LeaseRead extends LeaseLeft {
  readonly atMs: number;
}

export class LeaseEditor {
  leases: readonly LeaseRead[] = $state.raw([]);
  /** How many there are; null before the first answer. */
  count: number | null = $state(null);
  /** The reason for a missing answer, in etcd's words. */
  error: string | null = $state(null);
  /** How many panes show leases now. */
  #viewerCount = 0;

  follow(gatewayOf: () => Gateway | null, signal: AbortSignal): void {
    void this.#run(gatewayOf, signal);
  }

  clear(): void {
    this.leases = [];
    this.count = null;
    this.error = null;
  }

  /** Polls from now on, until the returned function is called. */
  look(): () => void {
    this.#viewerCount += 1;
    return () => {
      this.#viewerCount -= 1;
    };
  }

  async #run(gatewayOf: () => Gateway | null, signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      const gateway = gatewayOf();
      if (this.#viewerCount > 0 && gateway !== null) await this.#ask(gateway, signal);
      await pause(this.#viewerCount > 0 ? POLL_INTERVAL_MS : POLL_INTERVAL_MS / 4, signal);
    }
  }

  async #ask(gateway: Gateway, signal: AbortSignal): Promise<void> {
    const listed = await gateway.ask("/v3/lease/leases", {});
    if (signal.aborted) return;
    if (listed.kind !== "ok") {
      this.error = listed.kind === "refused" ? listed.message : null;
      return;
    }
    const ids = readLeaseIds(listed.value);
    const read = await Promise.all(
      ids.slice(0, LEASE_COUNT_MAX).map(async (id): Promise<LeaseRead | null> => {
        const asked = await gateway.ask("/v3/lease/timetolive", { ID: decimalOf(id, true), keys: true });
        const left = asked.kind === "ok" ? readLeaseLeft(asked.value) : null;
        return left === null || left.ttl < 0 ? null : { ...left, atMs: Date.now() };
      }),
    );
    if (signal.aborted) return;
    this.error = null;
    this.count = ids.length;
    this.leases = read.filter((one) => one !== null);
  }
}
