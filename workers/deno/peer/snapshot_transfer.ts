// The body of POST /raft/snapshot: the message with its length, and from an etcd its database. It is created
// as it is sent, so that a leader with a large state needs no second copy of it.

import { Buffer } from "node:buffer";
import type http from "node:http";
import {
  type ByteSource,
  fromEtcdSnapshot,
  type InvalidFile,
  isInvalidFile,
  toEtcdSnapshot,
} from "#core/etcd/snapshot/mod.ts";
import { concatBytes } from "#core/base/bytes.ts";
import type { Message } from "#core/member/raft/message.ts";
import type { Snapshot } from "#core/member/raft/types.ts";
import { piecesOf } from "#core/member/replication/state_snapshot.ts";
import { decodeSnapshotMessage, encodeAroundSnapshot } from "#core/member/wire/peer_codec.ts";
import { storedHash } from "../credentials/stored_password.ts";
import { afterIo, runCooperatively } from "../turns.ts";
import { LENGTH_BYTES } from "./peer_frames.ts";
import { uint64Bytes } from "#core/base/big_endian.ts";

/** The largest database that etcd recommends. */
const BODY_BYTES_MAX = 8 * 1024 ** 3;
const CHUNK_BYTES = 256 * 1024;

export interface Body {
  readonly sizeBytes: number;
  readonly chunks: () => Iterable<Uint8Array>;
}

// --- Sending

export async function bodyForFlotilla(message: Message & { readonly snapshot: Snapshot }): Promise<Body> {
  const data = await dataOf(message.snapshot);
  const { before, after } = encodeAroundSnapshot(message, data.sizeBytes);
  const messageBytes = before.length + data.sizeBytes + after.length;
  return {
    sizeBytes: LENGTH_BYTES + messageBytes,
    *chunks() {
      yield uint64Bytes(messageBytes);
      yield before;
      yield* data.chunks();
      yield after;
    },
  };
}

/** A large snapshot is encoded twice: once to measure it, and once to send it. */
async function dataOf(snapshot: Snapshot): Promise<Body> {
  const pieces = piecesOf(snapshot);
  if (pieces === null) {
    const { data } = snapshot;
    return {
      sizeBytes: data.length,
      *chunks() {
        for (let at = 0; at < data.length; at += CHUNK_BYTES) yield data.subarray(at, at + CHUNK_BYTES);
      },
    };
  }
  let sizeBytes = 0;
  for (const { length } of pieces) {
    sizeBytes += length;
    await new Promise<void>(afterIo);
  }
  return { sizeBytes, chunks: () => piecesOf(snapshot)! };
}

export async function bodyForEtcd(message: Message): Promise<Body | InvalidFile> {
  const snapshot = toEtcdSnapshot(message, storedHash);
  if (isInvalidFile(snapshot)) return snapshot;
  const database = await runCooperatively(snapshot.database);
  return {
    sizeBytes: LENGTH_BYTES + snapshot.message.length + database.sizeBytes,
    *chunks() {
      yield uint64Bytes(snapshot.message.length);
      yield snapshot.message;
      yield* inLargeChunks(database);
    },
  };
}

/** Writes the body as fast as the peer takes it, and leaves the process time for other work in between. */
export async function writeBody(request: http.ClientRequest, { chunks }: Body): Promise<void> {
  for (const chunk of chunks()) {
    if (request.destroyed) return;
    if (!request.write(chunk)) {
      await new Promise<void>((resolve) => {
        const proceed = () => {
          request.off("drain", proceed).off("close", proceed);
          resolve();
        };
        request.on("drain", proceed).on("close", proceed);
      });
    }
    // With a fast peer, "drain" comes within the same turn of the event loop.
    await new Promise<void>(afterIo);
  }
  request.end();
}

/** Combines the database's small pages into larger chunks. */
function* inLargeChunks(source: ByteSource): Generator<Uint8Array> {
  let pages: Uint8Array[] = [], bytes = 0;
  for (const page of source.chunks()) {
    pages.push(page);
    bytes += page.length;
    if (bytes < CHUNK_BYTES) continue;
    yield Buffer.concat(pages);
    pages = [];
    bytes = 0;
  }
  if (bytes > 0) yield Buffer.concat(pages);
}

// --- Receiving

/**
 * Reads the body and passes the decoded message, or an error, to `onDone`. That is not called if the sender
 * disconnects.
 */
export function receiveSnapshot(
  request: http.IncomingMessage,
  onDone: (message: Message | string) => void,
): void {
  const announced = Number(request.headers["content-length"] ?? 0);
  if (announced > BODY_BYTES_MAX) return onDone("request body too large");
  // The OS commits memory only when it is written, so an inflated Content-Length costs nothing.
  const whole = announced > 0 ? new Uint8Array(announced) : null;
  const chunks: Uint8Array[] = [];
  let bytes = 0, isOver = false;
  request.on("data", (chunk: Uint8Array) => {
    if (isOver) return;
    bytes += chunk.length;
    if (bytes > (whole?.length ?? BODY_BYTES_MAX)) {
      isOver = true;
      onDone("request body too large");
    } else if (whole === null) chunks.push(chunk);
    else whole.set(chunk, bytes - chunk.length);
  });
  request.on("end", () => {
    if (!isOver) onDone(messageIn(whole?.subarray(0, bytes) ?? concatBytes(chunks)));
  });
}

function messageIn(body: Uint8Array): Message | string {
  if (body.length < LENGTH_BYTES) return "error unmarshalling raft message";
  const length = Number(new DataView(body.buffer, body.byteOffset).getBigUint64(0));
  const message = decodeSnapshotMessage(body.subarray(LENGTH_BYTES, LENGTH_BYTES + length));
  if (message.kind === "malformed") return `error unmarshalling raft message: ${message.why}`;
  if (message.kind !== "snapshot") return "the message has no snapshot";
  const database = body.subarray(LENGTH_BYTES + length);
  if (database.length === 0) return message;
  const ours = fromEtcdSnapshot(message, database);
  return isInvalidFile(ours) ? `a snapshot from an etcd cannot be used: ${ours.reason}` : ours;
}
