// The snapshot that is open on the page, and the requests for its contents.

import { isAborted } from "#workers/jobs/job_worker.ts";
import { OpenSnapshot, SNAPSHOT_BYTES_MAX } from "#workers/jobs/snapshot/open_snapshot.ts";
import type {
  KeyHistory,
  SnapshotApi,
  SnapshotKey,
  SnapshotSummary,
} from "#workers/jobs/snapshot/snapshot_protocol.ts";
import { type Reason, reasonOf } from "#core/base/reason.ts";

/** Keys, or versions of a key, per request. */
export const KEYS_PER_PAGE = 100;

export type SnapshotState =
  | { readonly kind: "none" }
  | { readonly kind: "reading"; readonly file: File }
  | { readonly kind: "tooLarge"; readonly file: File }
  | {
    readonly kind: "error";
    readonly file: File;
    readonly why: Reason;
    readonly canSkipHash: boolean;
  }
  /** The worker has ended; the file is not at fault. */
  | { readonly kind: "broken"; readonly why: Reason }
  | { readonly kind: "open"; readonly file: File; readonly summary: SnapshotSummary };

export class SnapshotView {
  state: SnapshotState = $state.raw({ kind: "none" });
  search = $state("");
  keys: readonly SnapshotKey[] = $state.raw([]);
  total = $state(0);
  chosen: string | null = $state(null);
  /** Of the chosen key. */
  history: KeyHistory | null = $state.raw(null);
  #open: OpenSnapshot | null = null;
  /** Counts requests: a late answer to an older one is not shown. */
  #asked = 0;

  async read(file: File, skipHashCheck = false): Promise<void> {
    this.#reset();
    if (file.size > SNAPSHOT_BYTES_MAX) {
      this.state = { kind: "tooLarge", file };
      return;
    }
    this.state = { kind: "reading", file };
    try {
      const open = this.#open = new OpenSnapshot();
      const opening = await open.open(file, skipHashCheck);
      if (this.#open !== open) return;
      if (opening.kind === "error") {
        const { why, canSkipHash } = opening;
        this.state = { kind: "error", file, why, canSkipHash };
        return;
      }
      this.state = { kind: "open", file, summary: opening };
      await this.find("");
    } catch (error) {
      // Choosing another file aborts this one.
      if (!isAborted(error)) this.state = { kind: "broken", why: reasonOf(error) };
    }
  }

  async find(contains: string): Promise<void> {
    this.search = contains;
    const page = await this.#ask(contains, 0);
    if (page === null) return;
    this.keys = page.keys;
    this.total = page.total;
  }

  async more(): Promise<void> {
    const page = await this.#ask(this.search, this.keys.length);
    if (page !== null) this.keys = [...this.keys, ...page.keys];
  }

  /** Shows one key's history, or hides it. */
  async choose(hex: string): Promise<void> {
    this.history = null;
    this.chosen = this.chosen === hex ? null : hex;
    await this.moreVersions();
  }

  /** Shows a key's history, with the whole of its present value. */
  async open({ hex, modRevision }: SnapshotKey): Promise<void> {
    if (this.chosen !== hex || this.history === null) {
      [this.chosen, this.history] = [hex, null];
      await this.moreVersions();
    }
    await this.showWhole(modRevision);
  }

  async moreVersions(): Promise<void> {
    const hex = this.chosen, from = this.history?.versions.length ?? 0;
    if (hex === null) return;
    const page = await this.#open?.run((api) => api.history(hex, from, KEYS_PER_PAGE)).catch(nullIfAborted);
    const shown = this.history?.versions ?? [];
    // A double click asks twice for the same versions.
    if (!page || this.chosen !== hex || shown.length !== from) return;
    this.history = { ...page, versions: [...shown, ...page.versions] };
  }

  /** Replaces the beginning of one version's value with all of it. */
  async showWhole(revision: number): Promise<void> {
    const hex = this.chosen;
    if (hex === null) return;
    const value = await this.#open?.run((api) => api.valueAt(hex, revision)).catch(nullIfAborted);
    if (!value || this.chosen !== hex || this.history === null) return;
    const versions = this.history.versions.map((one) =>
      one.revision === revision && one.version > 0 ? { ...one, value } : one
    );
    this.history = { ...this.history, versions };
  }

  /** Initial disks for a cluster of these members. */
  async disks(
    ...args: Parameters<SnapshotApi["disks"]>
  ): Promise<Awaited<ReturnType<SnapshotApi["disks"]>>> {
    if (this.#open === null) throw new Error("no snapshot is open");
    return await this.#open.run(async (api) => await api.disks(...args));
  }

  async #ask(contains: string, from: number) {
    const asked = ++this.#asked;
    const page = await this.#open?.run((api) => api.keys(contains, from, KEYS_PER_PAGE)).catch(nullIfAborted);
    return asked === this.#asked && page ? page : null;
  }

  #reset(): void {
    this.#open?.close();
    this.#open = null;
    this.#asked += 1;
    this.search = "";
    this.keys = [];
    this.total = 0;
    this.chosen = null;
    this.history = null;
  }
}

function nullIfAborted(error: unknown): null {
  if (!isAborted(error)) throw error;
  return null;
}
