// Reconstructs the cluster at any time from a debug log, as frames that the page can draw. Each field keeps
// its last reported value.

import { type MemberId, memberIdOf } from "#core/base/ids.ts";
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import type { ClusterFrame, Flight, HostedMember } from "#core/cluster/frame/frame.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { RunViolation } from "#core/cluster/violation.ts";
import { LOG_CELLS_MAX, type LogCell, type MemberView } from "#core/member/view/view.ts";
import type { LogRule } from "./contradictions.ts";
import { flightsOf, linkMessages } from "./log_flights.ts";
import { endOf, type Note, type NotedLog, type NotedMessage } from "./note.ts";
import { unknownView } from "#core/cluster/frame/unknown_view.ts";
import { plannedTiming } from "#core/cluster/timing.ts";

/** The interval between state checkpoints, in lines. Checkpoints make seeking fast. */
const CHECKPOINT_INTERVAL = 500;

interface ServerState {
  readonly isUp: boolean;
  readonly role: "leader" | "candidate" | "follower";
  readonly term: number;
  readonly votedFor: string | null;
  readonly commit: number;
  readonly applied: number;
  readonly log: NotedLog;
  /** The servers that granted this candidate a vote. */
  readonly voters: readonly string[];
  /** Null before its first line. */
  readonly atMs: number | null;
}

const INITIAL_STATE: ServerState = {
  isUp: true,
  role: "follower",
  term: 0,
  votedFor: null,
  commit: 0,
  applied: 0,
  log: { first: 1, entries: [] },
  voters: [],
  atMs: null,
};

/** Maps each rule to the closest invariant that the page can display. */
const INVARIANTS: Readonly<Record<LogRule, RunViolation["invariant"]>> = {
  oneLeaderPerTerm: "oneLeaderPerTerm",
  oneVotePerTerm: "monotone",
  termsGrow: "monotone",
  commitGrows: "monotone",
  committedStays: "committedNeverChanges",
  appliedAgrees: "committedNeverChanges",
  logMatching: "logMatching",
  leaderAppendsOnly: "logMatching",
  newestLogLeads: "leaderCompleteness",
  leaderCompleteness: "leaderCompleteness",
  ownTermCommits: "leaderCompleteness",
  majorityElects: "oneLeaderPerTerm",
  majorityCommits: "leaderCompleteness",
};

export interface PlayedContradiction {
  readonly rule: LogRule;
  readonly servers: readonly string[];
  readonly line: number;
  readonly message: string;
}

export class PlayedLog {
  /** The servers that are drawn, in the order of their numbers. */
  readonly servers: readonly string[];
  /** Servers beyond the number that the page can draw. */
  readonly hiddenCount: number;
  readonly endMs: number;
  readonly events: readonly ClusterEvent[];
  readonly flights: readonly Flight[];
  /** Sorted by time. */
  readonly notes: readonly Note[];
  readonly #checkpoints: (readonly ServerState[])[] = [];
  readonly #violation: RunViolation | null;
  readonly #ids: ReadonlyMap<string, MemberId>;
  /** Each vote as the key "term voter candidate". */
  readonly #votes: ReadonlySet<string>;
  /** Whether the log reports any granted vote. If not, votes are not drawn. */
  readonly #reportsVotes: boolean;

