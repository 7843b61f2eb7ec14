// The clients of the fault injection test (storm.ts). Each uses one member until it stops responding, and
// records its requests and responses. The outcome of an unanswered request is unknown.

import { utf8 } from "#core/base/bytes.ts";
import type { EtcdError } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import { Prng } from "#core/base/prng.ts";
import { ClientHistory } from "#core/cluster/verification/history.ts";
import {
  compare,
  deleteRangeRequest,
  type KeyValue,
  putRequest,
  rangeRequest,
  type ResponseOp,
  txnRequest,
} from "#core/member/kv/requests.ts";
import type { ClientRequest, ClientResponse, ClientResult } from "#core/member/io.ts";
import type { KeyValue as WireKeyValue } from "#core/member/wire/gen/kv_pb.ts";
import { KV, type ResponseOp as WireResponseOp } from "#core/member/wire/gen/rpc_pb.ts";
import { deleteRangeToWire, putToWire, rangeToWire, txnToWire } from "../core/member/wire/key_requests.ts";
import { GrpcClient, GrpcError } from "#workers/tools/local_members/grpc_client.ts";

const ANSWER_MS_MAX = 1_500;
/** The pause between two requests of one client: it keeps the history small enough to check. */
const PAUSE_MS = 8;
const BACKGROUND_READ_MS = 40;
/** Every so many reads, the history is compacted: about every three seconds. */
const READS_PER_COMPACTION = 75;
const KEYS = ["a", "b", "c"];

export class StormClients {
  readonly history = new ClientHistory();
  readonly #endpoints: readonly string[];
  readonly #startedMs = performance.now();
  #nextRequestId = 1;
  #stopping = false;
  #running: Promise<void>[] = [];
  /** When a write was last acknowledged, and the longest time without one, in ms. */
  #writtenAtMs = performance.now();
  longestOutageMs = 0;

  constructor(endpoints: readonly string[]) {
    this.#endpoints = endpoints;
  }

  start(count: number, seed: number): void {
    this.#running = [
      ...Array.from({ length: count }, (_, at) => this.#runClient(at, new Prng(seed + at))),
      this.#runBackgroundReader(new Prng(seed + count)),
    ];
  }

