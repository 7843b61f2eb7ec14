// A follower accepts the leader's log, forwards clients' requests to the leader, and campaigns when the
// leader is silent. (Paper §5.1, §5.2)

import { startCampaign } from "./election.ts";
import type { Message } from "./message.ts";
import type { RaftCore } from "./raft_core.ts";
import { handleAppendEntries, handleHeartbeat, handleInstallSnapshot } from "./append_entries.ts";

/** A follower answers its leader, and forwards clients' requests to it. (§5.2) */
export function stepFollower(core: RaftCore, message: Message): void {
  switch (message.kind) {
    case "append":
      followLeader(core, message);
      handleAppendEntries(core, message);
      return;
    case "heartbeat":
      followLeader(core, message);
      handleHeartbeat(core, message);
      return;
    case "snapshot":
      followLeader(core, message);
      handleInstallSnapshot(core, message);
      return;
    case "propose":
    case "readIndex":
    case "transferLeader":
      forwardToLeader(core, message);
      return;
    case "timeoutNow":
      // The leader transfers its leadership to this member: no pre-vote and no waiting. (Thesis §3.10)
      startCampaign(core, "transfer");
      return;
    case "readIndexReply": {
      const named = message.entries[0];
      if (named === undefined) core.refuse("readIndexReply", "names no read");
      else core.readStates.add({ index: message.index, context: named.data });
      return;
    }
    default:
      return; // answers to an earlier role of this member
  }
}

/** Only the leader of the present term resets the election timer. Messages of older terms do not get here. */
function followLeader(core: RaftCore, message: Message): void {
  if (core.rules.resetsElectionTimer(message.term, core.term)) core.electionElapsed = 0;
  core.leader = message.from;
}

function forwardToLeader(core: RaftCore, message: Message): void {
  if (core.leader === null) core.refuse(message.kind, "no leader");
  else core.send({ ...message, to: core.leader, term: core.term });
}
