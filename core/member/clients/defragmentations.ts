// Defragmentation requests. Each first waits until the member has caught up, then resets the size of the
// database, and ends when the member has rewritten its files. If they do not fit, the old size returns.
//
// Catching up matters because operators compact through one member, and defragment the next one at once. If
// that member had not applied the compaction yet, it would keep its whole size.

import type { LogIndex } from "../../base/ids.ts";
import type { BackendQuota } from "../replication/backend_quota.ts";
import type { Consensus } from "../replication/consensus.ts";

/**
 * The requests that have caught up, each with the index that was applied by then, oldest first. The member's
 * own has no ID.
 */
export type DefragmentationsState = readonly (readonly [requestId: number | null, index: LogIndex])[];
/** The requests that wait for a read index, each with the tick at which it goes on without one. */
export type CatchingUpState = readonly (readonly [requestId: number, deadlineTick: number])[];

/** Stored in saved runs. Each field is left out while it is empty. */
export interface DefragmentationsCapture {
  readonly defragmentations?: DefragmentationsState;
  readonly catchingUp?: CatchingUpState;
  readonly defragmentsAtStart?: StartPlan;
  readonly fileBytesBeforeDefrag?: number;
}

interface Parts {
  readonly consensus: Consensus;
  readonly quota: BackendQuota;
}

interface StartPlan {
  /** The end of the log at the start. After a crash, its last entries are not known to be committed. */
  readonly lastIndex: LogIndex;
  readonly freeBytesMin: number;
}

export class Defragmentations {
  readonly #consensus: Consensus;
  readonly #quota: BackendQuota;
  #catchingUp: CatchingUpState;
  #rewriting: DefragmentationsState;
  #atStart: StartPlan | null;
  /** The size of the database before the rewriting began; 0 while there is none. */
  #fileBytesBefore: number;

  constructor({ consensus, quota }: Parts, from?: DefragmentationsCapture) {
    this.#consensus = consensus;
    this.#quota = quota;
    this.#catchingUp = from?.catchingUp ?? [];
    this.#rewriting = from?.defragmentations ?? [];
    this.#atStart = from?.defragmentsAtStart ?? null;
    this.#fileBytesBefore = from?.fileBytesBeforeDefrag ?? 0;
  }

  capture(): DefragmentationsCapture {
    return {
      ...(this.#rewriting.length > 0 && { defragmentations: this.#rewriting }),
      ...(this.#catchingUp.length > 0 && { catchingUp: this.#catchingUp }),
      ...(this.#atStart !== null && { defragmentsAtStart: this.#atStart }),
      ...(this.#fileBytesBefore > 0 && { fileBytesBeforeDefrag: this.#fileBytesBefore }),
    };
  }

  get isActive(): boolean {
    return this.#rewriting.length > 0 || this.#catchingUp.length > 0;
  }

  /** Whether the defragmentation at the start still waits for the end of the log. */
  get isPlanned(): boolean {
    return this.#atStart !== null;
  }

  /** While a write is in flight, its completion causes the next step. */
  get needsStep(): boolean {
    return this.#rewriting.length > 0 && !this.#consensus.writeInFlight;
  }

  /** Defragments once the log is replayed, if that frees this much. A learner refuses the request. */
  planAtStart(freeBytesMin: number): void {
    this.#atStart = { lastIndex: this.#consensus.raft.lastIndex, freeBytesMin };
  }

  /** Holds a request until `onCaughtUp`, or until the deadline: a defragmentation needs no quorum. */
  awaitCatchUp(requestId: number, deadlineTick: number): void {
    this.#catchingUp = [...this.#catchingUp, [requestId, deadlineTick]];
  }

  /** Ignores a request that does not wait. */
  onCaughtUp(requestId: number): void {
    if (!this.#catchingUp.some(([id]) => id === requestId)) return;
    this.#catchingUp = this.#catchingUp.filter(([id]) => id !== requestId);
    this.begin(requestId);
  }

  /** The requests that have waited long enough. A member that still has entries to apply is making progress. */
  overdue(): readonly number[] {
    const { ticks, appliesLong } = this.#consensus;
    return appliesLong ? [] : this.#catchingUp.filter(([, tick]) => tick <= ticks).map(([id]) => id);
  }

  begin(requestId: number | null): void {
    const { kv, applied } = this.#consensus.machine;
    this.#fileBytesBefore = Math.max(this.#fileBytesBefore, this.#quota.fileBytes);
    this.#quota.defragment(kv);
    this.#rewriting = [...this.#rewriting, [requestId, applied]];
  }

  /** @returns a request that is done, if any. The work goes on when its client gives up. */
  step(): number | null {
    if (this.#atStart !== null) this.#beginAtStart(this.#atStart);
    const first = this.#rewriting[0];
    if (first === undefined || !this.#consensus.shrinkDisk(first[1])) return null;
    this.#rewriting = this.#rewriting.slice(1);
    if (this.#rewriting.length === 0) this.#fileBytesBefore = 0;
    return first[0];
  }

  /** Ends the rewriting, for which the disk has no room. Returns the requests that have failed. */
  fail(): readonly number[] {
    const failed = this.#rewriting.flatMap(([requestId]) => requestId ?? []);
    this.#quota.growTo(this.#fileBytesBefore);
    this.#rewriting = [];
    this.#fileBytesBefore = 0;
    return failed;
  }

  #beginAtStart({ lastIndex, freeBytesMin }: StartPlan): void {
    const { machine, raft } = this.#consensus;
    if (machine.applied < Math.min(lastIndex, raft.lastIndex)) return;
    this.#atStart = null;
    if (this.#quota.fileBytes - this.#quota.inUseBytes(machine.kv) >= freeBytesMin) this.begin(null);
  }
}
