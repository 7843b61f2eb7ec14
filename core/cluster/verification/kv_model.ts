// etcd's keys under one client at a time: the sequential specification for histories. It is much smaller than
// core/member/kv and shares no code with it, so that a mistake there is not repeated here.
//
// There are two models. `kvModel` treats each key separately and does not number changes. A write with a
// response gets the revision in it; one with an unknown outcome gets its revision from the first response
// that mentions it. Until then, a comparison with its mod or create revision may go either way. This may
// accept a false history, but never refuses a true one. `revisionModel` holds the whole store and numbers its
// changes like etcd. It is stricter, and since every response shows its position in that order, it is fast
// even with many unknown outcomes.

import { isEtcdError } from "../../base/etcd_error.ts";
import { toHex } from "../../base/bytes.ts";
import type { Revision } from "../../base/ids.ts";
import type {
  Compare,
  DeleteRangeRequest,
  KeyValue,
  PutRequest,
  RangeRequest,
  RequestOp,
  ResponseOp,
  TxnRequest,
  TxnResponse,
} from "../../member/kv/requests.ts";
import { firstIndex } from "../../member/kv/record_page.ts";
import type { ClientResult } from "../../member/io.ts";
import type { ClientOperation } from "./history.ts";
import {
  checkLinearizable,
  type LinearizabilityVerdict,
  type SequentialModel,
  type TimedOperation,
} from "./linearizability.ts";

/** The present version of a key. `null`: the revision of its write is not known yet. */
interface KeyState {
  readonly value: string;
  readonly version: number;
  readonly mod: Revision | null;
  readonly create: Revision | null;
}

/** Keys and values are in hex, so that different byte strings never look equal. */
type KvState = ReadonlyMap<string, KeyState>;

type KvRequest = PutRequest | DeleteRangeRequest | RangeRequest | TxnRequest;

export interface KvOperation extends TimedOperation {
  readonly requestId: number;
  readonly request: KvRequest;
  /** Null when the outcome is unknown. */
  readonly result: ClientResult | null;
}

/**
 * Checks a whole cluster's client history with `revisionModel`. The result is "unknown" also when a request
 * that the models do not cover may have changed something (leases, deletions of ranges, nested transactions).
 */
export function checkHistory(
  history: readonly ClientOperation[],
  stepsMax?: number,
): LinearizabilityVerdict<KvOperation> {
  const beyond = history.find(({ request, outcome }) =>
    outcome !== "failed" && mayChange(request) && !isModelled(request)
  );
  if (beyond) {
    return {
      kind: "unknown",
      why: `request ${beyond.requestId} (${beyond.request.kind}) is beyond the model`,
    };
  }
  return checkLinearizable(revisionModel(), kvOperations(history), stepsMax);
}

function mayChange({ kind }: { readonly kind: string }): boolean {
  return ["put", "deleteRange", "txn", "leaseGrant", "leaseRevoke"].includes(kind);
}

/**
 * The operations of a history that the models cover, in order of invocation. Left out are operations that
 * were certainly not applied, reads without a response, serializable reads (which may return any past state),
 * reads at a revision, ranges over several keys, and requests that do not touch keys.
 */
export function kvOperations(history: readonly ClientOperation[]): readonly KvOperation[] {
  return history.flatMap((operation): KvOperation[] => {
    const { request, response, outcome, requestId, invokedAt } = operation;
    if (outcome === "failed" || !isModelled(request)) return [];
    const result = response && !isEtcdError(response) ? response.result : null;
    if (result === null && request.kind === "range") return [];
    return [{ requestId, request, result, invokedAt, returnedAt: result ? operation.returnedAt : null }];
  });
}

function isModelled(request: { readonly kind: string }): request is KvRequest {
  const op = request as KvRequest;
  switch (op.kind) {
    case "put":
      return !op.ignoreValue && !op.ignoreLease && op.lease === "";
    case "deleteRange":
      return op.rangeEnd.length === 0;
    case "range":
      return op.rangeEnd.length === 0 && op.revision === 0 && !op.serializable && !op.keysOnly &&
        !op.countOnly &&
        op.minModRevision === 0 && op.maxModRevision === 0 && op.minCreateRevision === 0 &&
        op.maxCreateRevision === 0;
    case "txn":
      return op.compare.every((one) => one.rangeEnd.length === 0 && one.target.kind !== "lease") &&
        [...op.success, ...op.failure].every((one) => one.kind !== "txn" && isModelled(one));
    default:
      return false;
  }
}

