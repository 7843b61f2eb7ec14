// The operations through which a scenario reads and changes its cluster.

import type { MemberId } from "../../base/ids.ts";
import type { OperatorAction } from "../../cluster/actions/actions.ts";
import type { ClientRequest, WatchCreate } from "../../member/io.ts";
import type { ClusterReader } from "../../cluster/sim/cluster_reader.ts";
import type { SimRun } from "../../cluster/timeline/run.ts";

export interface ScriptRun {
  /** For reading only; all changes go through this run. */
  readonly sim: ClusterReader;
  /** @returns why the action had no effect, or null. */
  act(action: OperatorAction): string | null;
  /** @returns the number of the request, which its answer carries. */
  request(member: MemberId, request: ClientRequest): number;
  /**
   * Opens a stream with one watch on it.
   * @returns the number of the request, which its answers carry.
   */
  watch(member: MemberId, create: WatchCreate, requireLeader?: boolean): number;
  /** Cancels a request, as when its client disconnects. */
  cancel(member: MemberId, requestId: number): void;
  /** Reports that a client has read one answer of a stream. */
  taken(member: MemberId, requestId: number): void;
  /** Lets this much virtual time pass; with 0, only events that are due now happen. */
  runFor(ms: number): void;
  /** @returns false when `limitMs` of virtual time passed before `done` returned true. */
  runUntil(done: () => boolean, limitMs: number): boolean;
  /**
   * The cluster at this moment as a replayable run, for reading and branching. A live cluster has none at
   * hand.
   */
  moment?(): SimRun;
}
