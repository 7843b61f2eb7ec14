// Sends the requests of `ctl` as etcd's client does: it waits for any endpoint to answer, logs in, and repeats
// only what is safe to repeat. (clientv3: retry.go)

import { ETCD_ERRORS, type EtcdError, GRPC_CODE_NAME } from "#core/base/etcd_error.ts";
import { resultOf } from "#core/etcd/api/answers.ts";
import { callOf, loginCall, type WireCall } from "#core/etcd/ctl/grpc_calls.ts";
import { type CtlAnswer, CtlFailure, DEADLINE, EXIT } from "#core/etcd/ctl/step.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import { channelTo, type GrpcChannel } from "../../deno/client/grpc_channel.ts";
import type { Header } from "../../deno/http2/header_map.ts";
import { readEndpoints } from "../../deno/process/endpoints.ts";
import { HINTS } from "./hint_sentences.ts";
import { Responses, TIMED_OUT } from "../../deno/client/responses.ts";
import type { Settings } from "./settings.ts";
import { sleep } from "./sleep.ts";

export const RETRY_MS = 200;
/** A learner, or a member without a leader, is used only if no other answers within this time. */
const SECOND_CHOICE_MS = 500;
const REPEATABLE: readonly ClientRequest["kind"][] = [
  ...["range", "status", "hashKv", "memberList"] as const,
  ...["leaseKeepAlive", "leaseTimeToLive", "leaseLeases"] as const,
];

type Answered = Extract<CtlAnswer, { kind: "answered" }>;

/** An endpoint that has just answered. */
interface Connection {
  readonly endpoint: string;
  open<Answer>(call: WireCall<Answer>): Responses<Answer>;
}

export class CtlClient {
  readonly settings: Settings;
  readonly #onHint: (hint: string) => void;
  readonly #channels = new Map<string, GrpcChannel>();
  readonly #hints = new Set<string>();
  /** A renewal is worth trying for as long as its lease lives. */
  #leaseMs = 0;

  constructor(settings: Settings, onHint: (hint: string) => void) {
    this.settings = settings;
    this.#onHint = onHint;
  }

  async request(endpoints: readonly string[], request: ClientRequest): Promise<Answered> {
    const startMs = performance.now();
    const response = await this.send(endpoints, callOf(request), REPEATABLE.includes(request.kind));
    return { kind: "answered", response, tookMs: performance.now() - startMs };
  }

