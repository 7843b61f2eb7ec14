// A placeholder view for a member whose state is mostly unknown: a remote member, or one in another program's
// log.

import { clusterId, type MemberId } from "../../base/ids.ts";
import { ETCD_TIMING } from "../../member/options.ts";
import type { MemberView } from "../../member/view/view.ts";

/** A follower with an empty log and no timer. The caller adds what it knows. */
export function unknownView(
  { id, name, voters }: {
    readonly id: MemberId;
    readonly name: string;
    readonly voters: readonly MemberId[];
  },
): MemberView {
  return {
    id,
    name,
    clusterId: clusterId("0000000000000001"),
    role: "follower",
    term: 0,
    votedFor: null,
    leader: null,
    commit: 0,
    applied: 0,
    firstIndex: 1,
    lastIndex: 0,
    durableIndex: 0,
    snapshotIndex: 0,
    timer: {
      elapsedTicks: 0,
      deadlineTicks: Infinity,
      electionTicks: ETCD_TIMING.electionTicks,
      heartbeatElapsedTicks: 0,
      heartbeatTicks: ETCD_TIMING.heartbeatTicks,
    },
    votes: [],
    progress: [],
    config: { voters, learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false },
    members: [],
    removed: [],
    log: [],
    revision: 1,
    compactRevision: 0,
    keyCount: 0,
    kvHash: "",
    recovered: { entryCount: 0, snapshotIndex: 0, tornBytes: 0 },
    disk: { writeCount: 0, writtenBytes: 0, writeInFlight: false },
  };
}
