// Requests that a member forwards to the leader. Only the leader has the time that a lease has left, the
// progress of a learner, and the members that are connected. A member that does not lead forwards such a
// request and relays the response.
//
// etcd does this over HTTP on the peer port (POST /leases, /leases/internal, /members/promote/<id>). Between
// Flotilla members a peer request is a frame like any other. Its first byte distinguishes it from a
// raftpb.Message, since no protobuf message begins with a zero byte:
//
//   | 0x00 | JSON |
//
// The JSON names are part of the protocol between releases: `kind` is "ask" or "tell", and the request
// travels as `question`, its response as `answer`, its number as `askId`.

import { concatBytes, fromHex, fromUtf8, toHex, utf8 } from "../../base/bytes.ts";
import { type EtcdError, GRPC_CODE_NUMBER, type GrpcCode, otherError } from "../../base/etcd_error.ts";
import { type MemberId, memberId } from "../../base/ids.ts";
import type { LeaseId } from "../kv/requests.ts";
import { decodeOrExplain, type Malformed, MalformedBytes } from "./malformed.ts";
import { asObject, type MemberInfo } from "./member_context.ts";

/** Requests of clients that only a leader can answer. */
export type ForwardedRequest =
  /** With `requireLeader`, it fails once the client's member has lost its leader. The leader ignores that field. */
  | { readonly kind: "leaseKeepAlive"; readonly id: LeaseId; readonly requireLeader?: true }
  | { readonly kind: "leaseTimeToLive"; readonly id: LeaseId; readonly keys: boolean }
  | { readonly kind: "memberPromote"; readonly member: MemberId }
  /**
   * These two ask whether the change is allowed; the forwarding member proposes it. `unixSeconds` becomes
   * part of the new member's id, as in etcd.
   */
  | {
    readonly kind: "memberAdd";
    readonly peerUrls: readonly string[];
    readonly isLearner: boolean;
    readonly unixSeconds: number;
  }
  | { readonly kind: "memberRemove"; readonly member: MemberId };

export type ForwardedResponse =
  | { readonly kind: "leaseKeepAlive"; readonly id: LeaseId; readonly ttl: number }
  /**
   * Seconds. `ttl` is -1 when there is no such lease, or it has expired. `keys` is empty unless requested.
   */
  | {
    readonly kind: "leaseTimeToLive";
    readonly id: LeaseId;
    readonly ttl: number;
    readonly grantedTtl: number;
    readonly keys: readonly Uint8Array[];
  }
  /** Also the result of `memberList`. `changed` is the member added, promoted or updated. */
  | {
    readonly kind: "members";
    readonly members: readonly MemberInfo[];
    readonly changed: MemberInfo | null;
  }
  | { readonly kind: "done" }
  | EtcdError;

/** The route of a forwarded request, and the numbers that identify it. */
export interface PeerRoute {
  readonly from: MemberId;
  readonly to: MemberId;
  /** The start of the forwarding member: a response to a request of an earlier start is dropped. */
  readonly startId: number;
  /** The forwarding member's number for the request. */
  readonly requestNumber: number;
}

export interface PeerRequest extends PeerRoute {
  readonly kind: "peerRequest";
  readonly request: ForwardedRequest;
}

export interface PeerResponse extends PeerRoute {
  readonly kind: "peerResponse";
  readonly response: ForwardedResponse;
}

const PEER_REQUEST_TAG = 0x00;

/** Whether a frame from the network is a peer request or its response; all others are raftpb.Messages. */
export function isPeerRequestFrame(frame: Uint8Array): boolean {
  return frame[0] === PEER_REQUEST_TAG;
}

export function encodePeerRequest(message: PeerRequest | PeerResponse): Uint8Array {
  const { from, to, startId, requestNumber } = message;
  const fields = {
    from,
    to,
    startId,
    askId: requestNumber,
    ...(message.kind === "peerRequest"
      ? { kind: "ask", question: message.request }
      : { kind: "tell", answer: message.response }),
  };
  const json = JSON.stringify(fields, (_, value) => (value instanceof Uint8Array ? toHex(value) : value));
  return concatBytes([Uint8Array.of(PEER_REQUEST_TAG), utf8(json)]);
}

