// Which peers are etcd, and of which release. The rules for passwords and for v2 keys both depend on it. It is what
// each peer said when it last connected, also before a restart. A peer that has never answered counts as Flotilla.

import type { LogIndex, MemberId } from "#core/base/ids.ts";
import { hasEntriesOf35 } from "#core/base/versions.ts";
import type { Output } from "#core/member/io.ts";
import type { EtcdVersions } from "./etcd_peers_file.ts";

export type Program =
  | { readonly kind: "flotilla" }
  | { readonly kind: "etcd"; readonly version: string | null };

interface Parts {
  /** Null if the data directory has no such file. */
  readonly stored: EtcdVersions | null;
  /** The end of the log that this start has found on the disk; 0 for a new member. */
  readonly lastStoredIndex: LogIndex;
  /** The present peers, without those that were removed. */
  readonly peers: () => readonly MemberId[];
  /** Returns whether it has succeeded. */
  readonly save: (versions: EtcdVersions) => boolean;
}

export class EtcdPeers {
  readonly #parts: Parts;
  readonly #versions: Map<MemberId, string | null>;
  /** The peers that have answered since this start. */
  readonly #answered = new Set<MemberId>();
  #isSaved: boolean;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#versions = new Map(parts.stored);
    this.#isSaved = parts.stored !== null;
  }

  get hasAny(): boolean {
    return this.#parts.peers().some((peer) => this.#versions.has(peer));
  }

  get hasEtcd34(): boolean {
    return this.#parts.peers().some((peer) => this.isEtcd34(peer));
  }

  isEtcd(peer: MemberId): boolean {
    return this.#versions.has(peer);
  }

  /** Whether it is etcd of a release before 3.5. */
  isEtcd34(peer: MemberId): boolean {
    const version = this.#versions.get(peer) ?? null;
    return version !== null && !hasEntriesOf35(version);
  }

  /** Whether the peer has said what it is since this start. Before that, it may have been replaced or downgraded. */
  hasAnswered(peer: MemberId): boolean {
    return this.#answered.has(peer);
  }

  /** Call this when a peer connects or answers, before its messages are handled. */
  onAnswer(peer: MemberId, program: Program): void {
    this.#answered.add(peer);
    const before = this.#versions.get(peer);
    if (program.kind === "etcd") this.#versions.set(peer, program.version);
    else this.#versions.delete(peer);
    if (this.#versions.get(peer) !== before || !this.#isSaved) this.#save();
  }

  /**
   * Migrates a data directory without the file. Its log may hold an entry that only etcd can apply, such as a v2
   * write. Then each peer counts as etcd until it answers.
   *
   * Call this with the outputs of the recovery once the peers are set, and with those of each step.
   */
  onOutputs(outputs: readonly Output[]): void {
    const { stored, lastStoredIndex, peers } = this.#parts;
    if (stored !== null) return;
    if (!outputs.some((output) => output.kind === "skipped" && output.index <= lastStoredIndex)) return;
    const silent = peers().filter((peer) => !this.#answered.has(peer) && !this.#versions.has(peer));
    for (const peer of silent) this.#versions.set(peer, null);
    if (silent.length > 0) this.#save();
  }

  #save(): void {
    this.#isSaved = this.#parts.save(this.#versions);
  }
}
