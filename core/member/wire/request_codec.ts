// Normal log entries in the bytes that etcd writes: an InternalRaftRequest, or, in clusters before 3.5, a
// bare v2 Request for a member's attributes and for the cluster version. etcd 3.7 cannot read v2 requests,
// and etcd 3.4 nothing else.

import { create, fromBinary, type MessageInitShape, toBinary } from "@bufbuild/protobuf";
import { BinaryReader, WireType } from "@bufbuild/protobuf/wire";
import { assert, unreachable } from "../../base/assert.ts";
import { type MemberId, shortId } from "../../base/ids.ts";
import { memoizeRecent } from "../../base/memoize.ts";
import type { Steps } from "../../base/steps.ts";
import { hasEntriesOf35 } from "../../base/versions.ts";
import { type AuthInfo, type AuthRequest, isAuthRequest, NO_USER } from "../auth/requests.ts";
import type { DeleteRangeRequest, KvWriteRequest, LeaseId, PutRequest, TxnRequest } from "../kv/requests.ts";
import { authFromWire, authToWire } from "./auth_messages.ts";
import { idToInt64, idToUint64, int64ToId, invert, saturate, uint64ToId } from "./integers.ts";
import { decodeOrExplain, type Malformed, MalformedBytes } from "./malformed.ts";
import { type Request, RequestSchema } from "./gen/etcdserver_pb.ts";
import { type InternalRaftRequest, InternalRaftRequestSchema } from "./gen/raft_internal_pb.ts";
import { AlarmRequest_AlarmAction as WireAlarmAction, AlarmType as WireAlarmType } from "./gen/rpc_pb.ts";
import { encodeAttributes, readAttributesJson } from "./member_context.ts";
import { decodeLongTxn, decodeWrite, encodeWrite, idOfLongTxn, isLongTxnEntry } from "./write_codec.ts";

/** Identifies a proposal, so that its proposer recognizes the applied entry. 16 hex digits, not all zero. */
export type LogRequestId = string;

export type AlarmAction = "get" | "activate" | "deactivate";
export type AlarmType = "none" | "noSpace" | "corrupt";

export type LogRequest =
  | KvWriteRequest
  | AuthRequest
  /**
   * Lists alarms (through the log, so that the list is current), or raises or clears one. A null member is
   * etcd's 0.
   */
  | {
    readonly kind: "alarm";
    readonly action: AlarmAction;
    readonly member: MemberId | null;
    readonly alarm: AlarmType;
  }
  /** A started member publishes its name and client URLs. */
  | {
    readonly kind: "publish";
    readonly member: MemberId;
    readonly name: string;
    readonly clientUrls: readonly string[];
  }
  /** The leader publishes the API version that all members implement, such as "3.4.0". */
  | { readonly kind: "clusterVersion"; readonly version: string }
  /** The leader records the remaining TTL of long leases. */
  | { readonly kind: "leaseCheckpoint"; readonly checkpoints: readonly LeaseCheckpoint[] }
  /** An operator announces or ends a downgrade. A null target ends it. */
  | { readonly kind: "downgradeInfo"; readonly target: string | null };

export interface LeaseCheckpoint {
  readonly id: LeaseId;
  /** Seconds; 0 for the full time. */
  readonly remainingTtl: number;
}

export interface LogCommand {
  readonly kind: "command";
  readonly id: LogRequestId;
  readonly request: LogRequest;
  /** The user who made the request; missing without authentication. */
  readonly auth?: AuthInfo;
}

type WriteRequest = PutRequest | DeleteRangeRequest | TxnRequest;
type V2Request = Extract<LogRequest, { readonly kind: "publish" | "clusterVersion" }>;

const ALARM_TYPES: Readonly<Record<AlarmType, WireAlarmType>> = {
  none: WireAlarmType.NONE,
  noSpace: WireAlarmType.NOSPACE,
  corrupt: WireAlarmType.CORRUPT,
};
const ALARM_ACTIONS: Readonly<Record<AlarmAction, WireAlarmAction>> = {
  get: WireAlarmAction.GET,
  activate: WireAlarmAction.ACTIVATE,
  deactivate: WireAlarmAction.DEACTIVATE,
};
const ALARM_NAMES = invert(ALARM_TYPES);
const ALARM_ACTION_NAMES = invert(ALARM_ACTIONS);

/** The reason given for entries that etcd logs only to order a read. They are safe to skip. */
export const READ_ONLY_REQUEST = "a request that only reads";

/** InternalRaftRequest.auth_status, which members of Flotilla answer without the log. */
const AUTH_STATUS_FIELD = 1013;

const VERSION_PATH = "/0/version";
const ATTRIBUTES_PATH = /^\/0\/members\/([0-9a-f]{1,16})\/attributes$/;

/**
 * The entry data for `request` with this `id`, made by the user `auth`.
 * @param clusterVersion some requests have another form since 3.5.
 */
