// Sends the puts and gets of Watch's buttons to an attached member.

import { fromUtf8 } from "#core/base/bytes.ts";
import { otherError } from "#core/base/etcd_error.ts";
import type { ClusterId, MemberId } from "#core/base/ids.ts";
import type { ClientRequest, ClientResponse, ClientResult } from "#core/member/io.ts";
import { NotSent } from "#workers/browser/cluster.ts";
import { TAB_REASONS } from "#workers/browser/reasons.ts";
import type { Attachment } from "../attachment.svelte.ts";
import type { Gateway } from "../connection/gateway.ts";
import { readHeader, readKeyPage } from "../connection/responses.ts";
import { bytesOf, encodeKey } from "../editors/key_bytes.ts";
import { failureOf } from "../events/request_events.ts";

/** A little longer than a member's own timeout, whose error says more. */
const TIMEOUT_MS = 8_000;

/** @param at a member's name; null for the leader. */
export async function requestAt(
  attachment: Attachment,
  at: string | null,
  request: ClientRequest,
): Promise<ClientResponse> {
  if (request.kind !== "put" && request.kind !== "range") throw new NotSent(TAB_REASONS.needsSimulator());
  if (attachment.loginProblem !== null) throw new NotSent(TAB_REASONS.needsLogin());
  const leader = attachment.nodes.find(({ id, state }) =>
    id === attachment.leader?.id && state === "answers"
  );
  // Without a leader, any member takes the request, and its response says what became of it.
  const node = at === null
    ? leader ?? attachment.nodes.find(({ state }) => state === "answers")
    : attachment.nodes.find(({ name }) => name === at);
  const watch = node && attachment.of(node);
  if (!watch?.answers) throw new NotSent(at === null ? TAB_REASONS.noneResponds() : TAB_REASONS.isSilent(at));
  const isPut = request.kind === "put", key = fromUtf8(request.key);
  const more = isPut
    ? {
      value: encodeKey(fromUtf8(request.value)),
      ignore_lease: await mayExist(watch.gateway, encodeKey(key)),
    }
    : { serializable: request.serializable };
  const body = { key: encodeKey(key), ...more };
  const asked = { verb: isPut ? "put" : "get", name: node!.name, ...body } as const;
  const answer = await attachment.noted(
    asked,
    () => watch.gateway.ask(`/v3/kv/${request.kind}`, body, TIMEOUT_MS),
  );
  const header = answer.kind === "ok" ? readHeader(answer.value) : null;
  if (answer.kind !== "ok" || header === null) return otherError(failureOf(answer), "unavailable");
  const { revision, term: raftTerm } = header;
  const kvs = (isPut ? [] : readKeyPage(answer.value)?.rows ?? []).map((row) => ({
    ...row,
    key: bytesOf(row.key),
    value: bytesOf(row.value),
    createRevision: 0,
    lease: "" as const,
  }));
  const result: ClientResult = isPut
    ? { kind: "put", revision, prevKv: null }
    : { kind: "range", revision, kvs, more: false, count: kvs.length };
  const [clusterId, memberId] = [header.clusterId as ClusterId, header.memberId as MemberId];
  return { kind: "ok", header: { clusterId, memberId, revision, raftTerm }, result };
}

/** A put removes the key's lease unless it sets `ignore_lease`, which etcd refuses for a new key. */
async function mayExist(gateway: Gateway, key: string): Promise<boolean> {
  const read = await gateway.ask("/v3/kv/range", { key, serializable: true, count_only: true });
  return read.kind !== "ok" || readKeyPage(read.value)?.count !== 0;
}
