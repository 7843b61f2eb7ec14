// Raft's options, made from the member's. Limits that no flag sets are etcd's.

import type { Prng } from "../../base/prng.ts";
import { LITERAL_NODE } from "../raft/literal_node.ts";
import type { RaftOptions } from "../raft/options.ts";
import { RAFT_NODE, type RaftAlgorithm } from "../raft/raft.ts";
import type { RaftEvent } from "../raft/ready.ts";
import { predates } from "../behaviour.ts";
import type { MemberOptions } from "../options.ts";

/** Largest total of entry bytes in one append message: etcd's maxSizePerMsg. */
const APPEND_BYTES_MAX = 1024 * 1024;
/** Appends in flight to one peer: etcd's maxInflightMsgs. */
const INFLIGHT_MESSAGES_MAX = 512;

export function raftOptionsOf(
  { id, timing, rules, raft, behaviour }: MemberOptions,
  prng: Prng,
  onEvent: (event: RaftEvent) => void,
): RaftOptions {
  return {
    id,
    electionTicks: timing.electionTicks,
    electionTicksMax: timing.electionTicksMax,
    heartbeatTicks: timing.heartbeatTicks,
    preVote: rules.preVote,
    checkQuorum: rules.checkQuorum,
    emptyFirstEntry: rules.emptyFirstEntry ?? true,
    readOnly: "safe",
    messageBytesMax: APPEND_BYTES_MAX,
    inflightMessagesMax: INFLIGHT_MESSAGES_MAX,
    uncommittedBytesMax: Infinity,
    committedBytesMax: Infinity,
    disableConfChangeValidation: false,
    stepDownOnRemoval: false,
    repeatsProbesEmpty: !predates({ behaviour }, "toleratesSlowLinks"),
    prng,
    onEvent,
    ...raft,
  };
}

/** A real member always runs `RaftNode`. */
export function algorithmOf({ algorithm, rules }: MemberOptions): RaftAlgorithm {
  return algorithm ?? (rules.literal ? LITERAL_NODE : RAFT_NODE);
}
