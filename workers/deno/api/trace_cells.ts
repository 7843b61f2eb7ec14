// What the trace's readers, who do not log in, get to see of the log's keys and values.

import { equalBytes } from "#core/base/bytes.ts";
import type { LogIndex, Revision } from "#core/base/ids.ts";
import { firstWrittenKey } from "#core/member/facts/entry_details.ts";
import type { KeyValue } from "#core/member/kv/requests.ts";
import type { Member } from "#core/member/member.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { decodeLogCommand } from "#core/member/wire/request_codec.ts";
import { V2_PREFIX } from "../v3_view/v2_layout.ts";

/** More than a cell shows of a value. */
const COMPARED_BYTES_MAX = 128;

type Source = Pick<Member, "entryAt" | "machine">;

/**
 * Strips the cells after `shownIndex`, and those whose revision a compaction has removed. A compaction is an entry
 * itself, so it is among the newest cells if it concerns one of them.
 */
export function shownCells(log: readonly LogCell[], shownIndex: LogIndex, member: Source): LogCell[] {
  const compaction = log.findLast(({ details, safety }) =>
    details?.kind === "compact" && safety === "applied"
  );
  const isCompacted = (cell: LogCell) => cell.index < (compaction?.index ?? 0) && !isStored(cell, member);
  return log.map((cell) =>
    cell.index > shownIndex || isCompacted(cell) || isOfV2(cell) ? withoutData(cell) : cell
  );
}

/** v2 keys have their own authentication. The v2 API changes them only in transactions. */
function isOfV2({ details }: LogCell): boolean {
  return details?.kind === "txn" && details.key.startsWith(V2_PREFIX);
}

/** Whether a client can still read the key and the value that an applied cell shows. True if it shows neither. */
function isStored({ index, kind, internal, label, details }: LogCell, member: Source): boolean {
  // A long transaction has no details, and is not decoded.
  if (kind !== "normal" || internal || (label === "txn" && details === undefined)) return true;
  const command = decodeLogCommand(member.entryAt(index).data);
  if (command.kind !== "command") return true;
  const { request } = command;
  if (request.kind !== "put" && request.kind !== "deleteRange" && request.kind !== "txn") return true;
  const key = firstWrittenKey(request);
  const value = request.kind === "put" && !request.ignoreValue ? request.value : null;
  return key === null ||
    hasVersion(member, { index, key }, (stored) => value === null || looksAlike(stored.value, value));
}

/** An entry adds at most one revision, which bounds the revisions at which its key is looked up. */
function hasVersion(
  { machine: { kv, applied } }: Source,
  { index, key }: { readonly index: LogIndex; readonly key: Uint8Array },
  matches: (stored: KeyValue) => boolean,
): boolean {
  const before: Revision = kv.revision - (applied - index) - 1;
  for (let revision = Math.max(before, kv.compactRevision, 1); revision <= kv.revision; revision++) {
    const stored = kv.keyValueAt(key, revision);
    if (stored !== null && matches(stored)) return true;
  }
  return false;
}

function looksAlike(one: Uint8Array, other: Uint8Array): boolean {
  return one.length === other.length &&
    equalBytes(one.subarray(0, COMPARED_BYTES_MAX), other.subarray(0, COMPARED_BYTES_MAX));
}

/** Strips the key, the value and the lease from a cell. */
function withoutData(whole: LogCell): LogCell {
  const { details, ...cell } = whole;
  if (cell.kind !== "normal" || cell.internal || details?.kind === "joinLease") return whole;
  if (details?.kind === "delete") return { ...cell, label: "del" };
  // Without details, a put's label is its whole key and value.
  const isPut = details ? details.kind === "put" : cell.label.includes("=");
  return isPut ? { ...cell, label: "put" } : cell;
}
