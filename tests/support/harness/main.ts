/// <reference lib="dom" />
// The page behind the tests that need single modules in a real browser: it offers them on `window.harness`.

import { deleteDB, openDB } from "idb";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { DiskImage, DiskOp } from "#core/base/disk.ts";
import { deleteRangeRequest, putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import type { ClientRequest, ClientResult } from "#core/member/io.ts";
import { runHunt } from "#core/cluster/verification/hunt.ts";
import type { Lesson, LessonProgress } from "#core/teaching/lessons/mod.ts";
import type { KeyAnswer } from "#workers/browser/cluster.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import { ClusterHost } from "#workers/browser/cluster_host.ts";
import { IndexedDbDisk } from "#workers/browser/disk/indexeddb_disk.ts";
import { holdLock } from "#workers/browser/live/locks.ts";
import { DISK_CONTRACT, type DiskBench } from "../../contracts/disk_contract.ts";
import { visit, type VisitOptions } from "../account/random_visit.ts";
import { LiveLesson } from "./live_lesson.ts";
import { countRecords } from "./records.ts";

export const harness = {
  holdLock,
  cluster: null as ClusterHost | null,

  /** Opens the cluster of this browser; returns the name of the error if there is one. */
  async openCluster(plan: Partial<ClusterPlan>): Promise<string> {
    const opened = await ClusterHost.open(plan);
    if (opened.kind === "error") return opened.error;
    harness.cluster = opened.cluster;
    return "open";
  },

  /** Applies one action to the member of this name. */
  async actOn(
    kind: "crash" | "restart" | "pause" | "resume" | "elect" | "wipe",
    name: string,
  ): Promise<void> {
    await harness.cluster!.act({ kind, member: idOf(name) });
  },

  async cut(a: string, b: string): Promise<void> {
    await harness.cluster!.act({ kind: "cutBoth", a: idOf(a), b: idOf(b) });
  },

  /** A client's write at the member `at`, or at the current leader. Rejects with etcd's message. */
  async put(key: string, value: string, at?: string): Promise<{ revision: number }> {
    const result = await ask(at, putRequest({ key: utf8(key), value: utf8(value) }));
    if (result.kind !== "put") throw new Error(`a put was answered as ${result.kind}`);
    return { revision: result.revision };
  },

  /** Null when there is no such key. */
  async get(key: string, options: { at?: string; serializable?: boolean } = {}): Promise<KeyAnswer | null> {
    const { at, serializable = false } = options;
    const result = await ask(at, rangeRequest({ key: utf8(key), serializable }));
    if (result.kind !== "range") throw new Error(`a get was answered as ${result.kind}`);
    const [found] = result.kvs;
    if (found === undefined) return null;
    const { modRevision, version } = found;
    return { key: fromUtf8(found.key), value: fromUtf8(found.value), modRevision, version };
  },

  async del(key: string): Promise<void> {
    await ask(undefined, deleteRangeRequest({ key: utf8(key) }));
  },

  /** Random actions, after which the account is judged. */
  visit: (options: VisitOptions) => visit(harness.cluster!, options),

  lesson: null as LiveLesson | null,

  /** Opens a lesson with the cluster of this browser. */
  openLesson(lesson: Lesson, progress?: LessonProgress): void {
    harness.lesson?.close();
    harness.lesson = new LiveLesson(harness.cluster!, lesson, progress);
  },

  /** The trace hashes that these seeds produce in this JavaScript engine. */
  traceHashes: (seeds: readonly number[]): string[] => seeds.map((seed) => runHunt(seed).traceHash),

  contractNames: DISK_CONTRACT.map(({ name }) => name),

  /** Runs one case of the contract on a database of its own; returns the error, or null when it passed. */
  async runContract(name: string): Promise<string | null> {
    const databaseName = `contract/${crypto.randomUUID()}`;
    const opened: IndexedDbDisk[] = [];
    const bench: DiskBench = {
      open: async () => {
        const disk = await openOrThrow(databaseName);
        opened.push(disk.disk);
        return disk;
      },
      dispose: async () => {
        for (const disk of opened) disk.close();
        await deleteDB(databaseName);
      },
    };
    try {
      await DISK_CONTRACT.find((each) => each.name === name)!.run(bench);
      return null;
    } catch (error) {
      return (error as Error).message;
    } finally {
      await bench.dispose();
    }
  },

  /**
   * Appends one byte at a time; returns the chunks that are left after the disk was opened again, and its
   * bytes.
   */
  async chunksAfterReopening(
    name: string,
    appendCount: number,
  ): Promise<{ chunkCount: number; bytes: number[] }> {
    const first = await openOrThrow(name);
    const ops = Array.from({ length: appendCount }, (_, at): DiskOp => {
      return { kind: "append", file: "f", offsetBytes: at, bytes: Uint8Array.of(at & 0xff) };
    });
    await new Promise<void>((resolve, reject) =>
      first.disk.write({ writeId: 1, ops }, () => resolve(), reject)
    );
    first.disk.close();
    const second = await openOrThrow(name);
    second.disk.close();
    const database = await openDB(name);
    const chunkCount = await database.count("chunks");
    database.close();
    return { chunkCount, bytes: [...second.image.get("f") ?? []] };
  },

  /** The result of a write after the disk's database was deleted from outside. */
  async writeAfterDeletion(name: string): Promise<string> {
    const { disk } = await openOrThrow(name);
    await deleteDB(name);
    return await new Promise((resolve) => {
      const bytes = Uint8Array.of(1);
      const ops: DiskOp[] = [{ kind: "append", file: "f", offsetBytes: 0, bytes }];
      disk.write({ writeId: 1, ops }, () => resolve("written"), (why) => resolve(why.text));
    });
  },

  /** Uses up the storage that the browser still grants, to the last few bytes. */
  async fillStorage(): Promise<void> {
    const database = await openDB("ballast", 1, {
      upgrade: (fresh) => void fresh.createObjectStore("noise", { autoIncrement: true }),
    });
    for (let bytes = 64 * 1024; bytes >= 64;) {
      const isFull = await database.add("noise", crypto.getRandomValues(new Uint8Array(bytes)))
        .then(() => false, () => true);
      if (isFull) bytes /= 2;
    }
    database.close();
  },

  /** Inserts a value between the chunks that no member wrote. */
  async tamper(name: string, key: IDBValidKey, value: unknown): Promise<void> {
    const database = await openDB(name);
    await database.put("chunks", value, key);
    database.close();
  },

  /**
   * Terminates a worker while it is writing records, then reopens its disk.
   * @returns how many records were reported durable (`told`) and how many were recovered (`found`), or an
   * error message.
   */
  async crashWhileWriting(name: string, afterMs: number): Promise<{ told: number; found: number } | string> {
    const worker = new Worker(new URL("./writing_worker.ts", import.meta.url), { type: "module" });
    let told = 0;
    const isWriting = new Promise<void>((resolve, reject) => {
      worker.onmessage = (event: MessageEvent<number | string>) => {
        if (typeof event.data === "string") return reject(new Error(event.data));
        told = event.data;
        resolve();
      };
      worker.onerror = (event) => reject(new Error(event.message));
    });
    worker.postMessage(name);
    await isWriting;
    await new Promise((resolve) => setTimeout(resolve, afterMs));
    worker.terminate();
    const toldAtEnd = told;
    const opened = await IndexedDbDisk.open(name);
    if (opened.kind === "failed") return opened.why.text;
    opened.disk.close();
    const found = countRecords(opened.image.get("records") ?? new Uint8Array(0));
    return found === null ? "the records on disk are not the ones written" : { told: toldAtEnd, found };
  },
};

function idOf(name: string): MemberId {
  return harness.cluster!.frame.members.find((member) => member.name === name)!.id;
}

async function ask(at: string | undefined, request: ClientRequest): Promise<ClientResult> {
  const response = await harness.cluster!.request(at ?? null, request);
  if (response.kind === "error") throw new Error(response.message);
  return response.result;
}

async function openOrThrow(name: string): Promise<{ disk: IndexedDbDisk; image: DiskImage }> {
  const opened = await IndexedDbDisk.open(name);
  if (opened.kind === "failed") throw new Error(opened.why.text);
  return opened;
}

export type Harness = typeof harness;

(globalThis as unknown as { harness: Harness }).harness = harness;
