// Adds facts to Raft's events by looking at the node while it emits them, so Raft itself does no bookkeeping
// for explanations. Nothing is kept from one step to the next, so a restored member reports the same facts.

import type { LogIndex, MemberId } from "../../base/ids.ts";
import type { Input, MemberInfo } from "../io.ts";
import type { Timing } from "../options.ts";
import type { LogPosition } from "../raft/log_position.ts";
import type { Message } from "../raft/message.ts";
import type { Raft } from "../raft/raft.ts";
import type { RaftRefusal } from "../raft/reasons.ts";
import type { Entry } from "../raft/types.ts";
import type { TraceEvent } from "../trace.ts";
import { entryLabel, isClientWrite } from "./entry_labels.ts";
import { changeOf, entryIdOf } from "../membership/membership_entry.ts";
import { confChangeCodec } from "../wire/conf_change_codec.ts";
import { idOfLogCommand } from "../wire/request_codec.ts";
import {
  ENTRY_COUNT_MAX,
  type EventFacts,
  type FactEvent,
  type LoggedRequest,
  type LogProbe,
  type ReadConfirmed,
  type RoleCause,
} from "../event_facts.ts";
import type { Ready } from "../raft/ready.ts";

export class RaftFacts {
  readonly #raft: Raft;
  readonly #timing: Timing;
  readonly #members: () => readonly MemberInfo[];
  #cause: RoleCause = { kind: "other" };
  #message: Message | null = null;
  /** The entries that the append being handled may overwrite. */
  #tail: readonly Entry[] = [];
  /** What an append to each peer would be, after its message in this step. */
  readonly #probes = new Map<MemberId, LogProbe["step"]>();
  #isStepOver = false;

  constructor(raft: Raft, timing: Timing, members: () => readonly MemberInfo[]) {
    this.#members = members;
    this.#raft = raft;
    this.#timing = timing;
  }

