// The clients in a lesson's picture. A run knows only requests and watches, so the latest write, read, operator's
// request and watch at each member count as one client each.

import { fromUtf8 } from "#core/base/bytes.ts";
import type { MemberId, Revision } from "#core/base/ids.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import type { Journal } from "../journal.ts";
import { PROXY_STREAM } from "../proxy.ts";

export type Client = { readonly member: MemberId } & ({ readonly kind: "idle" } | Caller | Watcher);

export interface Caller {
  readonly kind: "writer" | "reader" | "operator";
  readonly sinceMs: number;
  readonly operation: ClientOperation;
  readonly staleRead: StaleRead | null;
}

export interface Watcher {
  readonly kind: "watcher";
  readonly sinceMs: number;
  readonly key: string;
  /** 0 for "from now on". */
  readonly fromRevision: Revision;
  /** Null stands for a deletion. */
  readonly values: readonly (string | null)[];
  readonly failure: "compacted" | "broken" | null;
}

/** A read returned `value`, although a write of `newer` had been acknowledged before it began. */
export interface StaleRead {
  readonly key: string;
  readonly value: string;
  readonly newer: string;
}

/** More do not fit side by side on a phone. */
const CLIENT_COUNT_MAX = 2;

/**
 * The clients that were active last, oldest first.
 * @param ready members that get an idle client until they have another.
 */
export function clientsOf(
  { history: { operations }, streams }: Journal,
  { fromMs, ready }: { readonly fromMs: number; readonly ready: readonly MemberId[] },
): readonly Client[] {
  const callers = operations.map((operation) => ({
    kind: callerKindOf(operation),
    member: operation.member,
    sinceMs: operation.invokedAtMs,
    operation,
    staleRead: staleReadOf(operation, operations),
  }));
  const watches = streams.all.filter(({ name, state }) => name !== PROXY_STREAM && state !== "closed");
  const watchers = watches.slice(-CLIENT_COUNT_MAX).map((
    { member, openedAtMs, key, fromRevision, values, state },
  ) => ({
    kind: "watcher" as const,
    member,
    sinceMs: openedAtMs,
    key,
    fromRevision,
    values: [...values],
    failure: state === "compacted" || state === "broken" ? state : null,
  }));
  const recent = [...callers, ...watchers].filter(({ sinceMs }) => sinceMs >= fromMs);
  const latest = new Map(recent.map((client) => [`${client.kind} ${client.member}`, client]));
  const active = [...latest.values()].sort((a, b) => a.sinceMs - b.sinceMs);
  const unused = ready.filter((id) => !active.some(({ member }) => member === id));
  const idle = unused.map((member): Client => ({ kind: "idle", member }));
  return [...idle, ...active].slice(-CLIENT_COUNT_MAX);
}

function callerKindOf({ request: { kind } }: ClientOperation): Caller["kind"] {
  if (kind === "range" || kind === "leaseTimeToLive") return "reader";
  const isWrite = kind === "put" || kind === "txn" || kind === "deleteRange" || kind.startsWith("lease");
  return isWrite ? "writer" : "operator";
}

export function staleReadOf(read: ClientOperation, operations: readonly ClientOperation[]): StaleRead | null {
  const { request, response } = read;
  if (request.kind !== "range" || !request.serializable || request.revision > 0) return null;
  if (response === null || response.kind === "error" || response.result.kind !== "range") return null;
  const [found] = response.result.kvs;
  if (found === undefined) return null;
  const key = fromUtf8(found.key);
  for (const { request: write, response: reply, returnedAt } of operations.toReversed()) {
    if (write.kind !== "put" || fromUtf8(write.key) !== key || reply === null || reply.kind === "error") {
      continue;
    }
    const isMissed = returnedAt! < read.invokedAt && reply.header.revision > found.modRevision;
    if (isMissed) return { key, value: fromUtf8(found.value), newer: fromUtf8(write.value) };
  }
  return null;
}
