// The linearizability checker is compared with a second one that tries every order, and has no cache,
// partitions or linked lists: on thousands of small histories, correct by construction and then changed, both
// must agree.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { ETCD_ERRORS, otherError } from "#core/base/etcd_error.ts";
import { memberIdOf } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { ClientHistory, type ClientOperation } from "#core/cluster/verification/history.ts";
import {
  checkHistory,
  kvModel,
  type KvOperation,
  kvOperations,
  revisionModel,
} from "#core/cluster/verification/kv_model.ts";
import { checkLinearizable } from "#core/cluster/verification/linearizability.ts";
import {
  compare,
  deleteRangeRequest,
  type KeyValue,
  putRequest,
  rangeRequest,
  txnRequest,
} from "#core/member/kv/requests.ts";
import type { ClientResult } from "#core/member/io.ts";

// --- Histories that are correct by construction

/** The operations of a client, in a form that the generator and the second checker share. */
type Operation =
  | { kind: "put"; key: string; value: string }
  | { kind: "get"; key: string }
  | { kind: "del"; key: string }
  /** Puts `value` if the key's value, version or mod revision is `expected`; else reads the key. */
  | { kind: "cas"; key: string; by: "value" | "version" | "mod"; expected: string; value: string };
interface Pair {
  value: string;
  version: number;
  mod: number;
  create: number;
}
/** The answer that a client received. */
interface Answer {
  pair: Pair | null;
  deleted: number;
  succeeded: boolean;
  revision: number;
}
interface RecordedOperation {
  operation: Operation;
  invokedAt: number;
  returnedAt: number | null;
  answer: Answer | null;
}

class TinyStore {
  revision = 1;
  pairs = new Map<string, Pair>();

  perform(operation: Operation): Answer {
    const before = this.pairs.get(operation.key) ?? null;
    const answer: Answer = { pair: null, deleted: 0, succeeded: false, revision: 0 };
    if (operation.kind === "put") this.#put(operation.key, operation.value);
    else if (operation.kind === "get") answer.pair = before && { ...before };
    else if (operation.kind === "del") {
      if (before) this.revision += 1;
      answer.deleted = this.pairs.delete(operation.key) ? 1 : 0;
    } else {
      answer.succeeded = casHolds(operation, before);
      if (answer.succeeded) this.#put(operation.key, operation.value);
      else answer.pair = before && { ...before };
    }
    answer.revision = this.revision;
    return answer;
  }

  #put(key: string, value: string): void {
    const before = this.pairs.get(key);
    const mod = ++this.revision;
    this.pairs.set(key, { value, version: (before?.version ?? 0) + 1, mod, create: before?.create ?? mod });
  }
}

function casHolds(operation: Operation & { kind: "cas" }, before: Pair | null): boolean {
  if (operation.by === "value") return before !== null && before.value === operation.expected;
  return (before ? before[operation.by] : 0) === Number(operation.expected);
}

interface HistoryOptions {
  clientCount: number;
  operationCount: number;
  keyCount: number;
  unknownPerMille: number;
  casBy: readonly ("value" | "version" | "mod")[];
}

/**
 * Clients send requests, the store applies each at some instant in between, and answers arrive or are lost.
 */
