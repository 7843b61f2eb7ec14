// Building blocks for lesson conditions. A `LessonMoment` is one event together with the cluster's state.

import type { ClientOperation } from "#core/cluster/verification/history.ts";
import type { ClientRequest } from "#core/member/io.ts";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import {
  type ClusterNow,
  type LessonEvent,
  type LessonMoment,
  memberIn,
  type MemberNow,
  sidesOf,
} from "../lesson_events.ts";
import { workingLeaderIn } from "#core/cluster/facts/cluster_facts.ts";

/**
 * A condition being evaluated. It receives each event through `next`, may yield its progress ("1/2"), and
 * returns once it is met.
 */
export type ConditionMonitor = Generator<string | undefined, void, LessonMoment>;

type EventOfKind<K extends LessonEvent["kind"]> = Extract<LessonEvent, { readonly kind: K }>;

/** Waits for the first moment for which `passes` returns true. */
export function* until(
  passes: (moment: LessonMoment) => boolean,
): Generator<undefined, LessonMoment, LessonMoment> {
  let moment = yield;
  while (!passes(moment)) moment = yield;
  return moment;
}

/**
 * Builds a condition that is met by the first matching event.
 * @param passes also receives the condition's arguments from lesson.txt.
 */
export function when(
  passes: (moment: LessonMoment, words: readonly string[]) => boolean,
): (words: readonly string[]) => ConditionMonitor {
  return function* (words) {
    yield* until((moment) => passes(moment, words));
  };
}

export function eventOfKind<K extends LessonEvent["kind"]>(
  { what }: LessonMoment,
  kind: K,
): EventOfKind<K> | null {
  return what.kind === kind ? (what as EventOfKind<K>) : null;
}

export function operatorAction(moment: LessonMoment): OperatorAction | null {
  return eventOfKind(moment, "act")?.action ?? null;
}

export function completedOperation(moment: LessonMoment): ClientOperation | null {
  return eventOfKind(moment, "answered")?.operation ?? null;
}

export function isWrite({ kind }: ClientRequest): boolean {
  return kind === "put" || kind === "txn" || kind === "deleteRange";
}

export function isOk(operation: ClientOperation): boolean {
  return operation.outcome === "ok";
}

/** The leader that can commit, if there is one. */
export function workingLeader(cluster: ClusterNow): MemberNow | null {
  const leader = workingLeaderIn(cluster.facts);
  return leader && memberIn(cluster, leader.id);
}

function partitionSizes(cluster: ClusterNow): string {
  return sidesOf(cluster).map(({ length }) => length).sort((a, b) => b - a).join("|");
}

export function hasPartitionSizes(word: string, cluster: ClusterNow): boolean {
  return partitionSizes(cluster) === word.split("|").map(Number).sort((a, b) => b - a).join("|");
}
