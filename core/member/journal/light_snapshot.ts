// Saves memory in journals, which keep many small snapshots. A "light" snapshot holds the structurally shared
// state instead of its encoded bytes, and re-encodes it on access.

import { equalBytes } from "../../base/bytes.ts";
import type { Snapshot } from "../raft/types.ts";
import type { Output } from "../io.ts";
import type { Member } from "../member.ts";
import { StateMachine } from "../replication/state_machine.ts";
import { partsOf } from "../replication/state_snapshot.ts";

const light = new WeakSet<Snapshot>();

/** Whether a snapshot holds no bytes of its own, because of its size or of `lightenSnapshot`. */
export function isLight(snapshot: Snapshot): boolean {
  return light.has(snapshot) || partsOf(snapshot) !== null;
}

/**
 * Call this after each step.
 * @param outputs those of the step.
 */
export function lightenSnapshot(member: Member, outputs: readonly Output[]): void {
  const isTaken = outputs.some((output) =>
    output.kind === "trace" && output.event.kind === "snapshot" && output.event.what === "taken"
  );
  if (!isTaken) return;
  const snapshot = snapshotToSaveOf(member);
  if (snapshot === null || isLight(snapshot)) return;
  const state = member.machine.capture();
  const encode = () => StateMachine.restore(state).encode();
  // The member may have applied more entries since.
  if (member.applied !== snapshot.meta.index || !equalBytes(encode(), snapshot.data)) return;
  Object.defineProperty(snapshot, "data", { get: encode, enumerable: true, configurable: true });
  light.add(snapshot);
}

/** The member's own snapshot that is being written, or will be. */
export function snapshotToSaveOf(member: Member): Snapshot | null {
  const { snapshotToSave, inFlight } = member.capture().consensus;
  return snapshotToSave ?? inFlight?.snapshot ?? null;
}
