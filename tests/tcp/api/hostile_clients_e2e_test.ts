// Hostile or broken clients: whatever they send and however little they read, other clients are served and
// the member's memory stays within bounds.

import assert from "node:assert/strict";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { Buffer } from "node:buffer";
import net from "node:net";
import { utf8 } from "#core/base/bytes.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import { FLAG, frame, numberFrame, PREFACE, settingsFrame, TYPE } from "#workers/deno/http2/frames.ts";
import { hpackEncode } from "#workers/deno/http2/hpack.ts";
import {
  eventually,
  freePorts,
  type MemberProcess,
  taskArguments,
  withClient,
} from "#workers/tools/local_members/member_process.ts";
import {
  has,
  LINUX,
  SHORT_TIMER_FLAGS,
  singleMemberFlags,
  toolTest,
  withBench,
} from "../../support/tools.ts";
import { reportSkipped } from "../../support/skipped.ts";

const GROWTH_BYTES_MAX = 200 << 20;
const IDLE_COUNT = 10_000;

Deno.test("incomplete requests and endless headers delay no other client", async () => {
  await withMember(async ({ port, served }) => {
    const halves = [
      "POST /v3/kv/put HTTP/1.1\r\nHost: x\r\nContent-Length: 100\r\n\r\n{",
      "GET /health HTTP/1.1\r\nHos",
      "PRI * HTTP/2.0\r\n\r\nSM",
      "P",
    ];
    const sockets = await Promise.all(
      Array.from({ length: 100 }, async (_, i) => {
        const socket = await connect(port);
        socket.write(halves[i % halves.length]!);
        return socket;
      }),
    );
    await served();
    for (const socket of sockets) socket.destroy();

    const long = await connect(port);
    long.write(`GET /health HTTP/1.1\r\nHost: x\r\nX-Long: ${"x".repeat(1 << 20)}\r\n\r\n`);
    assert.match(await readToEnd(long), /^(HTTP\/1\.1 4\d\d [^]*)?$/);
    const endless = await connect(port);
    endless.write(PREFACE);
    endless.write(settingsFrame([]));
    endless.write(frame(TYPE.headers, 0, 1, new Uint8Array(16_000)));
    for (let i = 0; i < 10; i++) endless.write(frame(TYPE.continuation, 0, 1, new Uint8Array(16_000)));
    assert.match(await readToEnd(endless), /headers without end/);
    await served();
  });
});

toolTest([LINUX], "floods of PING, SETTINGS and resets close the connection that sends them", async () => {
  await withMember(async ({ port, served, memoryBytes }) => {
    const before = memoryBytes();
    for (const flood of [frame(TYPE.ping, 0, 0, new Uint8Array(8)), settingsFrame([])]) {
      const socket = await connect(port);
      socket.write(PREFACE);
      socket.write(settingsFrame([]));
      socket.pause();
      const many = Buffer.concat(Array.from({ length: 10_000 }, () => flood));
      const ended = new Promise<void>((resolve) => socket.on("close", () => resolve()));
      for (let i = 0; i < 200 && !socket.destroyed; i++) await send(socket, many);
      socket.resume();
      await ended;
      await served();
    }

    // Requests that are cancelled as soon as they are made.
    const headers = hpackEncode([
      [":method", "POST"],
      [":scheme", "http"],
      [":path", "/etcdserverpb.KV/Range"],
      [":authority", "x"],
      ["content-type", "application/grpc"],
    ]);
    const socket = await connect(port);
    socket.on("data", () => {});
    socket.write(PREFACE);
    socket.write(settingsFrame([]));
    for (let round = 0; round < 20 && !socket.destroyed; round++) {
      const parts: Uint8Array[] = [];
      for (let i = 0; i < 1000; i++) {
        const streamId = 2 * (1000 * round + i) + 1;
        parts.push(
          frame(TYPE.headers, FLAG.endHeaders, streamId, headers),
          numberFrame(TYPE.resetStream, streamId, 8),
        );
      }
      await send(socket, Buffer.concat(parts));
    }
    await served();
    socket.destroy();
    assert(memoryBytes() - before < GROWTH_BYTES_MAX, `${memoryBytes() - before} bytes more`);
  });
});

