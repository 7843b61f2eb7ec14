/// <reference lib="dom" />
// The stored cluster of this browser: its plan and members, the tab that may run it, and the previous cluster
// as long as its disks still exist.
//
// One tab is the host and runs the whole cluster. It holds the host lock. Other tabs simulate a cluster.
// Methods that await must not overlap; `Lifecycle` calls them one at a time.

import { assert } from "#core/base/assert.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { FirstDisks } from "../cluster.ts";
import { type ListedMember, withMember } from "#core/cluster/member_list.ts";
import type { SiteLayout } from "#core/cluster/sites/sites.ts";
import { ClusterStore, type StoredCluster } from "./cluster_store.ts";
import { blankDisks, hasRoomForTwo, waitForDisksClosed } from "./disk_keeping.ts";
import { writeInitialDisks } from "./initial_disks.ts";
import { describeStorageError, isStorageFull } from "../disk/indexeddb_disk.ts";
import { type HeldLock, holdLock, HOST_LOCK } from "./locks.ts";
import { Failure } from "#core/base/reason.ts";
import { TAB_REASONS } from "../reasons.ts";

/** A new tab asks here whether a host is alive, and the host answers. */
export const HOST_CHANNEL = "flotilla/host";
/** How long to wait for a lock whose holder does not answer, such as the page before a reload. */
const LOCK_WAIT_MS = 4_000;
const RECONNECT_MS = 250;
const RECONNECT_COUNT_MAX = 20;

export class ClusterRegistry {
  readonly #store = new ClusterStore();
  readonly #channel = new BroadcastChannel(HOST_CHANNEL);
  #cluster: StoredCluster;
  #previous: StoredCluster | null = null;
  /** Null in a tab that is not the host. */
  #hostLock: HeldLock | null = null;
  #isClosed = false;

  /** @param fallback the new cluster when none is stored here. */
  constructor(fallback: StoredCluster) {
    this.#cluster = fallback;
  }

  set onDisconnected(listener: () => void) {
    this.#store.onDisconnected = listener;
  }

  get cluster(): StoredCluster {
    return this.#cluster;
  }

  get layout(): SiteLayout | undefined {
    return this.#cluster.layout ?? this.#cluster.plan.layout;
  }

  get canTakeBack(): boolean {
    return this.#previous !== null;
  }