  constructor(notes: readonly Note[], broken: PlayedContradiction | null = null) {
    const all = serversIn(notes);
    this.servers = all.slice(0, MEMBER_COUNT_MAX).sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
    this.hiddenCount = all.length - this.servers.length;
    this.#ids = new Map(this.servers.map((server, at) => [server, memberIdOf(at + 1)]));
    this.notes = sortByTime(notes.filter(({ server }) => this.#ids.has(server)));
    this.endMs = this.notes.at(-1)?.atMs ?? 0;
    this.flights = flightsOf(linkMessages(this.notes), this.#ids);
    const votes = this.notes.filter(({ votedFor, server }) => votedFor && votedFor !== server);
    this.#votes = new Set(votes.map(({ term, server, votedFor }) => `${term} ${server} ${votedFor}`));
    this.#reportsVotes = votes.length > 0 ||
      this.notes.some(({ text, messages }) => messages?.some(isVoteReply) && saysGranted(text));
    this.events = this.#play();
    this.#violation = broken && this.#violationOf(broken);
  }

  /** When a line of the file happened; null for a line that says nothing of a drawn server. */
  momentOf(line: number): number | null {
    return this.notes.find((note) => note.line === line)?.atMs ?? null;
  }

  /** Returns the index of the last note at or before `ms`, or -1. */
  noteIndexAt(ms: number): number {
    return upperBound(this.notes, ms) - 1;
  }

  /** The cluster after the last line. */
  get present(): ClusterFrame {
    const { past: _, ...frame } = this.frameAt(this.endMs);
    return { ...frame, violation: this.#violation };
  }

  frameAt(ms: number): ClusterFrame {
    const count = upperBound(this.notes, ms);
    const from = Math.floor(count / CHECKPOINT_INTERVAL);
    const states = [...this.#checkpoints[from]!];
    for (const note of this.notes.slice(from * CHECKPOINT_INTERVAL, count)) this.#applyNote(note, states);
    const events = this.events.slice(0, upperBound(this.events, ms));
    return {
      plan: this.#plan,
      clock: { virtualOriginMs: ms, realOriginMs: 0, scale: 1 / 10, paused: true, pausedBecause: null },
      members: this.servers.map((server, at) => this.#member(server, states[at]!)),
      flights: this.flights.filter(({ sentAtMs, deliverAtMs }) => sentAtMs <= ms && deliverAtMs >= ms),
      cuts: [],
      timing: plannedTiming(this.#plan),
      events,
      returned: null,
      checkCount: 0,
      past: { atMs: ms, agrees: true },
    };
  }

  get #plan(): ClusterPlan {
    const learner = { kind: "program", command: "" } as const;
    return { size: this.servers.length, profile: "etcd", rules: "paper", seed: 0, learner };
  }

  /** Replays all lines once to collect the events and checkpoints. */
  #play(): readonly ClusterEvent[] {
    const events: ClusterEvent[] = [];
    const states = this.servers.map(() => INITIAL_STATE);
    this.notes.forEach((note, at) => {
      if (at % CHECKPOINT_INTERVAL === 0) this.#checkpoints.push([...states]);
      const before = states[this.servers.indexOf(note.server)]!;
      const after = this.#applyNote(note, states);
      for (const event of this.#eventsOf(note, before, after)) {
        events.push({
          number: events.length + 1,
          atMs: note.atMs,
          member: this.#ids.get(note.server)!,
          event,
        });
      }
    });
    if (this.notes.length % CHECKPOINT_INTERVAL === 0) this.#checkpoints.push([...states]);
    return events;
  }

  #applyNote(note: Note, states: ServerState[]): ServerState {
    const at = this.servers.indexOf(note.server);
    const after = stateAfter(note, states[at]!);
    const voters = (note.messages ?? []).filter(isVoteReply).map(({ peer }) => peer)
      .filter((peer) => this.#votes.has(`${after.term} ${peer} ${note.server}`) || saysGranted(note.text));
    return states[at] = voters.length === 0 ? after : { ...after, voters: [...after.voters, ...voters] };
  }

  #eventsOf(note: Note, before: ServerState, after: ServerState): readonly ClusterEvent["event"][] {
    const events: ClusterEvent["event"][] = [];
    const { role, term, votedFor, log, commit } = after;
    if (note.life === "starts") {
      const recovered = { entryCount: log.entries.length, snapshotIndex: log.first - 1, tornBytes: 0 };
      events.push({ kind: "recovered", ...recovered, term });
    }
    if (note.life === "stops") events.push({ kind: "stopped", why: { kind: "other", text: note.text } });
    const isNewTerm = term !== before.term;
    // Term 0 means that the log has not reported a term yet.
    if (isNewTerm || (role !== before.role && term > 0)) {
      events.push({ kind: "role", role, term, leader: null });
    }
    const candidate = votedFor === null ? undefined : this.#ids.get(votedFor);
    const hasVoted = isNewTerm || votedFor !== before.votedFor;
    if (hasVoted && candidate !== undefined && votedFor !== note.server) {
      events.push({
        kind: "voteCast",
        for: candidate,
        term,
        pre: false,
        granted: true,
        reason: { kind: "other", text: "" },
      });
    }
    if (log !== before.log) events.push(...logEvents(before, log));
    if (commit > before.commit) events.push({ kind: "committed", index: commit });
    return events;
  }

  #member(server: string, state: ServerState): HostedMember {
    const id = this.#ids.get(server)!;
    return {
      name: server,
      id,
      state: state.isUp ? "running" : "stopped",
      why: null,
      view: state.atMs === null ? null : {
        ...viewOf(state, { id, name: server, ids: this.#ids }),
        ...(this.#reportsVotes ? {} : { votes: [] }),
      },
      viewAtMs: state.atMs ?? 0,
    };
  }

  #violationOf({ rule, servers, line, message }: PlayedContradiction): RunViolation {
    const atMs = this.momentOf(line) ?? this.endMs;
    return {
      invariant: INVARIANTS[rule],
      members: servers.flatMap((server) => this.#ids.get(server) ?? []),
      message,
      atMs,
      eventNumber: this.events.findLast((event) => event.atMs <= atMs)?.number ?? 0,
    };
  }
}

const isVoteReply = ({ way, kind }: NotedMessage): boolean => way === "received" && kind === "voteReply";

/**
 * Whether the text reports a granted vote. Struct dumps are excluded, since the reply may be from an earlier
 * term.
 */
function saysGranted(text: string): boolean {
  return /\bgot (?:a |the )?vote\b|\bgrant/i.test(text) &&
    !/\b(?:not?|false|refus\w*|reject\w*|den[iy]\w*)\b|n't|\{/i.test(text);
}

/** Lists the servers by descending line count, including those that only others mention. */
function serversIn(notes: readonly Note[]): string[] {
  const counts = new Map<string, number>();
  for (const { server, votedFor, messages = [] } of notes) {
    counts.set(server, (counts.get(server) ?? 0) + 1);
    for (const peer of [...messages.map((message) => message.peer), votedFor ?? server]) {
      if (!counts.has(peer)) counts.set(peer, 0);
    }
  }
  return [...counts].sort((a, b) => b[1] - a[1]).map(([server]) => server);
}

/** Sorts by time, while keeping each server's lines in their printed order. */
function sortByTime(notes: readonly Note[]): readonly Note[] {
  const latest = new Map<string, number>();
  return notes.map((note): Note => {
    const atMs = Math.max(note.atMs, latest.get(note.server) ?? 0);
    latest.set(note.server, atMs);
    return atMs === note.atMs ? note : { ...note, atMs };
  }).sort((a, b) => a.atMs - b.atMs);
}

/** Counts the items at or before `ms` in a list sorted by time. */
function upperBound(items: readonly { readonly atMs: number }[], ms: number): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (items[middle]!.atMs <= ms) low = middle + 1;
    else high = middle;
  }
  return low;
}

function stateAfter(line: Note, before: ServerState): ServerState {
  const { term = 0, role: shownRole } = line.shown ?? {};
  const note = { ...(term > before.term && { term }), ...(shownRole && { role: shownRole }), ...line };
  const isNewTerm = note.term !== undefined && note.term > before.term;
  // A member that votes for itself in a new term has campaigned.
  const role = note.votedFor === note.server ? "candidate" : "follower";
  const fresh: Partial<ServerState> = note.life === undefined
    ? {}
    : { isUp: note.life === "starts", role: "follower", commit: 0, applied: 0, voters: [] };
  const state = {
    ...before,
    ...fresh,
    ...(isNewTerm ? { role, votedFor: null, voters: [] } as const : {}),
  };
  return {
    ...state,
    role: note.role ?? state.role,
    term: note.term ?? state.term,
    votedFor: note.votedFor === undefined ? state.votedFor : note.votedFor,
    commit: note.commit ?? state.commit,
    applied: note.applied?.index ?? state.applied,
    log: note.log ?? state.log,
    atMs: note.atMs,
  };
}

/**
 * Derives append and overwrite events. Overwriting a committed entry is reported as a contradiction instead.
 */
function logEvents({ log: before, commit }: ServerState, after: NotedLog): readonly ClusterEvent["event"][] {
  const [endBefore, end] = [endOf(before), endOf(after)];
  let index = Math.max(before.first, after.first);
  while (
    index <= Math.min(endBefore, end) &&
    before.entries[index - before.first]!.term === after.entries[index - after.first]!.term
  ) index += 1;
  const overwritten = index <= endBefore && index > commit
    ? [{ kind: "overwritten", first: index, last: endBefore } as const]
    : [];
  const term = after.entries.at(-1)?.term ?? 0;
  return index <= end ? [...overwritten, { kind: "appended", first: index, last: end, term }] : overwritten;
}

function viewOf(
  state: ServerState,
  { id, name, ids }: {
    readonly id: MemberId;
    readonly name: string;
    readonly ids: ReadonlyMap<string, MemberId>;
  },
): MemberView {
  const { log, commit, applied } = state;
  const lastIndex = endOf(log);
  const voters = [...ids.values()];
  const cells = log.entries.slice(-LOG_CELLS_MAX).map(({ index, term, command }): LogCell => ({
    index,
    term,
    kind: "normal",
    label: command ?? "",
    safety: index <= applied ? "applied" : index <= commit ? "committed" : "disk",
  }));
  return {
    ...unknownView({ id, name, voters }),
    role: state.role,
    term: state.term,
    votedFor: state.votedFor === null ? null : ids.get(state.votedFor) ?? null,
    leader: state.role === "leader" ? id : null,
    commit,
    applied,
    firstIndex: log.first,
    lastIndex,
    durableIndex: lastIndex,
    snapshotIndex: log.first - 1,
    // A candidate votes for itself first.
    votes: [...new Set([name, ...state.voters])].flatMap((voter) =>
      ids.has(voter) ? [{ voter: ids.get(voter)!, granted: true }] : []
    ),
    members: [...ids].map(([name, id]) => ({ id, name, peerUrls: [], clientUrls: [], isLearner: false })),
    log: cells,
  };
}
