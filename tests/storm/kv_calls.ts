// Sends a storm's requests over gRPC, and converts the responses for its record.

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import type { KeyValue } from "#core/member/wire/gen/kv_pb.ts";
import {
  Compare_CompareTarget,
  KV,
  type ResponseHeader,
  type ResponseOp,
} from "#core/member/wire/gen/rpc_pb.ts";
import { type GrpcClient, GrpcError } from "#workers/tools/local_members/grpc_client.ts";
import type { Answer, Kv, Request, Span, Step } from "./record.ts";

export const ANSWER_MS_MAX = 1_500;

export async function callKv(client: GrpcClient, request: Request): Promise<Answer> {
  switch (request.kind) {
    case "put":
      return answerOf(await client.call(KV.method.put, putOf(request), ANSWER_MS_MAX), [null]);
    case "delete": {
      const response = await client.call(KV.method.deleteRange, spanToWire(request.span), ANSWER_MS_MAX);
      return answerOf(response, [Number(response.deleted)]);
    }
    case "range": {
      const { span, revision = 0, isSerializable = false } = request;
      const range = { ...spanToWire(span), revision: BigInt(revision), serializable: isSerializable };
      const response = await client.call(KV.method.range, range, ANSWER_MS_MAX);
      return answerOf(response, [response.kvs.map(kvOf)]);
    }
    case "txn": {
      const compare = (request.compare ? [request.compare] : []).map(({ key, mod }) => ({
        key: utf8(key),
        target: Compare_CompareTarget.MOD,
        targetUnion: { case: "modRevision", value: BigInt(mod) } as const,
      }));
      const txn = { compare, success: request.success.map(opOf), failure: request.failure.map(opOf) };
      const response = await client.call(KV.method.txn, txn, ANSWER_MS_MAX);
      return { ...answerOf(response, response.responses.map(resultOf)), succeeded: response.succeeded };
    }
    case "compact": {
      const compaction = { revision: BigInt(request.revision), physical: request.revision % 2 === 0 };
      return answerOf(await client.call(KV.method.compact, compaction, ANSWER_MS_MAX), []);
    }
  }
}

/** For `catch`: the message of a failed call. Any other error is a bug of the storm. */
export function messageOf(error: unknown): string {
  if (error instanceof GrpcError) return error.message;
  throw error;
}

export function spanToWire({ key, end }: Span) {
  return { key: utf8(key), rangeEnd: utf8(end) };
}

export function kvOf({ key, value, createRevision, modRevision, version, lease }: KeyValue): Kv {
  return {
    key: fromUtf8(key),
    value: fromUtf8(value),
    create: Number(createRevision),
    mod: Number(modRevision),
    version: Number(version),
    lease: Number(lease),
  };
}

function putOf({ key, value, lease = 0 }: Extract<Step, { kind: "put" }>) {
  return { key: utf8(key), value: utf8(value), lease: BigInt(lease) };
}

function opOf(step: Step) {
  if (step.kind === "put") return { request: { case: "requestPut", value: putOf(step) } } as const;
  const value = spanToWire(step.span);
  return { request: { case: step.kind === "range" ? "requestRange" : "requestDeleteRange", value } } as const;
}

function resultOf({ response }: ResponseOp): Answer["results"][number] {
  if (response.case === "responseRange") return response.value.kvs.map(kvOf);
  return response.case === "responseDeleteRange" ? Number(response.value.deleted) : null;
}

function answerOf({ header }: { header?: ResponseHeader | undefined }, results: Answer["results"]): Answer {
  return { revision: Number(header!.revision), term: Number(header!.raftTerm), succeeded: true, results };
}
