// Finds the entries at the start of a log that only set up the cluster. They are identified by content, never
// by label, so a user's request is never included.

import type { LogIndex, MemberId } from "../../base/ids.ts";
import { joinLock } from "../membership/join_leases.ts";
import type { LogCell } from "./view.ts";

/**
 * Returns the index of the last bootstrap entry (initial members, first no-op, published addresses, cluster
 * version), or 0 if the log does not start at index 1.
 */
export function lastBootstrapIndex(log: readonly LogCell[]): LogIndex {
  if (log[0]?.index !== 1) return 0;
  let emptyCount = 0;
  // A slow start can take several elections before the version is agreed.
  const versionAt = log.findIndex(({ internal }) => internal?.kind === "clusterVersion");
  const end = log.findIndex(({ kind, internal }, at) => {
    if (internal?.kind === "noOp") return ++emptyCount > 1 && at > versionAt;
    // A membership change after the first election is not part of the bootstrap.
    if (kind !== "normal") return emptyCount > 0;
    return internal === undefined;
  });
  return end < 0 ? log.at(-1)!.index : end;
}

/** Like `lastBootstrapIndex`, but includes each `--join` that came before the first request of a user. */
export function lastSetupIndex(log: readonly LogCell[]): LogIndex {
  let end = lastBootstrapIndex(log);
  if (end === 0) return 0;
  const joining = new Set<MemberId | null>();
  for (const { index, term, internal, details } of withJoinLeases(log).slice(end)) {
    if (details?.kind === "joinLease") joining.add(details.learner);
    const changesJoiner = (details?.kind === "addLearner" || details?.kind === "promote") &&
      joining.has(details.member);
    if (details?.kind === "joinLease" || changesJoiner) end = index;
    else if (internal === undefined) break;
    // An election after the last join stays visible.
    else if (index === end + 1 && term === log[end - 1]!.term) end = index;
  }
  return end;
}

/** Marks the entries that grant or revoke a lease of `--join`. */
export function withJoinLeases(log: readonly LogCell[]): readonly LogCell[] {
  const learners = new Map<string, MemberId | null>([[joinLock(), null]]);
  for (const { details } of log.toReversed()) {
    if (details?.kind === "addLearner") learners.set(details.joinMark, details.member);
  }
  return log.map((cell) => {
    const { details } = cell;
    const isLease = details?.kind === "leaseGrant" || details?.kind === "leaseRevoke";
    const learner = isLease ? learners.get(details.lease) : undefined;
    return learner === undefined ? cell : { ...cell, details: { kind: "joinLease", learner } };
  });
}