function generateHistory(prng: Prng, options: HistoryOptions): RecordedOperation[] {
  const store = new TinyStore();
  const recorded: RecordedOperation[] = [];
  type PendingOperation = { place: number; answer: Answer | null; lost: boolean; never: boolean };
  const open: PendingOperation[] = [];
  /** Operations with an unknown result that are not applied yet; their client has continued. */
  const abandoned: PendingOperation[] = [];
  let at = 0;
  const draw = (): Operation => {
    const key = `k${prng.below(options.keyCount)}`;
    const value = `v${prng.below(3)}`;
    switch (prng.below(5)) {
      case 0:
      case 1:
        return { kind: "put", key, value };
      case 2:
        return { kind: "get", key };
      case 3:
        return { kind: "del", key };
    }
    if (options.casBy.length === 0) return { kind: "get", key };
    const by = prng.pick(options.casBy);
    const known = store.pairs.get(key);
    const likely = prng.chance(700);
    const expected = by === "value"
      ? likely && known ? known.value : `v${prng.below(3)}`
      : String(likely ? known?.[by] ?? 0 : prng.below(6));
    return { kind: "cas", key, by, expected, value };
  };
  const applyPending = (one: PendingOperation) =>
    one.answer ??= one.never ? null : store.perform(recorded[one.place]!.operation);
  while (recorded.length < options.operationCount || open.length > 0) {
    at += 1;
    if (abandoned.length > 0 && prng.chance(300)) {
      applyPending(abandoned.splice(prng.below(abandoned.length), 1)[0]!);
    }
    const mayCall = recorded.length < options.operationCount && open.length < options.clientCount;
    if (mayCall && (open.length === 0 || prng.chance(500))) {
      const lost = prng.chance(options.unknownPerMille);
      open.push({ place: recorded.length, answer: null, lost, never: lost && prng.chance(400) });
      recorded.push({ operation: draw(), invokedAt: at, returnedAt: null, answer: null });
      continue;
    }
    const place = prng.below(open.length);
    const one = open[place]!;
    if (one.lost) {
      open.splice(place, 1);
      abandoned.push(one);
    } else if (one.answer === null) applyPending(one);
    else {
      open.splice(place, 1);
      Object.assign(recorded[one.place]!, { returnedAt: at, answer: one.answer });
    }
  }
  return recorded;
}

/** Changes one answer to one that would be correct in another history. */
function corruptHistory(prng: Prng, recorded: readonly RecordedOperation[]): RecordedOperation[] {
  const copy = structuredClone([...recorded]);
  const answered = copy.filter(({ answer }) => answer !== null);
  if (answered.length === 0) return copy;
  const { answer, operation } = prng.pick(answered);
  if (operation.kind === "get") {
    const other = prng.pick(answered).answer!.pair;
    answer!.pair = prng.chance(300) ? null : other ?? { value: "v1", version: 1, mod: 2, create: 2 };
  } else if (operation.kind === "del") answer!.deleted = 1 - answer!.deleted;
  else if (operation.kind === "cas") answer!.succeeded = !answer!.succeeded;
  else operation.value = `v${prng.below(3)}`;
  return copy;
}

function toKvOperation(recorded: RecordedOperation, requestId: number): KvOperation {
  const { operation, answer, invokedAt, returnedAt } = recorded;
  const key = utf8(operation.key);
  const timed = { requestId, invokedAt, returnedAt };
  const range = (revision: number, pair: Pair | null) => {
    const kv: KeyValue | null = pair && {
      key,
      value: utf8(pair.value),
      version: pair.version,
      modRevision: pair.mod,
      createRevision: pair.create,
      lease: "",
    };
    return { kind: "range" as const, revision, kvs: kv ? [kv] : [], more: false, count: kv ? 1 : 0 };
  };
  let result: ClientResult | null = null;
  switch (operation.kind) {
    case "put":
      if (answer) result = { kind: "put", revision: answer.revision, prevKv: null };
      return { ...timed, request: putRequest({ key, value: utf8(operation.value) }), result };
    case "get":
      if (answer) result = range(answer.revision, answer.pair);
      return { ...timed, request: rangeRequest({ key }), result };
    case "del":
      if (answer) {
        result = { kind: "deleteRange", revision: answer.revision, deleted: answer.deleted, prevKvs: [] };
      }
      return { ...timed, request: deleteRangeRequest({ key }), result };
    case "cas": {
      if (answer) {
        const { succeeded, revision } = answer;
        const response = succeeded
          ? { kind: "put" as const, revision, prevKv: null }
          : range(revision, answer.pair);
        result = { kind: "txn", revision, succeeded, responses: [response] };
      }
      const target = operation.by === "value"
        ? { kind: operation.by, value: utf8(operation.expected) }
        : { kind: operation.by, value: Number(operation.expected) };
      const request = txnRequest({
        compare: [compare({ key, target })],
        success: [putRequest({ key, value: utf8(operation.value) })],
        failure: [rangeRequest({ key })],
      });
      return { ...timed, request, result };
    }
  }
}

