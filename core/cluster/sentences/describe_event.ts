// The meaning of a member's event, as values: one function for each kind of trace event. sentences_en.ts and
// sentences_zh.ts phrase them.

import { byKind } from "../../base/by_kind.ts";
import type { MemberId } from "../../base/ids.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { TraceReason } from "../../member/trace_text.ts";
import type { RulesName } from "../plan.ts";
import type { MemberPast } from "./member_pasts.ts";
import type { Description } from "./sentences.ts";

/** The values needed besides the event: its member, and that member's state before it. */
export interface EventContext extends MemberPast {
  readonly member: MemberId;
  readonly nameOf: (id: MemberId) => string;
  /** Leaders begin with an empty entry under all rules but the paper's. */
  readonly rules?: RulesName;
}

type EventOf<K extends TraceEvent["kind"]> = Extract<TraceEvent, { readonly kind: K }>;

export function describeEvent(event: TraceEvent, context: EventContext): Description {
  const member = context.nameOf(context.member);
  return byKind({
    role: (event) => describeRole(event, context),
    electionTimer: ({ deadlineTicks }) => ({ key: "timer.set", values: { member, ticks: deadlineTicks } }),
    voteCast: (event) => describeVoteCast(event, context),
    voteCounted: (event) => describeVoteCounted(event, context),
    appended: ({ first, last, term }) => ({
      key: "log.appended",
      values: { member, first, last, term },
    }),
    overwritten: ({ first, last }) => ({
      key: "log.overwritten",
      values: { member, first, last },
    }),
    progress: (event) => describeProgress(event, context),
    committed: ({ index }) => ({ key: "log.committed", values: { member, index } }),
    config: (event) => describeConfig(event, context),
    refused: (event) => describeRefused(event, context),
    recovered: (event) => describeRecovered(event, context),
    writeIssued: ({ bytes }) => ({ key: "disk.writing", values: { member, bytes } }),
    writeDurable: ({ lastIndex }) => ({ key: "disk.durable", values: { member, index: lastIndex } }),
    promised: (event) => describePromised(event, context),
    applied: ({ index, revision }) => ({
      key: "log.applied",
      values: { member, index, revision },
    }),
    snapshot: (event) => describeSnapshot(event, context),
    probe: ({ step, peer, index, term }) => ({
      key: `probe.${step}`,
      values: { member, peer: context.nameOf(peer), index, term },
    }),
    readConfirmed: ({ reader }) => ({
      key: "read.confirmed",
      values: { member, reader: context.nameOf(reader) },
    }),
    requested: ({ what }) => ({ key: "client.asked", values: { member, what } }),
    responded: ({ outcome }) => ({ key: "client.answered", values: { member, outcome } }),
    stopped: ({ why }) => ({ key: "stopped", values: { member, why } }),
  }, event);
}

function describeRole({ role, term, leader }: EventOf<"role">, context: EventContext): Description {
  const member = context.nameOf(context.member);
  const { roleBefore, termBefore, cause } = context;
  switch (role) {
    case "leader":
      return {
        key: "role.leads",
        values: { member, term, ...(context.rules === "paper" && { waitsForClients: true }) },
      };
    case "preCandidate":
      return { key: "role.asksFirst", values: { member, term: term + 1, cause } };
    case "candidate": {
      const again = roleBefore === "candidate";
      const values = {
        member,
        term,
        again,
        cause: roleBefore === "preCandidate" ? "preVote" as const : cause,
      };
      return { key: "role.asks", values };
    }
    case "follower":
      if (roleBefore === null) return { key: "role.starts", values: { member, term } };
      if (leader !== null) {
        const led = roleBefore === "leader";
        return { key: "role.follows", values: { member, term, leader: context.nameOf(leader), led } };
      }
      if (term > termBefore) {
        return { key: "role.seesTerm", values: { member, term, led: roleBefore === "leader" } };
      }
      if (roleBefore === "leader") return { key: "role.stepsDown", values: { member, term } };
      if (roleBefore === "follower") return { key: "role.leaderless", values: { member, term } };
      return { key: "role.gaveUp", values: { member, term } };
  }
}

