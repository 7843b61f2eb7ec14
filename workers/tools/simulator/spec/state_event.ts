// The trace format that etcd-io/raft writes for its TLA+ specification, with the same fields (its
// state_trace.go; one event a line, under "event" of a line tagged "trace"), and the conversion of this
// Raft's steps into such events.

import type { MemberId } from "#core/base/ids.ts";
import { confChangeOf } from "#core/member/raft/conf_change_codec.ts";
import type { Message, MessageKind } from "#core/member/raft/message.ts";
import type { Step } from "#core/member/raft/step_trace.ts";
import type { ConfChangeKind, ConfState, Role } from "#core/member/raft/types.ts";
import type { SimObserver } from "#core/cluster/sim/simulator.ts";
import { confChangeCodec } from "#core/member/wire/conf_change_codec.ts";

/** A member's id in decimal; "0" for none. */
export type NodeId = string;

export interface StateEvent {
  readonly name: string;
  readonly nid: NodeId;
  readonly state: { readonly term: number; readonly vote: NodeId; readonly commit: number };
  readonly role: RoleName;
  /** The log's last index. */
  readonly log: number;
  /** Voters, and, in a joint configuration, those of the outgoing half. */
  readonly conf: readonly [readonly NodeId[], readonly NodeId[]];
  readonly msg?: EventMessage;
  readonly prop?: {
    readonly cc?: { readonly changes?: readonly EventChange[]; readonly newconf?: readonly NodeId[] };
    /** Only for "InitState", and only here: the term of the last entry, and the index of the snapshot. */
    readonly lastTerm?: number;
    readonly applied?: number;
  };
}

export type RoleName = "StateFollower" | "StatePreCandidate" | "StateCandidate" | "StateLeader";

export interface EventMessage {
  readonly type: string;
  readonly term: number;
  readonly from: NodeId;
  readonly to: NodeId;
  /** Number of entries; for a snapshot, its index. */
  readonly entries: number;
  readonly logTerm: number;
  readonly index: number;
  readonly commit: number;
  readonly vote: NodeId;
  readonly reject: boolean;
  readonly rejectHint: number;
}

export interface EventChange {
  readonly nid: NodeId;
  readonly action: "AddNewServer" | "RemoveServer" | "AddLearner";
}

/** Events that etcd does not have. Lines with them are tagged "flotilla", so that other readers skip them. */
const OWN_EVENTS: ReadonlySet<string> = new Set(["Written", "BecomePreCandidate"]);

const ROLES = {
  follower: "StateFollower",
  preCandidate: "StatePreCandidate",
  candidate: "StateCandidate",
  leader: "StateLeader",
} as const satisfies Record<Role, RoleName>;

/**
 * Type and event name of the messages in a trace. Forwarded requests and pre-votes change nothing and are
 * left out.
 */
const MESSAGES: Partial<Record<MessageKind, readonly [type: string, event: string]>> = {
  append: ["MsgApp", "AppendEntriesRequest"],
  heartbeat: ["MsgHeartbeat", "AppendEntriesRequest"],
  snapshot: ["MsgSnap", "AppendEntriesRequest"],
  appendReply: ["MsgAppResp", "AppendEntriesResponse"],
  heartbeatReply: ["MsgHeartbeatResp", "AppendEntriesResponse"],
  vote: ["MsgVote", "RequestVoteRequest"],
  voteReply: ["MsgVoteResp", "RequestVoteResponse"],
};

const ACTIONS: Partial<Record<ConfChangeKind, EventChange["action"]>> = {
  addVoter: "AddNewServer",
  addLearner: "AddLearner",
  remove: "RemoveServer",
};

/** Converts the steps of a simulated cluster into events. */
export class StateEvents implements SimObserver {
  readonly #onEvent: (event: StateEvent) => void;

  constructor(onEvent: (event: StateEvent) => void) {
    this.#onEvent = onEvent;
  }

  onStep(step: Step): void {
    const event = stateEventOf(step);
    if (event !== null) this.#onEvent(event);
  }
}

/** A line of a trace file, without the line break. */
export function traceLine(event: StateEvent): string {
  return JSON.stringify({ tag: OWN_EVENTS.has(event.name) ? "flotilla" : "trace", event });
}

/** Null for a step that is not part of etcd's specification. */
export function stateEventOf(step: Step): StateEvent | null {
  const { id, term, vote, commit, role, lastIndex, config, message, entry, next } = step;
  const event = {
    name: step.name as string,
    nid: nodeId(id),
    state: { term, vote: nodeId(vote), commit },
    role: ROLES[role],
    // Entries that are appended together are separate events.
    log: entry === undefined ? lastIndex : entry.index - 1,
    conf: [config.voters.map(nodeId), config.votersOutgoing.map(nodeId)],
  } as const;
  if (message !== undefined) {
    const names = MESSAGES[message.kind];
    return names === undefined
      ? null
      : { ...event, name: `${step.name}${names[1]}`, msg: eventMessage(names[0], message) };
  }
  if (entry !== undefined) {
    const change = confChangeOf(confChangeCodec, entry);
    if (change === null) return event;
    const changes = change.changes.flatMap(({ kind, member }): EventChange[] => {
      const action = ACTIONS[kind];
      return action === undefined ? [] : [{ nid: nodeId(member), action }];
    });
    return { ...event, name: "ChangeConf", prop: { cc: { changes } } };
  }
  if (next !== undefined) return { ...event, prop: { cc: { newconf: votersOf(next) } } };
  return step.name === "InitState"
    ? { ...event, prop: { lastTerm: step.lastTerm, applied: step.applied } }
    : event;
}

function eventMessage(type: string, message: Message): EventMessage {
  const { term, from, to, entries, logTerm, index, commit, reject, rejectHint, snapshot } = message;
  const isSnapshot = snapshot !== null;
  return {
    type,
    term,
    from: nodeId(from),
    to: nodeId(to),
    entries: isSnapshot ? snapshot.meta.index : entries.length,
    logTerm: isSnapshot ? 0 : logTerm,
    index: isSnapshot ? 0 : index,
    commit,
    vote: "0",
    reject,
    rejectHint,
  };
}

const votersOf = ({ voters }: ConfState): NodeId[] => voters.map(nodeId);

const nodeIds = new Map<MemberId, NodeId>();

function nodeId(id: MemberId | null): NodeId {
  if (id === null) return "0";
  return nodeIds.getOrInsertComputed(id, () => BigInt(`0x${id}`).toString());
}