  /**
   * Makes this tab the host.
   * @returns false if another tab is; the caller then closes this registry.
   */
  claim(): Promise<boolean> {
    return new Promise((resolve, reject) => {
      this.#channel.onmessage = ({ data }) => {
        if (data === "alive") resolve(false);
        else if (this.#hostLock !== null) this.#channel.postMessage("alive");
      };
      this.#channel.postMessage("ask");
      holdLock(HOST_LOCK, LOCK_WAIT_MS).then((lock) => {
        if (this.#isClosed) lock?.release();
        else this.#hostLock = lock;
        resolve(lock !== null);
      }, reject);
    });
  }

  /**
   * For the host: loads the stored cluster, or stores the fallback when there is none. Returns whether one
   * was stored.
   */
  async loadOrStore(): Promise<boolean> {
    const stored = await this.#store.load();
    if (stored === null) await this.#store.save(this.#cluster);
    else this.#cluster = stored;
    return stored !== null;
  }

  /** Whether the browser still has this cluster. */
  async isStored(): Promise<boolean> {
    for (let attempt = 1;; attempt++) {
      try {
        return (await this.#store.load())?.incarnation === this.#cluster.incarnation;
      } catch (error) {
        // Chromium aborts new connections until it has finished clearing the site's data.
        if (!(error instanceof DOMException) || attempt === RECONNECT_COUNT_MAX) throw error;
        await new Promise((resume) => setTimeout(resume, RECONNECT_MS));
      }
    }
  }

  /** Removes the disks of older clusters. Those that cannot be removed now are tried again the next time. */
  async removeStaleDisks(current = this.#cluster): Promise<void> {
    const kept = this.#previous === null ? [current] : [current, this.#previous];
    await this.#store.sweep(...kept.map(({ incarnation }) => incarnation)).catch(() => {});
  }

  forgetPrevious(): void {
    this.#previous = null;
  }

  /**
   * Adds a new member to the stored list. If the browser fails to store it, the members report it again at
   * the next visit.
   */
  addMember(member: ListedMember): void {
    this.#cluster = { ...this.#cluster, roster: [...this.#cluster.roster, member] };
    this.#store.save(this.#cluster).catch(() => {});
  }

  /** Stores the site layout. If that fails, the next visit uses the previous layout. */
  async place(layout: SiteLayout): Promise<void> {
    this.#cluster = { ...this.#cluster, layout };
    await this.#store.save(this.#cluster).catch(() => {});
  }

  /**
   * Marks a member as removed. If the browser fails to store it, the members report it again at the next
   * visit.
   */
  markRemoved(id: MemberId): void {
    this.#change(id, { removed: true });
    this.#store.save(this.#cluster).catch(() => {});
  }

  /**
   * Records that a member's disk is about to be wiped, so that a reload does not start it.
   * @throws Error with a plain sentence when the browser cannot store this.
   */
  async markWiped(id: MemberId): Promise<void> {
    const before = this.#cluster.roster.filter(({ info }) => info.id === id);
    // Change it at once: another change can come before this one is stored, and must include it.
    this.#change(id, { wiped: true });
    try {
      await this.#save(this.#cluster, before);
    } catch (error) {
      this.#change(id, { wiped: false });
      throw new Failure(TAB_REASONS.notRemembered(describeStorageError(error)));
    }
  }

  /** @throws Error with a plain sentence when the browser cannot store this. */
  async markRestartedEmpty(id: MemberId): Promise<void> {
    this.#change(id, { wiped: false, restartedEmpty: true });
    try {
      await this.#store.save(this.#cluster);
    } catch (error) {
      this.#change(id, { wiped: true });
      throw new Failure(describeStorageError(error));
    }
  }

  #change(id: MemberId, how: Partial<Pick<ListedMember, "wiped" | "restartedEmpty" | "removed">>): void {
    this.#cluster = { ...this.#cluster, roster: withMember(this.#cluster.roster, id, how) };
  }

  /**
   * Stores a cluster. When the storage is full, this deletes the previous cluster for good and, if that is
   * not enough, empties the disks of the members in `expendable`.
   * @returns whether these disks were emptied. Rejects as IndexedDB does.
   */
  async #save(cluster: StoredCluster, expendable: readonly ListedMember[]): Promise<boolean> {
    const { incarnation } = this.#cluster;
    try {
      await this.#store.save(cluster);
      return false;
    } catch (error) {
      if (!isStorageFull(error)) throw error;
    }
    if (this.#previous !== null) {
      this.#previous = null;
      await this.#store.sweep(incarnation, cluster.incarnation);
      return await this.#save(cluster, expendable);
    }
    await blankDisks(expendable, incarnation);
    await this.#store.save(cluster);
    return true;
  }

  /**
   * Replaces the stored cluster. No worker runs the old one's members any more. It can be restored as long as
   * the browser has space for both.
   * @throws Error with a plain sentence, and the old cluster stays.
   */
  async replace(next: StoredCluster, disks?: FirstDisks): Promise<void> {
    const before = this.#cluster;
    let isEmptied: boolean;
    try {
      // Write the initial disks before the new cluster is stored and any tab can start it.
      if (disks !== undefined) await writeInitialDisks(next, disks);
      // Then store the new cluster, and only then delete the old one. Otherwise, if the tab closed in
      // between, some old members could come back with their disks and some without, and a member without its
      // disk has lost its votes.
      isEmptied = await this.#save(next, before.roster);
    } catch (error) {
      throw new Failure(TAB_REASONS.notBegun(describeStorageError(error)));
    }
    await waitForDisksClosed(before.roster, before.incarnation);
    this.#previous = !isEmptied && await hasRoomForTwo() ? before : null;
    await this.removeStaleDisks(next);
    this.#cluster = next;
  }

  /**
   * Restores the previous cluster. Only when `canTakeBack` is true.
   * @throws Error with a plain sentence.
   */
  async takeBack(): Promise<void> {
    const [gone, previous] = [this.#cluster, this.#previous];
    assert(previous !== null, "there is nothing to take back");
    try {
      await this.#store.save(previous);
    } catch (error) {
      throw new Failure(TAB_REASONS.notBack(describeStorageError(error)));
    }
    this.#previous = null;
    await waitForDisksClosed(gone.roster, gone.incarnation);
    await this.removeStaleDisks(previous);
    this.#cluster = previous;
  }

  close(): void {
    this.#isClosed = true;
    this.#channel.close();
    this.#store.close();
    this.#hostLock?.release();
  }
}