export function encodeLogCommand(
  id: LogRequestId,
  request: LogRequest,
  auth: AuthInfo = NO_USER,
  clusterVersion: string | null = null,
): Uint8Array {
  assert(/[1-9a-f]/.test(id), "request id 0");
  if (request.kind === "put" || request.kind === "deleteRange" || request.kind === "txn") {
    return encodeWrite(id, request, auth);
  }
  const uint64 = idToUint64(id);
  // All members have the release of a version that is being set.
  const readers = request.kind === "clusterVersion" ? request.version : clusterVersion;
  if ((request.kind === "publish" || request.kind === "clusterVersion") && !hasEntriesOf35(readers)) {
    return toBinary(RequestSchema, create(RequestSchema, toV2(uint64, request)));
  }
  return toBinary(
    InternalRaftRequestSchema,
    create(InternalRaftRequestSchema, toInternal(uint64, request, auth, clusterVersion)),
  );
}

/**
 * The command in an entry's data. It shares the data's memory, because entries are never changed. Do not call
 * this for an entry without data, which is a new leader's no-op. A request that this release does not support
 * is malformed, too.
 */
export function decodeLogCommand(data: Uint8Array): LogCommand | Malformed {
  return decodeOrExplain(readLogCommand, data);
}

/** The same as `decodeLogCommand`, in steps. Call this for a long transaction. (`isLongTxnEntry`) */
export function* decodeInSteps(data: Uint8Array): Steps<LogCommand | Malformed> {
  return (yield* decodeLongTxn(data)) ?? decodeLogCommand(data);
}

/** The id of the command in an entry's data, without reading a long transaction. Null for malformed data. */
export function idOfLogCommand(data: Uint8Array): LogRequestId | null {
  const id = isLongTxnEntry(data) ? decodeOrExplain(idOfLongTxn, data) : null;
  if (typeof id === "string") return id;
  const command = decodeLogCommand(data);
  return command.kind === "malformed" ? null : command.id;
}

const readLogCommand = memoizeRecent((data): LogCommand => {
  const write = decodeWrite(data);
  if (write !== null) return write;
  if (isBareV2(data)) return readBareV2(data);
  const wire = fromBinary(InternalRaftRequestSchema, data);
  if (wire.v2 !== undefined) return fromV2(wire.v2);
  const id = uint64ToId(wire.ID !== 0n ? wire.ID : wire.header?.ID ?? 0n);
  const { username = "", authRevision = 0n } = wire.header ?? {};
  const { put, deleteRange, txn } = wire;
  if (put ?? deleteRange ?? txn) {
    return readUnusualWrite({
      put,
      deleteRange,
      txn,
      header: { ID: idToUint64(id), username, authRevision },
    });
  }
  const request = fromInternal(wire);
  if (username === "") return { kind: "command", id, request };
  return { kind: "command", id, request, auth: { username, revision: saturate(authRevision) } };
});

const readBareV2 = memoizeRecent((data) => fromV2(fromBinary(RequestSchema, data)), { byContent: true });

/** A write whose entry has other fields before it, or none of its own for the id. */
function readUnusualWrite(fields: MessageInitShape<typeof InternalRaftRequestSchema>): LogCommand {
  const write = decodeWrite(toBinary(InternalRaftRequestSchema, create(InternalRaftRequestSchema, fields)));
  if (write === null) throw new MalformedBytes("several writes in one entry");
  return write;
}

function toInternal(
  id: bigint,
  request: Exclude<LogRequest, WriteRequest>,
  auth: AuthInfo,
  clusterVersion: string | null,
): MessageInitShape<typeof InternalRaftRequestSchema> {
  const header = { ID: id, username: auth.username, authRevision: BigInt(auth.revision) };
  if (isAuthRequest(request)) return { header, ...authToWire(request, hasEntriesOf35(clusterVersion)) };
  switch (request.kind) {
    case "compact":
      return { header, compaction: { revision: BigInt(request.revision), physical: request.physical } };
    case "leaseGrant":
      return { header, leaseGrant: { ID: idToInt64(request.id), TTL: BigInt(request.ttl) } };
    case "leaseRevoke":
      return { header, leaseRevoke: { ID: idToInt64(request.id) } };
    case "alarm":
      return {
        header,
        alarm: {
          action: ALARM_ACTIONS[request.action],
          memberID: request.member === null ? 0n : idToUint64(request.member),
          alarm: ALARM_TYPES[request.alarm],
        },
      };
    case "clusterVersion":
      return { header, clusterVersionSet: { ver: request.version } };
    case "publish": {
      const { member, name, clientUrls } = request;
      const memberAttributes = { name, clientUrls: [...clientUrls] };
      return { header, clusterMemberAttrSet: { memberID: idToUint64(member), memberAttributes } };
    }
    case "leaseCheckpoint": {
      const checkpoints = request.checkpoints.map(({ id, remainingTtl }) => ({
        ID: idToInt64(id),
        remainingTTL: BigInt(remainingTtl),
      }));
      return { header, leaseCheckpoint: { checkpoints } };
    }
    case "downgradeInfo":
      return { header, downgradeInfoSet: { enabled: request.target !== null, ver: request.target ?? "" } };
    default:
      return unreachable(request);
  }
}

