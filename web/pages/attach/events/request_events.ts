// Converts the outcomes of the visitor's requests to an attached cluster into events.

import { shortText } from "#core/member/clients/request_facts.ts";
import { deleteRangeRequest, putRequest } from "#core/member/kv/requests.ts";
import { type EntryCaption, requestCaption } from "#core/member/facts/entry_labels.ts";
import type { Json, RequestResult } from "../connection/gateway.ts";
import { readHeader, readKeyPage, readTxnOutcome } from "../connection/responses.ts";
import { bytesOf, shownKey } from "../editors/key_bytes.ts";
import type { WriteVerdict } from "./followed_write.ts";
import type { ObservedEvent } from "./observed_events.ts";

const EVENT_KINDS = {
  put: ["wrote", "writeFailed"],
  get: ["read", "readFailed"],
  delete: ["deleted", "deleteFailed"],
} as const;

export interface KeyRequest {
  readonly verb: keyof typeof EVENT_KINDS;
  /** Of the member that was asked. */
  readonly name: string;
  /** Base64, like the value. */
  readonly key: string;
  readonly value?: string | null;
  /** A write in a transaction, which changes nothing if its comparison fails. */
  readonly isConditional?: boolean;
}

/** Null for a transaction that has changed nothing: the editor says why. */
export function requestEvent(request: KeyRequest, answer: RequestResult<Json>): ObservedEvent | null {
  const { verb, name } = request;
  const [done, failed] = EVENT_KINDS[verb];
  const what = subjectOf(request);
  if (answer.kind !== "ok" || readHeader(answer.value) === null) {
    return { kind: failed, name, words: [what, failureOf(answer)] };
  }
  if (request.isConditional && !readTxnOutcome(answer.value)?.succeeded) return null;
  const rows = verb === "get" ? readKeyPage(answer.value)?.rows ?? [] : [];
  return { kind: done, name, words: [what, ...rows.map((row) => short(row.value))] };
}

export function verdictEvent(request: KeyRequest, { fate, index }: WriteVerdict): ObservedEvent {
  const words = [request.verb, subjectOf(request), ...index === null ? [] : [String(index)]];
  return { kind: fate === "lost" ? "writeLost" : "writeCommitted", name: request.name, words };
}

/** What a log shows for the request; null for a read. */
export function captionOf({ verb, key, value, isConditional }: KeyRequest): EntryCaption | null {
  if (verb === "get") return null;
  const fields = { key: bytesOf(key) };
  const write = verb === "put"
    ? putRequest({ ...fields, value: bytesOf(value ?? "") })
    : deleteRangeRequest(fields);
  return requestCaption(isConditional ? { kind: "txn", compare: [], success: [write], failure: [] } : write);
}

function subjectOf({ verb, key, value }: KeyRequest): string {
  return verb === "put" ? `${shownKey(key)}=${short(value ?? "")}` : shownKey(key);
}

function short(base64: string): string {
  return shortText(bytesOf(base64));
}

export function failureOf(answer: RequestResult<Json>): string {
  return answer.kind === "refused" ? answer.message : "context deadline exceeded";
}
