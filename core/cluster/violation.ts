// A broken invariant of Raft, with the place where it was detected.

import type { MemberId } from "../base/ids.ts";
import { type Reason, verbatim } from "../base/reason.ts";

/** The checked invariants, with the names that the page and the tests use. */
export type InvariantName =
  /** At most one leader in a term. (Paper §5.2, Election Safety) */
  | "oneLeaderPerTerm"
  /** Entries with equal index and term are equal, and so are all entries before them. (§5.3, Log Matching) */
  | "logMatching"
  /** A leader holds every entry that was committed before its election. (§5.4, Leader Completeness) */
  | "leaderCompleteness"
  /** A committed entry is never replaced. (§5.4.3, State Machine Safety) */
  | "committedNeverChanges"
  /** Term and commit index never fall, and a vote within a term never changes. */
  | "monotone"
  /** Terms, votes and entries are on disk before they are acknowledged to a peer. */
  | "durableBeforeAnswer"
  /** Members that applied the same entries hold the same keys. */
  | "statesAgree"
  /** An acknowledged write is never lost. */
  | "acknowledgedStays"
  /** A client's command takes effect once, however often the client tries. (Thesis §6.3) */
  | "servedOnce"
  /** A member restarts from every disk that kept its data. */
  | "comesBack"
  /** A request after another one's response never gets an older state. (Herlihy and Wing 1990) */
  | "linearizable"
  /** A leader with a connected quorum stays leader, whatever happens to the other members. (Thesis §9.6) */
  | "leadershipStays"
  /** A watch reports every change from its revision on, once and in order, and never splits a revision. */
  | "watchTellsAll"
  /** A granted or renewed lease lives for its whole TTL. */
  | "leaseKept"
  /** A lease that is not renewed expires on every member. */
  | "leaseEnds"
  /** Without faults, the cluster converges to one state. */
  | "convergence";

/** Where an invariant broke in a run. The run ends there. */
export interface RunViolation {
  readonly invariant: InvariantName | "assertion";
  readonly members: readonly MemberId[];
  readonly message: string;
  /** The message as data. A verdict that is saved with a run has none. */
  readonly reason?: Reason;
  readonly atMs: number;
  readonly eventNumber: number;
}

/** Whether a run has ended with a failure that the saved state it began from could have caused. */
export function isDamage(violation: RunViolation | null | undefined): boolean {
  return violation?.reason?.kind === "damagedState";
}

export class Violation extends Error {
  override name = "Violation";
  readonly invariant: InvariantName;
  readonly members: readonly MemberId[];
  readonly reason: Reason;

  constructor(invariant: InvariantName, members: readonly MemberId[], why: Reason | string) {
    const reason = typeof why === "string" ? verbatim(why) : why;
    super(`${invariant}: ${reason.text}`);
    this.reason = reason;
    this.invariant = invariant;
    this.members = members;
  }
}

/**
 * Identifies a violation, to compare whether two runs fail in the same way: by the name of the invariant, or,
 * for a failed assertion, by its text without ids and numbers.
 */
export function violationKey(
  { invariant, message }: { readonly invariant: string; readonly message: string },
): string {
  return message.startsWith(`${invariant}: `) ? invariant : message.replace(/[0-9a-f]{16}|\d+/g, "#");
}
