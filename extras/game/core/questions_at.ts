// Which questions an event raises for a member, read from the event and the member's state before it is
// handled. Most events raise none: heartbeats, refusals, and appends without anything new.

import type { MemberId } from "#core/base/ids.ts";
import type { Message } from "#core/member/raft/message.ts";
import { entryLabel } from "#core/member/facts/entry_labels.ts";
import type { MemberView } from "#core/member/view/view.ts";
import { type Facts, type Question, QUORUM } from "./question.ts";
import type { Cell, Seat } from "./scene.ts";

/** A read that waits at a leader. */
export interface OpenRead {
  readonly number: number;
  /** The leader, and the members that have answered its heartbeat since. */
  readonly confirmers: readonly Seat[];
}

export interface Receiver {
  readonly seat: Seat;
  readonly view: MemberView;
  readonly read: OpenRead | null;
  readonly seatOf: (id: MemberId) => Seat;
}

/**
 * Returns the questions in the order in which the member decides them. One entry can raise both "append" and
 * "disk".
 */
export function questionsAt(receiver: Receiver, event: Message | "read"): readonly Question[] {
  const { seat, view } = receiver;
  const asked = (facts: readonly Facts[], term: number) =>
    facts.map((each): Question => ({ ...each, seat, term, log: logCells(view) }));
  if (event === "read") return asked(readFacts(receiver), view.term);
  return [
    ...asked(stepDownFacts(receiver, event), view.term),
    ...asked(messageFacts(receiver, event), Math.max(view.term, event.term)),
  ];
}

export function logCells({ log }: MemberView): readonly Cell[] {
  return log.map(({ term, label, safety }) => ({
    term,
    label,
    safety: safety === "applied" ? "committed" : safety,
  }));
}

function stepDownFacts({ view, seatOf }: Receiver, { kind, term, from }: Message): readonly Facts[] {
  if (view.role !== "leader" || term === 0 || term === view.term) return [];
  // Late answers to the leader's own messages are dropped without a question.
  if (term < view.term && kind !== "append" && kind !== "heartbeat") return [];
  return [{ kind: "stepDown", from: seatOf(from), messageTerm: term }];
}

function messageFacts(receiver: Receiver, message: Message): readonly Facts[] {
  const { role, term } = receiver.view;
  const leadsThisTerm = role === "leader" && message.term === term;
  switch (message.kind) {
    case "vote":
      return message.term < term || leadsThisTerm ? [] : voteFacts(receiver, message);
    case "voteReply":
      return role === "candidate" && message.term <= term ? ballotFacts(receiver, message) : [];
    case "append":
      return message.term < term || leadsThisTerm ? [] : appendFacts(receiver, message);
    case "appendReply":
      return leadsThisTerm && !message.reject ? commitFacts(receiver, message) : [];
    case "heartbeatReply":
      return leadsThisTerm && message.context.length > 0 ? readFacts(receiver) : [];
    default:
      return [];
  }
}

function voteFacts({ view, seatOf }: Receiver, { from, term, index, logTerm }: Message): readonly Facts[] {
  const votedFor = term === view.term ? view.votedFor : null;
  // The core refuses while the term has a leader, as etcd does. The paper would vote, and both are safe.
  if (term === view.term && votedFor === null && view.leader !== null) return [];
  return [{
    kind: "vote",
    from: seatOf(from),
    last: { index, term: logTerm },
    votedFor: votedFor === null ? null : seatOf(votedFor),
  }];
}

function ballotFacts({ view, seatOf }: Receiver, message: Message): readonly Facts[] {
  if (message.reject) return [];
  const from = seatOf(message.from);
  const voters = view.votes.filter(({ granted }) => granted).map(({ voter }) => seatOf(voter));
  const hasAnswered = view.votes.some(({ voter }) => voter === message.from);
  const isLate = message.term < view.term;
  if (!isLate && !hasAnswered) return [{ kind: "lead", from, voters: [...voters, from] }];
  // A stale vote changes nothing if its sender has also responded in the current term.
  const wouldCount = isLate ? !hasAnswered : voters.includes(from);
  return wouldCount ? [{ kind: "count", from, answerTerm: message.term, voters }] : [];
}

/** A game's appends carry one entry at most. */
function appendFacts({ view, seatOf }: Receiver, message: Message): readonly Facts[] {
  const [sent] = message.entries;
  if (sent === undefined || message.index < view.commit || message.index > view.lastIndex) return [];
  if (view.log[message.index]?.term === sent.term) return [];
  const previous = { index: message.index, term: message.logTerm };
  const entry: Cell = { term: sent.term, label: entryLabel(sent, view.members), safety: "memory" };
  const facts = { from: seatOf(message.from), previous, entry };
  const fits = (view.log[previous.index - 1]?.term ?? 0) === previous.term;
  return [{ kind: "append", ...facts }, ...(fits ? [{ kind: "disk" as const, ...facts }] : [])];
}

/**
 * Asks about the highest uncommitted entry on a majority or, if there is none, the entry just acknowledged.
 */
function commitFacts({ seat, view, seatOf }: Receiver, { from, index }: Message): readonly Facts[] {
  const known = view.progress.find(({ peer }) => peer === from)?.match ?? 0;
  if (index <= known || index > view.lastIndex) return [];
  const matches = [
    { seat, match: view.durableIndex },
    ...view.progress.filter(({ peer }) => peer !== view.id)
      .map(({ peer, match }) => ({ seat: seatOf(peer), match: peer === from ? index : match })),
  ];
  const onMajority = matches.map(({ match }) => match).sort((a, b) => b - a)[QUORUM - 1]!;
  const asked = onMajority > view.commit ? onMajority : index;
  if (asked <= view.commit) return [];
  const holders = matches.filter(({ match }) => match >= asked).map((holder) => holder.seat);
  // Raft never commits an earlier term's entry by counting replicas. Skip the question where that would be
  // safe anyway: all members have the entry, or it is from the directly preceding term.
  const { term } = view.log[asked - 1]!;
  const isSafeAnyway = holders.length >= QUORUM && term < view.term &&
    (holders.length === matches.length || term === view.term - 1);
  return isSafeAnyway ? [] : [{ kind: "commit", index: asked, holders }];
}

function readFacts({ view, read }: Receiver): readonly Facts[] {
  // A leader postpones reads until it has committed in its term.
  const isCurrent = view.role === "leader" && view.log[view.commit - 1]?.term === view.term;
  return read !== null && isCurrent ? [{ kind: "read", ...read }] : [];
}