  async send(endpoints: readonly string[], call: WireCall, isRepeatable = false): Promise<ClientResponse> {
    const deadlineMs = performance.now() + Math.max(this.settings.timeoutMs, this.#leaseMs);
    for (;; await sleep(RETRY_MS)) {
      const connection = await this.connect(endpoints, deadlineMs);
      if (connection === null) return TIMED_OUT;
      const received = await connection.open(call).only(deadlineMs);
      if (received.kind === "answer") {
        const { result } = received.answer;
        if (result.kind === "leaseKeepAlive") this.#leaseMs = 1000 * result.ttl;
        return { kind: "ok", ...received.answer };
      }
      const isRepeated = received.code === "unavailable" && isRepeatable &&
        !/for learner/.test(received.message) && performance.now() + 2 * RETRY_MS < deadlineMs;
      if (isRepeated) continue;
      if (received === TIMED_OUT || received.code === "unavailable") await this.#checkLeader(connection);
      return asClientError(received);
    }
  }

  /**
   * Null if no endpoint answers in time.
   * @throws CtlFailure if an endpoint is invalid, or the login fails.
   */
  async connect(endpoints: readonly string[], deadlineMs: number): Promise<Connection | null> {
    const endpoint = await this.#firstToAnswer(endpoints, deadlineMs);
    if (endpoint === null) {
      const urls = endpoints.map((one) => this.#urlOf(one));
      const other = await this.#otherMemberHint(urls[0]!, false);
      const { explainSilence } = await import("./hints.ts");
      const options = await this.settings.tls();
      const causes = await Promise.all(urls.map((url) => explainSilence(url, options, other.length > 0)));
      for (const hint of [...causes, ...other]) this.#hint(hint);
      return null;
    }
    const channel = await this.#channelOf(endpoint), metadata = await this.#logIn(channel);
    return { endpoint, open: (call) => new Responses(channel, call, metadata) };
  }

  /** A frozen member still accepts connections, so a write goes only to one that has answered a call. */
  async #firstToAnswer(endpoints: readonly string[], deadlineMs: number): Promise<string | null> {
    const channels = await Promise.all(endpoints.map((endpoint) => this.#channelOf(endpoint)));
    let isDecided = false;
    const first = await Promise.any(channels.map(async (channel, at) => {
      for (; !isDecided && performance.now() < deadlineMs; await sleep(RETRY_MS)) {
        const received = await new Responses(channel, callOf({ kind: "status" })).only(deadlineMs);
        if (received === TIMED_OUT || (received.kind === "error" && received.code === "unavailable")) {
          continue;
        }
        const status = received.kind === "answer" ? resultOf(received.answer, "status") : null;
        if (channels.length > 1 && (status?.isLearner || status?.leader === null)) {
          await sleep(SECOND_CHOICE_MS);
        }
        return endpoints[at]!;
      }
      throw new Error(DEADLINE);
    })).catch(() => null);
    isDecided = true;
    return first;
  }

  /** A token does not outlive its member, so each connection gets a new one. */
  async #logIn(channel: GrpcChannel): Promise<readonly Header[]> {
    const { login, loginTimeoutMs } = this.settings;
    if (login === null) return [];
    const received = await new Responses(channel, loginCall(login)).only(performance.now() + loginTimeoutMs);
    if (received.kind === "answer") return [["token", received.answer]];
    if (received.message === ETCD_ERRORS.authNotEnabled.message) return [];
    throw new CtlFailure(asClientError(received).message, EXIT.badConnection);
  }

  async #checkLeader({ endpoint, open }: Connection): Promise<void> {
    const received = await open(callOf({ kind: "status" })).only(performance.now() + SECOND_CHOICE_MS);
    const isAnswering = received.kind === "answer";
    const other = await this.#otherMemberHint(this.#urlOf(endpoint), isAnswering);
    if (other.length > 0) this.#hint(isAnswering ? HINTS.cutOff(endpoint) : HINTS.silent(endpoint));
    else if (isAnswering && resultOf(received.answer, "status").leader === null) {
      this.#hint(HINTS.noQuorum(endpoint));
    }
    for (const hint of other) this.#hint(hint);
  }

  /** Empty if the user has chosen the endpoints, or no other member works. The request itself is never moved. */
  async #otherMemberHint(failedUrl: string, isAnswering: boolean): Promise<readonly string[]> {
    const { isDefaultEndpoint, tls, words } = this.settings;
    if (!isDefaultEndpoint) return [];
    const { findWorkingMember } = await import("./working_member.ts");
    const { workingMemberHint } = await import("./hints.ts");
    const member = await findWorkingMember(failedUrl, { isAnswering, options: await tls() });
    return member === null ? [] : workingMemberHint(member, words);
  }

  #hint(hint: string): void {
    if (!this.#hints.has(hint)) this.#onHint(hint);
    this.#hints.add(hint);
  }

  async #channelOf(endpoint: string): Promise<GrpcChannel> {
    const url = this.#urlOf(endpoint);
    const options = url.startsWith("https:") ? await this.settings.tls() : {};
    const channel = this.#channels.get(endpoint) ?? channelTo(url, options);
    this.#channels.set(endpoint, channel);
    return channel;
  }

  #urlOf(endpoint: string): string {
    const urls = readEndpoints(endpoint.replace(/^:/, "localhost:").replace(/\/$/, ""), this.settings.scheme);
    if ("why" in urls) throw new CtlFailure(urls.why, EXIT.badConnection);
    return urls[0]!;
  }
}

/** etcd's client prints the errors that it knows without gRPC's prefix. (rpctypes.Error) */
export function asClientError(error: EtcdError): EtcdError {
  const isKnown = error.message === DEADLINE ||
    Object.values(ETCD_ERRORS).some(({ message }) => message === error.message);
  return isKnown
    ? error
    : { ...error, message: `rpc error: code = ${GRPC_CODE_NAME[error.code]} desc = ${error.message}` };
}