function describeVoteCast(event: EventOf<"voteCast">, context: EventContext): Description {
  const { pre, granted, term } = event;
  const member = context.nameOf(context.member);
  const candidate = context.nameOf(event.for);
  if (granted) return { key: pre ? "preVote.yes" : "vote.yes", values: { member, candidate, term } };
  const reason = withName(event.reason, context);
  return { key: pre ? "preVote.no" : "vote.no", values: { member, candidate, term, reason } };
}

function describeRefused({ what, why }: EventOf<"refused">, context: EventContext): Description {
  const member = context.nameOf(context.member);
  if (why.kind === "noQuorum") return { key: "quorum.lost", values: { member } };
  if (why.kind !== "inLease") {
    return { key: "refused", values: { member, what, why: withName(why, context) } };
  }
  return { key: "vote.ignored", values: { member, leader: context.nameOf(why.member), ticks: why.ticks } };
}

function describeVoteCounted(event: EventOf<"voteCounted">, context: EventContext): Description {
  const values = {
    member: context.nameOf(context.member),
    voter: context.nameOf(event.from),
    have: event.granteds,
    needed: event.needed,
    pre: context.roleBefore === "preCandidate",
  };
  if (event.from === context.member) return { key: "tally.own", values };
  return { key: event.granted ? "tally.yes" : "tally.no", values };
}

function describeProgress(event: EventOf<"progress">, context: EventContext): Description {
  const { match, next } = event;
  const values = { member: context.nameOf(context.member), peer: context.nameOf(event.peer), match, next };
  switch (event.state) {
    case "probe":
      return { key: "peer.probed", values };
    case "replicate":
      return { key: "peer.replicated", values };
    case "snapshot":
      return { key: "peer.snapshot", values };
  }
}

function describeConfig({ config }: EventOf<"config">, context: EventContext): Description {
  const member = context.nameOf(context.member);
  const names = (ids: readonly MemberId[]) => ids.map(context.nameOf).sort();
  if (config.votersOutgoing.length > 0) {
    const outgoing = names(config.votersOutgoing);
    return { key: "config.joint", values: { member, voters: names(config.voters), outgoing } };
  }
  if (config.voters.length === 0) return { key: "config.empty", values: { member } };
  return {
    key: "config",
    values: { member, voters: names(config.voters), learners: names(config.learners) },
  };
}

function describeRecovered(event: EventOf<"recovered">, context: EventContext): Description {
  const member = context.nameOf(context.member);
  const { term, entryCount, snapshotIndex, tornBytes } = event;
  if (entryCount === 0 && snapshotIndex === 0 && tornBytes === 0) {
    return { key: "disk.empty", values: { member } };
  }
  return { key: "disk.recovered", values: { member, term, entryCount, snapshotIndex, tornBytes } };
}

function describePromised(event: EventOf<"promised">, context: EventContext): Description {
  const member = context.nameOf(context.member);
  const { term, vote, acknowledged } = event;
  if (acknowledged) return { key: "promise.entries", values: { member, index: acknowledged.index } };
  if (vote) return { key: "promise.vote", values: { member, term, candidate: context.nameOf(vote) } };
  return { key: "promise.term", values: { member, term } };
}

function describeSnapshot({ what, index, peer }: EventOf<"snapshot">, context: EventContext): Description {
  const member = context.nameOf(context.member);
  if (what === "taken") return { key: "snapshot.taken", values: { member, index } };
  if (what === "installed") return { key: "snapshot.installed", values: { member, index } };
  return {
    key: "snapshot.sent",
    values: { member, index, peer: peer === null ? "?" : context.nameOf(peer) },
  };
}

function withName<Reason extends TraceReason>(reason: Reason, { nameOf }: EventContext): Reason {
  return "member" in reason && reason.member !== null ? { ...reason, member: nameOf(reason.member) } : reason;
}
