// Applies committed entries to the state machine (etcdserver's apply.go) and reports each of them to the
// listener.

import { assert } from "../../base/assert.ts";
import { ETCD_ERRORS, type EtcdError, isEtcdError } from "../../base/etcd_error.ts";
import { type LogIndex, shortId } from "../../base/ids.ts";
import type { Pace, Steps } from "../../base/steps.ts";
import { LONG_KEY_COUNT } from "../kv/apply.ts";
import type { KvWriteRequest } from "../kv/requests.ts";
import type { Raft } from "../raft/raft.ts";
import type { Entry } from "../raft/types.ts";
import { confChangeCodec } from "../wire/conf_change_codec.ts";
import {
  decodeInSteps,
  decodeLogCommand,
  idOfLogCommand,
  type LogCommand,
  READ_ONLY_REQUEST,
} from "../wire/request_codec.ts";
import type { Malformed } from "../wire/malformed.ts";
import type { MembershipChange } from "../membership/cluster_members.ts";
import { isLongTxnEntry } from "../wire/write_codec.ts";
import { changeOf, entryIdOf } from "../membership/membership_entry.ts";
import type { ConsensusListener } from "./consensus_listener.ts";
import type { Proposals } from "./proposals.ts";
import type { StateMachine } from "./state_machine.ts";

/** Copying this many bytes costs as much as visiting one key. */
const BYTES_PER_WORK = 2_048;

/** What an entry is applied to. */
export interface ApplyTarget {
  readonly machine: StateMachine;
  readonly raft: Pick<Raft, "applyConfChange">;
  readonly proposals: Proposals;
  readonly listener: ConsensusListener;
  /** Counts the keys that the step has changed or read. */
  readonly pace: Pace;
  readonly learnerCountMax?: number;
  /** False only in stored runs; see behaviour.ts. */
  readonly keepsDeletions: boolean;
  /** Called for an entry that has no effect here, although it may have one on other members. */
  readonly onSkipped: (index: LogIndex, why: string) => void;
  /** Called after each conf change entry, before its client gets a response. */
  readonly onMembersChanged: () => void;
}

export type Applier = typeof applyEntry;

/**
 * Applies one entry.
 *
 * @param isRecent whether to remember the entry's ID for duplicate detection.
 *
 * @returns null when done, the remaining steps of a request on many keys, or "later" if the entry must wait.
 */
export function applyEntry(
  entry: Entry,
  target: ApplyTarget,
  isRecent = true,
): Steps<void> | "later" | null {
  const { machine, proposals, listener, pace } = target;
  const { index } = entry;
  if (entry.kind !== "normal") {
    applyConfChange(entry, target);
    return null;
  }
  if (entry.data.length === 0) {
    machine.applyNothing(index);
    listener.onTermBegun(entry.term);
    return null;
  }
  if (isLongTxnEntry(entry.data)) {
    const id = isRecent ? idOfLogCommand(entry.data) : null;
    if (id !== null) proposals.addSeen(id);
    return longEntry(entry, target);
  }
  const command = commandOf(entry.data, target);
  if (command.kind === "malformed") {
    skip(index, command, target);
    return null;
  }
  const { request } = command;
  if (request.kind === "compact") {
    listener.beforeCompaction(request.revision);
    if (listener.needsHistory) return "later";
  }
  if (isRecent) proposals.addSeen(command.id);
  const keyCount = machine.keyCountOf(request);
  if (keyCount >= LONG_KEY_COUNT) return applyInSteps(index, command, target);
  pace.spend(keyCount + Math.floor(entry.data.length / BYTES_PER_WORK));
  const { answer, changes } = machine.applyRequest(index, request, command.auth);
  listener.onApplied({ index, entryId: command.id, request, answer, changes });
  return null;
}

/** The steps of an entry for which `applyEntry` has returned them before. */
export function* longEntry({ index, data }: Entry, target: ApplyTarget): Steps<void> {
  const command = isLongTxnEntry(data) ? yield* decodeInSteps(data) : commandOf(data, target);
  if (command.kind === "malformed") skip(index, command, target);
  else yield* applyInSteps(index, command, target);
}

function commandOf(data: Uint8Array, { keepsDeletions }: ApplyTarget): LogCommand | Malformed {
  const command = decodeLogCommand(data);
  if (command.kind === "malformed" || command.request.kind !== "compact" || !keepsDeletions) return command;
  return { ...command, request: { ...command.request, keepsDeletions } };
}

function skip(index: LogIndex, { why }: Malformed, { machine, onSkipped }: ApplyTarget): void {
  machine.applyNothing(index);
  if (!why.startsWith(READ_ONLY_REQUEST)) onSkipped(index, `it is not supported (${why})`);
}

function* applyInSteps(
  index: LogIndex,
  { id, request, auth }: LogCommand,
  { machine, listener }: ApplyTarget,
): Steps<void> {
  const { answer, changes } = yield* machine.applyInSteps(index, request as KvWriteRequest, auth);
  listener.onApplied({ index, entryId: id, request, answer, changes });
}

function applyConfChange(entry: Entry, target: ApplyTarget): void {
  const { machine, raft, listener, onMembersChanged } = target;
  assert(entry.kind !== "normal", `entry ${entry.index} holds no membership change`);
  const confChange = confChangeCodec.decode(entry.kind, entry.data);
  const change = changeOf(confChange);
  const answer = change
    ? machine.applyMembership(entry.index, change, target.learnerCountMax)
    : (machine.applyNothing(entry.index), ETCD_ERRORS.memberBadUrls);
  // A change that the member list refuses does not change Raft's configuration either.
  if (isEtcdError(answer)) target.onSkipped(entry.index, describeRefusal(change, answer));
  else raft.applyConfChange(confChange);
  onMembersChanged();
  listener.onMembershipApplied(entryIdOf(confChange), answer);
}

function describeRefusal(change: MembershipChange | null, refusal: EtcdError): string {
  if (change === null) return "it is not a change of a single member";
  const id = shortId(change.kind === "add" ? change.member.id : change.id);
  const advice = refusal === ETCD_ERRORS.tooManyLearners
    ? "all members need the same --max-learners"
    : 'compare "etcdctl member list" on all members';
  return `cannot ${change.kind} member ${id} (${refusal.message}); ${advice}`;
}
