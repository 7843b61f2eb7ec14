// The time left of the leases that the list of keys shows, and the leases without keys. etcd streams neither, and
// each lease takes a request of its own, so they are polled in turns, and only while they are shown.

import { SvelteMap } from "svelte/reactivity";
import type { Gateway } from "../connection/gateway.ts";
import { isAccessDenied } from "../connection/login.ts";
import { pause } from "../connection/pause.ts";
import {
  decimalOf,
  type HexId,
  type LeaseLeft,
  readLeaseIds,
  readLeaseLeft,
} from "../connection/responses.ts";

const ROUND_MS = 1_000;
/** In each round, this many of the shown leases are read, and this many of the others are checked for keys. */
const READ_COUNT_MAX = 40;
const CHECK_COUNT_MAX = 20;
/** A browser has six connections to a member. The trace, the watch and the polls of its status need three. */
const AT_ONCE_MAX = 3;
/** Answers are shown together, because each change lays out and paints the whole table. */
const SHOW_EVERY_MS = 500;
const KEYLESS_COUNT_MAX = 20;
/** A long list of leases is read less often: one of 10,000 every five seconds. */
const LIST_MS_PER_LEASE = 0.5;

export interface LeaseRead extends LeaseLeft {
  /** When it was asked for. */
  readonly atMs: number;
  /** When the lease last was known to exist. */
  readonly aliveAtMs: number;
}

export interface ShownLeases {
  readonly ofKeys: readonly HexId[];
  /** The lease of the key in the editor. Its keys are counted. */
  readonly selected: HexId | null;
}

export class LeaseList {
  /** Without those for which the last request has failed. */
  readonly reads = new SvelteMap<HexId, LeaseRead>();
  keyless: readonly HexId[] = $state.raw([]);
  /** All leases of the cluster. */
  ids: readonly HexId[] = $state.raw([]);
  /** The reason for a missing list, in etcd's words. */
  error: string | null = $state(null);
  /** Answers that are not shown yet. Null stands for a failure. */
  readonly #arrived = new Map<HexId, LeaseRead | null>();
  #listedAtMs = -Infinity;
  #lastChecked: HexId = "";

  async follow(
    gatewayOf: () => Gateway | null,
    shown: () => ShownLeases,
    signal: AbortSignal,
  ): Promise<void> {
    while (!signal.aborted) {
      const round = pause(ROUND_MS, signal);
      const gateway = gatewayOf();
      if (gateway === null) this.reads.clear();
      else {
        await this.#list(gateway);
        await this.#read(gateway, shown(), signal);
      }
      await round;
    }
  }

  async #list(gateway: Gateway): Promise<void> {
    if (Date.now() - this.#listedAtMs < this.ids.length * LIST_MS_PER_LEASE) return;
    const listed = await gateway.ask("/v3/lease/leases", {});
    this.#listedAtMs = Date.now();
    this.error = listed.kind === "refused" ? listed.message : null;
    if (listed.kind === "ok") this.ids = readLeaseIds(listed.value).toSorted();
  }

  async #read(gateway: Gateway, { ofKeys, selected }: ShownLeases, signal: AbortSignal): Promise<void> {
    const ofRows = new Set(ofKeys);
    const shown = new Set([...ofRows, ...this.keyless]);
    const { reads } = this;
    const readAtMs = (id: HexId) => reads.get(id)?.atMs ?? 0;
    const oldest = [...shown].sort((a, b) => readAtMs(a) - readAtMs(b)).slice(0, READ_COUNT_MAX);
    const waiting = [...new Set([selected ?? [], oldest, this.#nextToCheck(shown)].flat())];
    let shownAtMs = Date.now();
    // A member without a leader holds these requests, so the first one goes alone.
    for (let count = 1; waiting.length > 0; count = AT_ONCE_MAX) {
      const batch = waiting.splice(0, count);
      const asked = batch.map((id) =>
        this.#readOne(gateway, { id, isOfRow: ofRows.has(id), isSelected: id === selected })
      );
      if ((await Promise.all(asked)).includes(false)) {
        this.#arrived.clear();
        return reads.clear();
      }
      if (waiting.length === 0 || signal.aborted || Date.now() - shownAtMs > SHOW_EVERY_MS) {
        this.#showArrived();
        shownAtMs = Date.now();
      }
      if (signal.aborted) return;
    }
    const hasNoKeys = ({ keyCount, grantedTtl }: LeaseRead) => keyCount === 0 && grantedTtl > 0;
    this.keyless = [...reads.values()].filter(hasNoKeys).map(({ id }) => id).slice(0, KEYLESS_COUNT_MAX)
      .sort();
    const kept = new Set([...ofRows, ...this.keyless, selected]);
    for (const id of reads.keys()) if (!kept.has(id)) reads.delete(id);
  }

  #showArrived(): void {
    for (const [id, read] of this.#arrived) {
      if (read === null) this.reads.delete(id);
      else this.reads.set(id, read);
    }
    this.#arrived.clear();
  }

  /** @returns false if the member cannot tell. */
  async #readOne(
    gateway: Gateway,
    { id, isOfRow, isSelected }: { id: HexId; isOfRow: boolean; isSelected: boolean },
  ): Promise<boolean> {
    const atMs = Date.now(), keys = isSelected || !isOfRow;
    const asked = await gateway.ask("/v3/lease/timetolive", { ID: decimalOf(id, true), keys });
    const isDenied = asked.kind !== "ok" && isAccessDenied(asked);
    // The user may read this key, but not all keys of its lease.
    if (isDenied && isOfRow && keys) return await this.#readOne(gateway, { id, isOfRow, isSelected: false });
    const left = asked.kind === "ok" ? readLeaseLeft(asked.value) : null;
    if (left === null) {
      this.#arrived.set(id, null);
      return isDenied;
    }
    const aliveAtMs = left.grantedTtl > 0 ? atMs : this.reads.get(id)?.aliveAtMs ?? 0;
    this.#arrived.set(id, { ...left, keyCount: keys ? left.keyCount : null, atMs, aliveAtMs });
    return true;
  }

  #nextToCheck(shown: ReadonlySet<HexId>): readonly HexId[] {
    const next = this.ids.filter((id) => id > this.#lastChecked && !shown.has(id)).slice(0, CHECK_COUNT_MAX);
    this.#lastChecked = next[CHECK_COUNT_MAX - 1] ?? "";
    return next;
  }
}
