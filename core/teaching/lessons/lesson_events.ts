// The events and cluster state that lesson conditions can observe. Simulated and live clusters both provide
// them.

import type { LogIndex, MemberId, Revision, Term } from "#core/base/ids.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import type { TraceEvent } from "#core/member/trace.ts";
import type { MemberView } from "#core/member/view/view.ts";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import { connectedGroups } from "#core/cluster/network/links.ts";
import { areLinked, hasMajorities, leadersIn } from "#core/cluster/facts/cluster_facts.ts";
import type { ViewedFacts } from "#core/cluster/facts/viewed_facts.ts";
import type { StartOutcome } from "./start_model.ts";

export type LessonEvent =
  /** A new cluster was created and replaces any earlier one. */
  | { readonly kind: "cluster" }
  /** No event: the state at the moment at which an experiment begins. */
  | { readonly kind: "look" }
  | { readonly kind: "trace"; readonly member: MemberId; readonly event: TraceEvent }
  | { readonly kind: "act"; readonly action: OperatorAction }
  | { readonly kind: "asked"; readonly operation: ClientOperation }
  | { readonly kind: "answered"; readonly operation: ClientOperation }
  /** A watch was created at a member, or a client's watch has delivered changes or has ended. */
  | WatchNotice
  /** The gRPC proxy coalesced its clients' watches, was killed, or failed over to another member. */
  | {
    readonly kind: "proxy";
    readonly what: "gathered" | "killed" | "turned";
    /** The member that it sends its requests to. */
    readonly member: MemberId;
    /** Watches of its clients, and its own watches at the cluster. */
    readonly watcherCount: number;
    readonly upstreamCount: number;
  }
  /** The client that held a lease has crashed. */
  | { readonly kind: "abandoned" }
  /** The reader did something on the page that does not affect the cluster, such as opening a card. */
  | { readonly kind: "deed"; readonly words: readonly string[] }
  /** A member was started with flags, with success or without. */
  | StartOutcome
  /** Years of failures were simulated (core/teaching/sizing). Shares are of time, 0 to 1. */
  | {
    readonly kind: "years";
    readonly size: number;
    readonly memberAvailability: number;
    readonly hours: number;
    readonly measuredDown: number;
    readonly formulaDown: number;
  }
  /** A steady rate of writes was sent through the leader's link. `backlog` counts those waiting, over time. */
  | {
    readonly kind: "load";
    readonly size: number;
    readonly backlog: readonly number[];
    readonly isKeepingUp: boolean;
  }
  /** A run of writes was measured, one at a time. */
  | {
    readonly kind: "stress";
    readonly size: number;
    readonly writeCount: number;
    readonly messagesPerWrite: number;
    readonly medianMs: number;
  };

export interface WatchNotice {
  readonly kind: "watch";
  readonly name: string;
  readonly what: "created" | "events" | "compacted" | "leaderless" | "broken";
  /** First revision asked for; 0 for "from now on". */
  readonly fromRevision: Revision;
  readonly events: readonly {
    readonly kind: "put" | "delete";
    readonly key: string;
    readonly value: string;
    readonly revision: Revision;
  }[];
}

/** One member as it is now. For a member that does not run, only `id`, `name` and `state` have a meaning. */
export interface MemberNow extends
  Pick<
    MemberView,
    | "id"
    | "name"
    | "role"
    | "term"
    | "votedFor"
    | "commit"
    | "applied"
    | "lastIndex"
    | "durableIndex"
    | "firstIndex"
    | "revision"
  > {
  readonly state: "running" | "paused" | "stopped" | "refused" | "removed";
  /** Undefined in a cluster without sites. */
  readonly site?: string;
  readonly voters: readonly MemberId[];
  /** The old voters under joint consensus; otherwise none. */
  readonly oldVoters: readonly MemberId[];
  /** Term of the entry at this index; null when the member does not show it. */
  termAt(index: LogIndex): Term | null;
}

export interface ClusterNow {
  /** Counts the clusters of a lesson from 1: a later cluster is independent of an earlier one. */
  readonly number: number;
  readonly rules: "etcd" | "textbook";
  /** Minimum of a follower's election timeout, which is drawn from [T, 2T). */
  readonly electionMs: number;
  /** In order of name; members that were removed are left out. */
  readonly members: readonly MemberNow[];
  readonly facts: ViewedFacts;
  isCut(from: MemberId, to: MemberId): boolean;
}

export interface LessonMoment {
  /** The number of the latest trace event. It identifies the event at which a condition was met. */
  readonly number: number;
  readonly atMs: number;
  /** Null while there is no cluster, and for events that are not about a cluster. */
  readonly cluster: ClusterNow | null;
  readonly what: LessonEvent;
}

/** The leader of the highest term among the members that run. */
export function leaderIn(cluster: ClusterNow): MemberNow | null {
  const [newest] = leadersIn(cluster.facts);
  return newest ? memberIn(cluster, newest.id) : null;
}

export function memberIn(cluster: ClusterNow, id: MemberId): MemberNow | null {
  return cluster.members.find((member) => member.id === id) ?? null;
}

/**
 * The sides of a partition: members that reach each other, directly or through others, over links open both
 * ways.
 */
export function sidesOf(cluster: ClusterNow): readonly (readonly MemberNow[])[] {
  return connectedGroups(cluster.members, (a, b) => areLinked(cluster.facts, a.id, b.id));
}

/** Whether these members are a quorum of the configuration that was applied last. */
export function haveQuorum({ facts }: ClusterNow, members: readonly MemberNow[]): boolean {
  return hasMajorities(facts.config, members.map(({ id }) => id));
}
