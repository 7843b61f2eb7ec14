// Encodes a large response incrementally, as protobuf or JSON. The response is described by its fields, and
// long lists are read from the store's history one item at a time.

import {
  create,
  type DescMessage,
  type JsonObject,
  type JsonValue,
  type MessageInitShape,
  toBinary,
  toJson,
} from "@bufbuild/protobuf";
import { concatBytes, newBytes } from "../../base/bytes.ts";
import { varintSize, writeVarint } from "../kv/record_codec.ts";

/** The fields of a message, in the order of the schema. */
export type LargeMessage = readonly LargeField[];

export type LargeField =
  /** Fields that are made at once. */
  | { readonly kind: "small"; readonly bytes: Uint8Array; readonly json: () => JsonObject }
  /** A repeated field. */
  | { readonly kind: "items"; readonly name: string; readonly items: ItemList }
  | {
    readonly kind: "message";
    readonly number: number;
    readonly name: string;
    readonly message: LargeMessage;
  }
  /** A repeated field of messages. */
  | {
    readonly kind: "messages";
    readonly number: number;
    readonly name: string;
    readonly messages: readonly LargeMessage[];
  };

export interface ItemList {
  readonly count: number;
  /** Size of all items with their tags. */
  readonly sizeBytes: number;
  /** Size of one item with its tag. */
  sizeOf(index: number): number;
  /**
   * Writes an item with its tag.
   * @returns the index after it.
   */
  write(index: number, into: Uint8Array, at: number): number;
  /** A large item in parts, without copying its stored bytes. Returns null if `write` must be used. */
  stored?(index: number): readonly Uint8Array[] | null;
  json(index: number): JsonValue;
}

/** The bytes of a message in pieces, each made when it is asked for. */
export interface MessagePieces {
  readonly sizeBytes: number;
  readonly pieces: Iterator<Uint8Array>;
}

/** Size of a piece. */
const PIECE_BYTES = 256 * 1024;
/** Encoding this many parts takes a few milliseconds. */
const PIECE_PARTS_MAX = 8_192;
/** Larger items are sent without copying, because large copies trigger garbage collection. */
const STORED_BYTES_MIN = 16 * 1024;
/** Protobuf's length-delimited wire type. */
const WITH_LENGTH = 2;

/** Some fields of a message. */
export function smallFields<Schema extends DescMessage>(
  schema: Schema,
  fields: MessageInitShape<Schema>,
): LargeField {
  const message = create(schema, fields);
  return {
    kind: "small",
    bytes: toBinary(schema, message),
    json: () => toJson(schema, message, { useProtoFieldName: true }) as JsonObject,
  };
}

export function tagOf(field: number): number {
  return (field << 3) | WITH_LENGTH;
}

/** The tag and the length of a field. */
export function fieldHead(field: number, bodyBytes: number): Uint8Array {
  const head = newBytes(1 + varintSize(bodyBytes));
  head[0] = tagOf(field);
  writeVarint(head, 1, bodyBytes);
  return head;
}

/** Size of a field that begins with its length. */
export function lengthDelimitedSize(bodyBytes: number): number {
  return 1 + varintSize(bodyBytes) + bodyBytes;
}

export function messagePieces(message: LargeMessage): MessagePieces {
  return { sizeBytes: sizeOf(message), pieces: gathered(bytesOf(message)) };
}

function sizeOf(message: LargeMessage): number {
  let sizeBytes = 0;
  for (const field of message) {
    if (field.kind === "small") sizeBytes += field.bytes.length;
    else if (field.kind === "items") sizeBytes += field.items.sizeBytes;
    else for (const inner of messagesIn(field)) sizeBytes += lengthDelimitedSize(sizeOf(inner));
  }
  return sizeBytes;
}

function messagesIn(field: Extract<LargeField, { kind: "message" | "messages" }>): readonly LargeMessage[] {
  return field.kind === "message" ? [field.message] : field.messages;
}

function* bytesOf(message: LargeMessage): Generator<Uint8Array> {
  for (const field of message) {
    if (field.kind === "small") yield field.bytes;
    else if (field.kind === "items") yield* itemBytes(field.items);
    else {
      for (const inner of messagesIn(field)) {
        yield fieldHead(field.number, sizeOf(inner));
        const first = inner[0]!;
        // A fast path for many small messages.
        if (inner.length === 1 && first.kind === "small") yield first.bytes;
        else yield* bytesOf(inner);
      }
    }
  }
}

function* itemBytes(items: ItemList): Generator<Uint8Array> {
  for (let from = 0; from < items.count;) {
    const stored = items.sizeOf(from) >= STORED_BYTES_MIN ? items.stored?.(from) ?? null : null;
    if (stored !== null) {
      yield* stored;
      from += 1;
      continue;
    }
    let sizeBytes = 0, end = from;
    for (const last = Math.min(items.count, from + PIECE_PARTS_MAX); end < last; end++) {
      const itemBytes = items.sizeOf(end);
      const isNext = itemBytes >= STORED_BYTES_MIN || sizeBytes + itemBytes > PIECE_BYTES;
      if (isNext && end > from) break;
      sizeBytes += itemBytes;
    }
    const piece = newBytes(sizeBytes);
    for (let at = 0; from < end; from++) at = items.write(from, piece, at);
    yield piece;
  }
}

/** Joins small pieces, and splits large ones without copying. */
function* gathered(pieces: Iterable<Uint8Array>): Generator<Uint8Array> {
  let waiting: Uint8Array[] = [], waitingBytes = 0;
  for (const piece of pieces) {
    const isLarge = piece.length >= STORED_BYTES_MIN;
    if (!isLarge) {
      waiting.push(piece);
      waitingBytes += piece.length;
      if (waitingBytes < PIECE_BYTES && waiting.length < PIECE_PARTS_MAX) continue;
    }
    if (waitingBytes > 0) yield concatBytes(waiting);
    if (isLarge) {
      for (let at = 0; at < piece.length; at += PIECE_BYTES) yield piece.subarray(at, at + PIECE_BYTES);
    }
    waiting = [];
    waitingBytes = 0;
  }
  if (waitingBytes > 0) yield concatBytes(waiting);
}

/** The length of a JSON chunk, unless a single item is larger. */
const TEXT_LENGTH = 128 * 1024;

/** The message as JSON for the gateway, in chunks. */
export function* jsonTexts(message: LargeMessage): Generator<string> {
  let text = "";
  for (const part of jsonParts(message)) {
    text += part;
    if (text.length < TEXT_LENGTH) continue;
    yield text;
    text = "";
  }
  if (text !== "") yield text;
}

function* jsonParts(message: LargeMessage): Generator<string> {
  let before = "{";
  for (const field of message) {
    if (field.kind === "small") {
      const json = JSON.stringify(field.json());
      if (json === "{}") continue;
      yield before + json.slice(1, -1);
    } else {
      yield `${before}"${field.name}":`;
      if (field.kind === "message") yield* jsonParts(field.message);
      else yield* listParts(field);
    }
    before = ",";
  }
  yield before === "{" ? "{}" : "}";
}

function* listParts(field: Extract<LargeField, { kind: "items" | "messages" }>): Generator<string> {
  let before = "[";
  if (field.kind === "items") {
    for (let i = 0; i < field.items.count; i++) {
      yield before + JSON.stringify(field.items.json(i));
      before = ",";
    }
  } else {
    for (const message of field.messages) {
      yield before;
      yield* jsonParts(message);
      before = ",";
    }
  }
  yield before === "[" ? "[]" : "]";
}
