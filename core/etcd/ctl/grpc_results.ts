// The responses of etcd's API as the results that etcdctl's commands print.

import type { ClusterId, MemberId, Revision } from "../../base/ids.ts";
import type { ClientResult, MemberInfo } from "../../member/io.ts";
import type { KeyValue } from "../../member/kv/requests.ts";
import type { WireHeader } from "../../member/wire/kv_messages.ts";
import type { MemberAnswer } from "../api/answers.ts";
import { Event_EventType, type KeyValue as WireKeyValue } from "../../member/wire/gen/kv_pb.ts";
import * as rpc from "../../member/wire/gen/rpc_pb.ts";
import { int64ToId, leaseFromWire, uint64ToId } from "../../member/wire/integers.ts";

export function responseHeader(header: WireHeader | undefined): MemberAnswer["header"] {
  return {
    clusterId: uint64ToId(header?.clusterId ?? 0n) as ClusterId,
    memberId: memberId(header?.memberId ?? 0n),
    revision: Number(header?.revision ?? 0n),
    raftTerm: Number(header?.raftTerm ?? 0n),
  };
}

export function compact({ header }: rpc.CompactionResponse): ClientResult {
  return { kind: "compact", revision: revisionOf(header) };
}

export function watch(response: rpc.WatchResponse): ClientResult {
  const { header, created, canceled, cancelReason, fragment } = response;
  return {
    kind: "watch",
    watchId: Number(response.watchId),
    revision: revisionOf(header),
    compactRevision: Number(response.compactRevision),
    created,
    cancelled: canceled,
    cancelReason,
    fragment,
    events: response.events.map(({ type, kv, prevKv }) => ({
      kind: type === Event_EventType.PUT ? "put" : "delete",
      kv: keyValue(kv!),
      prevKv: prevKv ? keyValue(prevKv) : null,
    })),
  };
}

export function granted({ header, ID, TTL }: rpc.LeaseGrantResponse): ClientResult {
  return { kind: "leaseGrant", revision: revisionOf(header), id: int64ToId(ID), ttl: Number(TTL) };
}

export function revoked({ header }: rpc.LeaseRevokeResponse): ClientResult {
  return { kind: "leaseRevoke", revision: revisionOf(header) };
}

export function renewed({ header, ID, TTL }: rpc.LeaseKeepAliveResponse): ClientResult {
  return { kind: "leaseKeepAlive", revision: revisionOf(header), id: int64ToId(ID), ttl: Number(TTL) };
}

export function timeToLive({ ID, TTL, grantedTTL, keys }: rpc.LeaseTimeToLiveResponse): ClientResult {
  return {
    kind: "leaseTimeToLive",
    id: int64ToId(ID),
    ttl: Number(TTL),
    grantedTtl: Number(grantedTTL),
    keys,
  };
}

export function leases({ leases }: rpc.LeaseLeasesResponse): ClientResult {
  return { kind: "leaseLeases", ids: leases.map(({ ID }) => int64ToId(ID)) };
}

export function members(
  { members, member }: Pick<rpc.MemberAddResponse, "members" | "member">,
): ClientResult {
  return { kind: "members", members: members.map(memberInfo), changed: member ? memberInfo(member) : null };
}

export function status(response: rpc.StatusResponse): ClientResult {
  const { version, leader, isLearner, errors } = response;
  return {
    kind: "status",
    version,
    isLearner,
    errors,
    dbSizeBytes: Number(response.dbSize),
    dbSizeInUseBytes: Number(response.dbSizeInUse),
    leader: leader === 0n ? null : memberId(leader),
    raftIndex: Number(response.raftIndex),
    raftAppliedIndex: Number(response.raftAppliedIndex),
    raftTerm: Number(response.raftTerm),
    clusterVersion: response.storageVersion || null,
    quotaBytes: Number(response.dbSizeQuota),
    downgrade: response.downgradeInfo?.targetVersion || null,
  };
}

export function hashKv({ hash, compactRevision, hashRevision }: rpc.HashKVResponse): ClientResult {
  return {
    kind: "hashKv",
    hash,
    compactRevision: Number(compactRevision),
    hashRevision: Number(hashRevision),
  };
}

export function alarms({ alarms }: rpc.AlarmResponse): ClientResult {
  return {
    kind: "alarms",
    alarms: alarms.map(({ memberID, alarm }) => ({
      member: memberId(memberID),
      alarm: alarm === rpc.AlarmType.NOSPACE ? "noSpace" : "corrupt",
    })),
  };
}

export function done(): ClientResult {
  return { kind: "done" };
}

export function keyValue(
  { key, value, createRevision, modRevision, version, lease }: WireKeyValue,
): KeyValue {
  return {
    key,
    value,
    createRevision: Number(createRevision),
    modRevision: Number(modRevision),
    version: Number(version),
    lease: leaseFromWire(lease),
  };
}

function memberInfo({ ID, name, peerURLs, clientURLs, isLearner }: rpc.Member): MemberInfo {
  return { id: memberId(ID), name, peerUrls: peerURLs, clientUrls: clientURLs, isLearner };
}

function memberId(id: bigint): MemberId {
  return uint64ToId(id) as MemberId;
}

function revisionOf(header: rpc.ResponseHeader | undefined): Revision {
  return Number(header?.revision ?? 0n);
}
