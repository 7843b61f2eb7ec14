// Checks a line against what the simulated members, disks and wires show at the same moment. It reads no trace
// event, so it shares no evidence with the account.

import assert from "node:assert/strict";
import { fromUtf8 } from "#core/base/bytes.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { Commit, Election, Line, Outcome, Parts } from "#core/cluster/account/lines.ts";
import type { SimRun } from "#core/cluster/timeline/run.ts";
import type { Message } from "#core/member/raft/message.ts";
import { entryLabel } from "#core/member/facts/entry_labels.ts";
import { recover } from "#core/member/wal/wal_reader.ts";
import { decodeMessage } from "#core/member/wire/peer_codec.ts";
import { get } from "./random_run.ts";

export class Witness {
  run!: SimRun;
  /** The kinds of claims that were checked. */
  readonly checked: Set<string>;
  /** For each state that a member or link has been in, the last time at which it was. */
  readonly #seen = new Map<string, number>();
  readonly #sent: (Message & { atMs: number })[] = [];

  constructor(checked: Set<string>) {
    this.checked = checked;
  }

  readonly onSend = (_from: MemberId, _to: MemberId, bytes: Uint8Array, atMs: number): void => {
    const message = decodeMessage(bytes);
    if (message.kind !== "malformed") this.#sent.push({ ...message, atMs });
  };

