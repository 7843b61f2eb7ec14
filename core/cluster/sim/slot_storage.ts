// The disk of a simulated member: the faults that can be injected into it, and the interface through which the
// member writes. It belongs to the member's slot, its place in the simulator, and so outlasts a crash.

import { addsOnlyToDraft, addsToDraft, type DiskWrite, withoutDraft } from "../../base/disk.ts";
import type { Prng } from "../../base/prng.ts";
import type { Reason } from "../../base/reason.ts";
import type { Disk } from "../../member/ports.ts";
import { SLOW_SYNC_MS } from "../behaviour.ts";
import { REASONS } from "../reasons.ts";
import { SimDisk } from "./sim_disk.ts";
import { imitatesEtcd } from "./sim_settings.ts";
import type { SlotFacts, SlotHost } from "./slot_state.ts";

/** A method that returns `Reason | null` returns null on success, and otherwise why it changed nothing. */
export class SlotStorage {
  readonly #host: SlotHost;
  readonly #facts: SlotFacts;
  #disk: SimDisk;

  constructor(host: SlotHost, facts: SlotFacts, disk: SimDisk) {
    this.#host = host;
    this.#facts = facts;
    this.#disk = disk;
  }

  get disk(): SimDisk {
    return this.#disk;
  }

  /** By how many milliseconds the disk was slowed, and whether it is full; null when neither. */
  get fault(): { readonly slowMs: number; readonly full: boolean } | null {
    const { full, diskDelayMs } = this.#facts;
    const isSlowed = diskDelayMs.min > this.#host.plan.diskDelayMsMax;
    const slowMs = isSlowed ? diskDelayMs.min : 0;
    return slowMs > 0 || full ? { slowMs, full } : null;
  }

  /** Sets how long each write takes. */
  slow(delayMs: number): void {
    this.#facts.diskDelayMs = { min: delayMs, max: delayMs };
  }

  fill(): Reason | null {
    if (this.#facts.full) return REASONS.fullAlready();
    this.#facts.full = true;
    return null;
  }

  /** Leaves room for the log, but not for a snapshot. */
  tighten(): Reason | null {
    if (this.#facts.full || this.#facts.isTight) return REASONS.fullAlready();
    this.#facts.isTight = true;
    return null;
  }

  /** Undoes `fill` and `tighten`. */
  free(): Reason | null {
    if (!this.#facts.full && !this.#facts.isTight) return REASONS.notFull();
    this.#facts.full = false;
    delete this.#facts.isTight;
    return null;
  }

  corrupt(how: "rot" | "misdirect", prng: Prng): Reason | null {
    const why = this.#disk.corrupt(how, prng);
    if (why === null) this.#facts.damaged = true;
    return why;
  }

  /** Replaces the disk with an empty one. With `keep`, the old disk can be restored later. */
  wipe(keep: boolean): Reason | null {
    const facts = this.#facts;
    if (this.#isInUse) return REASONS.isInState(facts.info.name, facts.state);
    if (keep && facts.wiped) return REASONS.emptyAlready(facts.info.name);
    if (keep) facts.shelf = { disk: this.#disk.capture(), damaged: facts.damaged };
    this.#disk.wipe();
    facts.wiped = true;
    facts.damaged = true;
    this.#host.onWipe(facts.info.id);
    return null;
  }

  /** Puts back the disk that `wipe` has kept. */
  restore(): Reason | null {
    const facts = this.#facts;
    if (this.#isInUse) return REASONS.isInState(facts.info.name, facts.state);
    if (facts.shelf === undefined) return REASONS.noDiskKept(facts.info.name);
    // The member has not run since the wipe, so the old disk still holds every vote and entry.
    this.#disk = SimDisk.restore(facts.shelf.disk);
    facts.damaged = facts.shelf.damaged;
    facts.wiped = false;
    facts.state = "stopped";
    facts.why = null;
    delete facts.shelf;
    return null;
  }

  get #isInUse(): boolean {
    return this.#facts.state === "running" || this.#facts.state === "paused";
  }

  /**
   * The disk as the member uses it. A write ends with an event in the simulator's queue and not with a callback, so
   * that a saved state includes the writes in flight.
   */
  port(): Disk {
    return {
      write: (write) => this.#begin(write),
      // As in etcd, a leader pauses while it waits for a slow sync.
      blocksLeader: () => imitatesEtcd(this.#host.plan) && this.#facts.diskDelayMs.max >= SLOW_SYNC_MS,
      close: () => {},
    };
  }

  #begin(write: DiskWrite): void {
    const { prng, queue } = this.#host;
    const { info, start, diskDelayMs, full, isTight } = this.#facts;
    const member = info.id;
    const { writeId } = write;
    // A draft is a snapshot file that is still being written. Without room, it is discarded and the member
    // carries on, unless the disk is full and the same write also holds something else.
    const isDraftDiscarded = full ? addsOnlyToDraft(write) : isTight && addsToDraft(write);
    this.#disk.begin(isDraftDiscarded ? withoutDraft(write) : write);
    const delayMs = prng.between(diskDelayMs.min, diskDelayMs.max);
    if (isDraftDiscarded) queue.plan(delayMs, { kind: "written", member, start, writeId, isDraftDiscarded });
    else if (full) queue.plan(delayMs, { kind: "refusedWrite", member, start });
    else queue.plan(delayMs, { kind: "written", member, start, writeId });
  }
}
