// The clients in a lesson's picture. A run knows only requests and watches, so the latest write, read, operator's
// request and watch at each member count as one client each.

import type { MemberId, Revision } from "#core/base/ids.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import { type StaleRead, staleReadOf } from "#core/cluster/verification/stale_read.ts";
import type { Journal } from "../journal.ts";
import { PROXY_STREAM } from "../proxy.ts";
import type { Gateway, Service } from "./programs.ts";

export type Client =
  & { readonly member: MemberId }
  & ({ readonly kind: "idle" } | Caller | Watcher | Service | Gateway);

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
  readonly failure: "compacted" | "leaderless" | "broken" | null;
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
    { member, openedAtMs, key, fromRevision, events, state },
  ) => ({
    kind: "watcher" as const,
    member,
    sinceMs: openedAtMs,
    key,
    fromRevision,
    values: events.map(({ kind, value }) => kind === "put" ? value : null),
    failure: state === "compacted" || state === "leaderless" || state === "broken" ? state : null,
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
