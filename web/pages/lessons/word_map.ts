// Groups the glossary terms by topic, and finds those that the reader has met in completed steps.

import { byKind } from "#core/base/by_kind.ts";
import type { Block, Inline, Lesson, StepText } from "#core/teaching/lessons/course/lesson.ts";
import { type LessonRecord, playedSteps } from "./lesson_record.ts";
import { LANGUAGES } from "#core/base/language.ts";

export type MapPlace = "outside" | "member" | "roles" | "agreement" | "operation";

/** Glossary entries by place. Entries that are missing here lie under "operation". */
const PLACES: Readonly<Record<Exclude<MapPlace, "operation">, readonly string[]>> = {
  outside: ids(
    `client endpoint proxy grpc watch lease ttl linearizable serializable stale-read transaction cas
    idempotent`,
  ),
  member: ids(
    `member node raft etcd log entry index no-op commit-index applied-index state-machine wal fsync snapshot
    revision compaction`,
  ),
  roles: ids("leader follower candidate pre-candidate voter learner"),
  agreement: ids(
    `cluster consensus peer heartbeat election election-timeout request-vote term quorum append-entries
    commit up-to-date log-matching leader-completeness read-index split-vote prevote checkquorum configuration
    joint-consensus step-down wall`,
  ),
};

function ids(list: string): readonly string[] {
  return list.split(/\s+/);
}

export const MAP_PLACES: readonly MapPlace[] = ["outside", "agreement", "roles", "member", "operation"];

/** @param terms ids of the glossary, in its order. */
export function placed(terms: readonly string[]): Readonly<Record<MapPlace, readonly string[]>> {
  const known = Object.values(PLACES).flat();
  const inOrder = (place: readonly string[]) => place.filter((id) => terms.includes(id));
  return {
    outside: inOrder(PLACES.outside),
    member: inOrder(PLACES.member),
    roles: inOrder(PLACES.roles),
    agreement: inOrder(PLACES.agreement),
    operation: terms.filter((id) => !known.includes(id)),
  };
}

/** The terms that a reader has met, by the progress in each lesson. */
export function metTerms(
  lessons: readonly Lesson[],
  records: ReadonlyMap<string, LessonRecord>,
): ReadonlySet<string> {
  const met = new Set<string>();
  for (const lesson of lessons) {
    for (const { texts } of playedSteps(records.get(lesson.slug), lesson)) {
      for (const language of LANGUAGES) termsOf(texts[language]).forEach((term) => met.add(term));
    }
  }
  return met;
}

function termsOf({ before, background, predictions, after }: StepText): readonly string[] {
  const asked = Object.values(predictions).flatMap(({ ask, options, answers }) => [
    ...ask,
    ...Object.values(options).flat(),
    ...Object.values(answers).flat(),
  ]);
  return [...[...before, ...background, ...after].flatMap(inlines), ...asked].flatMap((piece) =>
    typeof piece !== "string" && piece.kind === "term" ? [piece.term] : []
  );
}

function inlines(block: Block): readonly Inline[] {
  return byKind({
    paragraph: ({ text }) => text,
    list: ({ items }) => items.flat(),
    table: ({ rows }) => rows.flat(2),
    code: () => [],
  }, block);
}
