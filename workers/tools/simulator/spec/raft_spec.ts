// An executable specification of Raft: it describes which steps are allowed, not how a member takes them. It
// shares no code with core/member/raft. Each event holds a server's step and its state. The step must be an
// action that is possible here, and lead to exactly this state. (After etcd-io/raft's etcdraft.tla and
// Traceetcdraft.tla, with disks that take time.)
//
//   Receive…Request ─▶ [BecomeFollower] ─▶ Send…Response     the response is the action: the request takes effect with it
//   Send… of a promise ─▶ Ready ─▶ Written ─▶ Receive…       a message that promises something about a disk waits for it

import { type SpecEntry, SpecLog } from "./spec_log.ts";
import type { EventChange, EventMessage, NodeId, RoleName, StateEvent } from "./state_event.ts";

/** An event that the specification does not allow. */
export class Unspecified extends Error {
  override name = "Unspecified";
  readonly event: StateEvent;
  /** The number of the event within the run, from 1. */
  readonly number: number;

  constructor(event: StateEvent, number: number, why: string) {
    super(`event ${number}, ${event.name} of ${event.nid}: ${why}`);
    this.event = event;
    this.number = number;
  }
}

interface Config {
  /** The index of the entry that made this configuration; 0 for the empty one before any entry. */
  readonly index: number;
  readonly voters: ReadonlySet<NodeId>;
}

/** A message together with what its event does not show. */
interface Sent {
  readonly msg: EventMessage;
  /**
   * The entries in the message; for a snapshot, all that it covers; for an acknowledgement, the last
   * acknowledged one.
   */
  readonly entries: readonly SpecEntry[];
}

interface Server {
  readonly id: NodeId;
  /** True during set-up, for hosts that bootstrap through Raft itself, as etcd's tests do. */
  isBeginning: boolean;
  term: number;
  vote: NodeId;
  role: RoleName;
  commit: number;
  log: SpecLog;
  config: Config;
  /** The servers that voted for it in this term. */
  granted: Set<NodeId>;
  /** For each other server, the index up to which its log matches this leader's. */
  match: Map<NodeId, number>;
  /** The request that the next response answers. */
  asked: Sent | null;
  /** Messages that wait for the next "Ready", and for the write in flight. */
  promises: Sent[];
  promisesInFlight: Sent[];
  durable: { readonly term: number; readonly vote: NodeId };
  writing: { readonly term: number; readonly vote: NodeId };
}

const NO_VOTE: NodeId = "0";
/** Events with the state before their change. All other events have the state after it. */
const REPORTS_STATE_BEFORE: ReadonlySet<string> = new Set([
  "Replicate",
  "ChangeConf",
  "ReceiveAppendEntriesRequest",
  "ReceiveAppendEntriesResponse",
  "ReceiveRequestVoteRequest",
  "ReceiveRequestVoteResponse",
  "SendRequestVoteResponse",
]);
const BEGINNINGS: ReadonlySet<string> = new Set(["BecomeFollower", "ApplyConfChange"]);
const NO_CONFIG: Config = { index: 0, voters: new Set() };

export class RaftSpec {
  readonly #servers = new Map<NodeId, Server>();
  /** All messages ever sent. Each may arrive late, twice or never. */
  readonly #network = new Map<string, Sent>();
  readonly #first: SpecEntry[] = [];
  /** All committed entries, whichever server committed them. */
  readonly #committed: SpecEntry[] = [];
  /** Every configuration that was in force, in order of index. */
  readonly #configs: Config[] = [NO_CONFIG];
  readonly #leaders = new Map<number, NodeId>();
  readonly #termsBegun = new Set<number>([1]);
  readonly #waitsForDisk: boolean;
  #eventCount = 0;
  #event!: StateEvent;

  /**
   * @param options `waitsForDisk`: false for traces without "Written", as etcd writes them. "Ready" then
   * stands for both.
   */
  constructor({ waitsForDisk = true } = {}) {
    this.#waitsForDisk = waitsForDisk;
  }

  get eventCount(): number {
    return this.#eventCount;
  }

