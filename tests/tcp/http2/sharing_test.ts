// Requests on one connection do not block each other. The test acts as the client, the socket and the member.

import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { create, toBinary } from "@bufbuild/protobuf";
import { ETCD_ERRORS, otherError } from "#core/base/etcd_error.ts";
import { RangeRequestSchema, TxnRequestSchema } from "#core/member/wire/gen/rpc_pb.ts";
import { grpcHandler } from "#workers/deno/grpc/grpc_server.ts";
import { frameOf } from "#workers/deno/grpc/grpc_wire.ts";
import {
  FLAG,
  frame,
  FrameSplitter,
  headerFrames,
  INITIAL_WINDOW_BYTES,
  joinFrames,
  numberFrame,
  PAYLOAD_BYTES_MAX,
  PREFACE,
  SETTING,
  settingsFrame,
  TYPE,
} from "#workers/deno/http2/frames.ts";
import { hpackEncode } from "#workers/deno/http2/hpack.ts";
import { ServerConnection } from "#workers/deno/http2/server_connection.ts";
import { afterIo } from "#workers/deno/turns.ts";

const READ_BYTES = 250_000;
const range = (
  serializable: boolean,
) => ["Range", toBinary(RangeRequestSchema, create(RangeRequestSchema, { serializable }))];
const txn = (serializable: boolean) => {
  const success = [{ request: { case: "requestRange", value: { serializable } } }];
  return ["Txn", toBinary(TxnRequestSchema, create(TxnRequestSchema, { success }))];
};
const WRITING_TXN = [
  "Txn",
  toBinary(
    TxnRequestSchema,
    create(TxnRequestSchema, { failure: [{ request: { case: "requestPut", value: {} } }] }),
  ),
];
const PUT = ["Put", new Uint8Array(0)];

class Connection {
  /** For each request that has reached the member, the function that answers it. */
  readonly begun = [];
  /** The streams that the server has ended. */
  readonly ended = new Set<number>();
  isDestroyed = false;
  isLeaderless = false;
  #lastStreamId = -1;
  #isPaused = false;
  readonly #splitter = new FrameSplitter();
  readonly #socket = Object.assign(new EventEmitter(), {
    writableLength: 0,
    write: (bytes: Uint8Array) => {
      for (const { flags, streamId, type } of this.#splitter.take(bytes)!) {
        if (type === TYPE.headers && flags & FLAG.endStream) this.ended.add(streamId);
      }
    },
    pause: () => this.#isPaused = true,
    resume: () => this.#isPaused = false,
    end: () => this.isDestroyed = true,
    destroy: () => this.isDestroyed = true,
  });

  constructor({ isProxy = false } = {}) {
    const method = (_request, reply) => (this.begun.push(reply), null);
    const methods = new Map(["Range", "Txn", "Put"].map((name) => [`/etcdserverpb.KV/${name}`, method]));
    new ServerConnection(
      this.#socket,
      grpcHandler({
        methods,
        messageBytesMax: 1_000,
        ...(!isProxy && { isLeaderless: () => this.isLeaderless }),
      }),
    );
    // Only the connection's window is small.
    this.#socket.emit(
      "data",
      new Uint8Array([...PREFACE, ...settingsFrame([[SETTING.initialWindowSize, 2 ** 30]])]),
    );
  }

  /** @returns the last stream. */
  async send([name, message], count = 1, headers = []): Promise<number> {
    const path = `/etcdserverpb.KV/${name}`;
    const block = hpackEncode([
      [":method", "POST"],
      [":path", path],
      ["content-type", "application/grpc"],
      ...headers,
    ]);
    for (let left = count; left > 0; left--) {
      const id = this.#lastStreamId += 2;
      const body = frame(TYPE.data, FLAG.endStream, id, frameOf(message));
      this.#socket.emit("data", joinFrames([...headerFrames(0, id, block), body]));
    }
    await this.settle();
    return this.#lastStreamId;
  }

  async answerAll(answer): Promise<void> {
    for (const reply of this.begun.splice(0)) reply(answer);
    await this.settle();
  }

  async grant(bytes: number): Promise<void> {
    this.#socket.emit("data", numberFrame(TYPE.windowUpdate, 0, bytes));
    await this.settle();
  }

  async settle(): Promise<void> {
    do await new Promise(afterIo); while (this.#isPaused);
  }
}

const messageOf = (length: number) => ({ kind: "message", bytes: new Uint8Array(length) });

