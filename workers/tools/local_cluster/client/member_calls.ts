// Calls a local member over gRPC, with the paths and the JSON of etcd's gateway. The runner turns a real etcd's own
// gateway off, because no flag of etcd keeps web pages from using it.

import { fromBinary, type JsonValue, toBinary, toJson } from "@bufbuild/protobuf";
import type { GrpcCode } from "#core/base/etcd_error.ts";
import { messageFromJson } from "#core/member/wire/json_reading.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import { gatewayMethodOf } from "#workers/deno/api/json_routes.ts";
import { channelTo, type GrpcChannel } from "#workers/deno/client/grpc_channel.ts";
import { type RequestOptions, type StatusResponse, TIMEOUT_MS } from "./gateway.ts";

export interface CallListener {
  onValue(value: JsonValue): void;
  /** @param message null if the member has not answered, because it is down. */
  onEnd(code: GrpcCode, message: string | null): void;
}

/** How a channel begins the message of a failure that is not the member's. */
const TRANSPORT = "transport: ";

const channels = new Map<string, GrpcChannel>();

/**
 * Sends one message. A watch stays open after it.
 * @param path one that the gateway has, such as "/v3/kv/range".
 * @returns a function that cancels the call.
 * @throws if the body does not fit the method.
 */
export function openCall(
  clientUrl: string,
  { path, body, token }: {
    readonly path: string;
    readonly body: JsonValue;
    readonly token?: string | undefined;
  },
  { onValue, onEnd }: CallListener,
): () => void {
  const method = gatewayMethodOf(path)!;
  const request = toBinary(method.input, messageFromJson(method.input, body));
  const channel = channels.getOrInsertComputed(clientUrl, channelTo);
  const call = channel.open(pathOf(method), {
    onMessage: (bytes) =>
      onValue(toJson(method.output, fromBinary(method.output, bytes), { useProtoFieldName: true })),
    onStatus: (code, message) => onEnd(code, message.startsWith(TRANSPORT) ? null : message),
  }, token === undefined ? [] : [["token", token]]);
  call.send(request);
  call.end();
  return call.cancel;
}

/** @returns all responses of a stream, or the error. */
export function streamFromMember<T>(
  clientUrl: string,
  path: string,
  body: object,
  { timeoutMs = TIMEOUT_MS, token }: RequestOptions = {},
): Promise<T[] | { readonly error: string }> {
  return new Promise((resolve) => {
    const values: T[] = [];
    const cancel = openCall(
      clientUrl,
      { path, body: body as JsonValue, token },
      {
        onValue: (value) => values.push(value as T),
        onEnd: (code, message) => {
          clearTimeout(timer);
          resolve(code === "ok" ? values : { error: message ?? "connection refused" });
        },
      },
    );
    const timer = setTimeout(() => {
      cancel();
      resolve({ error: `no response within ${timeoutMs / 1000} s` });
    }, timeoutMs);
  });
}

/** @returns the response. It has the field `error` only if the call failed. */
export async function callMember<T extends object = StatusResponse>(
  ...call: Parameters<typeof streamFromMember>
): Promise<Partial<T> & { readonly error?: string }> {
  const outcome = await streamFromMember<T>(...call);
  return (Array.isArray(outcome) ? outcome[0] : outcome) as Partial<T> & { readonly error?: string };
}
