// Clients of a simulated cluster. Each sends one request at a time to a member that it picks, and records the
// response. Every written value is unique, so that a read identifies the write that it returns.

import { copied, describeState, type LiveOf, mapOf, plain, type SavedOf } from "../../base/state.ts";
import { fromUtf8, utf8 } from "../../base/bytes.ts";
import { isEtcdError } from "../../base/etcd_error.ts";
import type { Revision } from "../../base/ids.ts";
import { Prng, type PrngState } from "../../base/prng.ts";
import {
  compare,
  deleteRangeRequest,
  putRequest,
  rangeRequest,
  txnRequest,
} from "../../member/kv/requests.ts";
import type { ClientRequest, ClientResponse } from "../../member/io.ts";
import type { SimObserver } from "./simulator.ts";
import type { ExternalActions, TurnTaker } from "./external_actions.ts";

export interface WorkloadPlan {
  readonly clientCount: number;
  readonly keyCount: number;
  /** Longest pause between a response and the next request. */
  readonly pauseMsMax: number;
  /** Relative frequencies. */
  readonly mix: { readonly put: number; readonly get: number; readonly cas: number; readonly del: number };
}

export type WorkloadOp =
  | { readonly kind: "put"; readonly key: string; readonly value: string }
  | { readonly kind: "get"; readonly key: string }
  /** Writes `value` if the key was last changed at `expected` (0: does not exist). */
  | { readonly kind: "cas"; readonly key: string; readonly expected: Revision; readonly value: string }
  | { readonly kind: "del"; readonly key: string };

/** One request and its result, as the client knows it. */
export interface WorkloadRecord {
  readonly requestId: number;
  readonly client: number;
  readonly op: WorkloadOp;
  readonly invokedAtMs: number;
  readonly returnedAtMs: number | null;
  /** "unknown": no response, or one that leaves open whether the request took effect. */
  readonly outcome:
    | {
      readonly kind: "ok";
      readonly revision: Revision;
      readonly value: string | null;
      readonly applied: boolean;
    }
    | { readonly kind: "refused"; readonly why: string }
    | { readonly kind: "unknown"; readonly why: string }
    | null;
}

const STATE = describeState({
  records: copied((): WorkloadRecord[] => []),
  /** Request number to index in `records`. */
  waiting: mapOf<number, number>(),
  /** Last seen mod revision of each key, for compare-and-swap. */
  modRevisions: mapOf<string, Revision>(),
  nextValue: plain(1),
  active: plain(true),
});
export type WorkloadState = { readonly prng: PrngState } & SavedOf<typeof STATE>;

export class Workload implements SimObserver, TurnTaker {
  readonly #plan: WorkloadPlan;
  readonly #prng: Prng;
  #turns: ExternalActions | null = null;
  readonly #state: LiveOf<typeof STATE>;

  constructor(plan: WorkloadPlan, seed: number, from?: WorkloadState) {
    this.#plan = plan;
    this.#prng = new Prng(from ? from.prng : seed);
    this.#state = STATE.load(from);
  }

  capture(): WorkloadState {
    return { prng: this.#prng.state(), ...STATE.save(this.#state) };
  }

  get records(): readonly WorkloadRecord[] {
    return this.#state.records;
  }

  attach(turns: ExternalActions, resumed = false): void {
    this.#turns = turns;
    turns.join("workload", this);
    if (resumed) return;
    for (let client = 0; client < this.#plan.clientCount; client++) this.#planNext(client);
  }

  /** Clients send no new requests. Responses still arrive. */
  stop(): void {
    this.#state.active = false;
  }

  onTurn(what: string): void {
    if (this.#state.active) this.#send(Number(what));
  }

  onResponse(requestId: number, response: ClientResponse): void {
    const place = this.#state.waiting.get(requestId);
    if (place === undefined) return;
    this.#state.waiting.delete(requestId);
    const record = this.#state.records[place]!;
    this.#state.records[place] = {
      ...record,
      returnedAtMs: this.#turns!.sim.nowMs,
      outcome: this.#outcomeOf(record.op, response),
    };
    this.#planNext(record.client);
  }

  #planNext(client: number): void {
    this.#turns!.planFor("workload", this.#prng.below(this.#plan.pauseMsMax + 1), String(client));
  }

  #send(client: number): void {
    const turns = this.#turns!;
    const { sim } = turns;
    const op = this.#drawOp(client);
    const requestId = turns.request(this.#prng.pick(sim.ids), requestOf(op));
    this.#state.waiting.set(requestId, this.#state.records.length);
    this.#state.records.push({
      requestId,
      client,
      op,
      invokedAtMs: sim.nowMs,
      returnedAtMs: null,
      outcome: null,
    });
  }

  #drawOp(client: number): WorkloadOp {
    const { mix, keyCount } = this.#plan;
    const key = `k${this.#prng.below(keyCount)}`;
    const value = `c${client}-${this.#state.nextValue++}`;
    const draw = this.#prng.below(mix.put + mix.get + mix.cas + mix.del);
    if (draw < mix.put) return { kind: "put", key, value };
    if (draw < mix.put + mix.get) return { kind: "get", key };
    if (draw < mix.put + mix.get + mix.cas) {
      return { kind: "cas", key, expected: this.#state.modRevisions.get(key) ?? 0, value };
    }
    return { kind: "del", key };
  }

  #outcomeOf(op: WorkloadOp, response: ClientResponse): WorkloadRecord["outcome"] {
    if (isEtcdError(response)) {
      // After a timeout or a broken connection, it stays unknown whether the request took effect.
      const refused = response.message === "connection refused" || response.code === "resourceExhausted";
      return { kind: refused || op.kind === "get" ? "refused" : "unknown", why: response.message };
    }
    const { result, header } = response;
    const revision = "revision" in result ? result.revision : header.revision;
    let value: string | null = null;
    let applied = true;
    if (result.kind === "range") {
      const kv = result.kvs[0];
      value = kv ? fromUtf8(kv.value) : null;
      this.#state.modRevisions.set(op.key, kv?.modRevision ?? 0);
    } else if (result.kind === "txn") applied = result.succeeded;
    else if (result.kind === "deleteRange") applied = result.deleted > 0;
    return { kind: "ok", revision, value, applied };
  }
}

function requestOf(op: WorkloadOp): ClientRequest {
  const key = utf8(op.key);
  switch (op.kind) {
    case "put":
      return putRequest({ key, value: utf8(op.value) });
    case "get":
      return rangeRequest({ key });
    case "del":
      return deleteRangeRequest({ key });
    case "cas":
      return txnRequest({
        compare: [compare({ key, target: { kind: "mod", value: op.expected } })],
        success: [putRequest({ key, value: utf8(op.value) })],
      });
  }
}
