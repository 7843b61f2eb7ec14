// Every answer names its revision. If it agrees with the history there, and that revision is no older than any
// that was known when the request left, the history is strictly serializable.

import type { Violation } from "./check.ts";
import {
  type Answered,
  isAnswered,
  isLinearizable,
  type Operation,
  type Step,
  stepsOf,
  type StormRecord,
} from "./record.ts";
import { kvText, type WatchedHistory } from "./watched_history.ts";

export function* checkRequests(
  { base, operations }: StormRecord,
  history: WatchedHistory,
): Generator<Violation> {
  const answered = operations.filter(isAnswered).filter(({ request }) => request.kind !== "compact");
  const writers = new Set<number>();
  for (const operation of answered) {
    const { revision } = operation.answer;
    if (revision > history.last) {
      yield {
        kind: "history",
        text: `no watch delivered revision ${history.last + 1}: ${textOf(operation)}`,
      };
      break;
    }
    yield* checkAnswer(operation, history);
    if (!isWrite(operation)) continue;
    if (writers.has(revision)) {
      yield { kind: "wrongWrite", text: `a revision was taken: ${textOf(operation)}` };
    }
    writers.add(revision);
  }
  yield* checkRealTime(answered, { history, base });
  yield* checkEvents(operations, history);
  yield* checkPastReads(operations);
}

function isWrite({ answer }: Answered): boolean {
  return answer.results.some((result) => result === null || (typeof result === "number" && result > 0));
}

/** A storm's transactions read only after their last write. */
function* checkAnswer(operation: Answered, history: WatchedHistory): Generator<Violation> {
  const { request, answer: { revision, succeeded, results } } = operation;
  const before = isWrite(operation) ? revision - 1 : revision;
  if (request.kind === "txn" && request.compare !== undefined) {
    const { key, mod } = request.compare, kv = history.get(key, before);
    if (((kv?.mod ?? 0) === mod) !== succeeded) {
      yield { kind: "wrongWrite", text: `the wrong branch for ${kvText(kv)}: ${textOf(operation)}` };
    }
  }
  const effects: string[] = [];
  for (const [at, step] of stepsOf(request, succeeded).entries()) {
    if (step.kind === "put") {
      effects.push(`${step.key}=${step.value} ${step.lease ?? 0}`);
      continue;
    }
    const kvs = history.range(step.span, step.kind === "delete" ? before : step.revision ?? revision);
    if (step.kind === "delete") effects.push(...kvs.map(({ key }) => key));
    const expected = JSON.stringify(step.kind === "delete" ? kvs.length : kvs);
    if (JSON.stringify(results[at]) !== expected) {
      yield { kind: "wrongRead", text: `the history has ${expected}: ${textOf(operation)}` };
    }
  }
  const events = isWrite(operation) ? history.at(revision)?.events ?? [] : [];
  const seen = events.map(({ isDelete, kv }) => isDelete ? kv.key : `${kv.key}=${kv.value} ${kv.lease}`);
  if (`${seen}` !== `${effects}`) {
    yield { kind: "wrongWrite", text: `the history has [${seen}]: ${textOf(operation)}` };
  }
}

function* checkRealTime(
  answered: readonly Answered[],
  { history, base }: { readonly history: WatchedHistory; readonly base: number },
): Generator<Violation> {
  const sightings = [
    ...answered.map(({ endedMs, answer }) => ({ seenMs: endedMs, number: answer.revision })),
    ...history.revisions,
  ].sort((a, b) => a.seenMs - b.seenMs);
  let known = base, next = 0;
  for (const operation of answered.filter(isLinearizable).sort((a, b) => a.sentMs - b.sentMs)) {
    for (; (sightings[next]?.seenMs ?? Infinity) < operation.sentMs; next++) {
      known = Math.max(known, sightings[next]!.number);
    }
    if (operation.answer.revision < known + (isWrite(operation) ? 1 : 0)) {
      yield { kind: "staleAnswer", text: `revision ${known} was known before ${textOf(operation)}` };
    }
  }
}

/** Each event follows from the one before it, and each value is from a request and is written once. */
function* checkEvents(operations: readonly Operation[], history: WatchedHistory): Generator<Violation> {
  const isPut = (step: Step) => step.kind === "put";
  const unwritten = new Set(
    operations.flatMap(({ request }) => [...stepsOf(request, true), ...stepsOf(request, false)])
      .filter(isPut).map(({ key, value }) => `${key}=${value}`),
  );
  for (const { isDelete, kv } of history.revisions.flatMap(({ events }) => events)) {
    const old = history.get(kv.key, kv.mod - 1);
    const follows = isDelete
      ? old !== null
      : kv.version === (old?.version ?? 0) + 1 && kv.create === (old?.create ?? kv.mod);
    if (!follows) yield { kind: "history", text: `${kvText(kv)} cannot follow ${kvText(old)}` };
    if (!isDelete && !unwritten.delete(`${kv.key}=${kv.value}`)) {
      yield { kind: "wrongWrite", text: `${kvText(kv)} was written twice, or by no request` };
    }
  }
}

/** Clients read only revisions that they have seen, so only a compaction may refuse such a read, and must. */
function* checkPastReads(operations: readonly Operation[]): Generator<Violation> {
  const compactions = operations.flatMap((one) =>
    one.request.kind === "compact" ? [{ ...one, revision: one.request.revision }] : []
  );
  for (const operation of operations) {
    const { request, answer, sentMs, endedMs } = operation;
    if (request.kind !== "range" || request.revision === undefined) continue;
    const later = compactions.filter(({ revision }) => revision > request.revision!);
    const isWrong = typeof answer !== "string"
      ? later.some((one) => isAnswered(one) && one.endedMs < sentMs)
      : /future revision/.test(answer) ||
        (/compacted/.test(answer) && !later.some((one) => one.sentMs < endedMs));
    if (isWrong) yield { kind: "wrongError", text: `the compactions contradict ${textOf(operation)}` };
  }
}

function textOf({ member, request, answer }: Operation): string {
  return `infra${member + 1} answered ${JSON.stringify(request)} with ${JSON.stringify(answer)}`;
}
