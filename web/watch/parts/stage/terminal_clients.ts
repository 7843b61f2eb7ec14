// The boxes of the Terminal's `watch` and `lease keep-alive`, from what the page knows of its own requests.

import type { MemberId } from "#core/base/ids.ts";
import { keyText } from "#core/base/printed_key.ts";
import {
  type ClientRow,
  type ClientRows,
  type RowState,
  worstFirst,
} from "#core/cluster/clients/client_rows.ts";
import { reachesQuorum } from "#core/cluster/facts/cluster_facts.ts";
import { factsOf } from "#core/cluster/frame/quorum.ts";
import { keyTextOf, spanHolds } from "#core/member/kv/key_text.ts";
import { nameOfRange, nameText } from "#core/member/view/key_name.ts";
import type { ClientRequestRecord, Moment } from "#web/watch/model/moment.ts";
import type { OpenWatch } from "#web/watch/state/clients/clients.svelte.ts";

type Placed = readonly [MemberId, ClientRow];
type Now = Pick<Moment, "frame" | "requests" | "nowMs">;

/** A renewal that has waited this long is stuck, and a watch that has lacked a change this long is behind. */
const STUCK_AFTER_MS = 1_000;
/** Until a lease's TTL is known. */
const KEPT_MS_MIN = 5_000;

export function terminalClients(
  moment: Now,
  watches: readonly OpenWatch[],
): ReadonlyMap<MemberId, ClientRows> {
  const placed = [...renewalRows(moment), ...watches.flatMap((watch) => watchRow(watch, moment))];
  const boxes = [...Map.groupBy(placed, ([member]) => member)];
  return new Map(
    boxes.map(([member, rows]) => [member, { rows: worstFirst(rows.map(([, row]) => row)), isOld: false }]),
  );
}

function renewalRows({ requests, nowMs }: Now): readonly Placed[] {
  const renewals = requests.filter(({ request, client, invokedAtMs }) =>
    request.kind === "leaseKeepAlive" && client === "shell" && invokedAtMs <= nowMs
  );
  const byLease = Map.groupBy(renewals, ({ request }) => "id" in request ? request.id : "");
  return [...byLease].flatMap(([id, ofLease]): Placed[] => {
    const last = ofLease.at(-1)!;
    const ttlMs = 1_000 * Math.max(...ofLease.map((one) => ttlOf(one, nowMs) ?? 0));
    if (nowMs - last.invokedAtMs > Math.max(ttlMs, KEPT_MS_MIN) && isAnswered(last, nowMs)) return [];
    const put = requests.findLast(({ request, outcome }) =>
      request.kind === "put" && request.lease === id && outcome === "ok"
    )?.request;
    const name = put?.kind === "put" ? keyText(put.key) : id;
    return [[last.member, { activity: "renewals", name, count: 1, state: renewalState(last, nowMs) }]];
  });
}

function renewalState(renewal: ClientRequestRecord, nowMs: number): RowState {
  const ms = nowMs - renewal.invokedAtMs, amount = Math.floor(ms / 1_000), ttl = ttlOf(renewal, nowMs);
  if (!isAnswered(renewal, nowMs)) {
    return ms > STUCK_AFTER_MS ? { kind: "waiting", amount } : { kind: "renewed" };
  }
  return ttl === null ? { kind: "failed" } : ttl > 0 ? { kind: "renewed", amount } : { kind: "gone" };
}

function isAnswered({ returnedAtMs }: ClientRequestRecord, nowMs: number): boolean {
  return (returnedAtMs ?? Infinity) <= nowMs;
}

function ttlOf(renewal: ClientRequestRecord, nowMs: number): number | null {
  const { response } = renewal;
  const isRenewal = isAnswered(renewal, nowMs) && response?.kind === "ok";
  return isRenewal && response.result.kind === "leaseKeepAlive" ? response.result.ttl : null;
}

/** The page knows the revisions of its own puts. Any other revision that the member lacks may concern the watch. */
function watchRow({ member, range, sinceMs }: OpenWatch, { frame, requests, nowMs }: Now): readonly Placed[] {
  const revision = frame.members.find(({ id }) => id === member)?.view?.revision;
  if (revision === undefined || nowMs < sinceMs) return [];
  const lacked = requests.flatMap(({ request, response, returnedAtMs }) => {
    const isOwn = request.kind === "put" && response?.kind === "ok" && returnedAtMs! <= nowMs;
    if (!isOwn || response.header.revision <= revision) return [];
    return [{ isWatched: spanHolds(range, keyTextOf(request.key)), ageMs: nowMs - returnedAtMs! }];
  });
  const unknownCount = Math.max(...frame.members.map(({ view }) => view?.revision ?? 0)) - revision -
    lacked.length;
  const missed = lacked.filter(({ isWatched }) => isWatched);
  const isCutOff = !reachesQuorum(factsOf(frame), member);
  const state: RowState = missed.some(({ ageMs }) => isCutOff || ageMs > STUCK_AFTER_MS)
    ? { kind: unknownCount > 0 ? "atLeastBehind" : "behind", amount: missed.length }
    : { kind: isCutOff && unknownCount > 0 ? "mayBeBehind" : "current" };
  return [[member, { activity: "watches", name: nameText(nameOfRange(range)), count: 1, state }]];
}
