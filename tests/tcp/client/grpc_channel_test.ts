// The channel from a proxy to its cluster, when the connected member is running but cannot serve.

import assert from "node:assert/strict";
import net from "node:net";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { GrpcChannel } from "#workers/deno/client/grpc_channel.ts";
import { type GrpcAnswer, grpcHandler } from "#workers/deno/grpc/grpc_server.ts";
import { ServerConnection } from "#workers/deno/http2/server_connection.ts";
import { EndpointPool } from "#workers/deno/client/endpoint_pool.ts";

const PATH = "/x.Y/Z";

Deno.test("calls fail over from a leaderless member; writes are not retried, and open streams continue", async () => {
  const first = await FakeMember.start("first"), second = await FakeMember.start("second");
  const channel = channelTo(first, second);
  const streamResponse = Promise.withResolvers<string>();
  const call = channel.open(PATH, {
    onMessage: (bytes) => streamResponse.resolve(fromUtf8(bytes)),
    onStatus: () => {},
  });
  call.send(utf8("wait"));
  call.end();
  await first.asked.promise;
  first.hasLeader = false;

  assert.equal(await ask(channel, "write"), "unavailable: etcdserver: request timed out");
  assert.equal(await ask(channel, "write"), "second");
  first.answerLate();
  assert.equal(await streamResponse.promise, "first");
  assert.equal(await ask(channelTo(first, second), "read"), "second");

  first.close();
  second.close();
});

Deno.test("a member that hangs is abandoned, although its connection is open", async () => {
  const first = await FakeMember.start("first"), second = await FakeMember.start("second");
  const channel = channelTo(first, second);
  assert.equal(await ask(channel, "read"), "first");
  first.hang();

  const answers = await Promise.all([ask(channel, "read"), ask(channel, "write")]);

  assert.deepEqual(answers, ["second", "unavailable: transport: no frames received"]);
  assert.equal(await ask(channel, "write"), "second");

  first.close();
  second.close();
});

Deno.test("calls beyond the server's stream limit wait for their turn", async () => {
  const member = await FakeMember.start("member");
  const channel = channelTo(member);

  const answers = await Promise.all(Array.from({ length: 200 }, () => ask(channel, "write")));

  assert.deepEqual(new Set(answers), new Set(["member"]));
  channel.close();
  member.close();
});

/** Answers with its name, and takes four calls at a time. */
class FakeMember {
  hasLeader = true;
  /** Resolves when a call has asked it to wait. */
  readonly asked = Promise.withResolvers<void>();
  answerLate = () => {};
  readonly #name: string;
  readonly #server = net.createServer((socket) => this.#serve(socket));
  readonly #sockets: net.Socket[] = [];

  private constructor(name: string) {
    this.#name = name;
  }

  static async start(name: string): Promise<FakeMember> {
    const member = new FakeMember(name);
    await new Promise<void>((resolve) => member.#server.listen(0, "127.0.0.1", () => resolve()));
    return member;
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as net.AddressInfo).port}`;
  }

  /** As after SIGSTOP: the operating system still accepts what is sent. */
  hang(): void {
    for (const socket of this.#sockets) socket.pause();
  }

  close(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#server.close();
  }

  #serve(socket: net.Socket): void {
    this.#sockets.push(socket);
    socket.on("error", () => {});
    const named: GrpcAnswer = { kind: "message", bytes: utf8(this.#name) };
    const timedOut: GrpcAnswer = {
      kind: "error",
      code: "unavailable",
      message: "etcdserver: request timed out",
    };
    const method = (request: Uint8Array, reply: (answer: GrpcAnswer) => void) => {
      if (fromUtf8(request) === "wait") {
        this.answerLate = () => reply(named);
        this.asked.resolve();
      } else queueMicrotask(() => reply(this.hasLeader ? named : timedOut));
      return null;
    };
    new ServerConnection(
      socket,
      grpcHandler({ methods: new Map([[PATH, method]]), messageBytesMax: 1_000 }),
      { streamCountMax: 4 },
    );
  }
}

function channelTo(...members: readonly FakeMember[]): GrpcChannel {
  return new GrpcChannel(new EndpointPool(60_000, members.map(({ url }) => url)));
}

async function ask(channel: GrpcChannel, what: "read" | "write"): Promise<string> {
  const options = { canRepeat: what === "read", timeoutMs: 20_000 };
  const answer = await channel.unary(PATH, utf8(what), options);
  return answer.kind === "message" ? fromUtf8(answer.bytes) : `${answer.code}: ${answer.message}`;
}