toolTest(
  [LINUX],
  "a client that requests much and reads nothing is disconnected before it fills the memory",
  async () => {
    await withMember(async ({ port, endpoint, served, memoryBytes }) => {
      await withClient(
        endpoint,
        (client) => client.call(KV.method.put, { key: utf8("big"), value: new Uint8Array(1 << 20) }),
      );
      const before = memoryBytes();
      const sockets = await Promise.all(Array.from({ length: 8 }, () => connect(port)));
      const ask = 'POST /v3/kv/range HTTP/1.1\r\nHost: x\r\nContent-Length: 14\r\n\r\n{"key":"Ymln"}';
      for (const socket of sockets) {
        socket.pause();
        await send(socket, Buffer.from(ask.repeat(200)));
      }
      for (let i = 0; i < 5; i++) await served();
      assert(memoryBytes() - before < GROWTH_BYTES_MAX, `${memoryBytes() - before} bytes more`);
      for (const socket of sockets) socket.destroy();
      await served();
    });
  },
);

Deno.test("a normal connection may send any number of requests", async () => {
  await withMember(async ({ port }) => {
    const socket = await connect(port);
    let onClosed = () => {};
    socket.on("close", () => onClosed());
    for (let i = 0; i < 200; i++) {
      const answered = new Promise<string>((resolve) => {
        let text = "";
        const onData = (chunk: Uint8Array) => {
          text += Buffer.from(chunk).toString();
          if (!text.includes("}")) return;
          socket.off("data", onData);
          resolve(text);
        };
        socket.on("data", onData);
        onClosed = () => resolve("closed");
      });
      socket.write("GET /version HTTP/1.1\r\nHost: x\r\n\r\n");
      assert.match(await answered, /^HTTP\/1\.1 200 OK[^]*etcdserver/, `request ${i}`);
    }
    socket.destroy();
  });
});

toolTest(
  [LINUX],
  "leaked connections leave descriptors for the log, and clients are accepted again once they close",
  async () => {
    await withBench(async (bench) => {
      const [ports] = freePorts(1) as [[number, number]], filesMax = 100;
      const command = [Deno.execPath(), ...taskArguments(), ...singleMemberFlags(bench, "solo", ports)];
      const limited = `ulimit -n ${filesMax} && exec "$@"`;
      const member = await bench.run("sh", ["-c", limited, "sh", ...command]).ready();
      const health = () =>
        fetch(`http://127.0.0.1:${ports[0]}/health`, { signal: AbortSignal.timeout(1_000) });

      const put = (value: string) =>
        askMember(
          `http://127.0.0.1:${ports[0]}`,
          "/v3/kv/put",
          { key: "aw==", value },
          { timeoutMs: 30_000 },
        );
      // Opens the connection that the later puts use.
      await put("");

      // Half of them at the peer port: each port stops accepting by itself, and only when a connection
      // arrives.
      const sockets = await Promise.all(
        Array.from({ length: 2 * filesMax }, (_, i) => connect(ports[i % ports.length]!)),
      );
      await member.printed(/rejecting connections: .* limit of open files/);
      // More than fits into one segment of the log.
      for (let count = 0; count < 10; count++) {
        assert.equal((await put(btoa("x".repeat(1e6)))).error, undefined);
      }
      for (const socket of sockets) socket.destroy();

      await eventually(
        "an answer",
        async () => (await (await health()).text()) === '{"health":"true"}' || null,
      );
      await eventually("an answer at the peer port", async () => {
        const members = await fetch(`http://127.0.0.1:${ports[1]}/members`, {
          signal: AbortSignal.timeout(1_000),
        });
        return (await members.text()).includes("solo") || null;
      });
    });
  },
);

toolTest([LINUX], "the system sends keep-alive probes to silent clients", async () => {
  await withMember(async ({ port, served }) => {
    const socket = await connect(port);
    await served();

    // Addresses, ports in hex, state, bytes queued, and which timer is running: 2 is that of keep-alives.
    // (proc_net_tcp)
    const hex = (number: number) => number.toString(16).toUpperCase().padStart(4, "0");
    const line = new RegExp(`:${hex(port)} \\w+:${hex(socket.localPort!)} 01 \\w+:\\w+ (\\d+):`);
    const [, timer] = line.exec(Deno.readTextFileSync("/proc/net/tcp"))!;

    assert.equal(timer, "02");
    socket.destroy();
  });
});

