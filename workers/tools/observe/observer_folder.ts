// The observer's data folder. The cluster and peer URL are recorded here before the learner is added, so that
// the next run can remove the learner if this one is killed.

import { exists } from "../../deno/disk/files.ts";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";

export interface FormerObserver {
  /** Names the member in the cluster even if the observer ended before it knew the member's id. */
  readonly peerUrl: string;
  readonly clusterId: string;
  readonly endpoints: readonly string[];
}

export class ObserverFolder {
  readonly path: string;

  private constructor(path: string) {
    this.path = path;
  }

  /** Rejects a non-empty folder that an observer did not create. */
  static open(path: string): ObserverFolder | Refusal {
    const folder = new ObserverFolder(path);
    if (!exists(path) || exists(folder.#recordPath)) return folder;
    try {
      if ([...Deno.readDirSync(path)].length === 0) return folder;
    } catch (error) {
      return refusal(`cannot read ${path}: ${errorText(error)}`, "name a folder with --data-dir");
    }
    return refusal(`${path} was not written by an observer`, "name an empty or a new folder with --data-dir");
  }

  get #recordPath(): string {
    return `${this.path}/observer.json`;
  }

  get dataDir(): string {
    return `${this.path}/data`;
  }

  /** The record left by an observer that was killed; null after a clean exit. */
  leftover(): FormerObserver | null {
    if (!exists(this.#recordPath)) return null;
    try {
      const note = JSON.parse(Deno.readTextFileSync(this.#recordPath)) as Partial<FormerObserver>;
      const { peerUrl = "", clusterId = "", endpoints = [] } = note;
      return { peerUrl: String(peerUrl), clusterId: String(clusterId), endpoints: endpoints.map(String) };
    } catch {
      // The observer was killed while writing this file, so it had not changed anything else yet.
      return null;
    }
  }

  begin(leftover: FormerObserver): void {
    Deno.mkdirSync(this.path, { recursive: true, mode: 0o700 });
    Deno.writeTextFileSync(this.#recordPath, JSON.stringify(leftover));
  }

  remove(): void {
    if (exists(this.path)) Deno.removeSync(this.path, { recursive: true });
  }
}
