// Dispatches etcd API calls to one member, for both gRPC and the JSON gateway. Calls that can be rejected
// without involving the member are rejected here. (v3rpc/interceptor.go)

import type { JsonValue } from "@bufbuild/protobuf";
import { ETCD_ERRORS, type EtcdError, isEtcdError, otherError } from "#core/base/etcd_error.ts";
import type { Credentials } from "#core/member/auth/requests.ts";
import type { DecodedRequest, EtcdMethod, PasswordRequest } from "#core/etcd/api/unary_method.ts";
import { activityOf, type ClientActivity } from "#core/etcd/activity/client_activity.ts";
import type { Steps } from "#core/base/steps.ts";
import {
  ETCD_CALLS,
  type EtcdCall,
  type MemberPort,
  openStream,
  withCredentials,
} from "#core/etcd/api/stream_services.ts";
import { refusalAtLearner } from "#core/etcd/api/services.ts";
import { isQuorumQuery } from "#core/member/clients/request_kinds.ts";
import type { MemberAnswer } from "#core/etcd/api/answers.ts";
import type { MemberDriver, OnResponse } from "#core/member/driver.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import type { Member } from "#core/member/member.ts";
import type { ReleaseName } from "#core/member/release.ts";
import type { LargeMessage } from "#core/member/wire/large_message.ts";
import type { Malformed } from "#core/member/wire/malformed.ts";
import { type CallSink, type OpenCall, pathOf, type WireResponse } from "#core/member/wire/rpc.ts";
import type { Activity } from "#core/member/view/client_report.ts";
import { Lease, Maintenance, Watch } from "#core/member/wire/gen/rpc_pb.ts";
import type { GrpcCallCounts } from "../grpc/grpc_call_counts.ts";
import { PasswordChecker } from "../credentials/password_checker.ts";
import type { SignedTokens } from "../credentials/signed_tokens.ts";
import { reportFailure } from "../net/request_failure.ts";
import { afterIo, runCooperatively } from "../turns.ts";
import { BlockingCalls } from "./blocking_calls.ts";
import { decodeQueued } from "./long_requests.ts";
import { snapshotCall } from "./snapshot_stream.ts";
import type { HeaderMap } from "../http2/header_map.ts";

const ANONYMOUS: Credentials = { kind: "anonymous" };

const STREAM_ACTIVITIES: ReadonlyMap<string, Activity> = new Map([
  [pathOf(Watch.method.watch), "watches"],
  [pathOf(Lease.method.leaseKeepAlive), "renewals"],
]);

export type UnaryAnswer = WireResponse | EtcdError | Malformed;

type OnAnswer = (answer: UnaryAnswer) => void;

export class ApiHost {
  readonly driver: MemberDriver;
  readonly callCounts: GrpcCallCounts;
  /** The member answers like this etcd release. */
  readonly release: ReleaseName;
  /** Streaming and blocking calls, by path. */
  readonly calls: ReadonlyMap<string, EtcdCall>;
  readonly blocking = new BlockingCalls();
  /** The member as its clients see it. */
  readonly #port: MemberPort;
  /** The same, with each unary request noted as a client's. */
  readonly #notedPort: MemberPort;
  readonly #clients: ClientActivity;
  readonly #member: Pick<Member, "leader" | "isLearner" | "machine">;
  readonly #passwords: PasswordChecker;
  readonly #tokens: SignedTokens | null;

  constructor(
    parts: {
      readonly driver: MemberDriver;
      readonly port: MemberPort;
      readonly clients: ClientActivity;
      readonly member: Pick<Member, "leader" | "isLearner" | "machine">;
      readonly callCounts: GrpcCallCounts;
      readonly bcryptCost: number;
      readonly tokens: SignedTokens | null;
      readonly hasPeersOfEtcd34: () => boolean;
      readonly release: ReleaseName;
    },
  ) {
    this.driver = parts.driver;
    this.#port = parts.port;
    this.#clients = parts.clients;
    this.#notedPort = parts.clients.follow(parts.port);
    this.release = parts.release;
    this.#passwords = new PasswordChecker(
      parts.driver,
      parts.bcryptCost,
      parts.tokens,
      parts.hasPeersOfEtcd34,
    );
    this.#tokens = parts.tokens;
    this.callCounts = parts.callCounts;
    this.#member = parts.member;
    const snapshot = snapshotCall(() => this.#member.machine);
    this.calls = new Map([...ETCD_CALLS, [snapshot.path, snapshot]]);
  }

  /**
   * Sends a request to the member.
   * @returns a function to call when the client is gone.
   */
  request(
    request: ClientRequest | PasswordRequest,
    clientHeaders: ClientHeaders,
    onAnswer: (answer: ClientResponse) => void,
  ): () => void {
    const credentials = this.#verified(clientHeaders.credentials);
    if ("password" in request) return this.#passwords.request(request, credentials, onAnswer);
    const port = clientHeaders.isViewer ? this.#port : this.#notedPort;
    // Deno reports sockets in no fixed order, so a peer that has just crashed could still count as connected.
    if (isQuorumQuery(request)) return sendAfterIo(() => send(port, request, onAnswer, credentials));
    return send(port, request, onAnswer, credentials);
  }

  /**
   * Handles a unary call.
   *
   * @param read the decoded request, or a generator that decodes it incrementally.
   *
   * @returns a function to call when the client disconnects.
   */
  answer(
    method: EtcdMethod,
    read: DecodedRequest | Steps<DecodedRequest>,
    clientHeaders: ClientHeaders,
    onAnswer: OnAnswer,
  ): () => void {
    if (!("kind" in read)) return this.#answerOnceDecoded(method, read, clientHeaders, onAnswer);
    if (read.kind === "malformed") return refuse(read, onAnswer);
    if (isEtcdError(read.request)) return refuse(read.request, onAnswer);
    const refusal = this.#refusalOf(read.request, clientHeaders);
    if (refusal !== null) return refuse(refusal, onAnswer);
    return this.request(read.request, clientHeaders, (answer) => respond(method, answer, onAnswer));
  }