// --- The second checker

/** A pair in the second checker; revisions of unknown writes stay unknown until an answer contains them. */
interface InferredPair {
  value: string;
  version: number;
  mod: number | null;
  create: number | null;
}

/** Tries every order that respects time, with every set of unknown operations, and caches nothing. */
function bruteForceCheck(recorded: readonly RecordedOperation[]): boolean {
  const left = new Set(recorded.keys());
  const attempt = (pairs: Record<string, InferredPair>): boolean => {
    const answered = [...left].filter((place) => recorded[place]!.answer !== null);
    if (answered.length === 0) return true;
    const deadline = Math.min(...answered.map((place) => recorded[place]!.returnedAt!));
    for (const place of [...left]) {
      const one = recorded[place]!;
      if (one.invokedAt > deadline) continue;
      const after = { ...pairs };
      if (!tryApply(one, after)) continue;
      left.delete(place);
      const isLinearizable = attempt(after);
      left.add(place);
      if (isLinearizable) return true;
    }
    return false;
  };
  return attempt({});
}

/** Applies one operation to `pairs`; false when its answer is impossible. */
function tryApply({ operation, answer }: RecordedOperation, pairs: Record<string, InferredPair>): boolean {
  const { key } = operation;
  const before: InferredPair | null = pairs[key] ?? null;
  const put = (value: string) => {
    const mod = answer?.revision ?? null;
    pairs[key] = { value, version: (before?.version ?? 0) + 1, mod, create: before ? before.create : mod };
    return true;
  };
  const matchesRead = () => {
    if (!answer) return true;
    if (!answer.pair || !before) return !answer.pair && !before;
    pairs[key] = {
      ...before,
      mod: before.mod ?? answer.pair.mod,
      create: before.create ?? answer.pair.create,
    };
    const { value, version, mod, create } = pairs[key];
    return [value, version, mod, create].join() ===
      [answer.pair.value, answer.pair.version, answer.pair.mod, answer.pair.create].join();
  };
  if (operation.kind === "put") return put(operation.value);
  if (operation.kind === "get") return matchesRead();
  if (operation.kind === "del") {
    delete pairs[key];
    return !answer || answer.deleted === (before ? 1 : 0);
  }
  const holds = casHolds(operation, before as Pair | null);
  if (answer && answer.succeeded !== holds) return false;
  return holds ? put(operation.value) : matchesRead();
}

function assertValidOrder(recorded: readonly RecordedOperation[], order: readonly KvOperation[]): void {
  const pairs: Record<string, InferredPair> = {};
  let callsUntil = -1;
  const missing = new Set(recorded.filter(({ answer }) => answer !== null));
  for (const { requestId } of order) {
    const one = recorded[requestId]!;
    assert(one.returnedAt === null || one.returnedAt > callsUntil, "the order respects time");
    callsUntil = Math.max(callsUntil, one.invokedAt);
    assert(tryApply(one, pairs), `operation ${requestId} is valid at its position`);
    missing.delete(one);
  }
  assert.equal(missing.size, 0, "every answered operation appears in the order");
}

// --- Tests

