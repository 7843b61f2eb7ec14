// The paths of etcd's JSON gateway, and the method for each. (the google.api.http options of etcd's
// rpc.proto, v3lock.proto and v3election.proto)

import type { DescMethod } from "@bufbuild/protobuf";
import { Auth, Cluster, KV, Lease, Maintenance, Watch } from "#core/member/wire/gen/rpc_pb.ts";
import { Election } from "#core/member/wire/gen/v3election_pb.ts";
import { Lock } from "#core/member/wire/gen/v3lock_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";

const METHODS: readonly (readonly [path: string, method: DescMethod])[] = [
  ["kv/range", KV.method.range],
  ["kv/put", KV.method.put],
  ["kv/deleterange", KV.method.deleteRange],
  ["kv/txn", KV.method.txn],
  ["kv/compaction", KV.method.compact],
  ["watch", Watch.method.watch],
  ["lease/grant", Lease.method.leaseGrant],
  ["lease/revoke", Lease.method.leaseRevoke],
  ["kv/lease/revoke", Lease.method.leaseRevoke],
  ["lease/keepalive", Lease.method.leaseKeepAlive],
  ["lease/timetolive", Lease.method.leaseTimeToLive],
  ["kv/lease/timetolive", Lease.method.leaseTimeToLive],
  ["lease/leases", Lease.method.leaseLeases],
  ["kv/lease/leases", Lease.method.leaseLeases],
  ["cluster/member/add", Cluster.method.memberAdd],
  ["cluster/member/remove", Cluster.method.memberRemove],
  ["cluster/member/update", Cluster.method.memberUpdate],
  ["cluster/member/list", Cluster.method.memberList],
  ["cluster/member/promote", Cluster.method.memberPromote],
  ["maintenance/alarm", Maintenance.method.alarm],
  ["maintenance/status", Maintenance.method.status],
  ["maintenance/defragment", Maintenance.method.defragment],
  // etcd 3.4 uses this path for HashKV too, which therefore cannot be reached there.
  ["maintenance/hash", Maintenance.method.hash],
  ["maintenance/hashkv", Maintenance.method.hashKV],
  ["maintenance/snapshot", Maintenance.method.snapshot],
  ["maintenance/transfer-leadership", Maintenance.method.moveLeader],
  ["maintenance/downgrade", Maintenance.method.downgrade],
  ["auth/enable", Auth.method.authEnable],
  ["auth/disable", Auth.method.authDisable],
  ["auth/status", Auth.method.authStatus],
  ["auth/authenticate", Auth.method.authenticate],
  ["auth/user/add", Auth.method.userAdd],
  ["auth/user/get", Auth.method.userGet],
  ["auth/user/list", Auth.method.userList],
  ["auth/user/delete", Auth.method.userDelete],
  ["auth/user/changepw", Auth.method.userChangePassword],
  ["auth/user/grant", Auth.method.userGrantRole],
  ["auth/user/revoke", Auth.method.userRevokeRole],
  ["auth/role/add", Auth.method.roleAdd],
  ["auth/role/get", Auth.method.roleGet],
  ["auth/role/list", Auth.method.roleList],
  ["auth/role/delete", Auth.method.roleDelete],
  ["auth/role/grant", Auth.method.roleGrantPermission],
  ["auth/role/revoke", Auth.method.roleRevokePermission],
  ["lock/lock", Lock.method.lock],
  ["lock/unlock", Lock.method.unlock],
  ["election/campaign", Election.method.campaign],
  ["election/proclaim", Election.method.proclaim],
  ["election/leader", Election.method.leader],
  ["election/observe", Election.method.observe],
  ["election/resign", Election.method.resign],
];

const METHODS_BY_PATH: ReadonlyMap<string, DescMethod> = new Map(METHODS);
const RPC_PATHS: ReadonlyMap<string, string> = new Map(
  METHODS.map(([path, method]) => [path, pathOf(method)]),
);

/** The present prefix, and those of older releases. */
const PREFIX = /^\/v3(?:alpha|beta)?\//;

export function isGatewayPath(pathname: string): boolean {
  return PREFIX.test(pathname);
}

/** "/etcdserverpb.KV/Put" for "/v3/kv/put"; null for an unknown path. */
export function rpcPathOf(pathname: string): string | null {
  return RPC_PATHS.get(pathname.replace(PREFIX, "")) ?? null;
}

export function gatewayMethodOf(pathname: string): DescMethod | undefined {
  return METHODS_BY_PATH.get(pathname.replace(PREFIX, ""));
}
