// The requests of etcdctl's commands as gRPC calls: the client's side of ../services.ts.

import {
  create,
  type DescMessage,
  type DescMethod,
  fromBinary,
  type MessageInitShape,
  type MessageShape,
  toBinary,
} from "@bufbuild/protobuf";
import { violated } from "../../base/assert.ts";
import type { ClientRequest, ClientResult, WatchCreate } from "../../member/io.ts";
import type { RequestOp } from "../../member/kv/requests.ts";
import {
  AlarmRequest_AlarmAction as AlarmAction,
  AlarmType,
  Auth,
  Cluster,
  KV,
  Lease,
  Maintenance,
  type ResponseHeader,
  Watch,
} from "../../member/wire/gen/rpc_pb.ts";
import { idToUint64, leaseToWire } from "../../member/wire/integers.ts";
import { pathOf } from "../../member/wire/rpc.ts";
import { encodeRequest } from "../../member/wire/write_codec.ts";
import type { MemberAnswer } from "../api/answers.ts";
import * as read from "./grpc_results.ts";
import { decodeResponse } from "./kv_results.ts";

export interface WireCall<Answer = MemberAnswer> {
  readonly path: string;
  readonly message: Uint8Array;
  /** The client keeps its side of the call open. */
  readonly isStream: boolean;
  /** The call ends if its member loses its leader. */
  readonly requireLeader?: boolean;
  /** @throws Error if the bytes are not such a response. */
  read(response: Uint8Array): Answer;
}

const ALARM_ACTIONS = {
  get: AlarmAction.GET,
  activate: AlarmAction.ACTIVATE,
  deactivate: AlarmAction.DEACTIVATE,
};
const ALARM_TYPES = { none: AlarmType.NONE, noSpace: AlarmType.NOSPACE, corrupt: AlarmType.CORRUPT };

export function callOf(request: ClientRequest): WireCall {
  const { method: cluster } = Cluster, { method: lease } = Lease, { method: maintenance } = Maintenance;
  switch (request.kind) {
    case "range":
    case "put":
    case "deleteRange":
    case "txn":
      return kvCall(request);
    case "compact":
      return wireCall(KV.method.compact, { ...request, revision: BigInt(request.revision) }, read.compact);
    case "leaseGrant":
      return wireCall(
        lease.leaseGrant,
        { ID: leaseToWire(request.id), TTL: BigInt(request.ttl) },
        read.granted,
      );
    case "leaseRevoke":
      return wireCall(lease.leaseRevoke, { ID: leaseToWire(request.id) }, read.revoked);
    case "leaseKeepAlive":
      return {
        ...wireCall(lease.leaseKeepAlive, { ID: leaseToWire(request.id) }, read.renewed),
        requireLeader: request.requireLeader,
      };
    case "leaseTimeToLive":
      return wireCall(lease.leaseTimeToLive, { ...request, ID: leaseToWire(request.id) }, read.timeToLive);
    case "leaseLeases":
      return wireCall(lease.leaseLeases, {}, read.leases);
    case "memberList":
      return wireCall(cluster.memberList, {}, read.members);
    case "memberAdd":
      return wireCall(cluster.memberAdd, { ...request, peerURLs: [...request.peerUrls] }, read.members);
    case "memberRemove":
      return wireCall(cluster.memberRemove, { ID: idToUint64(request.member) }, read.members);
    case "memberPromote":
      return wireCall(cluster.memberPromote, { ID: idToUint64(request.member) }, read.members);
    case "memberUpdate": {
      const fields = { ID: idToUint64(request.member), peerURLs: [...request.peerUrls] };
      return wireCall(cluster.memberUpdate, fields, read.members);
    }
    case "status":
      return wireCall(maintenance.status, {}, read.status);
    case "hashKv":
      return wireCall(maintenance.hashKV, { revision: BigInt(request.revision) }, read.hashKv);
    case "moveLeader":
      return wireCall(maintenance.moveLeader, { targetID: idToUint64(request.target) }, read.done);
    case "defragment":
      return wireCall(maintenance.defragment, {}, read.done);
    case "alarm":
      return wireCall(maintenance.alarm, {
        action: ALARM_ACTIONS[request.action],
        memberID: request.member === null ? 0n : idToUint64(request.member),
        alarm: ALARM_TYPES[request.alarm],
      }, read.alarms);
    default:
      return violated(`no command sends a ${request.kind} request`);
  }
}

export function watchCall({ key, rangeEnd, prevKv, startRevision }: WatchCreate): WireCall {
  const value = { key, rangeEnd, prevKv, startRevision: BigInt(startRevision) };
  return wireCall(Watch.method.watch, { requestUnion: { case: "createRequest", value } }, read.watch);
}

/** Its response is the token. */
export function loginCall(login: { readonly name: string; readonly password: string }): WireCall<string> {
  return plainCall(Auth.method.authenticate, login, ({ token }) => token);
}

/** Each response is a part of the file. */
export function snapshotCall(): WireCall<Uint8Array> {
  return plainCall(Maintenance.method.snapshot, {}, ({ blob }) => blob);
}

type Method<In, Out> = Omit<DescMethod, "input" | "output"> & { readonly input: In; readonly output: Out };

function kvCall(request: RequestOp): WireCall {
  return {
    path: pathOf(KV.method[request.kind]),
    message: encodeRequest(request),
    isStream: false,
    read: (response) => decodeResponse(response, request.kind),
  };
}

export function wireCall<In extends DescMessage, Out extends DescMessage>(
  method: Method<In, Out>,
  fields: MessageInitShape<In>,
  resultOf: (response: MessageShape<Out>) => ClientResult,
): WireCall {
  return plainCall(method, fields, (response) => {
    const { header } = response as { header?: ResponseHeader };
    return { header: read.responseHeader(header), result: resultOf(response) };
  });
}

function plainCall<In extends DescMessage, Out extends DescMessage, Answer>(
  method: Method<In, Out>,
  fields: MessageInitShape<In>,
  answerOf: (response: MessageShape<Out>) => Answer,
): WireCall<Answer> {
  return {
    path: pathOf(method),
    message: toBinary(method.input, create(method.input, fields)),
    isStream: method.methodKind === "bidi_streaming",
    read: (response) => answerOf(fromBinary(method.output, response)),
  };
}