const hasEnoughDescriptors = openFilesMax() > IDLE_COUNT + 500;
if (!hasEnoughDescriptors) {
  reportSkipped(`${IDLE_COUNT} connections`, `raise ulimit -n, which is ${openFilesMax()}`);
}
Deno.test({
  name: `a member withstands ${IDLE_COUNT} idle connections`,
  ignore: !hasEnoughDescriptors,
  fn: testIdleConnections,
});

async function testIdleConnections(): Promise<void> {
  await withMember(async ({ port, served, memoryBytes, kill }) => {
    const before = memoryBytes();
    const sockets: net.Socket[] = [];
    try {
      while (sockets.length < IDLE_COUNT) {
        sockets.push(...await Promise.all(Array.from({ length: 200 }, () => connect(port))));
      }
      await served();
      assert(memoryBytes() - before < 2 * GROWTH_BYTES_MAX, `${memoryBytes() - before} bytes more`);
    } finally {
      // The side that closes first keeps the port for a minute. That must not be this side: some of its ports
      // belong to other tests.
      await kill();
      for (const socket of sockets) socket.destroy();
    }
  });
}

/** The limit of one process: deno uses all that the system grants. */
function openFilesMax(): number {
  if (!has(LINUX)) return 0;
  const [, hard] = /^Max open files\s+\S+\s+(\d+)/m.exec(Deno.readTextFileSync("/proc/self/limits")) ?? [];
  return Number(hard ?? 0);
}

interface Target {
  readonly port: number;
  readonly endpoint: string;
  /** A normal client writes and reads within a reasonable time. */
  readonly served: () => Promise<void>;
  readonly memoryBytes: () => number;
  readonly kill: () => Promise<unknown>;
}

async function withMember(body: (target: Target) => Promise<void>): Promise<void> {
  await withBench(async (bench) => {
    const [ports] = freePorts(1) as [[number, number]];
    const member = await bench.member([...singleMemberFlags(bench, "solo", ports), ...SHORT_TIMER_FLAGS])
      .ready();
    const endpoint = `127.0.0.1:${ports[0]}`;
    let count = 0;
    const served = async () => {
      const value = `${++count}`;
      const put = await fetch(`http://${endpoint}/v3/kv/put`, {
        method: "POST",
        body: JSON.stringify({ key: btoa("a"), value: btoa(value) }),
        signal: AbortSignal.timeout(20_000),
      });
      assert.equal(put.status, 200, await put.text());
      await withClient(endpoint, async (client) => {
        const { kvs } = await client.call(KV.method.range, { key: utf8("a") });
        assert.equal(new TextDecoder().decode(kvs[0]!.value), value);
      });
    };
    await served();
    await body({
      port: ports[0],
      endpoint,
      served,
      memoryBytes: () => residentBytes(member),
      kill: () => member.kill(),
    });
  });
}

function residentBytes({ pid }: MemberProcess): number {
  const [, kibibytes] = /^VmRSS:\s+(\d+) kB$/m.exec(Deno.readTextFileSync(`/proc/${pid}/status`))!;
  return 1024 * Number(kibibytes);
}

function connect(port: number): Promise<net.Socket> {
  return new Promise((resolve, reject) => {
    const socket = net.connect({ port, host: "127.0.0.1" }, () => resolve(socket));
    // A refused connection is not an error here.
    socket.on("error", reject);
  });
}

/** Resolves once the socket has accepted all bytes, or is closed. */
function send(socket: net.Socket, bytes: Uint8Array): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      clearTimeout(timer);
      resolve();
    };
    // The member may stop reading from a client that reads no answers.
    const timer = setTimeout(done, 200);
    if (socket.destroyed) return done();
    socket.write(bytes, done);
  });
}

function readToEnd(socket: net.Socket): Promise<string> {
  let text = "";
  socket.on("data", (chunk: Uint8Array) => (text += Buffer.from(chunk).toString("latin1")));
  return new Promise((resolve) => socket.on("close", () => resolve(text)));
}