/** Never throws: an invalid frame, or one with a kind of a later release, is malformed. */
export function decodePeerRequest(frame: Uint8Array): PeerRequest | PeerResponse | Malformed {
  return decodeOrExplain(() => {
    const fields = asObject(JSON.parse(fromUtf8(frame.subarray(1))));
    const route: PeerRoute = {
      from: asMemberId(fields.from),
      to: asMemberId(fields.to),
      startId: asInteger(fields.startId),
      requestNumber: asInteger(fields.askId),
    };
    if (fields.kind === "ask") {
      return { ...route, kind: "peerRequest", request: readRequest(asObject(fields.question)) };
    }
    if (fields.kind === "tell") {
      return { ...route, kind: "peerResponse", response: readResponse(asObject(fields.answer)) };
    }
    throw new MalformedBytes(`a peer request of kind ${fields.kind}`);
  });
}

type Fields = Readonly<Record<string, unknown>>;

function readRequest(fields: Fields): ForwardedRequest {
  switch (fields.kind) {
    case "leaseKeepAlive":
      return { kind: "leaseKeepAlive", id: asId(fields.id) };
    case "leaseTimeToLive":
      return { kind: "leaseTimeToLive", id: asId(fields.id), keys: fields.keys === true };
    case "memberPromote":
    case "memberRemove":
      return { kind: fields.kind, member: asMemberId(fields.member) };
    case "memberAdd":
      return {
        kind: "memberAdd",
        peerUrls: asList(fields.peerUrls).map(asString),
        isLearner: fields.isLearner === true,
        unixSeconds: asInteger(fields.unixSeconds),
      };
    default:
      throw new MalformedBytes(`a request of kind ${fields.kind}`);
  }
}

function readResponse(fields: Fields): ForwardedResponse {
  switch (fields.kind) {
    case "leaseKeepAlive":
      return { kind: "leaseKeepAlive", id: asId(fields.id), ttl: asInteger(fields.ttl) };
    case "leaseTimeToLive":
      return {
        kind: "leaseTimeToLive",
        id: asId(fields.id),
        ttl: asInteger(fields.ttl),
        grantedTtl: asInteger(fields.grantedTtl),
        keys: asList(fields.keys).map(asBytes),
      };
    case "members":
      return {
        kind: "members",
        members: asList(fields.members).map(readMemberInfo),
        changed: fields.changed === null ? null : readMemberInfo(fields.changed),
      };
    case "done":
      return { kind: "done" };
    case "error": {
      const code = asString(fields.code);
      if (!Object.hasOwn(GRPC_CODE_NUMBER, code)) throw new MalformedBytes(`an error of code ${code}`);
      return otherError(asString(fields.message), code as GrpcCode);
    }
    default:
      throw new MalformedBytes(`a response of kind ${fields.kind}`);
  }
}

function readMemberInfo(value: unknown): MemberInfo {
  const fields = asObject(value);
  return {
    id: asMemberId(fields.id),
    name: asString(fields.name),
    peerUrls: asList(fields.peerUrls).map(asString),
    clientUrls: asList(fields.clientUrls).map(asString),
    isLearner: fields.isLearner === true,
  };
}

function asList(value: unknown): readonly unknown[] {
  if (!Array.isArray(value)) throw new MalformedBytes("not a list");
  return value;
}

function asString(value: unknown): string {
  if (typeof value !== "string") throw new MalformedBytes("not a text");
  return value;
}

function asInteger(value: unknown): number {
  if (!Number.isSafeInteger(value)) throw new MalformedBytes("not a safe integer");
  return value as number;
}

/** 16 lowercase hex digits, like every id in the core. */
function asId(value: unknown): string {
  const text = asString(value);
  if (!/^[0-9a-f]{16}$/.test(text)) throw new MalformedBytes("not an id");
  return text;
}

function asMemberId(value: unknown): MemberId {
  const id = asId(value);
  if (/^0+$/.test(id)) throw new MalformedBytes("the id 0, which no member has");
  return memberId(id);
}

function asBytes(value: unknown): Uint8Array {
  const text = asString(value);
  if (!/^([0-9a-f]{2})*$/.test(text)) throw new MalformedBytes("not hex");
  return fromHex(text);
}
