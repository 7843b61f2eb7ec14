/// <reference lib="dom" />
// What a browser stores of its cluster besides the members' disks: the plan, the member list, and the
// incarnation, which is part of the names of its disks, locks and channels. It is one small database,
// `flotilla`.

import { type DBSchema, deleteDB, type IDBPDatabase, openDB } from "idb";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { founders, isMemberList, type ListedMember } from "#core/cluster/member_list.ts";
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { hasValidSites, isSiteLayout, type SiteLayout, sitesOfPlan } from "#core/cluster/sites/sites.ts";
import { Failure } from "#core/base/reason.ts";
import { openedInTime, withStorageDeadline } from "../deadline.ts";
import { TAB_REASONS } from "../reasons.ts";
import { BEHAVIOUR, ONE_MEMBER_BEHAVIOUR } from "#core/cluster/behaviour.ts";

export interface StoredCluster {
  readonly plan: ClusterPlan;
  readonly incarnation: string;
  readonly roster: readonly ListedMember[];
  /** The current site layout, if it differs from the plan's. */
  readonly layout?: SiteLayout;
}

const DATABASE = "flotilla";
const DISK_PREFIX = "flotilla/";

interface StoreSchema extends DBSchema {
  cluster: { key: "current"; value: unknown };
}

/** The name of the database that is one member's disk. */
export function diskName(incarnation: string, member: string): string {
  return `${DISK_PREFIX}${incarnation}/${member}`;
}

/** A new cluster with an incarnation of its own. */
export function newCluster(plan: ClusterPlan): StoredCluster {
  return { plan, incarnation: crypto.randomUUID(), roster: founders(plan.size, plan.nonVoters) };
}

/** Its methods reject with a DOMException when the browser refuses, and with a `Failure` when it is silent. */
export class ClusterStore {
  /** Called when the browser has closed the database, as it does when the site's data is cleared. */
  onDisconnected: () => void = () => {};
  /** Null until the first use, and after the browser has closed it. */
  #database: Promise<IDBPDatabase<StoreSchema>> | null = null;
  #isClosed = false;
  /** The disks of the clusters that were loaded or saved here. Firefox before 126 cannot list databases. */
  readonly #knownDisks = new Set<string>();

  /** The stored cluster; null when there is none, or when the stored value is not valid. */
  async load(): Promise<StoredCluster | null> {
    const database = await this.#connect();
    const cluster = asStoredCluster(await withStorageDeadline(database.get("cluster", "current")));
    if (cluster !== null) this.#noteDisks(cluster);
    return cluster;
  }

  async save(cluster: StoredCluster): Promise<void> {
    this.#noteDisks(cluster);
    const transaction = (await this.#connect()).transaction("cluster", "readwrite", { durability: "strict" });
    try {
      await withStorageDeadline(Promise.all([transaction.store.put(cluster, "current"), transaction.done]));
    } catch (error) {
      try {
        // A save that is reported as failed must not take effect when the storage responds again.
        transaction.abort();
      } catch {
        // It has already ended, or is being committed.
      }
      throw error;
    }
  }

  /**
   * Deletes the disks of all clusters except these. Disks that are still open elsewhere are deleted when they
   * are closed; this does not wait for that.
   */
  async sweep(...incarnations: readonly string[]): Promise<void> {
    const kept = incarnations.map((incarnation) => `${DISK_PREFIX}${incarnation}/`);
    const names = indexedDB.databases === undefined
      ? [...this.#knownDisks]
      : (await withStorageDeadline(indexedDB.databases())).map(({ name }) => name ?? "");
    // Another tab may be the host by now, with disks that this one does not know.
    if (this.#isClosed) return;
    const stale = names.filter((name) =>
      name.startsWith(DISK_PREFIX) && !kept.some((prefix) => name.startsWith(prefix))
    );
    await withStorageDeadline(Promise.all(
      stale.map((name) =>
        new Promise((resolve, reject) => deleteDB(name, { blocked: resolve }).then(resolve, reject))
      ),
    ));
  }

  close(): void {
    this.#isClosed = true;
    this.#database?.then((database) => database.close(), () => {});
  }

  #connect(): Promise<IDBPDatabase<StoreSchema>> {
    if (this.#isClosed) throw new Failure(TAB_REASONS.closed());
    const disconnected = (): void => {
      this.#database = null;
      this.onDisconnected();
    };
    return this.#database ??= openedInTime(openDB<StoreSchema>(DATABASE, 1, {
      upgrade: (fresh) => {
        fresh.createObjectStore("cluster");
      },
      blocking: (_current, _blocked, event) => {
        (event.target as IDBDatabase).close();
        disconnected();
      },
      terminated: disconnected,
    })).catch((error: unknown) => {
      this.#database = null;
      throw error;
    });
  }

  #noteDisks({ incarnation, roster }: StoredCluster): void {
    for (const { info } of roster) this.#knownDisks.add(diskName(incarnation, info.name));
  }
}

/**
 * Reduces a plan to what a live cluster supports. A simulated run's broken rule, student code and limits are
 * dropped, so a live cluster always runs correct Raft.
 */
export function livePlan({ size, profile, rules, seed, ...more }: ClusterPlan): ClusterPlan {
  return {
    size,
    profile,
    rules: rules === "paper" ? "textbook" : rules,
    seed,
    behaviour: BEHAVIOUR,
    ...sitesOfPlan(more),
  };
}

/** Checks a stored value: a newer or older version of this page, or another script, can have written it. */
export function asStoredCluster(value: unknown): StoredCluster | null {
  const { plan: stored, incarnation, roster, layout } = (value ?? {}) as Partial<StoredCluster>;
  if (typeof incarnation !== "string" || !/^[0-9a-f-]{8,64}$/.test(incarnation)) return null;
  if (!isPlan(stored)) return null;
  // Earlier releases also stored simulator-only settings.
  const plan = { ...livePlan(stored), ...(hasOldLogs(stored) && { limits: { startDefragBytesMin: 1 } }) };
  // This was stored before members could be added, so it has only the initial members.
  if (roster === undefined) return { plan, incarnation, roster: founders(plan.size) };
  return isMemberList(roster) ? { plan, incarnation, roster, ...(isSiteLayout(layout) && { layout }) } : null;
}

/**
 * Before behaviour 3, a defragmentation left the log on disk. Replaying that log brings back the size that the
 * database once had, and with it a NOSPACE alarm. So the members of such a cluster defragment when they start.
 */
function hasOldLogs({ behaviour = 1, limits }: ClusterPlan): boolean {
  return behaviour < ONE_MEMBER_BEHAVIOUR || limits?.startDefragBytesMin !== undefined;
}

/** Whether this is a valid plan. */
export function isPlan(value: unknown): value is ClusterPlan {
  const { size, profile, rules, seed } = (value ?? {}) as Partial<ClusterPlan>;
  return Number.isInteger(size) && size! >= 1 && size! <= MEMBER_COUNT_MAX &&
    (profile === "teaching" || profile === "etcd") && (rules === "etcd" || rules === "textbook") &&
    Number.isSafeInteger(seed) && seed! >= 0 && hasValidSites(value as ClusterPlan, size!);
}