export const kvModel: SequentialModel<KvState, KvOperation> = {
  initial: new Map(),
  keysOf: ({ request }) => keysOf(request),
  apply: ({ request, result }, state, isAnswered) =>
    applyRequest(request, isAnswered ? result : null, state, isAnswered ? revisionOf(result) : null),
  nameOf: nameOfKeys,
};

interface StoreState {
  readonly revision: Revision;
  readonly keys: KvState;
}

/** A key as a response showed it, or as it must have been: absent (null), or with these numbers. */
interface Observation {
  readonly revision: Revision;
  readonly pair: {
    readonly value: string;
    readonly version: number;
    readonly mod: Revision;
    readonly create: Revision;
  } | null;
}

/** What later responses show about a revision: which operation made it, and the state of the store then. */
interface Facts {
  /** No response has a higher revision, so later changes explain nothing. */
  readonly highest: Revision;
  /** Revisions of operations with a response. */
  readonly owned: ReadonlySet<Revision>;
  /** From reads: this revision wrote this pair to this key. */
  readonly written: ReadonlyMap<
    Revision,
    { readonly key: string; readonly pair: NonNullable<Observation["pair"]> }
  >;
  /** Everything that responses showed of each key, in order of revision. */
  readonly sights: ReadonlyMap<string, readonly Observation[]>;
}

const NO_FACTS: Facts = { highest: Infinity, owned: new Set(), written: new Map(), sights: new Map() };

/** The whole store. Its revision starts at 1 and grows by one with each change. */
export function revisionModel(facts: Facts = NO_FACTS): SequentialModel<StoreState, KvOperation> {
  return {
    initial: { revision: 1, keys: new Map() },
    // All changes share the store's revision.
    keysOf: () => ["revision"],
    learn: (answered) => revisionModel(factsOf(answered)),
    // A change takes effect just before its revision; all other operations at their revision.
    measure: {
      ofAnswer: ({ result }) => 2 * revisionOf(result)! - (hasChanged(result) ? 1 : 0),
      ofState: ({ revision }) => 2 * revision,
    },
    apply: ({ request, result }, state, isAnswered) => {
      const known = isAnswered ? result : null;
      return applyRequest(request, known, state.keys, state.revision + 1).flatMap((keys): StoreState[] => {
        const isChanged = keys !== state.keys;
        const revision = isChanged ? state.revision + 1 : state.revision;
        if (known !== null && revisionOf(known) !== revision) return [];
        if (isChanged && known === null && !mayHaveMade(revision, keys, facts)) return [];
        return isChanged ? [{ revision, keys }] : [state];
      });
    },
    nameOf: ({ revision, keys }) => `${revision} ${nameOfKeys(keys)}`,
  };
}

/** Whether a change with unknown outcome can have made this revision and led to these keys. */
function mayHaveMade(revision: Revision, keys: KvState, { highest, owned, written, sights }: Facts): boolean {
  if (revision > highest || owned.has(revision)) return false;
  const fact = written.get(revision);
  if (fact && keys.get(fact.key)?.mod !== revision) return false;
  for (const [key, seen] of sights) {
    const next = seen[firstIndex(seen.length, (at) => seen[at]!.revision >= revision)];
    if (next && !mayBecome(keys.get(key), revision, next)) return false;
  }
  return true;
}

/** Whether a key can still reach the state in which it was seen at that revision or later. */
function mayBecome(
  known: KeyState | undefined,
  revision: Revision,
  { pair, revision: at }: Observation,
): boolean {
  if (pair === null) return at > revision || known === undefined;
  const { value, version, mod, create } = pair;
  if (mod <= revision) {
    return known !== undefined && known.mod === mod && known.version === version && known.value === value &&
      known.create === create;
  }
  // The pair was written after this revision. If its key was created after it as well, every present state
  // fits. Otherwise the key exists now, and each write since has added one version.
  if (create > revision) return true;
  return known !== undefined && known.create === create && known.version < version &&
    version - known.version <= mod - revision;
}

