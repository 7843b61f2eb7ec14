// Checks Raft's invariants with what the page can see of a live cluster: successive views of its members, and
// their trace events. This is weaker than `ClusterInvariants`, which checks every step. It misses a violation
// that appears and disappears between two views, and entries that are too old for a view. Every violation
// that it reports is real.

import type { LogIndex, MemberId, Term } from "../../base/ids.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { MemberView } from "../../member/view/view.ts";
import type { InvariantName } from "../violation.ts";
import type { Reason } from "../../base/reason.ts";
import { VIOLATION_REASONS } from "./reasons.ts";

/** The six invariants that are always shown, in their order. */
export const SHOWN_INVARIANTS = [
  "oneLeaderPerTerm",
  "logMatching",
  "leaderCompleteness",
  "committedNeverChanges",
  "statesAgree",
  "monotone",
] as const satisfies readonly InvariantName[];
export type ShownInvariant = typeof SHOWN_INVARIANTS[number];

export interface ViewViolation {
  readonly invariant: ShownInvariant;
  readonly members: readonly MemberId[];
  /** The log index of the violation, where there is one. */
  readonly index: LogIndex | null;
  readonly message: string;
  readonly reason: Reason;
}

interface Committed {
  readonly term: Term;
  readonly label: string;
  readonly by: MemberId;
  /** The entry was committed in this term at the latest, which can be later than its own. (Figure 8) */
  readonly seenInTerm: Term;
}

type Seen = Pick<MemberView, "term" | "votedFor" | "commit" | "applied" | "role" | "lastIndex">;

/** Number of committed entries that are kept. Older ones are in no view any more. */
const COMMITTED_COUNT_MAX = 4_000;
const HASH_COUNT_MAX = 200;

export class ViewInvariants {
  #seen = new Map<MemberId, Seen>();
  #leaders = new Map<Term, MemberId>();
  #committed = new Map<LogIndex, Committed>();
  #lastCommitted: LogIndex = 0;
  #hashes = new Map<LogIndex, { readonly hash: string; readonly by: MemberId }>();
  #checkCount = 0;
  #violation: ViewViolation | null = null;

  /** Number of checks of a member. */
  get checkCount(): number {
    return this.#checkCount;
  }

  /** The first violation. */
  get violation(): ViewViolation | null {
    return this.#violation;
  }

  /** Events may arrive out of order, so only facts that stay true are used. */
  takeEvent(member: MemberId, event: TraceEvent): void {
    if (event.kind === "recovered") this.#seen.delete(member);
    if (event.kind === "role" && event.role === "leader") this.#recordLeader(member, event.term);
  }

  /** Checks a running member. */
  takeView(view: MemberView): void {
    const before = this.#seen.get(view.id);
    if (
      before !== undefined && before.term === view.term && before.commit === view.commit &&
      before.applied === view.applied && before.role === view.role && before.lastIndex === view.lastIndex &&
      before.votedFor === view.votedFor
    ) return;
    this.#checkCount += 1;
    const { term, votedFor, commit, applied, role, lastIndex } = view;
    this.#seen.set(view.id, { term, votedFor, commit, applied, role, lastIndex });
    if (before !== undefined) this.#checkMonotone(view, before);
    if (role === "leader") this.#checkLeader(view);
    this.#checkCommitted(view, before?.commit ?? 0);
    this.#checkHash(view);
  }

  /** Call this when a member stops: it loses everything that was only in memory. */
  forget(member: MemberId): void {
    this.#seen.delete(member);
  }

  #recordLeader(member: MemberId, term: Term): void {
    const other = this.#leaders.get(term);
    if (other === undefined) this.#leaders.set(term, member);
    else if (other !== member) {
      this.#reportViolation(
        "oneLeaderPerTerm",
        [other, member],
        null,
        VIOLATION_REASONS.leadsToo(member, term, other),
      );
    }
  }

  #checkMonotone(view: MemberView, before: Seen): void {
    const { id, term, commit, votedFor } = view;
    if (term < before.term) {
      this.#reportViolation("monotone", [id], null, VIOLATION_REASONS.termFell(id, before.term, term));
    }
    if (commit < before.commit) {
      this.#reportViolation(
        "monotone",
        [id],
        commit,
        VIOLATION_REASONS.commitFell(id, before.commit, commit),
      );
    }
    if (term === before.term && before.votedFor !== null && votedFor !== before.votedFor) {
      this.#reportViolation(
        "monotone",
        [id],
        null,
        VIOLATION_REASONS.voteChanged(id, term, before.votedFor, `${votedFor}`),
      );
    }
  }

  #checkLeader(view: MemberView): void {
    this.#recordLeader(view.id, view.term);
    const committed = this.#committed.get(this.#lastCommitted);
    // Committed by a leader of an earlier term, so this leader must have had it when it was elected.
    if (committed === undefined || committed.seenInTerm >= view.term) return;
    if (this.#lastCommitted < view.firstIndex) return;
    const own = view.log.find(({ index }) => index === this.#lastCommitted);
    const isOutOfSight = own === undefined && this.#lastCommitted <= view.lastIndex;
    if (isOutOfSight || own?.term === committed.term) return;
    this.#reportViolation(
      "leaderCompleteness",
      [view.id],
      this.#lastCommitted,
      VIOLATION_REASONS.leadsWithout(view.id, view.term, this.#lastCommitted, committed.term),
    );
  }

  #checkCommitted(view: MemberView, from: LogIndex): void {
    for (const { index, term, label } of view.log) {
      if (index <= from || index > view.commit) continue;
      const first = this.#committed.get(index);
      if (first === undefined) {
        this.#committed.set(index, { term, label, by: view.id, seenInTerm: view.term });
        this.#lastCommitted = Math.max(this.#lastCommitted, index);
      } else if (first.term !== term) {
        this.#reportViolation(
          "committedNeverChanges",
          [first.by, view.id],
          index,
          VIOLATION_REASONS.committedTwice(index, first.term, first.by, term, view.id),
        );
      } else if (first.label !== label && !isMembership(label)) {
        this.#reportViolation(
          "logMatching",
          [first.by, view.id],
          index,
          VIOLATION_REASONS.entriesDiffer(index, term, first.label, label, view.id),
        );
      }
    }
    dropOldest(this.#committed, COMMITTED_COUNT_MAX);
  }

  #checkHash(view: MemberView): void {
    const known = this.#hashes.get(view.applied);
    if (known === undefined) {
      this.#hashes.set(view.applied, { hash: view.kvHash, by: view.id });
      dropOldest(this.#hashes, HASH_COUNT_MAX);
    } else if (known.hash !== view.kvHash) {
      this.#reportViolation(
        "statesAgree",
        [known.by, view.id],
        view.applied,
        VIOLATION_REASONS.keysDiffer(view.id, view.applied, `${view.kvHash}`, `${known.hash}`),
      );
    }
  }

  #reportViolation(
    invariant: ShownInvariant,
    members: readonly MemberId[],
    index: LogIndex | null,
    reason: Reason,
  ): void {
    this.#violation ??= { invariant, members, index, message: reason.text, reason };
  }
}

/** Labels of membership changes contain member names, which may be published later. */
function isMembership(label: string): boolean {
  return /^[+−~]/u.test(label);
}

function dropOldest<V>(map: Map<number, V>, countMax: number): void {
  for (const key of map.keys()) {
    if (map.size <= countMax) return;
    map.delete(key);
  }
}
