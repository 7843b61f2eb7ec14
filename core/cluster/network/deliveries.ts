// What became of votes and heartbeats on the network. A member has no clock, and never learns that a message was
// lost, so its host notes both. The notes travel with the next event of an election, and so cost an idle cluster
// no events. Like facts, they are neither hashed nor stored: a replay makes them again.

import type { MemberId, Term } from "../../base/ids.ts";
import { isProbe } from "../../member/membership/peer_probe.ts";
import type { Message, MessageKind } from "../../member/raft/message.ts";
import type { TraceEvent } from "../../member/trace.ts";

export interface Delivery {
  readonly kind: "arrived" | "lost";
  /** Whatever a leader sends to a follower serves as a heartbeat. */
  readonly what: "vote" | "preVote" | "voteReply" | "preVoteReply" | "heartbeat" | "heartbeatReply";
  readonly from: MemberId;
  readonly to: MemberId;
  readonly term: Term;
  readonly reject: boolean;
  /** When it arrived or, if it was lost, when it was sent. */
  readonly atMs: number;
  /** Null for a heartbeat, and for a message that was sent before the host began. */
  readonly sentAtMs: number | null;
}

/** "gap": the host has taken over from another at this time, whose last notes are missing. */
export type DeliveryNote = Delivery | { readonly kind: "gap"; readonly atMs: number };

type Header = Pick<Message, "kind" | "from" | "to" | "term" | "reject"> & Partial<Pick<Message, "context">>;

const NOTED: Partial<Readonly<Record<MessageKind, Delivery["what"]>>> = {
  vote: "vote",
  preVote: "preVote",
  voteReply: "voteReply",
  preVoteReply: "preVoteReply",
  heartbeat: "heartbeat",
  append: "heartbeat",
  snapshot: "heartbeat",
  heartbeatReply: "heartbeatReply",
  appendReply: "heartbeatReply",
};

const CARRIERS: ReadonlySet<TraceEvent["kind"]> = new Set(["role", "voteCast", "voteCounted", "refused"]);

const VOTE_COUNT_MAX = 500;
/** Of the heartbeats that a link loses, the newest are kept, and at most one in this time. */
const LOSS_COUNT_MAX = 64;
const LOSS_GAP_MS = 20;

export class DeliveryLog {
  #votes: DeliveryNote[] = [];
  /** A list for each link, term and fate. Of those that arrived, only the first and the last are kept. */
  #heartbeats: Delivery[][] = [];

  /** @param notes those that another log has not handed out yet. */
  constructor(notes: readonly DeliveryNote[] = []) {
    for (const note of notes) this.#add(note);
  }

  get notes(): readonly DeliveryNote[] {
    return [...this.#votes, ...this.#heartbeats.flat()].sort((a, b) => a.atMs - b.atMs);
  }

  /** Call this before the receiver's events of that step, unless it ignores the sender as a removed member. */
  arrived(message: Header, { atMs, sentAtMs }: Pick<Delivery, "atMs" | "sentAtMs">): void {
    this.#note(message, { kind: "arrived", atMs, sentAtMs });
  }

  lost(message: Header, atMs: number): void {
    this.#note(message, { kind: "lost", atMs, sentAtMs: atMs });
  }

  /** Hands out the notes so far, if this event is part of an election. */
  takeFor({ kind }: TraceEvent): { readonly deliveries: readonly DeliveryNote[] } | undefined {
    if (!CARRIERS.has(kind) || this.#votes.length + this.#heartbeats.length === 0) return undefined;
    const deliveries = this.notes;
    this.#votes = [];
    this.#heartbeats = [];
    return { deliveries };
  }

  #note(message: Header, { kind, atMs, sentAtMs }: Pick<Delivery, "kind" | "atMs" | "sentAtMs">): void {
    const what = NOTED[message.kind];
    if (what === undefined || isProbe(message)) return;
    const { from, to, term, reject } = message;
    this.#add({ kind, what, from, to, term, reject, atMs, sentAtMs: isVote(message) ? sentAtMs : null });
  }

  #add(note: DeliveryNote): void {
    if (note.kind === "gap" || !isHeartbeat(note)) {
      if (this.#votes.push(note) > VOTE_COUNT_MAX) this.#votes.shift();
      return;
    }
    const kept = this.#heartbeats.find((list) => isAlike(list[0]!, note));
    if (kept === undefined) this.#heartbeats.push([note]);
    else if (note.kind === "arrived") kept[1] = note;
    else if (note.atMs >= kept.at(-1)!.atMs + LOSS_GAP_MS && kept.push(note) > LOSS_COUNT_MAX) kept.shift();
  }
}

function isAlike(a: Delivery, b: Delivery): boolean {
  return a.from === b.from && a.to === b.to && a.term === b.term && a.what === b.what && a.kind === b.kind;
}

/** Whether it is a request for a vote or a pre-vote, or the reply to one. */
export function isVote({ kind }: Pick<Message, "kind">): boolean {
  return kind === "vote" || kind === "preVote" || kind === "voteReply" || kind === "preVoteReply";
}

export function isHeartbeat({ what }: Delivery): boolean {
  return what === "heartbeat" || what === "heartbeatReply";
}