function hasChanged(result: ClientResult | ResponseOp | null): boolean {
  switch (result?.kind) {
    case "put":
      return true;
    case "deleteRange":
      return result.deleted > 0;
    case "txn":
      return result.responses.some(hasChanged);
    default:
      return false;
  }
}

function factsOf(answered: readonly KvOperation[]): Facts {
  const owned = new Set<Revision>();
  const written = new Map<Revision, { key: string; pair: NonNullable<Observation["pair"]> }>();
  const sights = new Map<string, Observation[]>();
  const see = (key: string, sight: Observation) => {
    const seen = sights.get(key);
    if (seen) seen.push(sight);
    else sights.set(key, [sight]);
  };
  const look = (request: KvRequest, response: ClientResult | ResponseOp | null): void => {
    if (response?.kind === "put") owned.add(response.revision);
    else if (response?.kind === "deleteRange" && request.kind === "deleteRange") {
      if (response.deleted > 0) owned.add(response.revision);
      see(toHex(request.key), { revision: response.revision, pair: null });
    } else if (response?.kind === "range" && request.kind === "range") {
      const key = toHex(request.key);
      const kv = response.kvs[0];
      if (!kv) return see(key, { revision: response.revision, pair: null });
      const { version, modRevision: mod, createRevision: create } = kv;
      const pair = { value: toHex(kv.value), version, mod, create };
      written.set(mod, { key, pair });
      see(key, { revision: mod, pair });
      see(key, { revision: response.revision, pair });
    } else if (response?.kind === "txn" && request.kind === "txn") {
      // A read in a transaction may come before one of its writes, so only its changes can be used.
      if (hasChanged(response)) {
        owned.add(response.revision);
      } else {
        const branch = response.succeeded ? request.success : request.failure;
        branch.forEach((op, place) => look(op as KvRequest, response.responses[place]!));
      }
    }
  };
  for (const { request, result } of answered) look(request, result);
  for (const seen of sights.values()) seen.sort((a, b) => a.revision - b.revision);
  // A long history has too many responses to spread into Math.max.
  const highest = answered.reduce((most, { result }) => Math.max(most, revisionOf(result) ?? 1), 1);
  return { highest, owned, written, sights };
}

function nameOfKeys(state: KvState): string {
  let name = "";
  for (const key of state.size > 1 ? [...state.keys()].sort() : state.keys()) {
    const { value, version, mod, create } = state.get(key)!;
    name += `${key}=${value}/${version}/${mod}/${create},`;
  }
  return name;
}

function keysOf(request: KvRequest): readonly string[] {
  if (request.kind !== "txn") return [toHex(request.key)];
  const parts = [...request.compare, ...request.success, ...request.failure];
  return parts.flatMap((part) => ("key" in part ? [toHex(part.key)] : []));
}

/**
 * The states that may follow; none when the result is not possible in this state. A null result is possible
 * in every state.
 */
function applyRequest(
  request: KvRequest,
  result: ClientResult | null,
  state: KvState,
  revision: Revision | null,
): readonly KvState[] {
  if (request.kind !== "txn") return list(applyOp(request, result as ResponseOp | null, state, revision));
  if (result === null) {
    // A comparison with an unknown revision leaves both branches possible.
    return [true, false].flatMap((succeeded) => applyBranch(request, succeeded, null, state, revision));
  }
  return result.kind === "txn" ? applyBranch(request, result.succeeded, result, state, revision) : [];
}

function applyBranch(
  request: TxnRequest,
  succeeded: boolean,
  result: TxnResponse | null,
  state: KvState,
  revision: Revision | null,
): readonly KvState[] {
  const learnt = learnCompares(request.compare, succeeded, state);
  if (learnt === null) return [];
  const branch = succeeded ? request.success : request.failure;
  return list(applyAll(branch, result?.responses ?? null, learnt, revision));
}

