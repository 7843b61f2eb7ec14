// Drops applied entries from memory between two snapshots on disk. The usual 100,000 would take a quarter of a
// member's memory, and large values would be held twice. Only for members with `sendsPresentState`.

import type { LogIndex } from "../../base/ids.ts";
import type { MemberOptions } from "../options.ts";
import type { Raft } from "../raft/raft.ts";
import { isConnected, type Leader } from "./log_retention.ts";

/** `trimByCount` acts once per this many applied entries. */
const TRIM_EVERY_ENTRIES = 1_000;

/** Keeps `catchUpEntries`, and on a leader all that a peer lacks. */
export function trimByCount(
  raft: Raft,
  appliedBefore: LogIndex,
  applied: LogIndex,
  { sendsPresentState, catchUpEntries }: MemberOptions,
): void {
  const isDue = Math.floor(applied / TRIM_EVERY_ENTRIES) > Math.floor(appliedBefore / TRIM_EVERY_ENTRIES);
  if (!isDue || !sendsPresentState) return;
  const matches = Array.from(raft.status().progress.values(), ({ match }) => match);
  raft.compact(Math.min(applied - catchUpEntries, ...matches));
}

/**
 * Keeps `catchUpBytes`, and on a leader all that a connected peer lacks. A peer that is down gets a snapshot
 * when it returns, because waiting for it could exhaust the leader's memory.
 */
export function trimByBytes(
  raft: Raft,
  applied: LogIndex,
  silentElections: Leader["silentElections"],
  { catchUpBytes, catchUpEntries }: MemberOptions,
): void {
  if (catchUpBytes === undefined) return;
  const first = Math.max(raft.firstIndex, applied - catchUpEntries - TRIM_EVERY_ENTRIES);
  if (first > applied) return;
  let bytes = 0;
  const excess = raft.entries(first, applied).findLast(({ data }) => (bytes += data.length) > catchUpBytes);
  if (excess === undefined) return;
  const matches = [...raft.status().progress]
    .filter(([peer, progress]) => isConnected(progress, silentElections(peer)))
    .map(([, { match }]) => match);
  raft.compact(Math.min(excess.index, ...matches));
}