  look(): void {
    const { sim } = this.run;
    const see = (...states: string[]) => states.forEach((state) => this.#seen.set(state, sim.nowMs));
    for (const [from, to] of sim.network.cuts()) see(`${from} cut ${to}`);
    for (const id of sim.ids) {
      const { member: m, state } = sim.member(id);
      see(`${id} ${state === "running" || state === "paused" ? state : "down"}`);
      if (m === null) continue;
      see(`${id} term ${m.term}`, `${id} vote ${m.term} ${m.vote}`, `${id} leader ${m.leader}`);
      see(`${id} last ${m.lastIndex}/${m.termAt(m.lastIndex)}`);
      for (let at = m.commit + 1; at <= m.lastIndex; at++) see(`${id} entry ${at}/${m.termAt(at)}`);
    }
  }

  check({ outcome, request, fromMs }: Line): void {
    const { sim } = this.run;
    const member = "member" in outcome && outcome.member ? sim.member(outcome.member).member : null;
    const label = request?.summary.kind === "put" ? `x=${request.summary.value}` : "";
    this.checked.add(outcome.kind);
    switch (outcome.kind) {
      case "election":
        return this.#election(outcome, fromMs);
      case "minority":
        return assert(
          this.#contacts(outcome.member).length <= sim.ids.length / 2 &&
            member!.term >= outcome.firstTerm - 1,
        );
      case "transferred":
        return assert(request?.summary.kind === "transfer" && request.summary.member === outcome.member);
      case "stepDown": {
        const { why } = outcome;
        assert(!member!.leads && why.kind !== "unknown");
        this.checked.add(`stepDown ${why.kind}`);
        if (why.kind === "removed") return assert(!sim.view(member!.id)!.config.voters.includes(member!.id));
        if (why.kind === "noQuorum") return assert(why.tally.count <= sim.ids.length / 2);
        return assert(
          why.term > outcome.term && this.#wasSent({ from: why.from, to: member!.id, term: why.term }),
        );
      }
      case "stillLeads":
      case "heldOff":
      case "noQuorum": {
        const hasQuorum = (id: MemberId) => this.#contacts(id).length > sim.ids.length / 2;
        if (outcome.kind === "noQuorum") return assert(!sim.ids.some(hasQuorum));
        assert(member!.leads && hasQuorum(member!.id) === (outcome.kind === "stillLeads"));
        return assert.equal(outcome.tally.count, this.#contacts(member!.id).length);
      }
      case "discard":
        assert.equal(member!.termAt(outcome.first), outcome.conflict!.newTerm);
        return this.#was(`${outcome.member} entry ${outcome.first}/${outcome.conflict!.oldTerm}`, 0);
      case "catchUp":
        return assert(
          member!.lastIndex >= outcome.last && this.#wasSent({ from: outcome.leader!, to: member!.id }),
        );
      case "committed":
        assert(outcome.commit!.tally.count > sim.ids.length / 2);
        return outcome.isLate ? this.#disks(outcome.commit!, label) : undefined;
      case "read":
        return this.#read(outcome, fromMs);
      case "waiting":
      case "failed": {
        const { progress } = outcome;
        this.checked.add(`${outcome.kind} ${progress.kind}`);
        if (progress.kind === "replicating" || progress.kind === "unapplied") {
          return this.#disks(progress, label);
        }
        if (progress.kind === "noLeader") this.#was(`${progress.member} leader null`, fromMs);
        if (progress.kind === "forwarded") this.#was(`${progress.member} leader ${progress.leader}`, fromMs);
        if (outcome.kind === "waiting" || label === "") return;
        return assert(
          !sim.ids.some((id) => sim.member(id).member?.view().log.some((cell) => cell.label === label)),
        );
      }
    }
  }

  #election({ member, term, isPreVote, tally, result, last, cause }: Election, fromMs: number): void {
    const { sim } = this.run;
    const own = sim.member(member).member;
    this.checked.add(`election ${result.kind}`);
    assert.deepEqual(tally.parts.map((part) => part.member), sim.ids.toSorted());
    if (result.kind === "won") assert(own!.leads && own!.term === term);
    if (result.kind !== "running") assert.equal(tally.count > sim.ids.length / 2, result.kind === "won");
    if (cause.kind === "timer") assert(cause.waitedMs > 150);
    this.#was(`${member} last ${last.index}/${last.term}`, fromMs);
    for (const part of tally.parts) {
      const was = (state: string) => this.#was(`${part.member} ${state}`, fromMs);
      this.checked.add(`vote ${part.kind}`);
      if (part.kind === "granted") {
        const reply = isPreVote ? { kind: "preVoteReply" } as const : { kind: "voteReply", term } as const;
        assert(this.#wasSent({ ...reply, from: part.member, to: member, reject: false }));
      }
      if ("last" in part && part.last !== null) {
        was(`last ${part.last.index}/${part.last.term}`);
        assert.equal(
          (part.last.term - last.term || part.last.index - last.index) > 0,
          part.kind === "newerLog",
        );
      }
      if (part.kind.startsWith("reply") && !isPreVote) was(`vote ${term} ${member}`);
      if (part.kind === "replyLost") was(`cut ${member}`);
      if (part.kind === "votedFor") was(`vote ${term} ${part.other}`);
      if (part.kind === "hasLeader" || part.kind === "follows") was(`leader ${part.other}`);
      if (part.kind === "newerTerm") was(`term ${part.term}`);
    }
    this.#obstacles(tally.parts, member, fromMs);
  }

  readonly #commits = new WeakSet<object>();

  #disks({ decider, tally, leader, ...commit }: Commit, label: string): void {
    const entry = decider ?? commit.entry;
    if (decider) this.checked.add("commit indirect");
    // A commit is checked when it first appears.
    if (this.#commits.has(tally)) return;
    this.#commits.add(tally);
    for (const { member, kind } of tally.parts) {
      const disk = recover(this.run.sim.member(member).disk.image(), {
        identity: null,
        segmentBytesMax: 2 ** 26,
      });
      const found = disk.kind === "recovered" && disk.entries.find(({ index }) => index === entry.index);
      const holds = !!found && found.term === entry.term &&
        (decider !== null || entryLabel(found, []) === label);
      this.checked.add(`disk ${kind}`);
      if (kind === "stored" || kind === "unacknowledged") assert(holds, `${member} lacks it`);
      else if (kind === "writing") {
        assert(this.run.sim.member(member).member!.view().durableIndex < entry.index, `${member} is done`);
      } // A disk keeps an overwritten entry until the next write is done.
      else if (kind === "cut" || kind === "notReceived") {
        assert(
          !holds || this.run.sim.member(member).member!.termAt(entry.index) !== entry.term,
          `${member} has it`,
        );
      }
    }
    this.#obstacles(tally.parts, leader, this.run.sim.nowMs);
  }

  #read({ member, found, basis }: Extract<Outcome, { kind: "read" }>, fromMs: number): void {
    const own = this.run.sim.member(member).member!;
    const stored = own.read(get(true));
    assert(stored.kind === "range" && basis.kind !== "unknown");
    assert.equal(found!.value, stored.kvs[0] ? fromUtf8(stored.kvs[0].value) : null);
    this.checked.add(`read ${basis.kind === "local" && basis.newer ? "stale" : basis.kind}`);
    if (basis.kind === "local") return assert(basis.newer === null || basis.newer.index > own.applied);
    assert(basis.tally.count > this.run.sim.ids.length / 2);
    for (const { member: from } of basis.tally.parts.filter(({ kind }) => kind === "replied")) {
      assert(this.#wasSent({ kind: "heartbeatReply", from, to: basis.leader }, fromMs));
    }
  }

  #obstacles(parts: Parts, from: MemberId, sinceMs: number): void {
    for (const { member, kind } of parts) {
      if (kind === "down" || kind === "paused") this.#was(`${member} ${kind}`, sinceMs);
      if (kind === "cut") this.#was(`${from} cut ${member}`, sinceMs);
    }
  }

  #contacts(id: MemberId): MemberId[] {
    const { sim } = this.run;
    return sim.ids.filter((other) =>
      [id, other].every((one) => sim.member(one).state === "running") &&
      !sim.network.isCut(id, other) && !sim.network.isCut(other, id)
    );
  }

  #was(state: string, sinceMs: number): void {
    assert((this.#seen.get(state) ?? -1) >= sinceMs, `never seen: ${state}`);
  }

  #wasSent(fields: Partial<Message>, sinceMs = 0): boolean {
    const wanted = Object.entries(fields);
    return this.#sent.findLast((one) => wanted.every(([name, value]) => Reflect.get(one, name) === value))
      ?.atMs! >= sinceMs;
  }
}
