// Checks a simulated cluster while it runs. After every event of a member, its changes are compared with
// everything seen so far of all members. Only the member that changed is checked, so this can always be on.

import { clonePlain } from "../../base/clone.ts";
import { describeState, type LiveOf, mapOf, plain, savedAs, type SavedOf } from "../../base/state.ts";
import { crc32c } from "../../base/crc32c.ts";
import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import type { Member } from "../../member/member.ts";
import type { SimObserver, Simulator, TraceRecord } from "../sim/simulator.ts";
import type { SimFrame } from "../sim/frame.ts";
import { type InvariantName, Violation } from "../violation.ts";
import type { Reason } from "../../base/reason.ts";
import { VIOLATION_REASONS } from "./reasons.ts";
import { NEVER_RAN } from "../network/empty_disk.ts";

/** A member's state at its last check, since its last start. */
interface LastCheck {
  readonly term: Term;
  readonly vote: MemberId | null;
  readonly commit: LogIndex;
  readonly applied: LogIndex;
  readonly leads: boolean;
}

/** What a member has acknowledged to others in a message, and must therefore keep on disk. */
interface Acknowledged {
  term: Term;
  vote: MemberId | null;
  /** Index of the last acknowledged entry, with its term. */
  index: LogIndex;
  indexTerm: Term;
}

/** An entry when it was first seen committed. */
interface Committed {
  readonly term: Term;
  readonly crc: number;
  readonly by: MemberId;
  /** The term of the member `by`. Every leader of a later term must hold this entry. */
  readonly inTerm: Term;
}

/**
 * An entry when it was first seen in a log. `previousTerm` is null when the entry before it was compacted.
 */
interface Logged {
  readonly crc: number;
  readonly previousTerm: Term | null;
  readonly by: MemberId;
}

/** The part of a log that was appended or removed in the current step. */
interface ChangedLog {
  appendedFirst: LogIndex;
  erasedFirst: LogIndex;
  erasedLast: LogIndex;
}

const STATE = describeState({
  seen: mapOf<MemberId, LastCheck>(),
  acknowledged: savedAs(
    "vows",
    mapOf<MemberId, Acknowledged>({ save: clonePlain, load: clonePlain }),
  ),
  committed: mapOf<LogIndex, Committed>(),
  leaders: mapOf<Term, MemberId>(),
  hashes: mapOf<LogIndex, string>(),
  /** By term and index. */
  logged: mapOf<number, Logged>(),
  /** The log of each member since its last start: terms by index. */
  logs: mapOf<MemberId, Term[], readonly Term[]>({
    save: (terms) => [...terms],
    load: (terms) => [...terms],
  }),
  checkCount: plain(0),
  frameCount: plain(0),
});
export type ClusterInvariantsState = SavedOf<typeof STATE>;

/** One in this many frames is decoded, to check which member sends as a leader. */
const FRAME_EVERY = 16;
/** Combines an index and a term into one number. */
const TERM_STRIDE = 2 ** 26;

/** Keys are hashed at every applied index that is a multiple of this, because a hash walks over all keys. */
const HASH_EVERY = 16;

export class ClusterInvariants implements SimObserver {
  readonly checksRaft = true;
  readonly #state: LiveOf<typeof STATE>;
  #lastCommitted: LogIndex = 0;
  /** Filled by trace events and emptied after each step. */
  #touched = new Map<MemberId, ChangedLog>();
  readonly #watched: ReadonlySet<InvariantName> | null;

