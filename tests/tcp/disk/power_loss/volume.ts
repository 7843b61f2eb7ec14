// Files and directories that keep only what POSIX promises across a power cut. Unsynced data may be lost,
// sector by sector and in any order, and so may any unsynced change to a directory.

import type { Prng } from "#core/base/prng.ts";

const SECTOR_BYTES = 512;

/** What a power cut keeps of the unsynced changes: none, all, or a seeded selection. */
export type Luck = "none" | "all" | Prng;

export class VolumeFile {
  /** The contents at the last sync, and after each change since. */
  #versions: Uint8Array[];

  constructor(bytes: Uint8Array = new Uint8Array(0)) {
    this.#versions = [bytes];
  }

  get bytes(): Uint8Array {
    return this.#versions.at(-1)!;
  }

  write(offsetBytes: number, bytes: Uint8Array): void {
    this.truncate(Math.max(this.bytes.length, offsetBytes + bytes.length));
    this.bytes.set(bytes, offsetBytes);
  }

  truncate(sizeBytes: number): void {
    const next = new Uint8Array(sizeBytes);
    next.set(this.bytes.subarray(0, sizeBytes));
    this.#versions.push(next);
  }

  sync(): void {
    this.#versions = [this.bytes];
  }

  afterPowerCut(luck: Luck): VolumeFile {
    if (luck === "none" || this.#versions.length === 1) return new VolumeFile(this.#versions[0]);
    if (luck === "all") return new VolumeFile(this.bytes);
    const torn = new Uint8Array(luck.pick(this.#versions).length);
    for (let at = 0; at < torn.length; at += SECTOR_BYTES) {
      torn.set(luck.pick(this.#versions).subarray(at, Math.min(at + SECTOR_BYTES, torn.length)), at);
    }
    return new VolumeFile(torn);
  }
}

export type VolumeNode = VolumeFile | VolumeDirectory;
/** Names that are set or removed (null) together, as by a rename. */
type Change = Readonly<Record<string, VolumeNode | null>>;

export class VolumeDirectory {
  #synced = new Map<string, VolumeNode>();
  #unsynced: Change[] = [];

  get entries(): ReadonlyMap<string, VolumeNode> {
    return this.#unsynced.length === 0 ? this.#synced : this.#with(this.#unsynced);
  }

  change(change: Change): void {
    this.#unsynced.push(change);
  }

  sync(): void {
    this.#synced = this.#with(this.#unsynced);
    this.#unsynced = [];
  }

  afterPowerCut(luck: Luck): VolumeDirectory {
    const kept = this.#unsynced.filter(() => luck === "all" || (luck !== "none" && luck.chance(500)));
    const copy = new VolumeDirectory();
    for (const [name, node] of this.#with(kept)) copy.#synced.set(name, node.afterPowerCut(luck));
    return copy;
  }

  #with(changes: readonly Change[]): Map<string, VolumeNode> {
    const entries = new Map(this.#synced);
    for (const [name, node] of changes.flatMap((change) => Object.entries(change))) {
      if (node === null) entries.delete(name);
      else entries.set(name, node);
    }
    return entries;
  }
}