  #answerOnceDecoded(
    method: EtcdMethod,
    read: Steps<DecodedRequest>,
    clientHeaders: ClientHeaders,
    onAnswer: OnAnswer,
  ): () => void {
    let cancel = decodeQueued(read, (decoded) => {
      cancel = this.answer(method, decoded, clientHeaders, onAnswer);
    }, failureOf(onAnswer));
    return () => cancel();
  }

  /** The error for a request that is refused without asking the member, or null. */
  #refusalOf(request: ClientRequest | PasswordRequest, headers: ClientHeaders): EtcdError | null {
    const atLearner = this.#member.isLearner ? refusalAtLearner(request) : null;
    if (atLearner !== null || !this.#lacksLeader(headers)) return atLearner;
    this.#clients.onRefused("password" in request ? null : activityOf(request));
    return ETCD_ERRORS.noLeader;
  }

  /** Opens a streaming or blocking call, or returns an error. */
  open(call: EtcdCall, sink: CallSink, headers: ClientHeaders): OpenCall | EtcdError {
    const { requireLeader, credentials } = headers;
    // Since 3.5, learners serve snapshots, so that backups put no load on voters.
    const isBackup = call.path === pathOf(Maintenance.method.snapshot) && this.release !== "3.4";
    if (this.#member.isLearner && !isBackup) return ETCD_ERRORS.notSupportedForLearner;
    if (this.#lacksLeader(headers)) {
      this.#clients.onRefused(STREAM_ACTIVITIES.get(call.path) ?? null);
      return ETCD_ERRORS.noLeader;
    }
    const port = headers.isViewer ? this.#port : this.#clients.follow(this.#port);
    const context = { member: withCredentials(port, this.#verified(credentials)), requireLeader };
    return call.kind === "unary" ? this.blocking.open(call, context, sink) : openStream(call, context, sink);
  }

  /** Call this when the member stops. */
  close(): void {
    this.#passwords.close();
  }

  #verified(credentials: Credentials = ANONYMOUS): Credentials {
    if (this.#tokens === null || credentials.kind !== "token") return credentials;
    return this.#tokens.credentialsOf(credentials.token);
  }

  #lacksLeader({ requireLeader }: ClientHeaders): boolean {
    return requireLeader && this.#member.leader === null;
  }
}

/** @returns the function that cancels the request. */
function send(port: MemberPort, request: ClientRequest, onResponse: OnResponse, credentials: Credentials) {
  const requestId = port.request(request, onResponse, credentials);
  return () => port.cancel(requestId);
}

function refuse(refusal: EtcdError | Malformed, onAnswer: OnAnswer): () => void {
  onAnswer(refusal);
  return () => {};
}

function respond(method: EtcdMethod, answer: ClientResponse, onAnswer: OnAnswer): void {
  if (isEtcdError(answer)) return onAnswer(answer);
  const steps = method.largeResponse(answer);
  if (steps === null) return onAnswer(new UnaryResponse(method, answer, null));
  runCooperatively(steps).then(
    (large) => onAnswer(new UnaryResponse(method, answer, large)),
    failureOf(onAnswer),
  );
}

class UnaryResponse implements WireResponse {
  readonly large: LargeMessage | null;
  readonly #method: EtcdMethod;
  readonly #answer: MemberAnswer;

  constructor(method: EtcdMethod, answer: MemberAnswer, large: LargeMessage | null) {
    this.#method = method;
    this.#answer = answer;
    this.large = large;
  }

  toBytes(): Uint8Array {
    return this.#method.writeResponse(this.#answer);
  }

  toJson(): JsonValue {
    return this.#method.writeResponseJson(this.#answer);
  }
}

/** For long work, which continues after its caller has returned. */
function failureOf(onAnswer: OnAnswer): (error: unknown) => void {
  return (error) => {
    reportFailure(error);
    onAnswer(otherError("internal error", "internal"));
  };
}

/** @returns the function that cancels the request, whether or not it has been sent. */
function sendAfterIo(send: () => () => void): () => void {
  let isCancelled = false;
  let cancel: () => void = () => void (isCancelled = true);
  afterIo(() => {
    if (!isCancelled) cancel = send();
  });
  return () => cancel();
}

/** What a client sends in its headers beside the request. */
export interface ClientHeaders {
  /** The client refuses responses from a member without a leader. (metadata "hasleader": "true") */
  readonly requireLeader: boolean;
  readonly credentials: Credentials | undefined;
  /** The live view or `cluster` has sent it, and no program. */
  readonly isViewer?: boolean;
}

/**
 * @param token from the metadata "token", or from the header Authorization.
 * @param commonName of the client's certificate, if the host requires one and has verified it.
 */
export function toClientHeaders(
  { hasLeader, token, commonName }: {
    readonly hasLeader: string | undefined;
    readonly token: string | undefined;
    readonly commonName: string | null;
  },
): ClientHeaders {
  const requireLeader = hasLeader === "true";
  if (token !== undefined) return { requireLeader, credentials: { kind: "token", token } };
  return {
    requireLeader,
    credentials: commonName === null ? undefined : { kind: "commonName", name: commonName },
  };
}

export function clientHeadersOf(
  metadata: HeaderMap,
  commonName: string | null,
): ClientHeaders {
  const token = metadata.get("token") ?? metadata.get("authorization");
  return toClientHeaders({ hasLeader: metadata.get("hasleader"), token, commonName });
}
