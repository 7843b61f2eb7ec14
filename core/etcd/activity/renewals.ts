// The leases that clients renew through one member, each with the outcome of its last renewal.

import type { KvStore } from "../../member/kv/kv_store.ts";
import type { LeaseId } from "../../member/kv/requests.ts";
import {
  type ClientReport,
  isStuck,
  LISTED_COUNT_MAX,
  type RenewedLease,
} from "../../member/view/client_report.ts";
import { nameOfKeys } from "../../member/view/key_name.ts";

/** Further leases are not followed. */
const LEASE_COUNT_MAX = 100_000;
/** A renewal that has waited this long is stuck. */
const STUCK_AFTER_MS = 1_000;
/** A lease is forgotten when its TTL has passed since the last renewal, and at least this time. */
const KEPT_MS_MIN = 10_000;

interface Renewal {
  renewedAtMs: number | null;
  /** Of the first renewal since then; null without one. */
  stuckAtMs: number | null;
  askedAtMs: number;
  keptMs: number;
  ending: "failed" | "gone" | null;
}

type Store = Pick<KvStore, "lease" | "leaseEnds">;

export class Renewals {
  readonly #leases = new Map<LeaseId, Renewal>();
  readonly #store: () => Store;
  readonly #nowMs: () => number;
  #sweptAtMs = 0;

  constructor(store: () => Store, nowMs: () => number) {
    this.#store = store;
    this.#nowMs = nowMs;
  }

  get count(): number {
    this.#sweep(this.#nowMs());
    return this.#leases.size;
  }

  onAsked(id: LeaseId): void {
    const nowMs = this.#nowMs(), known = this.#leases.get(id);
    if (known !== undefined) {
      known.stuckAtMs ??= nowMs;
      known.askedAtMs = nowMs;
      return;
    }
    if (nowMs - this.#sweptAtMs > KEPT_MS_MIN) this.#sweep(nowMs);
    if (this.#leases.size >= LEASE_COUNT_MAX) return;
    const keptMs = Math.max(KEPT_MS_MIN, 1_000 * (this.#store().lease(id)?.grantedTtl ?? 0));
    this.#leases.set(id, { renewedAtMs: null, stuckAtMs: nowMs, askedAtMs: nowMs, keptMs, ending: null });
  }

  onOutcome(id: LeaseId, outcome: "renewed" | "gone" | "failed" | "abandoned"): void {
    const renewal = this.#leases.get(id), nowMs = this.#nowMs();
    if (renewal === undefined) return;
    if (outcome === "renewed") Object.assign(renewal, { renewedAtMs: nowMs, stuckAtMs: null, ending: null });
    else if (outcome === "gone") {
      Object.assign(renewal, { stuckAtMs: null, keptMs: KEPT_MS_MIN, ending: "gone" });
    } // A program can also end in the middle of a renewal that would have succeeded.
    else if (outcome === "abandoned" && stateOf(renewal, nowMs) === "renewed") renewal.stuckAtMs = null;
    else renewal.ending = "failed";
  }

  onLeaseEnded(id: LeaseId): void {
    this.#leases.delete(id);
  }

  report(showsKeys: boolean): Pick<ClientReport, "leases" | "leaseCount" | "stuckLeaseCount"> {
    const nowMs = this.#nowMs(), stuck: LeaseId[] = [], others: LeaseId[] = [];
    this.#sweep(nowMs);
    for (const [id, renewal] of this.#leases) {
      if (isStuck({ state: stateOf(renewal, nowMs) })) stuck.push(id);
      else if (others.length < LISTED_COUNT_MAX) others.push(id);
    }
    const listed = showsKeys
      ? [...stuck.slice(0, LISTED_COUNT_MAX), ...others].slice(0, LISTED_COUNT_MAX)
      : [];
    return {
      leases: listed.map((id) => this.#describe(id, nowMs)),
      leaseCount: this.#leases.size,
      stuckLeaseCount: stuck.length,
    };
  }

  #describe(id: LeaseId, nowMs: number): RenewedLease {
    const renewal = this.#leases.get(id)!, ends = this.#store().leaseEnds(id);
    const ago = (atMs: number) => Math.round(nowMs - atMs);
    return {
      id,
      name: ends && nameOfKeys(...ends),
      state: stateOf(renewal, nowMs),
      renewedAgoMs: renewal.renewedAtMs === null ? null : ago(renewal.renewedAtMs),
      stuckForMs: ago(renewal.stuckAtMs ?? nowMs),
      askedAgoMs: ago(renewal.askedAtMs),
    };
  }

  #sweep(nowMs: number): void {
    this.#sweptAtMs = nowMs;
    for (const [id, { askedAtMs, keptMs }] of this.#leases) {
      if (nowMs - askedAtMs > keptMs) this.#leases.delete(id);
    }
  }
}

function stateOf({ ending, stuckAtMs }: Renewal, nowMs: number): RenewedLease["state"] {
  return ending ?? (nowMs - (stuckAtMs ?? nowMs) > STUCK_AFTER_MS ? "waiting" : "renewed");
}