  /** Call this before each input, and with null after the last input of a step. */
  before(input: Input | null): void {
    const message = input?.kind === "receive" ? input.message : null;
    this.#message = message;
    if (this.#isStepOver) this.#probes.clear();
    this.#isStepOver = input === null;
    if (message?.kind === "heartbeatReply") this.#probes.set(message.from, "offer");
    if (message?.kind === "appendReply" && message.reject) this.#probes.set(message.from, "backUp");
    this.#cause = this.#causeOf(input);
    this.#tail = message?.kind === "append" ? this.#entries(message.index + 1, this.#raft.lastIndex) : [];
  }

  addTo(event: TraceEvent): TraceEvent {
    const raft = this.#raft, message = this.#message;
    switch (event.kind) {
      case "role":
        return { ...event, facts: { cause: this.#cause, last: this.#last(), config: raft.status().config } };
      case "voteCast":
        return { ...event, facts: { last: this.#last() } };
      case "config":
        return { ...event, facts: { peerUrls: this.#members().map(({ id, peerUrls }) => [id, peerUrls]) } };
      case "refused":
        return { ...event, facts: this.#refusal(event.why) };
      case "appended": {
        const entries = this.#requests(event.first, event.last);
        const leaderCommit = message?.kind === "append" ? message.commit : null;
        const followsSnapshot = raft.status().applied < raft.firstIndex - 1;
        return { ...event, facts: { entries, leader: raft.leader!, leaderCommit, followsSnapshot } };
      }
      case "overwritten": {
        const gone = this.#tail.filter(({ index }) => index >= event.first);
        const newTerm = raft.termAt(event.first);
        if (gone[0] === undefined || newTerm === null) return event;
        const writes = gone.slice(-ENTRY_COUNT_MAX).flatMap((entry) => writeIn(entry) ?? []);
        return { ...event, facts: { oldTerm: gone[0].term, newTerm, leader: message!.from, writes } };
      }
      case "committed":
        return raft.role === "leader" ? { ...event, facts: this.#commit(event.index) } : event;
      case "recovered":
        return { ...event, facts: { entries: this.#requests(raft.firstIndex, raft.lastIndex) } };
      case "snapshot":
        return event.what === "sent" ? { ...event, facts: { firstIndex: raft.firstIndex } } : event;
      default:
        return event;
    }
  }

  eventsIn(ready: Ready): readonly FactEvent[] {
    const probes = [...ready.messages, ...ready.messagesAfterWrite].flatMap((message) =>
      this.#probeIn(message) ?? []
    );
    return [...this.#confirmationsIn(ready), ...probes];
  }

  #probeIn({ kind, to: peer, index, logTerm, reject }: Message): LogProbe | null {
    if (kind === "appendReply" && reject) {
      return { kind: "probe", step: "rejection", peer, index, term: this.#raft.termAt(index) };
    }
    const step = kind === "append" ? this.#probes.get(peer) : undefined;
    if (step === undefined || this.#raft.status().progress.get(peer)?.state !== "probe") return null;
    return { kind: "probe", step, peer, index, term: logTerm };
  }

  /** The reads that a leader allows with this Ready. */
  #confirmationsIn({ messages, reads }: Ready): readonly ReadConfirmed[] {
    const readers = messages.filter(({ kind }) => kind === "readIndexReply").map(({ to }) => to);
    if (this.#raft.role !== "leader" || readers.length + reads.length === 0) return [];
    const { id, readConfirmers: by = [], config } = this.#raft.status();
    if (reads.length > 0) readers.push(id);
    return readers.map((reader) => ({ kind: "readConfirmed", reader, by, config }));
  }

  #causeOf(input: Input | null): RoleCause {
    if (input?.kind === "receive") {
      return { kind: input.message.kind === "timeoutNow" ? "transfer" : "message", from: input.message.from };
    }
    if (input?.kind === "tick" && this.#raft.role !== "leader") {
      return { kind: "timer", waitedTicks: this.#raft.status().electionElapsed + 1 };
    }
    return { kind: input?.kind === "request" ? "operator" : "other" };
  }

  #refusal({ kind }: RaftRefusal): EventFacts["refused"] | undefined {
    if (kind === "inLease") return { kind, candidate: this.#message!.from, term: this.#message!.term };
    if (kind === "mayNotCampaign" || kind === "changeNotApplied") {
      const { id, config: { voters, votersOutgoing } } = this.#raft.status();
      return {
        kind: "campaign",
        cause: this.#cause,
        isVoter: [...voters, ...votersOutgoing].includes(id),
        isStarting: voters.length === 0,
      };
    }
    if (kind !== "noQuorum") return undefined;
    const heard = [...this.#raft.status().progress].flatMap(([id, peer]) => peer.recentActive ? [id] : []);
    return { kind, heard, withinTicks: this.#timing.electionTicks };
  }

  #commit(index: LogIndex): EventFacts["committed"] {
    const { applied, progress, config } = this.#raft.status();
    const [last] = this.#entries(index, index);
    return {
      entries: this.#requests(applied + 1, index),
      match: Object.fromEntries([...progress].map(([id, { match }]) => [id, match])),
      config,
      term: this.#raft.termAt(index) ?? 0,
      write: last ? writeIn(last) : null,
    };
  }

  #last(): LogPosition {
    const index = this.#raft.lastIndex;
    return { index, term: this.#raft.termAt(index) ?? 0 };
  }

  #requests(first: LogIndex, last: LogIndex): readonly LoggedRequest[] {
    return this.#entries(Math.max(first, last - ENTRY_COUNT_MAX + 1), last).flatMap((entry) => {
      const request = requestIn(entry);
      return request === null ? [] : [{ ...request, index: entry.index, term: entry.term }];
    });
  }

  #entries(first: LogIndex, last: LogIndex): readonly Entry[] {
    const from = Math.max(first, this.#raft.firstIndex), to = Math.min(last, this.#raft.lastIndex);
    return from > to ? [] : this.#raft.entries(from, to);
  }
}

function requestIn({ kind, data }: Entry): Pick<LoggedRequest, "entryId" | "change"> | null {
  if (kind !== "confChangeV1") {
    const entryId = kind === "normal" && data.length > 0 ? idOfLogCommand(data) : null;
    return entryId === null ? null : { entryId };
  }
  const confChange = confChangeCodec.decode(kind, data);
  const [entryId, change] = [entryIdOf(confChange), changeOf(confChange)];
  if (change === null || change.kind === "update") return null;
  if (change.kind === "add") return { entryId, change: { kind: "add", isLearner: change.member.isLearner } };
  return { entryId, change: { kind: change.kind, member: change.id } };
}

function writeIn(entry: Entry): string | null {
  return isClientWrite(entry) ? entryLabel(entry, []) : null;
}
