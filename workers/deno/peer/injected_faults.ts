// Holds the faults that were injected into a member's links, and delays their messages. Nothing here is stored, so a
// restart ends every fault.

import type { MemberId } from "#core/base/ids.ts";
import { type Faults, NO_FAULTS } from "#core/etcd/link_faults.ts";

/** Further messages are dropped, which Raft tolerates. */
const DELAYED_BYTES_MAX = 32 * 1024 * 1024;
/** What a timer and a small message cost. */
const OVERHEAD_BYTES = 512;

export class InjectedFaults {
  /** When the cuts last changed, in milliseconds since 1970. */
  cutAtMs = 0;
  #present = NO_FAULTS;
  #delayedBytes = 0;
  readonly #listeners: (() => void)[] = [];
  readonly #timers = new Set<ReturnType<typeof setTimeout>>();

  get present(): Faults {
    return this.#present;
  }

  get isActive(): boolean {
    return this.#present.cuts.length + this.#present.delays.length > 0;
  }

  replace(faults: Faults): void {
    if (JSON.stringify(faults) === JSON.stringify(this.#present)) return;
    if (JSON.stringify(faults.cuts) !== JSON.stringify(this.#present.cuts)) this.cutAtMs = Date.now();
    this.#present = faults;
    for (const listener of this.#listeners) listener();
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  cutsFrom(peer: MemberId): boolean {
    return this.#present.cuts.some(({ from }) => from === peer);
  }

  cutsTo(peer: MemberId): boolean {
    return this.#present.cuts.some(({ to }) => to === peer);
  }

  /** 0 without a delay. */
  delayMs(end: "from" | "to", peer: MemberId): number {
    for (const link of this.#present.delays) if (link[end] === peer) return link.delayMs;
    return 0;
  }

  postpone(
    { delayMs, sizeBytes }: { readonly delayMs: number; readonly sizeBytes: number },
    pass: () => void,
  ): void {
    if (this.#delayedBytes > DELAYED_BYTES_MAX) return;
    this.#delayedBytes += sizeBytes + OVERHEAD_BYTES;
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      this.#delayedBytes -= sizeBytes + OVERHEAD_BYTES;
      pass();
    }, delayMs);
    this.#timers.add(timer);
  }

  close(): void {
    for (const timer of this.#timers) clearTimeout(timer);
  }
}
