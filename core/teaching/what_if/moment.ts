// Captures the cluster state that what-if questions need: voters, logs, the leader and messages in flight.

import type { MemberId, Term } from "../../base/ids.ts";
import type { MemberView } from "../../member/view/view.ts";
import type { Message } from "../../member/raft/message.ts";
import { isQuorum } from "../../member/raft/quorum.ts";
import type { SimMemberState } from "../../cluster/sim/simulator.ts";
import type { SimRun } from "../../cluster/timeline/run.ts";
import { hasEntry, type VoterLog } from "./logs.ts";
import type { LogPosition } from "../../member/raft/log_position.ts";
import { leadersIn } from "../../cluster/facts/cluster_facts.ts";
import { factsOfSim } from "../../cluster/sim/cluster_reader.ts";
import type { ViewedFacts } from "../../cluster/facts/viewed_facts.ts";

export interface MemberNow {
  readonly id: MemberId;
  readonly state: SimMemberState;
  /** For a stopped member, its state after a restart. Null if its disk is empty or cannot be recovered. */
  readonly view: MemberView | null;
  /** The term of its last entry, even if that was compacted. */
  readonly lastTerm: Term;
  /** Running, and the leader of its own term. */
  readonly leads: boolean;
}

export interface Moment {
  readonly members: readonly MemberNow[];
  readonly voters: readonly MemberId[];
  /** The voters' logs. */
  readonly logs: readonly VoterLog[];
  /** The running leader of the highest term. */
  readonly leader: MemberNow | null;
  readonly messages: readonly Message[];
  /** Whether a membership change is in progress. */
  readonly membersChange: boolean;
  readonly facts: ViewedFacts;
}

export function captureMoment(run: SimRun): Moment {
  const { sim } = run;
  const members = sim.ids.map((id) => memberNow(run, id)).filter(({ state }) => state !== "removed");
  const views = members.flatMap(({ view }) => view === null ? [] : [view]);
  const newest = views.reduce<MemberView | null>((a, b) => a === null || b.applied > a.applied ? b : a, null);
  const voters = newest === null || newest.config.voters.length === 0
    ? members.map(({ id }) => id)
    : newest.config.voters;
  const facts = factsOfSim(sim);
  const leader = members.find(({ id }) => id === leadersIn(facts)[0]?.id) ?? null;
  const messages = sim.planned().flatMap(({ event }) => {
    if (event.kind !== "frame" || sim.network.isCut(event.from, event.to)) return [];
    const message = event.frame.read();
    return "kind" in message && "entries" in message ? [message] : [];
  });
  return {
    members,
    voters,
    logs: voters.map((id) => {
      const member = members.find((one) => one.id === id);
      return member?.view ? logOf(member.view, member.lastTerm) : emptyLog(id);
    }),
    facts,
    leader,
    messages,
    membersChange: views.some(({ config, log, applied }) =>
      config.votersOutgoing.length > 0 || config.voters.join() !== voters.join() ||
      log.some(({ index, kind }) => index > applied && kind !== "normal")
    ),
  };
}

function memberNow(run: SimRun, id: MemberId): MemberNow {
  const { state, member, disk } = run.sim.member(id);
  const { sim } = state === "stopped" && disk.image().size > 0 ? restarted(run, id) : run;
  const view = sim.view(id);
  return {
    id,
    state,
    view,
    lastTerm: view === null ? 0 : sim.member(id).member?.termAt(view.lastIndex) ?? 0,
    leads: state === "running" && (member?.leads ?? false),
  };
}

function restarted(run: SimRun, member: MemberId): SimRun {
  const trial = run.copy();
  trial.act({ kind: "restart", member });
  return trial;
}

export function isRunning({ members }: Moment, id: MemberId): boolean {
  return members.some((member) => member.id === id && member.state === "running");
}

export function viewOf({ members }: Moment, id: MemberId): MemberView | null {
  return members.find((member) => member.id === id)?.view ?? null;
}

function logOf({ id, log, lastIndex, durableIndex, snapshotIndex }: MemberView, lastTerm: Term): VoterLog {
  const first = log[0]?.index ?? lastIndex + 1;
  return {
    id,
    lastIndex,
    lastTerm,
    durableIndex,
    // Entries from before the view's first one were committed long ago.
    snapshotIndex: Math.max(snapshotIndex, first - 1),
    termAt: (index) => log[index - first]?.term ?? null,
  };
}

function emptyLog(id: MemberId): VoterLog {
  return { id, lastIndex: 0, lastTerm: 0, durableIndex: 0, snapshotIndex: 0, termAt: () => null };
}

/**
 * Whether a leader, candidate or in-flight append could still add higher terms to logs that lack this entry.
 * If so, a proof based on the current logs does not hold.
 */
export function isContested({ members, messages, logs, voters }: Moment, entry: LogPosition): boolean {
  const lacks = (id: MemberId): boolean => {
    const log = logs.find((log) => log.id === id);
    return log === undefined || !hasEntry(log, entry);
  };
  const active = members.flatMap(({ id, view, state }) =>
    view !== null && (state === "running" || state === "paused") && lacks(id) ? [view] : []
  );
  if (active.some(({ role, term }) => role === "leader" && term > entry.term)) return true;
  /** The voters that have granted a candidate their vote, or may still do so. */
  const supporters = ({ id: candidate, term, votes }: MemberView): readonly MemberId[] =>
    voters.filter((id) => {
      const view = members.find((member) => member.id === id)?.view;
      return lacks(id) || (view?.term === term && view.votedFor === candidate) ||
        votes.some(({ voter, granted }) => voter === id && granted) ||
        messages.some(({ kind, from, to, reject, term: of }) =>
          kind === "voteReply" && from === id && to === candidate && !reject && of === term
        );
    });
  const mayWin = active.some((view) =>
    view.role === "candidate" && isQuorum(supporters(view).length, voters.length)
  );
  return mayWin || messages.some((message) => bringsLaterTerms(message, entry, logs));
}

/** An append with entries of later terms, from a log without this entry. */
function bringsLaterTerms(
  { kind, index, logTerm, entries }: Message,
  entry: LogPosition,
  logs: readonly VoterLog[],
): boolean {
  if (kind !== "append" || entries.every(({ term }) => term <= entry.term)) return false;
  const at = entries.find((one) => one.index === entry.index);
  if (at !== undefined) return at.term !== entry.term;
  if (index < entry.index) return true;
  // Logs with the same entry are the same before it. (Log Matching)
  const alike = logs.find((log) => index <= log.snapshotIndex || log.termAt(index) === logTerm);
  return alike === undefined || !hasEntry(alike, entry);
}
