// A typed client for a cluster's gRPC API. Given a user and password, it logs in and renews its token.

import type tls from "node:tls";
import {
  create,
  type DescMessage,
  type DescMethodUnary,
  fromBinary,
  type MessageInitShape,
  type MessageShape,
  toBinary,
} from "@bufbuild/protobuf";
import type { EtcdError } from "#core/base/etcd_error.ts";
import { Auth } from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import { GrpcChannel } from "./grpc_channel.ts";
import type { Header } from "../http2/header_map.ts";
import { EndpointPool } from "./endpoint_pool.ts";

const FAILURE_WAIT_MS = 1_000;
/** Longer than a member waits for a quorum. */
const RESPONSE_MS_MAX = 10_000;
/** A token expires after five idle minutes, when its member restarts, and when users change. */
const TOKEN_EXPIRED = /invalid auth token|auth store is old|revision in header is old/;

export interface Login {
  readonly name: string;
  readonly password: string;
}

/** A call that the cluster refused, or that no member answered. The message is etcd's. */
export class ClusterError extends Error {}

export function isClusterError(error: unknown, ...kinds: readonly EtcdError[]): boolean {
  return error instanceof ClusterError && kinds.some(({ message }) => message === error.message);
}

export class ApiClient {
  readonly channel: GrpcChannel;
  readonly #login: Login | null;
  readonly #timeoutMs: number;
  #metadata: readonly Header[] = [];

  constructor(
    endpoints: readonly string[],
    { tls = {}, login = null, timeoutMs = RESPONSE_MS_MAX }: {
      readonly tls?: tls.ConnectionOptions;
      readonly login?: Login | null;
      readonly timeoutMs?: number;
    } = {},
  ) {
    this.channel = new GrpcChannel(new EndpointPool(FAILURE_WAIT_MS, endpoints), tls);
    this.#login = login;
    this.#timeoutMs = timeoutMs;
  }

  /** The headers that carry the auth token. */
  get metadata(): readonly Header[] {
    return this.#metadata;
  }

  /**
   * @param canRepeat the call may be repeated when its outcome is unknown. True for reads.
   * @throws ClusterError
   */
  async call<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    canRepeat = false,
  ): Promise<MessageShape<O>> {
    const login = this.#login;
    if (login === null) return await this.#ask(method, request, canRepeat);
    if (this.#metadata.length === 0) await this.#logIn(login);
    try {
      return await this.#ask(method, request, canRepeat);
    } catch (error) {
      if (!(error instanceof ClusterError && TOKEN_EXPIRED.test(error.message))) throw error;
      // A call with an expired token has no effect, so it is safe to retry.
      await this.#logIn(login);
      return await this.#ask(method, request, canRepeat);
    }
  }

  async #logIn(login: Login): Promise<void> {
    this.#metadata = [];
    const { token } = await this.#ask(Auth.method.authenticate, login, true);
    this.#metadata = [["token", token]];
  }

  close(): void {
    this.channel.close();
  }

  async #ask<I extends DescMessage, O extends DescMessage>(
    method: DescMethodUnary<I, O>,
    request: MessageInitShape<I>,
    canRepeat: boolean,
  ): Promise<MessageShape<O>> {
    const message = toBinary(method.input, create(method.input, request));
    const options = { canRepeat, timeoutMs: this.#timeoutMs, metadata: this.#metadata };
    const answer = await this.channel.unary(pathOf(method), message, options);
    if (answer.kind === "error") throw new ClusterError(answer.message);
    return fromBinary(method.output, answer.bytes);
  }
}
