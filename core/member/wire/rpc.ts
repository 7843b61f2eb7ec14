// The interface between a host and etcd's streaming and blocking calls. It decodes their messages and encodes
// their responses, as protobuf or JSON. Each call is implemented by the function that opens it.

import {
  create,
  type DescMessage,
  type DescMethod,
  fromBinary,
  type JsonValue,
  type MessageInitShape,
  type MessageShape,
  toBinary,
  toJson,
} from "@bufbuild/protobuf";
import type { EtcdError } from "../../base/etcd_error.ts";
import { decodeOrExplain, type Malformed } from "./malformed.ts";
import type { LargeMessage } from "./large_message.ts";
import { messageFromJson } from "./json_reading.ts";

/** A response that is encoded only when the host has chosen the format. */
export interface WireResponse {
  toBytes(): Uint8Array;
  /** With etcd's field names, without zeros, and with 64-bit integers as decimal strings. */
  toJson(): JsonValue;
  /** Set for a large response, which is to be written piece by piece. */
  readonly large: LargeMessage | null;
}

/** Receives the responses of a call. */
export interface CallSink {
  send(response: WireResponse): void;
  /** Called once, at the end: null for success. */
  end(error: EtcdError | null): void;
}

/** A call in progress, for its host. After `end` or `cancel`, all methods have no effect. */
export interface OpenCall {
  /**
   * The client's next message. For a malformed one, the host ends the call with an error and calls `cancel`.
   */
  receive(bytes: Uint8Array): Malformed | null;
  takeJson(json: JsonValue): Malformed | null;
  /** The client sends no more messages, but still receives. */
  halfClose(): void;
  /** The client is gone. Nothing is sent any more. */
  cancel(): void;
  /**
   * The host has sent `count` responses. It must report each of them: a call stops sending while too many are
   * not acknowledged.
   */
  ackResponses(count: number): void;
}

/** How the implementation of a call handles its client's messages. */
export interface CallHandler<Message> {
  take(message: Message): void;
  halfClose(): void;
  cancel(): void;
  ackResponses(count: number): void;
}

/** How the implementation of a call responds. */
export interface CallReply<Fields> {
  /** @param large the same response, if it is large. */
  send(fields: Fields, large?: LargeMessage | null): void;
  /** Like `send`, for a response that has its own encoders. */
  sendEncoded(response: WireResponse): void;
  end(error: EtcdError | null): void;
}

/** A method with long calls: streams, and unary calls that wait for an event. */
export interface CallMethod<Context> {
  readonly path: string;
  /** Which side streams. A gateway wraps only the responses of streams. */
  readonly kind: "unary" | "server_streaming" | "client_streaming" | "bidi_streaming";
  open(context: Context, sink: CallSink): OpenCall;
}

/** The path of a method's HTTP requests. */
export function pathOf({ parent, name }: DescMethod): string {
  return `/${parent.typeName}/${name}`;
}

/** Combines a method of the schema with its implementation, for calls of any kind. */
export function call<In extends DescMessage, Out extends DescMessage, Context>(
  method: DescMethod & { readonly input: In; readonly output: Out },
  open: (context: Context, reply: CallReply<MessageInitShape<Out>>) => CallHandler<MessageShape<In>>,
): CallMethod<Context> {
  return {
    path: pathOf(method),
    kind: method.methodKind,
    open: (context, sink) => openCall(method, (reply) => open(context, reply), sink),
  };
}

function openCall<In extends DescMessage, Out extends DescMessage>(
  { input, output }: { readonly input: In; readonly output: Out },
  open: (reply: CallReply<MessageInitShape<Out>>) => CallHandler<MessageShape<In>>,
  sink: CallSink,
): OpenCall {
  let isOver = false;
  const handler = open({
    send: (fields, large = null) => {
      if (!isOver) sink.send(wireResponse(output, fields, large));
    },
    sendEncoded: (response) => {
      if (!isOver) sink.send(response);
    },
    end: (error) => {
      if (isOver) return;
      isOver = true;
      sink.end(error);
    },
  });
  const take = (decode: () => MessageShape<In>): Malformed | null => {
    if (isOver) return null;
    const read = decodeOrExplain(() => ({ kind: "read" as const, message: decode() }));
    if (read.kind === "malformed") return read;
    handler.take(read.message);
    return null;
  };
  return {
    receive: (bytes) => take(() => fromBinary(input, bytes)),
    takeJson: (json) => take(() => messageFromJson(input, json)),
    halfClose: () => {
      if (!isOver) handler.halfClose();
    },
    cancel: () => {
      if (isOver) return;
      isOver = true;
      handler.cancel();
    },
    ackResponses: (count) => {
      if (!isOver) handler.ackResponses(count);
    },
  };
}

function wireResponse<Out extends DescMessage>(
  output: Out,
  fields: MessageInitShape<Out>,
  large: LargeMessage | null,
): WireResponse {
  return {
    toBytes: () => toBinary(output, create(output, fields)),
    toJson: () => jsonOf(output, fields),
    large,
  };
}

/** As `WireResponse.toJson` describes it. */
export function jsonOf<Out extends DescMessage>(output: Out, fields: MessageInitShape<Out>): JsonValue {
  return toJson(output, create(output, fields), { useProtoFieldName: true });
}
