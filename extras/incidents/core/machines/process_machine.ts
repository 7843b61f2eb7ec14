// The machine under a simulated `etcd` process.

import type { Prng } from "#core/base/prng.ts";
import type { ClusterAnswer } from "#core/etcd/start/first_start.ts";
import type { PeerHash } from "#core/etcd/corruption.ts";
import type { ReleaseName } from "#core/member/release.ts";
import type { VirtualTime } from "./virtual_time.ts";

export interface DiskSpeed {
  /** How long a write takes until it is durable. */
  readonly syncMs: number;
  /** The speed of defragmentation. */
  readonly rewriteBytesPerMs: number;
}

/** What a process needs from its machine, and what it can ask its peers. */
export interface ProcessMachine {
  /** That of the drill; see core/member/behaviour.ts. */
  readonly behaviour: number;
  readonly time: VirtualTime;
  readonly prng: Prng;
  readonly diskSpeed: DiskSpeed;
  readonly ballastBytes: number;
  readonly isDiskFull: boolean;
  /** Whether the data directory has lost its file snap/db. */
  lacksDatabase(dataDir: string): boolean;
  /** Reports increased memory use, which may trigger the OOM killer. */
  onMemory(bytes: number): void;
  /** @param line as journalctl shows it: "I | embed: ready to serve client requests". */
  log(line: string): void;
  /** The member list, as the member at this peer URL gives it. Null without an answer. */
  membersAt(peerUrl: string): ClusterAnswer | null;
  /** The release of the member at this peer URL; null if it is unreachable. */
  releaseAt(peerUrl: string): ReleaseName | null;
  /** The hash of the keys of the member at this peer URL. */
  hashAt(peerUrl: string, revision: number): PeerHash | null;
  /** Called when the process exits on its own. */
  onEnded(): void;
}
