// One line of a member's live trace: a summary of the member, the messages since the last line, and rare
// events. A line stays small under any load. Messages are counted and not listed, the summary holds the
// newest entries only, and frequent events appear only in the summary.

import { type LogIndex, type MemberId, shortId, type Term } from "../../base/ids.ts";
import { shownAs } from "../membership/peer_probe.ts";
import type { Message, MessageKind } from "../raft/message.ts";
import type { Input, Output } from "../io.ts";
import type { TraceEvent } from "../trace.ts";
import type { ClientReport } from "./client_report.ts";
import type { LogCell, MemberView, PeerProgress } from "./view.ts";

/** Ids are hex without leading zeros, as in etcd's answers and tools. */
export interface ViewSummary extends
  Pick<
    MemberView,
    "name" | "role" | "term" | "commit" | "applied" | "firstIndex" | "lastIndex" | "durableIndex" | "timer"
  > {
  readonly id: string;
  readonly leader: string | null;
  readonly votes: readonly { readonly voter: string; readonly granted: boolean }[];
  /** On a leader: ticks since the last message of each peer, null when there was none. */
  readonly heard: readonly { readonly peer: string; readonly ticksAgo: PeerProgress["heardTicksAgo"] }[];
  /** Oldest first, at most `GLANCE_CELLS_MAX`. */
  readonly log: readonly LogCell[];
  readonly snapshotIndex: LogIndex;
  readonly setupIndex?: LogIndex | undefined;
}

export interface MessageCount {
  readonly from: string;
  readonly to: string;
  readonly kind: MessageKind;
  readonly reject: boolean;
  readonly count: number;
}

/** Events that are listed one by one. All others happen with every write, or can be read from the summary. */
export type RareEvent =
  | { readonly kind: "role"; readonly role: string; readonly term: Term; readonly leader: string | null }
  | {
    readonly kind: "vote";
    readonly for: string;
    readonly term: Term;
    readonly pre: boolean;
    readonly granted: boolean;
  }
  | { readonly kind: "overwritten"; readonly first: LogIndex; readonly last: LogIndex };

export interface TraceLine {
  readonly glance: ViewSummary;
  readonly messages: readonly MessageCount[];
  readonly events: readonly RareEvent[];
  /** Number of events since the last line that were left out. */
  readonly untold: number;
  /** A member of an earlier release reports none. */
  readonly clients?: ClientReport;
}

/** What the server adds to each line. Its times are milliseconds since 1970, by the member's clock. */
export interface TraceStamp {
  readonly atMs: number;
  /** The last election that this member has won while it was watched. */
  readonly elected?: { readonly term: Term; readonly atMs: number } | undefined;
  /** The injected faults that this member applies, and when it last changed its cuts. */
  readonly faults?: {
    readonly cuts: readonly TracedLink[];
    readonly delays: readonly (TracedLink & { readonly delayMs: number })[];
    readonly cutAtMs: number;
  } | undefined;
}

interface TracedLink {
  readonly from: string;
  readonly to: string;
}

export const GLANCE_CELLS_MAX = 64;
const EVENT_COUNT_MAX = 64;

/** Collects the messages and events of one member between two lines. */
export class TraceCollector {
  readonly #self: MemberId;
  readonly #counts = new Map<string, MessageCount>();
  #events: RareEvent[] = [];
  #omittedEventCount = 0;

  constructor(self: MemberId) {
    this.#self = self;
  }

  /** Adds one step of the member. */
  addStep(inputs: readonly Input[], outputs: readonly Output[]): void {
    for (const input of inputs) if (input.kind === "receive") this.#count(input.message);
    for (const output of outputs) {
      if (output.kind === "send") this.#count(output.message);
      else if (output.kind === "trace") this.#addEvent(output.event);
    }
  }

  /** The line since the last call. */
  takeLine(view: MemberView): TraceLine {
    const beat = {
      glance: summaryOf(view),
      messages: [...this.#counts.values()],
      events: this.#events,
      untold: this.#omittedEventCount,
    };
    this.clear();
    return beat;
  }

  /** Drops what was collected. Called while there is no reader. */
  clear(): void {
    this.#counts.clear();
    this.#events = [];
    this.#omittedEventCount = 0;
  }

  #count(message: Message): void {
    const { from, to } = message, { kind, reject } = shownAs(message);
    // A proposal or read that stays in this member is not a message.
    if (from === to || (from !== this.#self && to !== this.#self)) return;
    const key = `${from}/${to}/${kind}/${reject}`;
    const count = (this.#counts.get(key)?.count ?? 0) + 1;
    this.#counts.set(key, { from: shortId(from), to: shortId(to), kind, reject, count });
  }

  #addEvent(event: TraceEvent): void {
    const rare = toRareEvent(event);
    if (rare === null) return;
    if (this.#events.length < EVENT_COUNT_MAX) this.#events.push(rare);
    else this.#omittedEventCount += 1;
  }
}

function toRareEvent(event: TraceEvent): RareEvent | null {
  switch (event.kind) {
    case "role":
      return {
        kind: "role",
        role: event.role,
        term: event.term,
        leader: event.leader === null ? null : shortId(event.leader),
      };
    case "voteCast":
      return {
        kind: "vote",
        for: shortId(event.for),
        term: event.term,
        pre: event.pre,
        granted: event.granted,
      };
    case "overwritten":
      return { kind: "overwritten", first: event.first, last: event.last };
    default:
      return null;
  }
}

export function summaryOf(view: MemberView): ViewSummary {
  const { name, role, term, commit, applied, firstIndex, lastIndex, durableIndex, timer } = view;
  return {
    id: shortId(view.id),
    leader: view.leader === null ? null : shortId(view.leader),
    name,
    role,
    term,
    commit,
    applied,
    firstIndex,
    lastIndex,
    durableIndex,
    snapshotIndex: view.snapshotIndex,
    setupIndex: view.setupIndex,
    timer,
    votes: view.votes.map(({ voter, granted }) => ({ voter: shortId(voter), granted })),
    heard: view.progress.map(({ peer, heardTicksAgo }) => ({ peer: shortId(peer), ticksAgo: heardTicksAgo })),
    log: view.log.slice(-GLANCE_CELLS_MAX),
  };
}
