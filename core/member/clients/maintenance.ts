// Serves the two requests that free space, and are answered only when this member has done the work: `defragment`
// and `compact --physical`. The work is done in steps, between the member's other inputs.

import { otherError } from "../../base/etcd_error.ts";
import { predates } from "../behaviour.ts";
import type { CompactRequest } from "../kv/requests.ts";
import type { MemberOptions } from "../options.ts";
import type { BackendQuota } from "../replication/backend_quota.ts";
import type { Consensus } from "../replication/consensus.ts";
import { Defragmentations, type DefragmentationsCapture } from "./defragmentations.ts";
import { PhysicalCompactions, type PhysicalCompactionsState } from "./physical_compactions.ts";
import type { ReadQueue } from "./read_queue.ts";
import type { Responder } from "./responder.ts";

/** Like etcd's, this message ends with the operating system's error. */
const NO_ROOM = otherError(
  "the defragmented database does not fit beside the old one: no space left on device",
);

/** Stored in saved runs: do not rename these fields. */
export interface MaintenanceState extends DefragmentationsCapture {
  /** Left out while there are none. */
  readonly physicalCompactions?: PhysicalCompactionsState;
}

interface Parts {
  readonly consensus: Consensus;
  readonly quota: BackendQuota;
  readonly reads: ReadQueue;
  readonly responder: Responder;
}

export class Maintenance {
  readonly #options: MemberOptions;
  readonly #parts: Parts;
  readonly #defragmentations: Defragmentations;
  readonly #compactions: PhysicalCompactions;

  /** @param saved the result of `capture`, to continue a saved run. Without it, the member is starting. */
  constructor(options: MemberOptions, parts: Parts, saved?: MaintenanceState) {
    this.#options = options;
    this.#parts = parts;
    this.#defragmentations = new Defragmentations(parts, saved);
    this.#compactions = new PhysicalCompactions(saved?.physicalCompactions);
    const { startDefragBytesMin } = options;
    if (!saved && startDefragBytesMin) this.#defragmentations.planAtStart(startDefragBytesMin);
  }

  capture(): MaintenanceState {
    return {
      ...this.#defragmentations.capture(),
      ...(!this.#compactions.isEmpty && { physicalCompactions: this.#compactions.capture() }),
    };
  }

  get isDefragmenting(): boolean {
    return this.#defragmentations.isActive;
  }

  /** Whether the database may still shrink, because `startDefragBytesMin` asks for a defragmentation at the start. */
  get defragmentsAtStart(): boolean {
    return this.#defragmentations.isPlanned;
  }

  get needsStep(): boolean {
    return this.#defragmentations.needsStep;
  }

  defragment(requestId: number): void {
    const { consensus, quota, reads, responder } = this.#parts;
    const { machine, raft, ticks } = consensus;
    // A member that replays an old saved run lacks later fixes, and takes one of these two shorter paths.
    if (predates(this.#options, "defragmentsDisk")) {
      quota.defragment(machine.kv);
      return responder.respond(requestId, { kind: "done" });
    }
    if (predates(this.#options, "sizeFollowsLog")) return this.#defragmentations.begin(requestId);
    // The member first catches up with the leader, as for a linearizable read, so that it frees all that has
    // been compacted. It waits for at most an election timeout, and not at all without a leader.
    const waitTicks = raft.leader === null ? 0 : this.#options.timing.electionTicks;
    this.#defragmentations.awaitCatchUp(requestId, ticks + waitTicks);
    reads.add(requestId);
  }

  /** The member has caught up for the defragmentation that this request asked for. */
  onCaughtUp(requestId: number): void {
    this.#defragmentations.onCaughtUp(requestId);
  }

  /** @returns whether the response to this applied compaction waits until its history is removed. */
  holdsResponse(requestId: number, { physical, revision }: CompactRequest): boolean {
    if (!physical || predates(this.#options, "sizeFollowsLog")) return false;
    this.#compactions.add(requestId, revision);
    return true;
  }

  cancel(requestId: number): void {
    this.#compactions.remove(requestId);
  }

  /** Begins the defragmentations that have waited too long for the member to catch up. */
  tick(): void {
    for (const requestId of this.#defragmentations.overdue()) {
      this.#parts.reads.remove(requestId);
      this.#defragmentations.onCaughtUp(requestId);
    }
  }

  /** Takes the next step of a defragmentation, and answers the requests that are done. */
  serve(): void {
    const { consensus, responder } = this.#parts;
    const { kv } = consensus.machine;
    if (!this.#compactions.isEmpty) {
      for (const requestId of this.#compactions.takeDone(kv)) {
        responder.respond(requestId, { kind: "compact", revision: kv.revision });
      }
    }
    const finishedRequestId = this.#defragmentations.step();
    if (finishedRequestId !== null) responder.respond(finishedRequestId, { kind: "done" });
  }

  /** A defragmentation writes a snapshot, so it fails if that does not fit on the disk. */
  onSnapshotFailed(): void {
    for (const requestId of this.#defragmentations.fail()) this.#parts.responder.respond(requestId, NO_ROOM);
  }
}