  /** @param watched the invariants to check; null: all of them. */
  constructor(from?: ClusterInvariantsState, watched: ReadonlySet<InvariantName> | null = null) {
    this.#watched = watched;
    this.#state = STATE.load(from);
    for (const index of this.#state.committed.keys()) {
      if (index > this.#lastCommitted) this.#lastCommitted = index;
    }
  }

  capture(): ClusterInvariantsState {
    return STATE.save(this.#state);
  }

  /** Number of checks of a member. */
  get checkCount(): number {
    return this.#state.checkCount;
  }

  onTrace({ member, event }: TraceRecord): void {
    switch (event.kind) {
      case "promised": {
        const acknowledged = this.#acknowledgedBy(member);
        if (event.term > acknowledged.term) {
          acknowledged.term = event.term;
          acknowledged.vote = null;
        }
        if (event.term === acknowledged.term) acknowledged.vote ??= event.vote;
        // A late or repeated append is acknowledged too, which does not take back earlier acknowledgements.
        if (event.acknowledged && event.acknowledged.index >= acknowledged.index) {
          acknowledged.index = event.acknowledged.index;
          acknowledged.indexTerm = event.acknowledged.term;
        }
        break;
      }
      case "appended": {
        const touched = this.#touchedOf(member);
        touched.appendedFirst = Math.min(touched.appendedFirst, event.first);
        break;
      }
      case "overwritten": {
        // An entry that a newer leader replaces was never committed, so its acknowledgement does not count
        // any more.
        releaseFrom(this.#acknowledgedBy(member), event.first);
        const touched = this.#touchedOf(member);
        touched.erasedFirst = Math.min(touched.erasedFirst, event.first);
        touched.erasedLast = Math.max(touched.erasedLast, event.last);
        break;
      }
    }
  }

  /** Only a leader sends these messages, so the frame shows which term it leads. */
  onSend(from: MemberId, _to: MemberId, frame: SimFrame): void {
    this.#state.frameCount += 1;
    if (this.#state.frameCount % FRAME_EVERY !== 0) return;
    const message = frame.read();
    switch (message.kind) {
      case "append":
      case "heartbeat":
      case "snapshot":
        this.#checkOneLeader(from, message.term, "sendsAsLeaderToo");
    }
  }

  afterStep(sim: Simulator, id: MemberId, { member } = sim.member(id)): void {
    if (!member) return;
    this.#state.checkCount += 1;
    const touched = this.#touched.size > 0 ? this.#touched.get(id) : undefined;
    const before = this.#state.seen.get(id) ?? null;
    const isQuiet = before !== null && isSame(before, member);
    // Most events change nothing that is checked below.
    if (isQuiet && touched === undefined) return;
    // A leader's snapshot has replaced a log that did not match it.
    releaseFrom(this.#acknowledgedBy(id), member.lastIndex + 1);
    if (touched) {
      this.#touched.delete(id);
      this.#checkLog(id, member, touched);
    }
    if (isQuiet) return;
    const { term, vote, commit, applied, leads } = member;
    const now: LastCheck = { term, vote, commit, applied, leads };
    this.#state.seen.set(id, now);
    if (before) this.#checkMonotone(id, before, now);
    if (now.leads && !(before?.leads && before.term === now.term)) this.#checkNewLeader(id, member, now.term);
    this.#checkCommitted(id, member, before?.commit ?? 0, now.commit);
    if (before === null || now.applied !== before.applied) this.#checkState(id, member, now.applied);
  }

  onCrash(_sim: Simulator, id: MemberId): void {
    this.#state.seen.delete(id);
    this.#state.logs.delete(id);
    this.#touched.delete(id);
  }

  /** After a restart, the disk must hold everything that was promised before. */
  onRestart(sim: Simulator, id: MemberId): void {
    const { member, state, refusal, damaged } = sim.member(id);
    const acknowledged = this.#acknowledgedBy(id);
    if (!member) {
      // A new member that failed to join has no stored state to recover.
      if (state === "refused" && !damaged && !NEVER_RAN.includes(refusal!.kind)) {
        this.#fail("comesBack", id, VIOLATION_REASONS.cannotComeBack(id, refusal!));
      }
      return;
    }
    this.#readLog(id, member);
    if (damaged) return;
    if (member.term < acknowledged.term) {
      this.#fail(
        "durableBeforeAnswer",
        id,
        VIOLATION_REASONS.termForgotten(id, acknowledged.term, member.term),
      );
    }
    // Where a vote may change within its term, a member must only know that it has voted.
    const keepsVote = this.#watched?.has("monotone") === false
      ? member.vote !== null
      : member.vote === acknowledged.vote;
    if (member.term === acknowledged.term && acknowledged.vote !== null && !keepsVote) {
      this.#fail(
        "durableBeforeAnswer",
        id,
        VIOLATION_REASONS.voteForgotten(id, `${acknowledged.vote}`, acknowledged.term, `${member.vote}`),
      );
    }
    if (acknowledged.index === 0 || acknowledged.index < member.firstIndex) return;
    const term = member.termAt(acknowledged.index);
    if (term !== acknowledged.indexTerm && acknowledged.indexTerm !== 0) {
      this.#fail(
        "durableBeforeAnswer",
        id,
        VIOLATION_REASONS.entryForgotten(id, acknowledged.index, acknowledged.indexTerm),
      );
    }
  }

  onWipe(id: MemberId): void {
    this.#state.acknowledged.delete(id);
    this.#state.seen.delete(id);
    this.#state.logs.delete(id);
  }

  #touchedOf(id: MemberId): ChangedLog {
    let touched = this.#touched.get(id);
    if (!touched) {
      this.#touched.set(id, touched = { appendedFirst: Infinity, erasedFirst: Infinity, erasedLast: 0 });
    }
    return touched;
  }

  #readLog(id: MemberId, member: Member): Term[] {
    const terms: Term[] = [];
    for (let index = member.firstIndex; index <= member.lastIndex; index++) {
      terms[index] = member.termAt(index)!;
    }
    this.#state.logs.set(id, terms);
    return terms;
  }

