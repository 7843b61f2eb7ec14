// Chooses one report of each member, such that together they are a state that Raft can have: a consistent cut.
//
// Members report on their own timers, so a follower's newest report can have entries that its leader's lacks. Such a
// report is held back until the others catch up. If they do not, it is drawn, and theirs are marked as older.
// No report is ever changed.

import { majorityOf } from "#core/member/raft/quorum.ts";
import type { ViewSummary } from "#core/member/view/trace_line.ts";
import type { Status } from "./responses.ts";

/** A line of a member's trace, or else the response to a poll. */
export type Report = ViewSummary | Status;

export interface AlignedReport {
  readonly report: Report;
  /** Another member's report proves that this member has moved on since. */
  readonly isOlder: boolean;
}

interface Received {
  readonly id: string;
  readonly report: Report;
  readonly atMs: number;
}

/** How long a report waits for its leader's: three polls. */
const LEADER_WAIT_MS = 1_500;
/** How long it waits for a quorum's: three lines of a trace. Under a steady load, that wait is always in vain. */
const QUORUM_WAIT_MS = 300;
/** A mark stays this long, so that it does not flicker. */
const OLDER_STAYS_MS = 1_000;

export class ReportAligner {
  /** For each member: the report that was chosen last, and all later ones. */
  #queues = new Map<string, readonly Received[]>();
  readonly #olderAtMs = new Map<string, number>();

  /**
   * Call this whenever a report arrives, and as time passes.
   * @param newest the newest report of each member that responds, by its ID.
   */
  align(
    newest: ReadonlyMap<string, Report>,
    { voters, nowMs }: { readonly voters: readonly string[]; readonly nowMs: number },
  ): ReadonlyMap<string, AlignedReport> {
    this.#queues = new Map(
      [...newest].map(([id, report]) => [id, this.#queueWith({ id, report, atMs: nowMs })]),
    );
    const cut = this.#newestCut(voters, nowMs);
    for (const one of cut) {
      const queue = this.#queues.get(one.id)!;
      this.#queues.set(one.id, queue.slice(queue.indexOf(one)));
    }
    for (const one of cut) {
      const leaders = leadersBehind(one, cut).filter(({ report }) => !isOnlyApplying(report, one.report));
      // A voter that has reported since really lacks the entry: it was added later, or has lost its disk.
      const mayBeOlder = ({ id, atMs }: Received) => atMs <= one.atMs || this.#queues.get(id)!.length > 1;
      const older = [...leaders, ...votersBehind(one, cut, voters).filter(mayBeOlder)];
      for (const { id } of older) this.#olderAtMs.set(id, nowMs);
    }
    const isOlder = (id: string) => nowMs - (this.#olderAtMs.get(id) ?? -Infinity) < OLDER_STAYS_MS;
    return new Map(cut.map(({ id, report }) => [id, { report, isOlder: isOlder(id) }]));
  }

  #queueWith(received: Received): readonly Received[] {
    const queue = this.#queues.get(received.id) ?? [];
    return queue.at(-1)?.report === received.report ? queue : [...queue, received];
  }

  /** Begins with the newest reports, and steps back while one depends on a state that another does not show yet. */
  #newestCut(voters: readonly string[], nowMs: number): readonly Received[] {
    const candidates = [...this.#queues.values()].map((queue) => [...queue]);
    for (;;) {
      const cut = candidates.map((queue) => queue.at(-1)!);
      const mustWait = (one: Received) => {
        const waitedMs = Math.abs(nowMs - one.atMs);
        if (waitedMs < LEADER_WAIT_MS && leadersBehind(one, cut).length > 0) return true;
        const quorumWaitMs = isTrace(one.report) ? QUORUM_WAIT_MS : LEADER_WAIT_MS;
        return waitedMs < quorumWaitMs && votersBehind(one, cut, voters).length > 0;
      };
      const early = candidates.find((queue) => queue.length > 1 && mustWait(queue.at(-1)!));
      if (early === undefined) return cut;
      early.pop();
    }
  }
}

export function isTrace(report: Report): report is ViewSummary {
  return "log" in report;
}

/** The index up to which a member's row is drawn as committed. */
export function drawnCommit(report: Report): number {
  return isTrace(report) ? report.commit : report.applied ?? report.index;
}

/** The leaders whose reports lack something that this member has received from them. */
function leadersBehind({ id, report }: Received, cut: readonly Received[]): readonly Received[] {
  return cut.filter((other) => {
    if (other.id === id) return false;
    const isCampaigning = isTrace(other.report) && other.report.role === "candidate";
    const hasNotWonYet = other.report.term < report.term ||
      (other.report.term === report.term && isCampaigning);
    if (report.leader === other.id && hasNotWonYet) return true;
    return isLeader(other) && isBeyond(report, other.report);
  });
}

/** Entries of a term come from its leader, which only appends, and is the first to commit them. (§5.3) */
function isBeyond(report: Report, leader: Report): boolean {
  const commit = report.term === leader.term ? drawnCommit(report) : 0;
  if (!isTrace(leader)) return commit > drawnCommit(leader);
  const entries = isTrace(report) ? report.log.filter(({ term }) => term === leader.term) : [];
  return commit > leader.lastIndex ||
    entries.some(({ index }) => index > leader.lastIndex || (leader.commit < index && index <= commit));
}

/** A polled leader's row ends at what it has applied, and a follower may well apply an entry first. */
function isOnlyApplying(leader: Report, follower: Report): boolean {
  return !isTrace(leader) && leader.term === follower.term && leader.index >= drawnCommit(follower);
}

/**
 * A leader's term and a committed entry have reached a quorum. Returns the voters that lack them, if too many do.
 * A silent voter counts as lacking them, since no row shows otherwise. It may be silent only to this page, so that
 * can delay a report or mark another as older, but never lowers a commit.
 */
function votersBehind(
  one: Received,
  cut: readonly Received[],
  voters: readonly string[],
): readonly Received[] {
  const commit = drawnCommit(one.report);
  const committedTerm = termAt(one.report, commit);
  const lacksTerm = (report: Report) => isLeader(one) && report.term < one.report.term;
  const differs = (report: Report) =>
    committedTerm !== undefined && (termAt(report, commit) ?? committedTerm) !== committedTerm;
  // A poll does not say where a log ends.
  const lacksEntry = (report: Report) => isTrace(report) && (report.lastIndex < commit || differs(report));
  const silentCount = voters.filter((voter) => !cut.some(({ id }) => id === voter)).length;
  const spareCount = voters.length - majorityOf(voters.length) - silentCount;
  return [lacksTerm, lacksEntry]
    .map((lacks) => cut.filter(({ id, report }) => voters.includes(id) && lacks(report)))
    .flatMap((behind) => behind.length > spareCount ? behind : []);
}

function isLeader({ id, report }: Received): boolean {
  return report.leader === id;
}

function termAt(report: Report, index: number): number | undefined {
  return isTrace(report) ? report.log[index - (report.log[0]?.index ?? 0)]?.term : undefined;
}