  async stop(): Promise<void> {
    this.#stopping = true;
    await Promise.all(this.#running);
  }

  /** Reads every key once more through each member: every acknowledged write must be there. */
  async readAll(): Promise<void> {
    for (const endpoint of this.#endpoints) {
      const client = new GrpcClient(endpoint);
      for (const key of KEYS) await this.#sendAndRecord(client, endpoint, rangeRequest({ key: utf8(key) }));
      client.close();
    }
  }

  async #runClient(clientIndex: number, prng: Prng): Promise<void> {
    let at = clientIndex % this.#endpoints.length;
    let client = new GrpcClient(this.#endpoints[at]!);
    const seen = new Map<string, number>();
    while (!this.#stopping) {
      const key = prng.pick(KEYS);
      const request = this.#randomRequest(prng, key, seen.get(key) ?? 0);
      const response = await this.#sendAndRecord(client, this.#endpoints[at]!, request);
      if (response.kind === "ok") {
        if (response.result.kind === "range") seen.set(key, response.result.kvs[0]?.modRevision ?? 0);
        else this.#recordWrite();
      } else {
        client.close();
        at = (at + 1) % this.#endpoints.length;
        client = new GrpcClient(this.#endpoints[at]!);
      }
      await new Promise<void>((resolve) => setTimeout(resolve, PAUSE_MS));
    }
    client.close();
  }

  /**
   * A client that does not wait: it sends a read at intervals, to any member, whether or not the earlier
   * reads were answered. So reads are pending at a member that is suspended while the others continue, and
   * its answers after it resumes are recorded. It also compacts the history from time to time.
   */
  async #runBackgroundReader(prng: Prng): Promise<void> {
    const clients = new Map<string, GrpcClient>();
    const open: Promise<unknown>[] = [];
    for (let count = 1; !this.#stopping; count++) {
      const endpoint = prng.pick(this.#endpoints);
      let client = clients.get(endpoint);
      if (client === undefined || client.closed) clients.set(endpoint, client = new GrpcClient(endpoint));
      open.push(this.#sendAndRecord(client, endpoint, rangeRequest({ key: utf8(prng.pick(KEYS)) })));
      if (count % READS_PER_COMPACTION === 0) open.push(compact(client));
      await new Promise<void>((resolve) => setTimeout(resolve, BACKGROUND_READ_MS));
    }
    await Promise.all(open);
    for (const client of clients.values()) client.close();
  }

  #recordWrite(): void {
    const nowMs = performance.now();
    this.longestOutageMs = Math.max(this.longestOutageMs, nowMs - this.#writtenAtMs);
    this.#writtenAtMs = nowMs;
  }

  #randomRequest(prng: Prng, keyText: string, modRevision: number): ClientRequest {
    const key = utf8(keyText);
    const value = utf8(String(this.#nextRequestId));
    if (prng.chance(400)) return rangeRequest({ key });
    if (prng.chance(600)) return putRequest({ key, value });
    if (prng.chance(200)) return deleteRangeRequest({ key });
    return txnRequest({
      compare: [compare({ key, target: { kind: "mod", value: modRevision } })],
      success: [putRequest({ key, value })],
      failure: [rangeRequest({ key })],
    });
  }

  async #sendAndRecord(
    client: GrpcClient,
    endpoint: string,
    request: ClientRequest,
  ): Promise<ClientResponse> {
    const requestId = this.#nextRequestId++;
    const member = endpoint as string as MemberId;
    this.history.invoked({ requestId, member, request, atMs: this.#nowMs() });
    const response = await sendRequest(client, request);
    this.history.returned(requestId, response, this.#nowMs());
    return response;
  }

  #nowMs(): number {
    return performance.now() - this.#startedMs;
  }
}

/** Removes all versions but the newest. A member that cannot do it now may do it the next time. */
async function compact(client: GrpcClient): Promise<void> {
  try {
    const { header } = await client.call(KV.method.range, { key: utf8(KEYS[0]!) }, ANSWER_MS_MAX);
    await client.call(KV.method.compact, { revision: header!.revision }, ANSWER_MS_MAX);
  } catch (error) {
    if (!(error instanceof GrpcError)) throw error;
  }
}

async function sendRequest(client: GrpcClient, request: ClientRequest): Promise<ClientResponse> {
  try {
    const result = await callKv(client, request);
    const header = { clusterId: "", memberId: "", revision: 0, raftTerm: 0 } as never;
    return { kind: "ok", header, result };
  } catch (error) {
    if (!(error instanceof GrpcError)) throw error;
    // After any error the outcome is unknown, unless the request was a read.
    return { kind: "error", code: "unavailable", message: error.message } as EtcdError;
  }
}

async function callKv(client: GrpcClient, request: ClientRequest): Promise<ClientResult> {
  switch (request.kind) {
    case "put": {
      const { header } = await client.call(KV.method.put, putToWire(request), ANSWER_MS_MAX);
      return { kind: "put", revision: Number(header!.revision), prevKv: null };
    }
    case "range": {
      const { header, kvs, count } = await client.call(KV.method.range, rangeToWire(request), ANSWER_MS_MAX);
      return toRangeResponse(Number(header!.revision), kvs, count);
    }
    case "deleteRange": {
      const { header, deleted } = await client.call(
        KV.method.deleteRange,
        deleteRangeToWire(request),
        ANSWER_MS_MAX,
      );
      return {
        kind: "deleteRange",
        revision: Number(header!.revision),
        deleted: Number(deleted),
        prevKvs: [],
      };
    }
    case "txn": {
      const answer = await client.call(KV.method.txn, txnToWire(request), ANSWER_MS_MAX);
      const revision = Number(answer.header!.revision);
      return {
        kind: "txn",
        revision,
        succeeded: answer.succeeded,
        responses: answer.responses.map((op) => toResponseOp(op, revision)),
      };
    }
    default:
      throw new Error(`no client of a storm asks for ${request.kind}`);
  }
}

function toResponseOp({ response }: WireResponseOp, revision: number): ResponseOp {
  switch (response.case) {
    case "responsePut":
      return { kind: "put", revision, prevKv: null };
    case "responseRange":
      return toRangeResponse(revision, response.value.kvs, response.value.count);
    default:
      throw new Error(`a transaction answered with ${response.case}`);
  }
}

function toRangeResponse(
  revision: number,
  kvs: readonly WireKeyValue[],
  count: bigint,
): Extract<ResponseOp, { kind: "range" }> {
  return { kind: "range", revision, kvs: kvs.map(toKeyValue), more: false, count: Number(count) };
}

function toKeyValue({ key, value, createRevision, modRevision, version }: WireKeyValue): KeyValue {
  return {
    key,
    value,
    createRevision: Number(createRevision),
    modRevision: Number(modRevision),
    version: Number(version),
    lease: "",
  };
}