Deno.test("the checker agrees with a brute-force search on 6000 small histories", () => {
  const counts = { linearizable: 0, violation: 0 };
  for (let seed = 1; seed <= 6000; seed++) {
    const prng = new Prng(seed);
    // Comparisons of revisions are checked exactly only where every write was answered.
    const withMod = seed % 3 === 0;
    const correct = generateHistory(prng, {
      clientCount: prng.between(2, 4),
      operationCount: prng.between(3, 7),
      keyCount: prng.between(1, 2),
      unknownPerMille: withMod ? 0 : 250,
      casBy: withMod ? ["mod", "value"] : ["value", "version"],
    });
    const recorded = seed % 4 === 0 ? correct : corruptHistory(prng, correct);
    const expected = bruteForceCheck(recorded);

    const verdict = checkLinearizable(kvModel, recorded.map(toKvOperation));

    assert.equal(verdict.kind, expected ? "linearizable" : "violation", `seed ${seed}`);
    if (seed % 4 === 0) assert(expected, `seed ${seed} is linearizable by construction`);
    if (verdict.kind === "linearizable") assertValidOrder(recorded, verdict.order);
    if (verdict.kind === "violation" && !withMod) {
      assertFirstViolation(recorded, verdict.operation.requestId, seed);
    }
    counts[verdict.kind as keyof typeof counts] += 1;
  }
  assert(counts.violation > 1000 && counts.linearizable > 2000, JSON.stringify(counts));
});

/** All answers before the named operation are possible; its own answer is not. */
function assertFirstViolation(recorded: readonly RecordedOperation[], place: number, seed: number): void {
  const until = recorded[place]!.returnedAt!;
  const keys = new Set([recorded[place]!.operation.key]);
  const upTo = (last: number) =>
    recorded.filter(({ invokedAt, operation }) => invokedAt <= until && keys.has(operation.key))
      .map((one) => one.returnedAt !== null && one.returnedAt > last ? { ...one, answer: null } : one);
  assert(!bruteForceCheck(upTo(until)), `seed ${seed}: the prefix is not linearizable`);
  assert(bruteForceCheck(upTo(until - 1)), `seed ${seed}: every shorter prefix is linearizable`);
}

Deno.test("correct histories of thousands of operations pass, with lost answers and compared revisions", () => {
  for (let seed = 1; seed <= 6; seed++) {
    const recorded = generateHistory(new Prng(seed), {
      clientCount: 8,
      operationCount: 3000,
      keyCount: 6,
      unknownPerMille: 20,
      casBy: ["mod", "value", "version"],
    });

    const verdict = checkLinearizable(kvModel, recorded.map(toKvOperation));

    assert.equal(verdict.kind, "linearizable", `seed ${seed}`);
    if (verdict.kind === "linearizable") assert(verdict.order.length >= 2800);
  }
});

Deno.test("the model that numbers revisions accepts correct histories, and only those that the simpler model accepts", () => {
  const counts = { linearizable: 0, violation: 0 };
  for (let seed = 1; seed <= 4000; seed++) {
    const prng = new Prng(seed);
    const correct = generateHistory(prng, {
      clientCount: prng.between(2, 4),
      operationCount: prng.between(3, 12),
      keyCount: prng.between(1, 3),
      unknownPerMille: 250,
      casBy: ["mod", "value", "version"],
    });
    const recorded = seed % 2 === 0 ? correct : corruptHistory(prng, correct);
    const operations = recorded.map(toKvOperation);

    const verdict = checkLinearizable(revisionModel(), operations);

    const { learn: _, ...unaided } = revisionModel();
    assert.equal(
      verdict.kind,
      checkLinearizable(unaided, operations).kind,
      `seed ${seed}: learn() must not change the verdict`,
    );
    if (seed % 2 === 0) {
      assert.equal(verdict.kind, "linearizable", `seed ${seed} is linearizable by construction`);
    }
    if (verdict.kind === "linearizable") {
      assert.equal(checkLinearizable(kvModel, operations).kind, "linearizable", `seed ${seed}`);
    }
    counts[verdict.kind as keyof typeof counts] += 1;
  }
  assert(counts.violation > 500, JSON.stringify(counts));
});

