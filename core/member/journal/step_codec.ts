// A compact encoding of recorded steps. Keeping each message as an object would take ten times the memory and
// slow down garbage collection.

import type { PutRequest } from "../kv/requests.ts";
import { type Message, messageOf } from "../raft/message.ts";
import type { Entry } from "../raft/types.ts";
import type { Input } from "../io.ts";
import type { CompactReader, CompactWriter } from "./compact_bytes.ts";
import { LONG_BYTES_MIN, type LongBytes, longBytesOf } from "../shared_values/long_bytes.ts";
import { LogRecords } from "./log_records.ts";
import type { FilePart, RecordedOp, RecordedWrite } from "./recorded_disk.ts";

type Request = Extract<Input, { readonly kind: "request" }>;
type Put = Request & { readonly request: PutRequest };

/** Tags for the kinds of input. */
const TICK = 0, WRITTEN = 1, RECEIVE = 2, PUT = 3, OTHER = 4;
/** Tags for bytes that are stored inline or by reference. */
const INLINE = 0, BY_REFERENCE = 1;
const OPS = ["append", "replace", "truncate", "remove"] as const;
/** Tags for the kinds of file part. */
const BYTES = 0, RECORDS = 1, SNAPSHOT = 2, SMALL_SNAPSHOT = 3;

export function writeInput(writer: CompactWriter, input: Input): void {
  if (input.kind === "tick") writer.number(TICK);
  else if (input.kind === "written") {
    writer.number(WRITTEN);
    writer.number(input.writeId);
  } else if (input.kind === "receive") {
    writer.number(RECEIVE);
    writeMessage(writer, input.message);
  } else if (isPlainPut(input)) {
    writer.number(PUT);
    writePut(writer, input);
  } else {
    writer.number(OTHER);
    writer.hold(input);
  }
}

export function readInput(reader: CompactReader): Input {
  switch (reader.number()) {
    case TICK:
      return { kind: "tick" };
    case WRITTEN:
      return { kind: "written", writeId: reader.number() };
    case RECEIVE:
      return { kind: "receive", message: readMessage(reader) };
    case PUT:
      return readPut(reader);
    default:
      return reader.held();
  }
}

function writeMessage(writer: CompactWriter, message: Message): void {
  const { entries, snapshot } = message;
  for (const word of [message.kind, message.from, message.to]) writer.hold(word);
  for (const number of [message.term, message.logTerm, message.index, message.commit, message.rejectHint]) {
    writer.number(number);
  }
  writer.number(Number(message.reject) + 2 * Number(snapshot !== null));
  writer.block(message.context);
  writer.number(entries.length);
  for (const entry of entries) writer.hold(entry);
  if (snapshot !== null) writer.hold(snapshot);
}

function readMessage(reader: CompactReader): Message {
  const kind = reader.held<Message["kind"]>(), from = reader.held<Message["from"]>();
  const to = reader.held<Message["to"]>();
  const [term, logTerm, index, commit, rejectHint] = [1, 2, 3, 4, 5].map(() => reader.number());
  const flags = reader.number(), context = reader.block();
  const entries = Array.from({ length: reader.number() }, () => reader.held<Entry>());
  const snapshot = flags >= 2 ? reader.held<Message["snapshot"]>() : null;
  const reject = flags % 2 === 1;
  return messageOf(
    { kind, to, logTerm, index, entries, commit, reject, rejectHint, snapshot, context },
    { from, term: term! },
  );
}

/** Whether the input has nothing but the fields of a put without credentials. */
function isPlainPut(input: Input): input is Put {
  return input.kind === "request" && input.request.kind === "put" && input.credentials === undefined;
}

function writePut(writer: CompactWriter, { requestId, request }: Put): void {
  const { key, lease, prevKv, ignoreValue, ignoreLease } = request, long = longBytesOf(request);
  writer.number(requestId);
  writer.block(key);
  writer.hold(lease);
  writer.number(Number(prevKv) + 2 * Number(ignoreValue) + 4 * Number(ignoreLease));
  writer.number(long === null ? INLINE : BY_REFERENCE);
  if (long === null) writer.block(request.value);
  else writer.hold(long);
}

function readPut(reader: CompactReader): Put {
  const requestId = reader.number(), key = reader.block(), lease = reader.held<string>();
  const flags = reader.number();
  const request: PutRequest = {
    kind: "put",
    key,
    value: reader.number() === INLINE ? reader.block() : reader.held<LongBytes>().bytes,
    lease,
    prevKv: (flags & 1) !== 0,
    ignoreValue: (flags & 2) !== 0,
    ignoreLease: (flags & 4) !== 0,
  };
  return { kind: "request", requestId, request };
}

export function writeDiskWrite(writer: CompactWriter, { writeId, recorded }: RecordedWrite): void {
  writer.number(writeId);
  writer.number(recorded.length);
  for (const op of recorded) {
    writer.number(OPS.indexOf(op.kind));
    writer.hold(op.file);
    if (op.kind === "truncate") writer.number(op.sizeBytes);
    else if (op.kind !== "remove") {
      writer.number(op.offsetBytes);
      writePart(writer, op.part);
    }
  }
}

export function readDiskWrite(reader: CompactReader): RecordedWrite {
  const writeId = reader.number();
  const recorded = Array.from({ length: reader.number() }, (): RecordedOp => {
    const kind = OPS[reader.number()]!, file = reader.held<string>();
    if (kind === "remove") return { kind, file };
    if (kind === "truncate") return { kind, file, sizeBytes: reader.number() };
    return { kind, file, offsetBytes: reader.number(), part: readPart(reader) };
  });
  return { writeId, recorded };
}

function writePart(writer: CompactWriter, part: FilePart): void {
  if (part instanceof Uint8Array) {
    writer.number(BYTES);
    writer.number(part.length < LONG_BYTES_MIN ? INLINE : BY_REFERENCE);
    if (part.length < LONG_BYTES_MIN) writer.block(part);
    else writer.hold(part);
  } else if (part instanceof LogRecords) {
    writer.number(RECORDS);
    writer.number(part.sizeBytes);
    writer.block(part.rest);
    writer.number(part.entries.length);
    for (const entry of part.entries) writer.hold(entry);
  } else if ("head" in part) {
    writer.number(SMALL_SNAPSHOT);
    writer.block(part.head);
    writer.hold(part.snapshot);
  } else {
    writer.number(SNAPSHOT);
    writer.hold(part.snapshot);
    writer.number(part.from);
    writer.number(part.to);
  }
}

function readPart(reader: CompactReader): FilePart {
  switch (reader.number()) {
    case BYTES:
      return reader.number() === INLINE ? reader.block() : reader.held();
    case RECORDS: {
      const sizeBytes = reader.number(), rest = reader.block();
      const entries = Array.from({ length: reader.number() }, () => reader.held<Entry>());
      return new LogRecords({ rest, entries, sizeBytes });
    }
    case SMALL_SNAPSHOT:
      return { head: reader.block(), snapshot: reader.held() };
    default:
      return { snapshot: reader.held(), from: reader.number(), to: reader.number() };
  }
}
