// The real key-value store behind the gateways of `MockMembers`: ranges, transactions, watches and leases.

import type { Page } from "playwright-core";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { KvStore } from "#core/member/kv/kv_store.ts";
import { deleteRangeRequest, putRequest, rangeRequest } from "#core/member/kv/requests.ts";

const bytes = (base64 = "") => Uint8Array.fromBase64(base64);
const leaseId = (number) => number ? Number(number).toString(16).padStart(16, "0") : "";
const decimal = (id: string) => String(Number.parseInt(id || "0", 16));

export class MockStore {
  /** The number of requests for a lease's time. */
  leaseReadCount = 0;
  readonly #store = new KvStore();
  readonly #watches = new Set<ReadableStreamDefaultController>();

  /** Call it after `new MockMembers`, which answers all other requests. */
  constructor(page: Page) {
    const { tab } = page, others = tab.onFetch;
    tab.onFetch = (address, init) => {
      const { pathname } = new URL(address);
      if (!/^\/v3\/(kv|lease|watch)/.test(pathname)) return others(address, init);
      if (pathname === "/v3/watch") {
        const start = (watch) => void this.#watches.add(watch);
        return Promise.resolve(new Response(new ReadableStream({ start })));
      }
      const answer = this.#answer(pathname, JSON.parse(init.body));
      return Promise.resolve(Response.json({ ...answer, header: this.#header }));
    };
  }

  grant(lease: number, ttl = 10): void {
    this.#apply({ kind: "leaseGrant", id: leaseId(lease), ttl });
  }

  revoke(lease: number): void {
    this.#apply({ kind: "leaseRevoke", id: leaseId(lease) });
  }

  put(key: string, value: string, lease = 0): void {
    this.#apply(putRequest({ key: utf8(key), value: utf8(value), lease: leaseId(lease) }));
  }

  delete(key: string): void {
    this.#apply(deleteRangeRequest({ key: utf8(key) }));
  }

  /** The key's value and lease; null if it does not exist. */
  get(key: string): [string, number] | null {
    const [kv] = this.#store.range(rangeRequest({ key: utf8(key) })).kvs;
    return kv ? [fromUtf8(kv.value), Number(decimal(kv.lease))] : null;
  }

  get #header() {
    return { cluster_id: "9", member_id: "1", revision: this.#store.revision, raft_term: 2 };
  }

  #apply(request) {
    const before = this.#store.revision;
    const { response } = this.#store.apply(request);
    const events = [...this.#store.changesSince(before + 1)].flatMap(({ events }) => events)
      .map(({ kind, kv }) => ({ type: kind.toUpperCase(), kv: kvJson(kv) }));
    for (const watch of events.length > 0 ? this.#watches : []) {
      try {
        watch.enqueue(utf8(`${JSON.stringify({ result: { header: this.#header, events } })}\n`));
      } catch {
        this.#watches.delete(watch);
      }
    }
    return response;
  }

  #answer(path: string, body) {
    switch (path) {
      case "/v3/kv/range":
        return rangeJson(this.#store.range(operationOf({ request_range: body })));
      case "/v3/kv/put":
        return this.#apply(operationOf({ request_put: body }));
      case "/v3/kv/txn": {
        const compare = body.compare.map(({ key, target, result, mod_revision }) => ({
          key: bytes(key),
          rangeEnd: bytes(),
          target: { kind: target.toLowerCase(), value: Number(mod_revision) },
          result: result.toLowerCase(),
        }));
        const [success, failure] = [body.success.map(operationOf), body.failure.map(operationOf)];
        const { succeeded, responses } = this.#apply({ kind: "txn", compare, success, failure });
        return {
          succeeded,
          responses: responses.map((one) => one.kvs ? { response_range: rangeJson(one) } : {}),
        };
      }
      case "/v3/lease/leases":
        return { leases: this.#store.leases().map(({ id }) => ({ ID: decimal(id) })) };
      case "/v3/lease/timetolive": {
        this.leaseReadCount++;
        const lease = this.#store.lease(leaseId(body.ID));
        if (lease === null) return { ID: body.ID, TTL: -1 };
        const keys = body.keys ? this.#store.leaseKeys(lease.id).map((key) => key.toBase64()) : [];
        return { ID: body.ID, TTL: lease.grantedTtl - 2, grantedTTL: lease.grantedTtl, keys };
      }
    }
  }
}

function operationOf({ request_put: put, request_range: range, request_delete_range: deletion }) {
  const key = bytes((put ?? range ?? deletion).key);
  if (put) return putRequest({ key, value: bytes(put.value), ignoreLease: put.ignore_lease });
  if (deletion) return deleteRangeRequest({ key });
  return rangeRequest({ key, rangeEnd: bytes(range.range_end), limit: range.limit });
}

function rangeJson({ kvs, count }) {
  return { kvs: kvs.map(kvJson), count };
}

function kvJson({ key, value, modRevision, version, lease }) {
  return {
    key: key.toBase64(),
    value: value.toBase64(),
    mod_revision: modRevision,
    version,
    lease: decimal(lease),
  };
}
