// Runs a workload on one real etcd member: writes every key once, overwrites random keys at an even rate,
// and defragments.

import { readdirSync, statSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { compactionCycle } from "#core/teaching/sizing/model/capacity.ts";
import { type KeySet, keySetsOf, type Workload } from "#core/teaching/sizing/model/workload.ts";
import { request } from "../local_cluster/client/gateway.ts";
import { callMember } from "../local_cluster/client/member_calls.ts";
import { ClusterError } from "../local_cluster/managed/local_cluster.ts";

const IN_FLIGHT_MAX = 64;
/** etcd's defaults allow 128 operations and 1.5 MiB in a transaction. */
const BATCH = { keysMax: 128, bytesMax: 1e6 };
const PATIENT = { timeoutMs: 30_000 };
const SAMPLE_MS = 250;

interface Status {
  readonly header: { readonly revision: string };
  readonly version: string;
  readonly dbSize: string;
}

export class WorkloadRun {
  version = "";
  liveBytes = 0;
  peakBytes = 0;
  /** The largest resident size seen; null where etcd does not report it. */
  memoryBytes: number | null = null;
  /** The largest size of the data directory. */
  diskBytes = 0;
  loadedCount = 0;
  writeCount = 0;
  /** Since the keys were loaded. */
  seconds = 0;
  isFull = false;
  readonly #url: string;
  readonly #dataDir: string;
  readonly #workload: Workload;
  readonly #inFlight = new Set<Promise<void>>();
  #error: string | null = null;

  constructor(member: { readonly clientUrl: string; readonly dataDir: string }, workload: Workload) {
    this.#url = member.clientUrl;
    this.#dataDir = member.dataDir;
    this.#workload = workload;
  }

  /**
   * Ends early if the quota is reached.
   * @throws ClusterError
   */
  async run(seconds: number): Promise<void> {
    const keySets = keySetsOf(this.#workload);
    for (const [index, keySet] of keySets.entries()) await this.#load(keySet, index);
    // The size counts only what etcd has committed to its file, which hashing forces.
    await callMember(this.#url, "/v3/maintenance/hash", {}, PATIENT);
    await this.#sample();
    this.liveBytes = this.peakBytes;

    const startMs = performance.now();
    const goesOn = () => !this.#hasStopped && (this.seconds = (performance.now() - startMs) / 1e3) < seconds;
    await Promise.all([
      this.#watch(goesOn),
      ...keySets.map((keySet, index) => this.#overwrite(keySet, index, goesOn)),
    ]);
    await Promise.all(this.#inFlight);
    await this.#sample();
    if (this.#error === null) await this.#defragment();
    if (this.#error !== null) throw new ClusterError(`a request to etcd failed: ${this.#error}`);
  }

  get #hasStopped(): boolean {
    return this.isFull || this.#error !== null;
  }

  async #load(keySet: KeySet, setIndex: number): Promise<void> {
    const { keys, keyBytes, valueBytes } = keySet;
    const batchSize = Math.max(
      1,
      Math.min(BATCH.keysMax, Math.floor(BATCH.bytesMax / (keyBytes + valueBytes))),
    );
    const putOf = putMaker(keySet, setIndex);
    for (let first = 0; first < keys && !this.#hasStopped; first += batchSize) {
      const success = Array.from(
        { length: Math.min(batchSize, keys - first) },
        (_, i) => ({ requestPut: putOf(first + i) }),
      );
      // One batch at a time, so that loading does not set the peak of memory.
      await this.#send("/v3/kv/txn", { success });
      this.loadedCount += success.length;
    }
  }

  async #overwrite(keySet: KeySet, setIndex: number, goesOn: () => boolean): Promise<void> {
    const putOf = putMaker(keySet, setIndex);
    for (let sentCount = 0; goesOn(); await sleep(10)) {
      for (
        ;
        sentCount < this.seconds * keySet.writesPerSecond && this.#inFlight.size < IN_FLIGHT_MAX;
        sentCount++
      ) {
        void this.#send("/v3/kv/put", putOf(Math.floor(Math.random() * keySet.keys)));
        this.writeCount += 1;
      }
    }
  }

  /** Samples the sizes, and compacts as the Kubernetes API server does if the workload asks for it. */
  async #watch(goesOn: () => boolean): Promise<void> {
    const { retention } = this.#workload;
    let round = { seconds: 0, revision: await this.#sample() };
    for (; goesOn(); await sleep(SAMPLE_MS)) {
      const revision = await this.#sample();
      if (
        retention !== "kubernetes" ||
        this.seconds < round.seconds + compactionCycle(this.#workload).intervalSeconds
      ) continue;
      await callMember(this.#url, "/v3/kv/compaction", { revision: round.revision }, PATIENT);
      round = { seconds: this.seconds, revision };
    }
  }

  /** Sampling would miss the peak: the moment before the finished copy replaces the database. */
  async #defragment(): Promise<void> {
    const beforeBytes = bytesIn(this.#dataDir);
    const { error } = await callMember(this.#url, "/v3/maintenance/defragment", {}, { timeoutMs: 600_000 });
    this.#error ??= error ?? null;
    this.diskBytes = Math.max(this.diskBytes, beforeBytes + bytesIn(`${this.#dataDir}/member/snap/db`));
  }

  /** @returns the current revision. */
  async #sample(): Promise<string | undefined> {
    const status = await callMember<Status>(this.#url, "/v3/maintenance/status", {}, PATIENT);
    const metrics = await request(`${this.#url}/metrics`).catch(() => null);
    const resident = metrics?.content.match(/^process_resident_memory_bytes (\S+)$/m)?.[1];
    this.#error ??= status.error ?? null;
    this.version = status.version ?? this.version;
    this.peakBytes = Math.max(this.peakBytes, Number(status.dbSize ?? 0));
    this.diskBytes = Math.max(this.diskBytes, bytesIn(this.#dataDir));
    if (resident) this.memoryBytes = Math.max(this.memoryBytes ?? 0, Number(resident));
    return status.header?.revision;
  }

  #send(path: string, body: object): Promise<void> {
    const sent = callMember(this.#url, path, body, PATIENT).then(({ error }) => {
      this.#inFlight.delete(sent);
      if (error?.includes("database space exceeded")) this.isFull = true;
      else this.#error ??= error ?? null;
    });
    this.#inFlight.add(sent);
    return sent;
  }
}

/** Of a file or a folder. etcd may purge a file at any moment. */
function bytesIn(path: string): number {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (!stats?.isDirectory()) return stats?.size ?? 0;
  return readdirSync(path).reduce((sum, name) => sum + bytesIn(`${path}/${name}`), 0);
}

/** etcd does not compress, so one value will do for all keys. */
function putMaker({ keyBytes, valueBytes }: KeySet, setIndex: number) {
  const value = btoa("v".repeat(valueBytes));
  return (index: number) => ({
    key: btoa(`${setIndex}${index.toString(36).padStart(keyBytes - 1, "0")}`),
    value,
  });
}