  /**
   * Removed entries must not be committed. Appended entries must equal those of other members at the same
   * index and term, and follow an entry of the same term. Checked for each entry, this proves that equal
   * positions mean equal logs.
   */
  #checkLog(id: MemberId, member: Member, { appendedFirst, erasedFirst, erasedLast }: ChangedLog): void {
    const terms = this.#state.logs.get(id) ?? this.#readLog(id, member);
    for (let index = erasedFirst; index <= Math.min(erasedLast, this.#lastCommitted); index++) {
      const committed = this.#state.committed.get(index);
      if (!committed || terms[index] !== committed.term || member.term < committed.inTerm) continue;
      if (index < member.firstIndex || member.termAt(index) === committed.term) continue;
      this.#fail(
        "committedNeverChanges",
        id,
        VIOLATION_REASONS.cutsCommitted(id, index, committed.term, committed.by),
      );
    }
    const first = Math.max(Math.min(appendedFirst, erasedFirst), member.firstIndex);
    for (let index = first; index <= member.lastIndex; index++) {
      const { term, data } = member.entryAt(index);
      terms[index] = term;
      const now: Logged = { crc: crc32c(data), previousTerm: member.termAt(index - 1), by: id };
      const place = term * TERM_STRIDE + index;
      const known = this.#state.logged.get(place);
      if (!known || (known.previousTerm === null && known.crc === now.crc)) {
        this.#state.logged.set(place, now);
      } else if (
        known.crc !== now.crc || (now.previousTerm !== null && now.previousTerm !== known.previousTerm)
      ) {
        this.#reportViolation(
          "logMatching",
          [known.by, id],
          VIOLATION_REASONS.logsDiffer(index, term, known.by, id),
        );
      }
    }
    terms.length = member.lastIndex + 1;
  }

  #acknowledgedBy(id: MemberId): Acknowledged {
    let acknowledged = this.#state.acknowledged.get(id);
    if (!acknowledged) {
      this.#state.acknowledged.set(id, acknowledged = { term: 0, vote: null, index: 0, indexTerm: 0 });
    }
    return acknowledged;
  }

  #checkMonotone(id: MemberId, before: LastCheck, now: LastCheck): void {
    if (now.term < before.term) {
      this.#fail("monotone", id, VIOLATION_REASONS.termFell(id, before.term, now.term));
    }
    if (now.commit < before.commit) {
      this.#fail("monotone", id, VIOLATION_REASONS.commitFell(id, before.commit, now.commit));
    }
    if (now.term === before.term && before.vote !== null && now.vote !== before.vote) {
      this.#fail("monotone", id, VIOLATION_REASONS.voteChanged(id, now.term, before.vote, `${now.vote}`));
    }
  }

  #checkNewLeader(id: MemberId, member: Member, term: Term): void {
    this.#checkOneLeader(id, term, "leadsToo");
    // By log matching, a member that holds the last committed entry holds all of them.
    const index = this.#lastCommitted;
    const committed = this.#state.committed.get(index);
    if (!committed || committed.term >= term || index < member.firstIndex) return;
    if (member.termAt(index) !== committed.term) {
      this.#fail(
        "leaderCompleteness",
        id,
        VIOLATION_REASONS.leadsWithout(id, term, index, committed.term),
      );
    }
  }

  #checkOneLeader(id: MemberId, term: Term, does: "leadsToo" | "sendsAsLeaderToo"): void {
    const other = this.#state.leaders.get(term);
    if (other !== undefined && other !== id) {
      this.#reportViolation("oneLeaderPerTerm", [other, id], VIOLATION_REASONS[does](id, term, other));
    }
    this.#state.leaders.set(term, id);
  }

  #checkCommitted(id: MemberId, member: Member, from: LogIndex, to: LogIndex): void {
    for (let index = Math.max(from + 1, member.firstIndex); index <= to; index++) {
      const entry = member.entryAt(index);
      const now: Committed = { term: entry.term, crc: crc32c(entry.data), by: id, inTerm: member.term };
      const first = this.#state.committed.get(index);
      if (!first) {
        this.#state.committed.set(index, now);
        this.#lastCommitted = Math.max(this.#lastCommitted, index);
      } else if (first.term !== now.term || first.crc !== now.crc) {
        this.#reportViolation(
          first.term === now.term ? "logMatching" : "committedNeverChanges",
          [first.by, id],
          VIOLATION_REASONS.committedTwice(index, first.term, first.by, now.term, id),
        );
      }
    }
  }

  #checkState(id: MemberId, member: Member, applied: LogIndex): void {
    if (applied % HASH_EVERY !== 0) return;
    const hash = member.kvHash;
    const known = this.#state.hashes.get(applied);
    if (known === undefined) this.#state.hashes.set(applied, hash);
    else if (known !== hash) {
      this.#fail("statesAgree", id, VIOLATION_REASONS.keysDiffer(id, applied, `${hash}`, `${known}`));
    }
  }

  #fail(invariant: InvariantName, member: MemberId, why: Reason): void {
    this.#reportViolation(invariant, [member], why);
  }

  #reportViolation(invariant: InvariantName, members: readonly MemberId[], why: Reason): void {
    if (this.#watched?.has(invariant) ?? true) throw new Violation(invariant, members, why);
  }
}

/** Acknowledgements of entries from `first` on do not count any more. */
function releaseFrom(acknowledged: Acknowledged, first: LogIndex): void {
  if (first > acknowledged.index) return;
  acknowledged.index = first - 1;
  acknowledged.indexTerm = 0;
}

function isSame(before: LastCheck, member: Member): boolean {
  return before.term === member.term && before.vote === member.vote && before.commit === member.commit &&
    before.applied === member.applied && before.leads === member.leads;
}
