// A benchmark client that sends a member large or highly concurrent requests.

import { create, type DescMessage, type DescMethodUnary, fromBinary, toBinary } from "@bufbuild/protobuf";
import type { DescMethod, MessageInitShape, MessageShape } from "@bufbuild/protobuf";
import { GrpcChannel } from "#workers/deno/client/grpc_channel.ts";
import { EndpointPool } from "#workers/deno/client/endpoint_pool.ts";
import { GrpcClient } from "#workers/tools/local_members/grpc_client.ts";

const PATIENCE_MS = 200_000;
const CLIENT_COUNT = 64;

/** A connection with open streams. */
export interface OpenStreams {
  close(): void;
}

export class HeavyClient {
  readonly #endpoint: string;

  /** @param endpoint "127.0.0.1:2379" */
  constructor(endpoint: string) {
    this.#endpoint = endpoint;
  }

  /** Waits for the bytes of the answer and does not decode them. */
  async call<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
  ): Promise<Uint8Array> {
    const [answer] = await this.atOnce(method, [request]);
    return answer!;
  }

  /** Sends all requests at the same time on one connection. */
  async atOnce<I extends DescMessage, O extends DescMessage>(
    { parent, name, input }: DescMethodUnary<I, O>,
    requests: readonly MessageInitShape<I>[],
  ): Promise<Uint8Array[]> {
    const client = new GrpcClient(this.#endpoint);
    const path = `/${parent.typeName}/${name}`;
    try {
      return await Promise.all(
        requests.map((request) =>
          client.raw(path, toBinary(input, create(input, request)), { timeoutMs: PATIENCE_MS })
        ),
      );
    } finally {
      client.close();
    }
  }

  /** Sends `count` requests, some at a time. */
  async each<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    count: number,
    request: (i: number) => MessageInitShape<I>,
  ): Promise<void> {
    const client = new GrpcClient(this.#endpoint);
    await runConcurrently(count, (i) => client.call(method, request(i), PATIENCE_MS));
    client.close();
  }

  /**
   * Opens streams on one connection, sends the messages on each, and waits for the answers.
   * @param isLast whether this answer is the last one that a stream waits for. Without it, they wait for the
   * streams' ends.
   */
  async stream<I extends DescMessage, O extends DescMessage>(
    { parent, name, input, output }: DescMethod & { readonly input: I; readonly output: O },
    { messages, streamCount = 1, isLast }: {
      readonly messages: readonly MessageInitShape<I>[];
      readonly streamCount?: number;
      readonly isLast?: (answer: MessageShape<O>) => boolean;
    },
  ): Promise<OpenStreams> {
    const channel = new GrpcChannel(new EndpointPool(PATIENCE_MS, [`http://${this.#endpoint}`]));
    const bytes = messages.map((message) => toBinary(input, create(input, message)));
    await Promise.all(Array.from({ length: streamCount }, () =>
      new Promise<void>((resolve, reject) => {
        const stream = channel.open(`/${parent.typeName}/${name}`, {
          onMessage: (answer) => {
            if (isLast?.(fromBinary(output, answer)) === true) resolve();
          },
          onStatus: (code, why) => code === "ok" ? resolve() : reject(new Error(`${code}: ${why}`)),
        });
        for (const message of bytes) stream.send(message);
        if (isLast === undefined) stream.end();
      })));
    return channel;
  }

  /**
   * Posts to the JSON gateway.
   * @param last a text that ends the answer of a stream.
   */
  async post(path: string, { body, last }: { body: string; last?: string }): Promise<void> {
    const response = await fetch(`http://${this.#endpoint}/v3/${path}`, { method: "POST", body });
    let end = "";
    for await (const text of response.body!.pipeThrough(new TextDecoderStream())) {
      if (last === undefined) continue;
      end = end.slice(-last.length) + text;
      if (end.includes(last)) break;
    }
  }

  /** Loads a page. */
  async get(path: string): Promise<void> {
    await (await fetch(`http://${this.#endpoint}${path}`)).arrayBuffer();
  }

  async putV2(path: string): Promise<void> {
    const url = `http://${this.#endpoint}/v2/keys/${path}`;
    await (await fetch(url, { method: "PUT", body: new URLSearchParams({ value: "x" }) })).arrayBuffer();
  }
}

/** Does something `count` times, some at a time. */
export async function runConcurrently(count: number, work: (i: number) => Promise<unknown>): Promise<void> {
  let next = 0;
  await Promise.all(Array.from({ length: CLIENT_COUNT }, async () => {
    while (next < count) await work(next++);
  }));
}
