// Sends the puts and gets of Watch's buttons to an attached member, and turns the outcome of a request into an event.

import { fromUtf8 } from "#core/base/bytes.ts";
import { otherError } from "#core/base/etcd_error.ts";
import type { ClusterId, MemberId } from "#core/base/ids.ts";
import { shortText } from "#core/member/facts/request_facts.ts";
import type { ClientRequest, ClientResponse, ClientResult } from "#core/member/io.ts";
import { NotSent } from "#workers/browser/cluster.ts";
import { TAB_REASONS } from "#workers/browser/reasons.ts";
import type { Attachment } from "../connection/attachment.svelte.ts";
import type { Json, RequestResult } from "../connection/gateway.ts";
import { readHeader, readKeyPage } from "../connection/responses.ts";
import { bytesOf, encodeKey, shownKey } from "../panels/key_bytes.ts";
import type { ObservedEvent } from "./observed_events.ts";

/** A little longer than a member's own timeout, whose error says more. */
const TIMEOUT_MS = 8_000;

/** @param at a member's name; null for the leader. */
export async function requestAt(
  attachment: Attachment,
  at: string | null,
  request: ClientRequest,
): Promise<ClientResponse> {
  if (request.kind !== "put" && request.kind !== "range") throw new NotSent(TAB_REASONS.needsSimulator());
  const node = attachment.nodes.find(({ name, id }) =>
    at === null ? id === attachment.leader?.id : name === at
  );
  const watch = node && attachment.of(node);
  if (!watch?.answers) throw new NotSent(at === null ? TAB_REASONS.noneRuns() : TAB_REASONS.cannotAnswer(at));
  const isPut = request.kind === "put", key = fromUtf8(request.key);
  const more = isPut ? { value: encodeKey(fromUtf8(request.value)) } : { serializable: request.serializable };
  const answer = await watch.gateway.ask(
    `/v3/kv/${request.kind}`,
    { key: encodeKey(key), ...more },
    TIMEOUT_MS,
  );
  const header = answer.kind === "ok" ? readHeader(answer.value) : null;
  const asked = { verb: isPut ? "put" : "get", name: node!.name, key: encodeKey(key), ...more } as const;
  // After the caller has dated the response, so that the chapter opens on the outcome, and not on the wait.
  setTimeout(() => attachment.note(requestEvent(asked, answer)));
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

const EVENT_KINDS = {
  put: ["wrote", "writeFailed"],
  get: ["read", "readFailed"],
  delete: ["deleted", "deleteFailed"],
} as const;

interface KeyRequest {
  readonly verb: keyof typeof EVENT_KINDS;
  /** Of the member that was asked. */
  readonly name: string;
  /** Base64, like the value. */
  readonly key: string;
  readonly value?: string | null;
}

export function requestEvent(
  { verb, name, key, value }: KeyRequest,
  answer: RequestResult<Json>,
): ObservedEvent {
  const [done, failed] = EVENT_KINDS[verb], short = (base64: string) => shortText(bytesOf(base64));
  const what = verb === "put" ? `${shownKey(key)}=${short(value ?? "")}` : shownKey(key);
  if (answer.kind !== "ok" || readHeader(answer.value) === null) {
    return { kind: failed, name, words: [what, failureOf(answer)] };
  }
  const rows = verb === "get" ? readKeyPage(answer.value)?.rows ?? [] : [];
  return { kind: done, name, words: [what, ...rows.map((row) => short(row.value))] };
}

function failureOf(answer: RequestResult<Json>): string {
  return answer.kind === "refused" ? answer.message : "context deadline exceeded";
}