function list(state: KvState | null): readonly KvState[] {
  return state === null ? [] : [state];
}

function revisionOf(result: ClientResult | null): Revision | null {
  return result !== null && "revision" in result ? result.revision : null;
}

function applyAll(
  ops: readonly RequestOp[],
  responses: readonly ResponseOp[] | null,
  state: KvState,
  revision: Revision | null,
): KvState | null {
  let now: KvState | null = state;
  for (const [place, op] of ops.entries()) {
    if (now === null || op.kind === "txn") return null;
    now = applyOp(op, responses === null ? null : responses[place]!, now, revision);
  }
  return now;
}

function applyOp(
  op: PutRequest | DeleteRangeRequest | RangeRequest,
  response: ResponseOp | null,
  state: KvState,
  revision: Revision | null,
): KvState | null {
  const key = toHex(op.key);
  const before = state.get(key);
  switch (op.kind) {
    case "put": {
      const value = toHex(op.value);
      const version = (before?.version ?? 0) + 1;
      const create = before ? before.create : revision;
      return new Map(state).set(key, { value, version, mod: revision, create });
    }
    case "deleteRange": {
      if (response?.kind === "deleteRange" && response.deleted !== (before ? 1 : 0)) return null;
      if (!before) return state;
      const after = new Map(state);
      after.delete(key);
      return after;
    }
    case "range": {
      if (response === null) return state;
      if (response.kind !== "range" || response.kvs.length > 1) return null;
      const found = response.kvs[0];
      if (!found || !before) return !found && !before ? state : null;
      const learnt = learnPair(found, before);
      return learnt === null || learnt === before ? learnt && state : new Map(state).set(key, learnt);
    }
  }
}

/** The key's state, completed by what a response shows of it; null when the two contradict each other. */
function learnPair(found: KeyValue, known: KeyState): KeyState | null {
  if (toHex(found.value) !== known.value || found.version !== known.version) return null;
  if (known.mod !== null && found.modRevision !== known.mod) return null;
  if (known.create !== null && found.createRevision !== known.create) return null;
  if (known.mod !== null && known.create !== null) return known;
  return { ...known, mod: found.modRevision, create: found.createRevision };
}

/** The state, completed by the result of the comparisons; null when this result is not possible. */
function learnCompares(compares: readonly Compare[], succeeded: boolean, state: KvState): KvState | null {
  if (!succeeded) {
    return compares.some((one) => isOpen(one, state) || !compareHolds(one, state)) ? state : null;
  }
  let now = state;
  for (const one of compares) {
    if (!isOpen(one, now)) {
      if (!compareHolds(one, now)) return null;
      continue;
    }
    const { target, result } = one;
    const key = toHex(one.key);
    if (result !== "equal" || (target.kind !== "mod" && target.kind !== "create")) continue;
    // Zero means that the key does not exist, but it does.
    if (target.value === 0) return null;
    now = new Map(now).set(key, { ...now.get(key)!, [target.kind]: target.value });
  }
  return now;
}

/** True when the comparison depends on a revision that is not known yet. */
function isOpen({ key, target }: Compare, state: KvState): boolean {
  const known = state.get(toHex(key));
  return known !== undefined && (target.kind === "mod" || target.kind === "create") &&
    known[target.kind] === null;
}

function compareHolds({ key, target, result }: Compare, state: KvState): boolean {
  const known = state.get(toHex(key));
  switch (target.kind) {
    case "value": {
      // A key that does not exist has no value to compare with.
      if (!known) return false;
      const value = toHex(target.value);
      return holds(known.value < value ? -1 : known.value > value ? 1 : 0, result);
    }
    case "version":
    case "mod":
    case "create": {
      const number = known ? known[target.kind] : 0;
      return number !== null && holds(number - target.value, result);
    }
    case "lease":
      return false;
  }
}

function holds(difference: number, result: Compare["result"]): boolean {
  switch (result) {
    case "equal":
      return difference === 0;
    case "notEqual":
      return difference !== 0;
    case "greater":
      return difference > 0;
    case "less":
      return difference < 0;
  }
}
