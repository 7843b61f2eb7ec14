// Creates a member's disk from a state of another origin: a restored snapshot or an etcd data directory. The
// state is written like a snapshot from a leader, so that the member starts from it without special rules.

import type { AuthStore } from "../../member/auth/auth_store.ts";
import { concatBytes } from "../../base/bytes.ts";
import { joinedCrc32c, rememberedCrc32c } from "../../base/crc32c.ts";
import type { DiskOp } from "../../base/disk.ts";
import type { ClusterId, MemberId, Revision } from "../../base/ids.ts";
import type { KvStore } from "../../member/kv/kv_store.ts";
import { Alarms } from "../../member/replication/alarms.ts";
import { ClusterMembers } from "../../member/membership/cluster_members.ts";
import type { MemberInfo } from "../../member/io.ts";
import { MEMBER_DEFAULTS } from "../../member/options.ts";
import type { RecoveredLog } from "../../member/replication/consensus_state.ts";
import { StateMachine } from "../../member/replication/state_machine.ts";
import type { ConfState } from "../../member/raft/types.ts";
import type { WalIdentity } from "../../member/wal/segment.ts";
import type { SnapshotInParts } from "../../member/wal/snapshot_file.ts";
import { WalWriter } from "../../member/wal/wal_writer.ts";

/**
 * The operations that write this log to an empty disk. Apply all of them, in order, before a member starts
 * from it.
 */
export function firstOps(identity: WalIdentity, log: RecoveredLog): DiskOp[] {
  const { segmentBytesMax } = MEMBER_DEFAULTS;
  const { writer, ops } = WalWriter.create(identity, { segmentBytesMax });
  return [...ops, ...writer.append(log)];
}

export interface RestoreTarget {
  /** The member that gets this disk; one of `members`. */
  readonly self: MemberId;
  readonly clusterId: ClusterId;
  /** All members of the new cluster. */
  readonly members: readonly MemberInfo[];
}

/** The part of a state that the new cluster keeps. */
export interface RestoredState {
  readonly kv: KvStore;
  readonly auth?: AuthStore;
  readonly keptDeletionsAt: Revision;
}

/**
 * The disk of one member of a new cluster with these keys, leases, users and roles. Each member gets the same
 * state with its own id. The log is that of a new cluster after its first entries: one for each member, at
 * term 1. (clientv3/snapshot: Restore)
 */
export function restoredDisk({ kv, auth, keptDeletionsAt }: RestoredState, target: RestoreTarget): DiskOp[] {
  const members = target.members.map((member) => ({ ...member, clientUrls: [] }));
  const machine = new StateMachine({
    kv,
    members: new ClusterMembers({ members, removed: [] }),
    // Alarms belong to the old members, and the new cluster must agree on its own version.
    alarms: new Alarms(),
    auth,
    keptDeletionsAt,
    clusterVersion: null,
    applied: members.length,
  });
  return firstOps(
    { clusterId: target.clusterId, memberId: target.self },
    {
      hardState: { term: 1, vote: null, commit: machine.applied },
      snapshot: snapshotOf(machine, 1),
      entries: [],
    },
  );
}

/** A snapshot of the machine, with the configuration that follows from its member list. */
export function snapshotOf(machine: StateMachine, term: number): SnapshotInParts {
  const confState = confStateOf(machine.members.list()), parts = [...machine.encodedParts()];
  // Encoding has checksummed the store's pages already.
  let dataCheck = 0;
  for (const part of parts) dataCheck = joinedCrc32c(dataCheck, rememberedCrc32c(part), part.length);
  let data: Uint8Array | undefined;
  return {
    meta: { index: machine.applied, term, confState },
    parts,
    dataCheck,
    get data(): Uint8Array {
      return data ??= concatBytes(parts);
    },
  };
}

export function confStateOf(members: readonly MemberInfo[]): ConfState {
  const idsOf = (isLearner: boolean) => members.filter((m) => m.isLearner === isLearner).map(({ id }) => id);
  return {
    voters: idsOf(false),
    learners: idsOf(true),
    votersOutgoing: [],
    learnersNext: [],
    autoLeave: false,
  };
}