function fromInternal(wire: InternalRaftRequest): LogRequest {
  if (wire.compaction) {
    return {
      kind: "compact",
      revision: saturate(wire.compaction.revision),
      physical: wire.compaction.physical,
    };
  }
  if (wire.leaseGrant) {
    return { kind: "leaseGrant", id: int64ToId(wire.leaseGrant.ID), ttl: saturate(wire.leaseGrant.TTL) };
  }
  if (wire.leaseRevoke) return { kind: "leaseRevoke", id: int64ToId(wire.leaseRevoke.ID) };
  if (wire.alarm) {
    const action = ALARM_ACTION_NAMES.get(wire.alarm.action);
    const alarm = ALARM_NAMES.get(wire.alarm.alarm);
    if (action === undefined || alarm === undefined) throw new MalformedBytes("unknown alarm");
    const member = wire.alarm.memberID === 0n ? null : uint64ToId(wire.alarm.memberID) as MemberId;
    return { kind: "alarm", action, member, alarm };
  }
  if (wire.clusterVersionSet) return { kind: "clusterVersion", version: wire.clusterVersionSet.ver };
  if (wire.clusterMemberAttrSet) {
    const { memberID, memberAttributes } = wire.clusterMemberAttrSet;
    if (memberID === 0n) throw new MalformedBytes("attributes of no member");
    const { name = "", clientUrls = [] } = memberAttributes ?? {};
    return { kind: "publish", member: uint64ToId(memberID) as MemberId, name, clientUrls };
  }
  if (wire.leaseCheckpoint) {
    const checkpoints = wire.leaseCheckpoint.checkpoints.map(({ ID, remainingTTL }) => ({
      id: int64ToId(ID),
      remainingTtl: saturate(remainingTTL),
    }));
    return { kind: "leaseCheckpoint", checkpoints };
  }
  if (wire.downgradeInfoSet) {
    const { enabled, ver } = wire.downgradeInfoSet;
    return { kind: "downgradeInfo", target: enabled ? ver : null };
  }
  const auth = authFromWire(wire);
  if (auth !== null) return auth;
  const onlyReads = wire.range !== undefined || wire.$unknown?.some(({ no }) => no === AUTH_STATUS_FIELD);
  throw new MalformedBytes(onlyReads ? READ_ONLY_REQUEST : "a request of an unknown kind");
}

/** etcd writes every scalar of a v2 request, even when zero. */
function toV2(id: bigint, request: V2Request): MessageInitShape<typeof RequestSchema> {
  return {
    ID: id,
    Method: "PUT",
    Path: request.kind === "publish" ? `/0/members/${shortId(request.member)}/attributes` : VERSION_PATH,
    Val: request.kind === "publish" ? encodeAttributes(request) : request.version,
    Dir: false,
    PrevValue: "",
    PrevIndex: 0n,
    Expiration: 0n,
    Wait: false,
    Since: 0n,
    Recursive: false,
    Sorted: false,
    Quorum: false,
    Time: 0n,
    Stream: false,
  };
}

function fromV2(wire: Request): LogCommand {
  const id = uint64ToId(wire.ID);
  if (wire.Method === "QGET") throw new MalformedBytes(`${READ_ONLY_REQUEST}: v2 QGET`);
  if (wire.Method !== "PUT") throw new MalformedBytes(`v2 ${wire.Method} ${wire.Path}`);
  if (wire.Path === VERSION_PATH) {
    return { kind: "command", id, request: { kind: "clusterVersion", version: wire.Val } };
  }
  const member = ATTRIBUTES_PATH.exec(wire.Path)?.[1]?.padStart(16, "0");
  if (member === undefined || /^0+$/.test(member)) throw new MalformedBytes(`v2 PUT ${wire.Path}`);
  return {
    kind: "command",
    id,
    request: { kind: "publish", member: member as MemberId, ...readAttributesJson(wire.Val) },
  };
}

/**
 * Both messages may begin with an id in field 1. Field 2 differs: in an InternalRaftRequest it is a v2
 * Request, which begins with its id (tag byte 8); in a bare v2 Request it is the method's name, which is
 * text.
 */
function isBareV2(data: Uint8Array): boolean {
  const reader = new BinaryReader(data);
  let [field, wireType] = reader.tag();
  if (field === 1) {
    reader.skip(wireType, field);
    if (reader.pos === reader.len) return false;
    [field, wireType] = reader.tag();
  }
  return field === 2 && wireType === WireType.LengthDelimited && reader.bytes()[0] !== 8;
}
