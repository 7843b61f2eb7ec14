// Every kind of client request, in an order in which most of them succeed.

import { EMPTY_BYTES, utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { ClientRequest, WatchCreate } from "#core/member/io.ts";
import {
  compare,
  deleteRangeRequest,
  putRequest,
  rangeRequest,
  txnRequest,
} from "#core/member/kv/requests.ts";

const key = utf8("k");
const value = utf8("v");
const rangeEnd = utf8("z");
const lease = "0000000000000007";

export const PUT = putRequest({ key, value });

export const WATCH: WatchCreate = {
  watchId: 0,
  key,
  rangeEnd,
  startRevision: 1,
  prevKv: true,
  noPut: false,
  noDelete: false,
  progressNotify: true,
  fragment: false,
};

export const STORE_REQUESTS: readonly ClientRequest[] = [
  PUT,
  { kind: "leaseGrant", id: lease, ttl: 60 },
  { kind: "leaseGrant", id: "", ttl: 1 },
  putRequest({ key: utf8("leased"), value, lease }),
  putRequest({ key, value: utf8("w"), prevKv: true }),
  rangeRequest({ key, rangeEnd, limit: 1, sortOrder: "descend", sortTarget: "mod" }),
  rangeRequest({ key, serializable: true, revision: 2 }),
  txnRequest({
    compare: [
      compare({ key, target: { kind: "version", value: 1 }, result: "greater" }),
      compare({ key, target: { kind: "value", value }, result: "notEqual" }),
      compare({ key, target: { kind: "lease", value: "" } }),
    ],
    success: [PUT, txnRequest({ success: [rangeRequest({ key })] })],
    failure: [deleteRangeRequest({ key })],
  }),
  { kind: "leaseKeepAlive", id: lease },
  { kind: "leaseTimeToLive", id: lease, keys: true },
  { kind: "leaseLeases" },
  { kind: "leaseRevoke", id: lease },
  deleteRangeRequest({ key, prevKv: true }),
  { kind: "compact", revision: 3, physical: false },
  { kind: "compact", revision: 5, physical: true },
  rangeRequest({ key, revision: 2 }),
  { kind: "defragment" },
  { kind: "status" },
  { kind: "hash" },
  { kind: "hashKv", revision: 0 },
];

export const AUTH_REQUESTS: readonly ClientRequest[] = [
  { kind: "userAdd", name: "root", passwordHash: "first", noPassword: false },
  { kind: "userChangePassword", name: "root", passwordHash: "second" },
  { kind: "roleAdd", name: "root" },
  { kind: "roleGrantPermission", name: "root", permission: { type: "read", key, rangeEnd: EMPTY_BYTES } },
  { kind: "userGrantRole", name: "root", role: "root" },
  { kind: "userGet", name: "root" },
  { kind: "roleGet", name: "root" },
  { kind: "userList" },
  { kind: "roleList" },
  { kind: "roleRevokePermission", name: "root", key, rangeEnd: EMPTY_BYTES },
  { kind: "userAdd", name: "guest", passwordHash: "", noPassword: true },
  { kind: "roleAdd", name: "guest" },
  { kind: "userGrantRole", name: "guest", role: "guest" },
  { kind: "userRevokeRole", name: "guest", role: "guest" },
  { kind: "roleDelete", name: "guest" },
  { kind: "userDelete", name: "guest" },
  { kind: "authStatus" },
  { kind: "authEnable" },
  { kind: "passwordOf", name: "root" },
  { kind: "authenticate", name: "root", simpleToken: "abcdefghijklmnop" },
  { kind: "authStatus" },
  { kind: "mayAdminister" },
  { kind: "authDisable" },
];

/** @param other a follower that does not get these requests. */
export function clusterRequests(other: MemberId): readonly ClientRequest[] {
  return [
    { kind: "alarm", action: "activate", member: other, alarm: "noSpace" },
    PUT,
    { kind: "alarm", action: "get", member: null, alarm: "none" },
    { kind: "alarm", action: "deactivate", member: other, alarm: "noSpace" },
    { kind: "clusterVersion", version: "3.5.0" },
    { kind: "downgrade", action: "validate", version: "3.4" },
    { kind: "memberUpdate", member: other, peerUrls: ["http://127.0.0.1:12345"] },
    { kind: "memberList", linearizable: true },
    { kind: "moveLeader", target: other },
    { kind: "pinElection", deadlineTicks: 20 },
    { kind: "campaign" },
  ];
}