  /** @throws Unspecified when no server in this state may take this step. */
  step(event: StateEvent): void {
    this.#eventCount += 1;
    this.#event = event;
    if (event.name === "InitState") {
      this.#start(event);
      return;
    }
    const server = this.#servers.get(event.nid);
    if (server === undefined) return this.#fail("it was never started");
    if (server.isBeginning) {
      if (BEGINNINGS.has(event.name)) return this.#begin(server, event);
      server.isBeginning = false;
    }
    if (event.name === "ApplyConfChange") return this.#applyConfig(server, event.prop?.cc?.newconf ?? []);
    const reportsStateBefore = REPORTS_STATE_BEFORE.has(event.name);
    if (reportsStateBefore) this.#compare(server);
    if (event.msg === undefined) this.#act(server, event);
    else if (event.name.startsWith("Receive")) this.#receive(server, event.msg);
    else this.#send(server, event.msg);
    if (!reportsStateBefore) this.#compare(server);
  }

  // ── what a server does by itself ──

  #start(event: StateEvent): void {
    const { nid: id, state: { term, vote, commit }, log: lastIndex, conf, prop } = event;
    const before = this.#servers.get(id);
    let log: SpecLog;
    if (before === undefined) log = this.#firstLog(lastIndex);
    else {
      const isOnDisk = [before.durable, before.writing].some((disk) =>
        disk.term === term && disk.vote === vote
      );
      this.#require(isOnDisk, `its disk holds term ${before.durable.term} and vote ${before.durable.vote}`);
      const recovered = before.log.recovered(lastIndex, prop?.lastTerm ?? 0);
      if (recovered === null) return this.#fail("its disk holds another log");
      log = recovered;
    }
    const server: Server = {
      id,
      isBeginning: before === undefined,
      term,
      vote,
      role: "StateFollower",
      commit: 0,
      log,
      config: before === undefined ? firstConfig(conf[0]) : this.#configAt(prop?.applied ?? 0),
      granted: new Set(),
      match: new Map(),
      asked: null,
      promises: [],
      promisesInFlight: [],
      durable: { term, vote },
      writing: { term, vote },
    };
    this.#servers.set(id, server);
    this.#commitTo(server, commit);
    this.#compare(server);
  }

  /** All servers of a new cluster begin with the same entries. */
  #firstLog(lastIndex: number): SpecLog {
    while (this.#first.length < lastIndex) this.#first.push({ term: 1, change: "first" });
    return new SpecLog(this.#first.slice(0, lastIndex));
  }

  #begin(server: Server, { state, log, prop }: StateEvent): void {
    server.term = state.term;
    server.durable = server.writing = { term: state.term, vote: state.vote };
    server.log = this.#firstLog(log);
    this.#commitTo(server, state.commit);
    const newconf = prop?.cc?.newconf;
    if (newconf !== undefined) server.config = this.#configs[0] = firstConfig(newconf);
  }

  #act(server: Server, event: StateEvent): void {
    const { term, commit } = event.state;
    switch (event.name) {
      case "BecomeFollower":
        this.#require(term >= server.term, `its term falls from ${server.term}`);
        this.#require(this.#termsBegun.has(term), "no server has begun that term");
        if (term > server.term) server.vote = NO_VOTE;
        server.term = term;
        server.role = "StateFollower";
        return;
      case "BecomePreCandidate":
        this.#require(server.role !== "StateLeader", "a leader does not campaign");
        server.role = "StatePreCandidate";
        return;
      case "BecomeCandidate":
        this.#require(server.role !== "StateLeader", "a leader does not campaign");
        this.#require(server.config.voters.has(server.id), "it is no voter");
        server.term += 1;
        server.vote = server.id;
        server.role = "StateCandidate";
        server.granted = new Set();
        this.#termsBegun.add(server.term);
        return;
      case "BecomeLeader": {
        this.#require(server.role === "StateCandidate", "it is no candidate");
        this.#require(isQuorum(server.config, (id) => server.granted.has(id)), "no quorum voted for it");
        const other = this.#leaders.get(server.term);
        this.#require(other === undefined, `${other} leads that term`);
        this.#leaders.set(server.term, server.id);
        server.role = "StateLeader";
        server.match = new Map();
        return;
      }
      case "Replicate":
        this.#require(server.role === "StateLeader", "only a leader appends");
        server.log.append({ term: server.term, change: null });
        return;
      case "ChangeConf":
        this.#changeConfig(server, event.prop?.cc?.changes ?? []);
        return;
      case "Commit":
        this.#require(server.role === "StateLeader", "only a leader counts");
        if (commit === server.commit) return;
        this.#require(server.log.termAt(commit) === server.term, "that entry is not of its term");
        this.#require(
          isQuorum(server.config, (id) => this.#matchOf(server, id) >= commit),
          `no quorum holds entry ${commit}`,
        );
        this.#commitTo(server, commit);
        return;
      case "Ready":
        server.log.handOver();
        server.writing = { term: server.term, vote: server.vote };
        server.promisesInFlight = server.promises;
        server.promises = [];
        if (!this.#waitsForDisk) this.#written(server);
        return;
      case "Written":
        return this.#written(server);
      default:
        this.#fail("there is no such action");
    }
  }

  #written(server: Server): void {
    server.log.written();
    server.durable = server.writing;
    for (const promise of server.promisesInFlight) this.#network.set(keyOf(promise.msg), promise);
    server.promisesInFlight = [];
    // Its own vote counts from now on, if the campaign still runs.
    if (server.durable.vote === server.id && server.durable.term === server.term) {
      server.granted.add(server.id);
    }
  }

  // ── members ──

  #changeConfig(server: Server, changes: readonly EventChange[]): void {
    const { log, commit, role } = server;
    this.#require(role === "StateLeader", "only a leader appends");
    for (let index = log.lastIndex; index > commit; index--) {
      this.#require(log.at(index)!.change === null, `the change at ${index} is not committed yet`);
    }
    log.append({ term: server.term, change: changes });
  }

  /** Applies a committed configuration change, or the configuration in a snapshot. */
  #applyConfig(server: Server, newconf: readonly NodeId[]): void {
    const { asked } = server;
    let next: Config | null;
    if (asked?.msg.type === "MsgSnap" && asked.entries.length > server.commit) {
      this.#require(server.role === "StateFollower" && asked.msg.term === server.term, "it does not follow");
      server.log.replace(asked.entries);
      this.#commitTo(server, asked.entries.length);
      next = this.#configAt(asked.entries.length);
    } else next = this.#nextConfig(server, newconf);
    this.#compare(server);
    if (next === null) return this.#fail("no committed change leads there");
    this.#require(isSame(next.voters, newconf), `the voters at ${next.index} are ${[...next.voters]}`);
    server.config = next;
  }

  /**
   * The first change after the present configuration that leads to `newconf`. Changes in between may have
   * been refused by the member list.
   */
  #nextConfig({ log, config, commit }: Server, newconf: readonly NodeId[]): Config | null {
    for (let index = config.index + 1; index <= commit; index++) {
      const { change } = log.at(index)!;
      if (change === null) continue;
      const voters = change === "first" ? new Set(newconf) : votersAfter(config.voters, change);
      if (!isSame(voters, newconf)) continue;
      const known = this.#configs.find((each) => each.index === index);
      // The changes of the first entries are not known, and etcd's hosts may put them into force before they
      // are applied.
      if (known !== undefined && change !== "first") return known;
      const next = { index, voters };
      if (known === undefined) this.#configs.push(next);
      return next;
    }
    return null;
  }

  #configAt(index: number): Config {
    return this.#configs.findLast((config) => config.index <= index)!;
  }

  // ── messages ──

  #send(server: Server, msg: EventMessage): void {
    const { log, term, role } = server;
    this.#require(msg.from === server.id && msg.term === term, `it is in term ${term}`);
    if (msg.to === server.id) {
      // etcd counts a leader's own vote and its own disk by messages to itself.
      const isDue = msg.type === "MsgVoteResp" ? role === "StateCandidate" : msg.index === log.lastIndex;
      this.#require(isDue, "it has no message for itself now");
      return void server.promises.push({ msg, entries: [] });
    }
    switch (msg.type) {
      case "MsgApp":
        this.#require(role === "StateLeader", "only a leader sends entries");
        this.#require(log.termAt(msg.index) === msg.logTerm, `entry ${msg.index} is of another term`);
        this.#require(msg.index + msg.entries <= log.lastIndex, "it does not have so many entries");
        this.#require(msg.commit <= server.commit, `only ${server.commit} is committed`);
        return this.#post({ msg, entries: log.after(msg.index, msg.entries) });
      case "MsgHeartbeat":
        this.#require(
          role === "StateLeader" && msg.index === 0,
          "only a leader has a heartbeat, and no entry has",
        );
        this.#require(msg.commit <= server.commit, `only ${server.commit} is committed`);
        this.#require(msg.commit <= this.#matchOf(server, msg.to), `${msg.to} may hold something else there`);
        return this.#post({ msg, entries: [] });
      case "MsgSnap":
        this.#require(role === "StateLeader", "only a leader sends its snapshot");
        this.#require(msg.entries <= server.commit, `only ${server.commit} is committed`);
        return this.#post({ msg, entries: log.after(0, msg.entries) });
      case "MsgVote":
        this.#require(role === "StateCandidate", "it is no candidate");
        this.#require(msg.index === log.lastIndex && msg.logTerm === log.lastTerm, "its log ends elsewhere");
        return void server.promises.push({ msg, entries: [] });
      case "MsgVoteResp":
        return this.#castVote(server, msg);
      case "MsgAppResp":
      case "MsgHeartbeatResp":
        return this.#answerLeader(server, msg);
      default:
        this.#fail(`unknown message ${msg.type}`);
    }
  }

  #receive(server: Server, msg: EventMessage): void {
    const sent = this.#network.get(keyOf(msg));
    if (sent === undefined) return this.#fail(`${msg.type} ${keyOf(msg)} was never sent, or is not out yet`);
    server.asked = null;
    const isReply = msg.type.endsWith("Resp");
    if (!isReply) server.asked = sent;
    else if (msg.term !== server.term || msg.reject) return;
    else if (msg.type === "MsgVoteResp" && server.role === "StateCandidate") server.granted.add(msg.from);
    else if (msg.type === "MsgAppResp" && server.role === "StateLeader") {
      const last = sent.entries[0];
      this.#require(
        last === undefined || server.log.at(msg.index) === last,
        "that is not the leader's entry",
      );
      server.match.set(msg.from, Math.max(msg.index, server.match.get(msg.from) ?? 0));
    }
  }

  #castVote(server: Server, msg: EventMessage): void {
    const { log, vote, term, asked } = server;
    if (asked?.msg.type !== "MsgVote" || asked.msg.from !== msg.to) {
      return this.#fail("there was no request for it");
    }
    const { logTerm, index } = asked.msg;
    if (!msg.reject) {
      this.#require(asked.msg.term === term, `it was asked about term ${asked.msg.term}`);
      this.#require(vote === NO_VOTE || vote === msg.to, `it voted for ${vote}`);
      const isBehind = logTerm < log.lastTerm || (logTerm === log.lastTerm && index < log.lastIndex);
      this.#require(!isBehind, `the candidate's log ends at ${logTerm}/${index}, its own later`);
      server.vote = msg.to;
    }
    server.asked = null;
    server.promises.push({ msg, entries: [] });
  }

  /** A leader's request takes effect now, and the response shows which request it was. */
  #answerLeader(server: Server, msg: EventMessage): void {
    const { asked, log, term } = server;
    if (asked === null || asked.msg.from !== msg.to) return this.#fail("there was no request for it");
    server.asked = null;
    const request = asked.msg;
    if (request.term < term) {
      // A leader of an earlier term only gets the newer term.
      this.#require(msg.index === 0, "that leader's time is over");
      server.promises.push({ msg, entries: [] });
      return;
    }
    this.#require(request.term === term && server.role === "StateFollower", "it does not follow that leader");
    let reached = 0;
    let isHeld = true;
    if (request.type === "MsgHeartbeat") {
      this.#commitTo(server, Math.max(server.commit, request.commit));
      this.#require(msg.index === 0, "a heartbeat is about no entry");
      // This message promises nothing about the disk.
      return this.#post({ msg, entries: [] });
    } else if (request.type === "MsgSnap") {
      const index = request.entries;
      if (index > server.commit && log.termAt(index) === asked.entries.at(-1)!.term) {
        this.#commitTo(server, index);
      }
      reached = server.commit;
    } else if (request.index < server.commit) {
      reached = server.commit;
    } else if (log.termAt(request.index) === request.logTerm) {
      log.merge(request.index, asked.entries);
      reached = request.index + request.entries;
      this.#commitTo(server, Math.max(server.commit, Math.min(request.commit, reached)));
    } else {
      reached = request.index;
      isHeld = false;
    }
    this.#require(msg.reject === !isHeld, isHeld ? "the entries fit" : "the entries do not fit");
    this.#require(msg.index === reached, `that brings it to ${reached}`);
    server.promises.push({ msg, entries: isHeld && reached > 0 ? [log.at(reached)!] : [] });
  }

  #post(sent: Sent): void {
    this.#network.set(keyOf(sent.msg), sent);
  }

  // ── invariants ──

  #matchOf(server: Server, id: NodeId): number {
    return id === server.id ? server.log.safeIndex : server.match.get(id) ?? 0;
  }

  /** No two servers may commit different entries at an index. (Paper §5.4.3) */
  #commitTo(server: Server, commit: number): void {
    this.#require(commit >= server.commit, `its commit index falls from ${server.commit}`);
    this.#require(commit <= server.log.lastIndex, `its log ends at ${server.log.lastIndex}`);
    for (let index = server.commit + 1; index <= commit; index++) {
      const entry = server.log.at(index)!;
      this.#committed[index] ??= entry;
      this.#require(this.#committed[index] === entry, `another entry is committed at ${index}`);
    }
    server.commit = commit;
  }

  #compare({ term, vote, role, commit, log, config }: Server): void {
    const { state, role: reportedRole, log: lastIndex, conf } = this.#event;
    this.#require(state.term === term, `it is in term ${term}, not ${state.term}`);
    this.#require(state.vote === vote, `its vote is ${vote}, not ${state.vote}`);
    this.#require(reportedRole === role, `it is ${role}, not ${reportedRole}`);
    this.#require(state.commit === commit, `its commit index is ${commit}, not ${state.commit}`);
    this.#require(lastIndex === log.lastIndex, `its log ends at ${log.lastIndex}, not ${lastIndex}`);
    this.#require(isSame(config.voters, conf[0]), `its voters are ${[...config.voters]}, not ${conf[0]}`);
    this.#require(conf[1].length === 0, "joint configurations are not part of this specification");
  }

  #require(fact: boolean, otherwise: string): void {
    if (!fact) this.#fail(otherwise);
  }

  #fail(why: string): never {
    throw new Unspecified(this.#event, this.#eventCount, why);
  }
}

function keyOf({ type, from, to, term, index, logTerm, entries, commit, reject }: EventMessage): string {
  return `${type} ${from}>${to} ${term} ${index}/${logTerm}+${entries} ${commit} ${reject}`;
}

function firstConfig(voters: readonly NodeId[]): Config {
  return { index: 0, voters: new Set(voters) };
}

function isQuorum({ voters }: Config, agrees: (id: NodeId) => boolean): boolean {
  let count = 0;
  for (const id of voters) if (agrees(id)) count += 1;
  return 2 * count > voters.size;
}

function votersAfter(voters: ReadonlySet<NodeId>, changes: readonly EventChange[]): ReadonlySet<NodeId> {
  const after = new Set(voters);
  for (const { nid, action } of changes) {
    if (action === "AddNewServer") after.add(nid);
    else after.delete(nid);
  }
  return after;
}

function isSame(a: ReadonlySet<NodeId>, b: readonly NodeId[]): boolean {
  return a.size === b.length && b.every((id) => a.has(id));
}
