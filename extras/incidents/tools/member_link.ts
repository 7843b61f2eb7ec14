// The gRPC connections to one machine's etcd, for the drill's clients and for status polling. They reconnect
// automatically, like etcd's client library.

import { otherError } from "#core/base/etcd_error.ts";
import { clusterId, memberId } from "#core/base/ids.ts";
import type { Server } from "../core/clients.ts";
import type { MemberReport } from "../core/cluster_view.ts";
import type { MemberAnswer } from "#core/etcd/api/answers.ts";
import { callOf, watchCall } from "#core/etcd/ctl/grpc_calls.ts";
import type { ResponseHeader } from "#core/member/io.ts";
import {
  Cluster,
  KV,
  Maintenance,
  type ResponseHeader as WireHeader,
  type StatusResponse,
} from "#core/member/wire/gen/rpc_pb.ts";
import { idToUint64, uint64ToId } from "#core/member/wire/integers.ts";
import { ApiClient } from "#workers/deno/client/api_client.ts";
import { pause } from "./real_time.ts";

const CONNECT_EVERY_MS = 250;
/** The request timeout of the drill's clients. */
const ANSWER_MS_MAX = 3_000;
const REPORT_MS_MAX = 900;

export class MemberLink implements Server {
  /** The clients' connection, and one for reports, which give up sooner. */
  readonly #api: ApiClient;
  readonly #reports: ApiClient;
  #isConnected = false;
  #isClosed = false;

  constructor(clientUrl: string) {
    this.#api = new ApiClient([clientUrl], { timeoutMs: ANSWER_MS_MAX });
    this.#reports = new ApiClient([clientUrl], { timeoutMs: REPORT_MS_MAX });
    void this.#stayConnected();
  }

  /** Whether the member's client port is open. */
  get isConnected(): boolean {
    return this.#isConnected;
  }

  /** A stream ends by itself with its connection. */
  get hasEnded(): boolean {
    return this.#isClosed;
  }

  ask(...[request, onResponse]: Parameters<Server["ask"]>): () => void {
    let isCancelled = false;
    this.#answerOf(request).then(
      (answer) => isCancelled || onResponse({ kind: "ok", ...answer }, true),
      (error: Error) => isCancelled || onResponse(otherError(error.message, "unavailable"), true),
    );
    return () => {
      isCancelled = true;
    };
  }

  stream(...[_request, message, onResponse]: Parameters<Server["stream"]>): () => void {
    if (message.kind !== "create") throw new Error(`a drill's client sends no ${message.kind}`);
    const watch = watchCall(message.create);
    const call = this.#api.channel.open(watch.path, {
      onMessage: (bytes) => onResponse({ kind: "ok", ...watch.read(bytes) }, false),
      onStatus: (code, why) => onResponse(otherError(why, code), true),
    }, [["hasleader", "true"]]);
    call.send(watch.message);
    return () => call.cancel();
  }

  async status(): Promise<StatusResponse> {
    return await this.#reports.call(Maintenance.method.status, {}, true);
  }

  /** @returns whether the write succeeded. */
  async put(key: Uint8Array, value: Uint8Array): Promise<boolean> {
    return await this.#api.call(KV.method.put, { key, value }).then(() => true, () => false);
  }

  /** The member's status; null on an error or timeout. */
  async report(): Promise<MemberReport | null> {
    try {
      const [status, { members }] = await Promise.all([
        this.status(),
        this.#reports.call(Cluster.method.memberList, {}, true),
      ]);
      const header = headerOf(status.header);
      return {
        id: header.memberId,
        clusterId: header.clusterId,
        term: Number(status.raftTerm),
        commit: Number(status.raftIndex),
        leads: status.leader === idToUint64(header.memberId),
        isServing: true,
        isBusy: false,
        voters: members.filter(({ isLearner }) => !isLearner).map(({ ID }) => memberId(uint64ToId(ID))),
        hasAlarm: status.errors.some((error) => /NOSPACE|CORRUPT/.test(error)),
      };
    } catch {
      return null;
    }
  }

  /** The store's revision, and its hash at a revision of the past; null when there is none. */
  async hashAt(revision: number): Promise<{ readonly revision: number; readonly hash: number } | null> {
    try {
      const { header, hash } = await this.#reports.call(
        Maintenance.method.hashKV,
        { revision: BigInt(revision) },
        true,
      );
      return { revision: headerOf(header).revision, hash };
    } catch {
      return null;
    }
  }

  /** The keys of a range, and the store's revision; null when there is no answer. */
  async keysIn(
    range: { readonly key: Uint8Array; readonly rangeEnd: Uint8Array },
  ): Promise<{ readonly revision: number; readonly keys: readonly Uint8Array[] } | null> {
    try {
      const request = { ...range, keysOnly: true, serializable: true };
      const { header, kvs } = await this.#api.call(KV.method.range, request, true);
      return { revision: headerOf(header).revision, keys: kvs.map(({ key }) => key) };
    } catch {
      return null;
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#isConnected = false;
    this.#api.close();
    this.#reports.close();
  }

  async #stayConnected(): Promise<void> {
    while (!this.#isClosed) {
      this.#isConnected = await this.#api.channel.endpoint() !== null && !this.#isClosed;
      await pause(CONNECT_EVERY_MS);
    }
  }

  async #answerOf(request: Parameters<Server["ask"]>[0]): Promise<MemberAnswer> {
    const { path, message, read } = callOf(request);
    const options = { canRepeat: request.kind === "range", timeoutMs: ANSWER_MS_MAX };
    const answer = await this.#api.channel.unary(path, message, options);
    if (answer.kind === "error") throw new Error(answer.message);
    return read(answer.bytes);
  }
}

function headerOf(header: WireHeader | undefined): ResponseHeader {
  if (header === undefined) throw new Error("an answer without a header");
  return {
    clusterId: clusterId(uint64ToId(header.clusterId)),
    memberId: memberId(uint64ToId(header.memberId)),
    revision: Number(header.revision),
    raftTerm: Number(header.raftTerm),
  };
}
