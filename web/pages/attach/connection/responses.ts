// Reads etcd's JSON answers into plain values. They are outside input: a missing field has proto3's default,
// and a field of a wrong type counts as missing.

import type { Json } from "./gateway.ts";
import { isRecord } from "#core/base/json.ts";

/** A 64-bit id in hex without leading zeros, as etcdctl prints it. */
export type HexId = string;

export interface Header {
  readonly clusterId: HexId;
  readonly memberId: HexId;
  readonly revision: number;
  readonly term: number;
}

/** /v3/maintenance/status */
export interface Status {
  readonly header: Header;
  readonly version: string;
  readonly dbBytes: number;
  /** Null from releases that do not report it (before 3.4). */
  readonly dbBytesInUse: number | null;
  /** Null when this member has no leader. */
  readonly leader: HexId | null;
  readonly term: number;
  /** The last committed index of the member's log, as etcd reports it. */
  readonly index: number;
  /** Null from releases that do not report it (before 3.4). */
  readonly applied: number | null;
  readonly isLearner: boolean;
  /** Alarms and errors, in etcd's words. */
  readonly errors: readonly string[];
}

export interface ListedMember {
  readonly id: HexId;
  /** Empty until the member has started. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  readonly isLearner: boolean;
}

export interface KeyRow {
  /** Base64, as etcd expects it back. */
  readonly key: string;
  readonly value: string;
  readonly modRevision: number;
  readonly version: number;
  /** Null if the key has no lease. */
  readonly lease: HexId | null;
}

export interface KeyPage {
  readonly header: Header;
  readonly rows: readonly KeyRow[];
  /** The number of all matching keys, not only those in this answer. */
  readonly count: number;
}

export interface LeaseLeft {
  readonly id: HexId;
  /** Seconds; -1 when it has run out. */
  readonly ttl: number;
  /** 0 if there is no such lease. */
  readonly grantedTtl: number;
  /** Null if the keys were not asked for. */
  readonly keyCount: number | null;
}

export interface TxnOutcome {
  readonly header: Header;
  readonly succeeded: boolean;
  /** What its first operation has read. */
  readonly rows: readonly KeyRow[];
}

export interface KeyEvent {
  readonly isDelete: boolean;
  readonly row: KeyRow;
}

/** One line of /v3/watch. */
export interface WatchResponse {
  readonly header: Header;
  readonly canceled: boolean;
  readonly events: readonly KeyEvent[];
}

export function readStatus(json: Json): Status | null {
  const header = readHeader(json);
  const version = asString(json["version"]);
  if (header === null || version === "") return null;
  const leader = parseId(json["leader"]);
  return {
    header,
    version,
    dbBytes: asNumber(json["dbSize"]),
    dbBytesInUse: "dbSizeInUse" in json ? asNumber(json["dbSizeInUse"]) : null,
    leader: leader === "0" ? null : leader,
    term: asNumber(json["raftTerm"]),
    index: asNumber(json["raftIndex"]),
    applied: "raftAppliedIndex" in json ? asNumber(json["raftAppliedIndex"]) : null,
    isLearner: json["isLearner"] === true,
    errors: asArray(json["errors"]).filter((one) => typeof one === "string"),
  };
}

export function readMembers(json: Json): readonly ListedMember[] | null {
  if (readHeader(json) === null) return null;
  return asObjects(json["members"]).map((member) => ({
    id: parseId(member["ID"]),
    name: asString(member["name"]),
    peerUrls: asArray(member["peerURLs"]).filter((one) => typeof one === "string"),
    clientUrls: asArray(member["clientURLs"]).filter((one) => typeof one === "string"),
    isLearner: member["isLearner"] === true,
  }));
}

/** /v3/cluster/member/add */
export function readAddedId(json: Json): HexId {
  return parseId(asObjects([json["member"]])[0]?.["ID"]);
}

export function readKeyPage(json: Json): KeyPage | null {
  const header = readHeader(json);
  if (header === null) return null;
  return { header, rows: asObjects(json["kvs"]).map(readRow), count: asNumber(json["count"]) };
}

export function readTxnOutcome(json: Json): TxnOutcome | null {
  const header = readHeader(json);
  const range = asObject(asObjects(json["responses"])[0]?.["response_range"]);
  return header &&
    { header, succeeded: json["succeeded"] === true, rows: asObjects(range?.["kvs"]).map(readRow) };
}

/** /v3/lease/leases */
export function readLeaseIds(json: Json): readonly HexId[] {
  return asObjects(json["leases"]).map((lease) => parseId(lease["ID"]));
}

/** /v3/lease/timetolive with keys */
export function readLeaseLeft(json: Json): LeaseLeft | null {
  if (readHeader(json) === null) return null;
  return {
    id: parseId(json["ID"]),
    ttl: asNumber(json["TTL"]),
    grantedTtl: asNumber(json["grantedTTL"]),
    keyCount: asArray(json["keys"]).length,
  };
}

/** The `result` of a line. */
export function readWatchResponse(result: Json): WatchResponse | null {
  const header = readHeader(result);
  if (header === null) return null;
  return {
    header,
    canceled: result["canceled"] === true,
    events: asObjects(result["events"]).flatMap((event) => {
      const kv = asObject(event["kv"]);
      return kv === null ? [] : [{ isDelete: event["type"] === "DELETE", row: readRow(kv) }];
    }),
  };
}

/** The header of any answer; null where there is none. */
export function readHeader(json: Json): Header | null {
  const header = asObject(json["header"]);
  if (header === null) return null;
  return {
    clusterId: parseId(header["cluster_id"]),
    memberId: parseId(header["member_id"]),
    revision: asNumber(header["revision"]),
    term: asNumber(header["raft_term"]),
  };
}

function readRow(kv: Json): KeyRow {
  const lease = parseId(kv["lease"]);
  return {
    key: asString(kv["key"]),
    value: asString(kv["value"]),
    modRevision: asNumber(kv["mod_revision"]),
    version: asNumber(kv["version"]),
    lease: lease === "0" ? null : lease,
  };
}

/** Ids travel as decimal strings, signed for leases: a double would lose their low bits. */
function parseId(value: unknown): HexId {
  const text = typeof value === "number" ? String(value) : asString(value);
  return /^-?\d{1,20}$/.test(text) ? BigInt.asUintN(64, BigInt(text)).toString(16) : "0";
}

/** The id as etcd's JSON expects it: decimal, and signed as int64 for leases. */
export function decimalOf(id: HexId, signed = false): string {
  const value = BigInt(`0x${id}`);
  return String(signed ? BigInt.asIntN(64, value) : value);
}

function asNumber(value: unknown): number {
  const number = typeof value === "number" ? value : typeof value === "string" ? Number(value) : 0;
  return Number.isFinite(number) ? number : 0;
}

function asString(value: unknown): string {
  return typeof value === "string" ? value : "";
}

function asArray(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

function asObject(value: unknown): Json | null {
  return isRecord(value) ? value as Json : null;
}

function asObjects(value: unknown): readonly Json[] {
  return asArray(value).map(asObject).filter((one) => one !== null);
}