Deno.test("a read that missed an acknowledged write is reported, and nothing after it", () => {
  const answer = (pair: Pair | null, revision: number): Answer => ({
    pair,
    revision,
    deleted: 0,
    succeeded: false,
  });
  const one: Pair = { value: "1", version: 1, mod: 2, create: 2 };
  const recorded: RecordedOperation[] = [
    {
      operation: { kind: "put", key: "x", value: "1" },
      invokedAt: 1,
      returnedAt: 2,
      answer: answer(null, 2),
    },
    {
      operation: { kind: "put", key: "x", value: "2" },
      invokedAt: 3,
      returnedAt: 4,
      answer: answer(null, 3),
    },
    { operation: { kind: "get", key: "y" }, invokedAt: 5, returnedAt: 6, answer: answer(null, 3) },
    { operation: { kind: "get", key: "x" }, invokedAt: 7, returnedAt: 8, answer: answer(one, 2) },
    { operation: { kind: "get", key: "x" }, invokedAt: 9, returnedAt: 10, answer: answer(null, 3) },
  ];

  const verdict = checkLinearizable(kvModel, recorded.map(toKvOperation));

  assert.equal(verdict.kind, "violation");
  if (verdict.kind !== "violation") return;
  assert.equal(verdict.operation.requestId, 3);
  assert.deepEqual(verdict.prefix.map(({ requestId }) => requestId), [0, 1, 3]);
  assert.deepEqual(verdict.orderWithout.map(({ requestId }) => requestId), [0, 1]);
});

Deno.test("the cost of checking a long history does not grow with the lost requests before each response", () => {
  const recorded = generateHistory(new Prng(1), {
    clientCount: 5,
    operationCount: 20_000,
    keyCount: 3,
    unknownPerMille: 10,
    casBy: ["mod"],
  });

  assert.equal(checkLinearizable(revisionModel(), recorded.map(toKvOperation), 200_000).kind, "linearizable");
});

Deno.test("a search that runs out of budget reports that it is incomplete", () => {
  const recorded = generateHistory(new Prng(1), {
    clientCount: 6,
    operationCount: 200,
    keyCount: 1,
    unknownPerMille: 100,
    casBy: ["value"],
  });

  const verdict = checkLinearizable(kvModel, recorded.map(toKvOperation), 100);

  assert.deepEqual(verdict, { kind: "unknown", why: "budget of 100 steps exhausted" });
});

Deno.test("a history distinguishes definite failures from unknown results, and the model omits what it cannot check", () => {
  const history = new ClientHistory();
  const member = memberIdOf(1);
  const x = utf8("x");
  const ask = (requestId: number, request: ClientOperation["request"]) =>
    history.invoked({ requestId, member, request, atMs: 10 * requestId });
  const header = { clusterId: "0000000000000001", memberId: member, revision: 2, raftTerm: 2 } as never;

  ask(1, putRequest({ key: x, value: utf8("1") }));
  ask(2, putRequest({ key: x, value: utf8("2") }));
  ask(3, putRequest({ key: x, value: utf8("3") }));
  ask(4, rangeRequest({ key: x, serializable: true }));
  ask(5, putRequest({ key: utf8(""), value: x }));
  history.returned(1, { kind: "ok", header, result: { kind: "put", revision: 2, prevKv: null } }, 55);
  history.returned(2, ETCD_ERRORS.timeout, 56);
  history.returned(3, otherError("connection refused", "unavailable"), 57);
  history.returned(5, ETCD_ERRORS.emptyKey, 58);
  history.returned(99, ETCD_ERRORS.timeout, 59);

  const copy = new ClientHistory(history.capture());
  assert.deepEqual(
    copy.operations.map(({ outcome }) => outcome),
    ["ok", "unknown", "failed", "waiting", "failed"],
  );
  assert.equal(copy.operation(2)!.returnedAtMs, 56);
  assert.equal(checkHistory(copy.operations).kind, "linearizable");
  ask(6, deleteRangeRequest({ key: x, rangeEnd: utf8("y") }));
  assert.deepEqual(checkHistory(history.operations), {
    kind: "unknown",
    why: "request 6 (deleteRange) is beyond the model",
  });
  const checked = kvOperations(copy.operations);
  assert.deepEqual(checked.map(({ requestId, returnedAt }) => [requestId, returnedAt]), [[1, 5], [2, null]]);
});
