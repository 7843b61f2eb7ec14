// A snapshot file for the tests of the page that opens one.

import { encodeSnapshotFile } from "#core/etcd/snapshot/mod.ts";
import { utf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import { KvStore } from "#core/member/kv/kv_store.ts";
import { deleteRangeRequest, putRequest } from "#core/member/kv/requests.ts";
import { Alarms } from "#core/member/replication/alarms.ts";
import { ClusterMembers } from "#core/member/membership/cluster_members.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { initialMembers } from "#core/cluster/identity.ts";

/** 150 keys, one with a history, one in bytes that are not text, one that was deleted; a lease. */
export function sampleSnapshot(addMore: (kv: KvStore) => void = () => {}): Uint8Array {
  const kv = new KvStore();
  for (let count = 1; count <= 150; count++) {
    kv.apply(putRequest({ key: utf8(`k/${String(count).padStart(3, "0")}`), value: utf8(`value ${count}`) }));
  }
  for (const value of ["red", "green", "blue"]) {
    kv.apply(putRequest({ key: utf8("colour"), value: utf8(value) }));
  }
  kv.apply(putRequest({ key: new Uint8Array([0xff, 0, 1]), value: new Uint8Array([0xfe, 0xfd]) }));
  kv.apply(deleteRangeRequest({ key: utf8("k/150") }));
  kv.apply({ kind: "leaseGrant", id: "00000000000000aa", ttl: 600 });
  kv.apply(putRequest({ key: utf8("leased"), value: utf8("here"), lease: "00000000000000aa" }));
  addMore(kv);
  const members = initialMembers(3);
  const machine = new StateMachine({
    kv,
    members: new ClusterMembers({ members, removed: ["00000000000000ff" as MemberId] }),
    alarms: new Alarms(),
    clusterVersion: "3.4.0",
    applied: 160,
  });
  return encodeSnapshotFile(machine);
}