Deno.test("a put behind 30 large reads waits for one frame of each, and not for their ends", async () => {
  const connection = new Connection();
  await connection.send(range(false), 30);
  await connection.answerAll(messageOf(READ_BYTES));
  const put = await connection.send(PUT);
  await connection.answerAll(messageOf(10));

  await connection.grant(30 * PAYLOAD_BYTES_MAX + 100);

  assert.deepEqual([...connection.ended], [put]);
  await connection.grant(30 * READ_BYTES - INITIAL_WINDOW_BYTES);
  assert.equal(connection.ended.size, 31);
});

Deno.test("serializable reads pass 2,000 that wait for a quorum", async () => {
  const connection = new Connection();
  await connection.send(range(false), 1_000);
  await connection.send(txn(false), 1_000);
  const waitingCount = connection.begun.length;

  for (const request of [range(true), txn(true), range(false), txn(false)]) await connection.send(request);

  assert.equal(connection.begun.length, waitingCount + 2);
});

Deno.test("when the quorum returns, 2,000 large reads stay within the limit of unsent data, and all are answered", async () => {
  const connection = new Connection();
  await connection.send(range(false), 2_000);
  await connection.send(range(true), 600);

  for (let round = 0; round < 10 && connection.begun.length > 0; round++) {
    const count = connection.begun.length;
    await connection.answerAll(messageOf(READ_BYTES));
    assert(!connection.isDestroyed);
    for (let left = count; left > 0; left -= 64) {
      await connection.grant(Math.min(left, 64) * (READ_BYTES + 5));
    }
  }

  assert.equal(connection.ended.size, 2_600);
});

Deno.test("without a quorum, reads that were not yet admitted time out with the first", async () => {
  const connection = new Connection();
  await connection.send(range(false), 2_000);

  await connection.answerAll(ETCD_ERRORS.timeout);

  assert.deepEqual([connection.ended.size, connection.begun.length], [2_000, 0]);
  await connection.send(range(false), 600);
  assert.equal(connection.begun.length, 512);
});

for (
  const [name, first, isLeaderless, endedCount] of [
    ["a transaction that was lost with a former leader fails no other request", WRITING_TXN, false, 1],
    ["without a leader, waiting reads time out with a transaction", WRITING_TXN, true, 290],
    ["waiting reads time out with a read-only transaction", txn(false), false, 290],
  ] as const
) {
  Deno.test(name, async () => {
    const connection = Object.assign(new Connection(), { isLeaderless });
    await connection.send(first);
    await connection.send(range(false), 800);

    connection.begun[0](ETCD_ERRORS.timeout);
    await connection.settle();

    assert.equal(connection.ended.size, endedCount);
  });
}

const OWN_DEADLINE = otherError("context deadline exceeded", "deadlineExceeded");

for (
  const [name, error, host, endedCount] of [
    [
      "without a leader, waiting transactions fail with one that was never proposed",
      ETCD_ERRORS.neverProposed,
      { isLeaderless: true },
      289,
    ],
    ["they do so in a proxy too", ETCD_ERRORS.neverProposed, { isProxy: true }, 289],
    [
      "once there is a leader, a transaction that was never proposed fails alone",
      ETCD_ERRORS.neverProposed,
      {},
      1,
    ],
    ["a client's own deadline fails no other request, even without a leader", OWN_DEADLINE, {
      isLeaderless: true,
    }, 1],
  ] as const
) {
  Deno.test(name, async () => {
    const connection = Object.assign(new Connection(host), host);
    await connection.send(WRITING_TXN, 800);
    await connection.send(range(true), 200);

    connection.begun[0](error);
    await connection.settle();

    assert.equal(connection.ended.size, endedCount);
  });
}

Deno.test("512 reads of a connection begin at once, and 128 more if they are serializable", async () => {
  const connection = new Connection(), begunCounts = [];

  for (
    const [request, count] of [[range(false), 512], [range(false), 1], [range(true), 128], [range(true), 1]]
  ) {
    await connection.send(request, count);
    begunCounts.push(connection.begun.length);
  }

  assert.deepEqual(begunCounts, [512, 512, 640, 640]);
});

Deno.test("headers of 64 KiB are served, and one more byte ends the connection", async () => {
  const fields = [
    ":method",
    "POST",
    ":path",
    "/etcdserverpb.KV/Put",
    "content-type",
    "application/grpc",
    "token",
  ];
  // HTTP/2 counts 32 bytes for each header.
  const roomBytes = 64 * 1024 - fields.join("").length - 4 * 32;

  const outcomes = [];
  for (const length of [roomBytes, roomBytes + 1]) {
    const connection = new Connection();
    await connection.send(PUT, 1, [["token", "x".repeat(length)]]);
    outcomes.push([connection.begun.length, connection.isDestroyed]);
  }

  assert.deepEqual(outcomes, [[1, false], [0, true]]);
});
