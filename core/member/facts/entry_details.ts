// An entry's request as structured data, for when its short label is incomplete.

import type { MemberId, Revision } from "../../base/ids.ts";
import { equalBytes } from "../../base/bytes.ts";
import { beginning, keyText, valueText } from "../../base/printed_key.ts";
import { type LeaseId, prefixEnd, type RequestOp } from "../kv/requests.ts";
import { joinMark } from "../membership/join_leases.ts";
import { changeOf } from "../membership/membership_entry.ts";
import type { ConfChange } from "../raft/types.ts";
import type { LogRequest } from "../wire/request_codec.ts";

/** A longer key or value ends in "…". */
const KEY_BYTES_MAX = 128;
const VALUE_BYTES_MAX = 48;

export type EntryDetails =
  /** `valueBytes` is the full size of a truncated value. A null value means that the key keeps its value. */
  | {
    readonly kind: "put";
    readonly key: string;
    readonly value: string | null;
    readonly valueBytes?: number;
    readonly hasLease?: true;
  }
  | { readonly kind: "delete"; readonly key: string; readonly scope: "key" | "prefix" | "range" }
  /** `key` is the first key that it may write. */
  | { readonly kind: "txn"; readonly key: string }
  | { readonly kind: "compact"; readonly revision: Revision }
  | { readonly kind: "leaseGrant"; readonly lease: LeaseId; readonly ttl: number }
  | { readonly kind: "leaseRevoke"; readonly lease: LeaseId }
  /** Replaces a grant or revoke of a `--join` lease. `learner` is null for the lock. (setup.ts) */
  | { readonly kind: "joinLease"; readonly learner: MemberId | null }
  | { readonly kind: "addLearner"; readonly member: MemberId; readonly joinMark: LeaseId }
  | { readonly kind: "add" | "promote" | "remove" | "update"; readonly member: MemberId };

/** Null if the label is complete, like "x=7". Views are sent many times a second, so they must stay small. */
export function requestDetails(request: LogRequest, label: string): EntryDetails | null {
  switch (request.kind) {
    case "put": {
      const key = shownKey(request.key);
      const value = request.ignoreValue ? null : shortened(request.value, VALUE_BYTES_MAX, valueText);
      const hasLease = request.lease !== "";
      if (!hasLease && label === `${key}=${value}` && !key.includes("=")) return null;
      const isCutOff = request.value.length > VALUE_BYTES_MAX;
      const size = isCutOff && { valueBytes: request.value.length };
      return { kind: "put", key, value, ...size, ...(hasLease && { hasLease }) };
    }
    case "deleteRange": {
      const { key, rangeEnd } = request;
      if (rangeEnd.length === 0) return { kind: "delete", key: shownKey(key), scope: "key" };
      const isPrefix = equalBytes(rangeEnd, prefixEnd(key));
      return { kind: "delete", key: shownKey(key), scope: isPrefix ? "prefix" : "range" };
    }
    case "txn": {
      const key = firstWrittenKey(request);
      return key === null ? null : { kind: "txn", key: shownKey(key) };
    }
    case "compact":
      return { kind: "compact", revision: request.revision };
    case "leaseGrant":
      return { kind: "leaseGrant", lease: request.id, ttl: request.ttl };
    case "leaseRevoke":
      return { kind: "leaseRevoke", lease: request.id };
    default:
      return null;
  }
}

/** Null for the entries of joint consensus, and for those of a Raft without a member list. */
export function changeDetails(confChange: ConfChange): EntryDetails | null {
  const change = changeOf(confChange);
  if (change === null) return null;
  if (change.kind !== "add") return { kind: change.kind, member: change.id };
  const { id: member, isLearner, peerUrls } = change.member;
  return isLearner ? { kind: "addLearner", member, joinMark: joinMark(peerUrls) } : { kind: "add", member };
}

export function firstWrittenKey(operation: RequestOp): Uint8Array | null {
  if (operation.kind === "range") return null;
  if (operation.kind !== "txn") return operation.key;
  for (const inner of [...operation.success, ...operation.failure]) {
    const key = firstWrittenKey(inner);
    if (key !== null) return key;
  }
  return null;
}

function shownKey(key: Uint8Array): string {
  return shortened(key, KEY_BYTES_MAX, keyText);
}

function shortened(bytes: Uint8Array, lengthMax: number, asText: (bytes: Uint8Array) => string): string {
  return asText(beginning(bytes, lengthMax)) + (bytes.length > lengthMax ? "…" : "");
}
