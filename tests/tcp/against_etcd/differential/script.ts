// A random script of requests, drawn from a seed: every option, and errors of every kind, over few keys so
// that the requests affect each other.

import type { JsonObject } from "@bufbuild/protobuf";
import type { Prng } from "#core/base/prng.ts";
import { Cluster, KV, Lease, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import type { Answer, Call } from "./sides.ts";

const KEYS = ["a", "b", "c", "d", "e", "ab", "ba"];
const LEASES = ["1", "2", "7751717473670557963"];

export class ScriptWriter {
  readonly #prng: Prng;
  readonly #isForUsers: boolean;
  revision = 1;
  compactRevision = 0;
  #alarm: string | null = null;
  /** Peer URLs without a server: their members are learners, and do not count for a quorum. */
  readonly #learnerUrls = [1, 2].map(learnerUrl);
  #learnerCount = 2;

  /**
   * @param isForUsers leaves out requests for which etcd 3.4 checks permissions wrongly: it does not check a
   * transaction within a transaction, and whether a range that ends before it begins is allowed depends on
   * the current shape of its permission tree.
   */
  constructor(prng: Prng, { isForUsers }: { readonly isForUsers: boolean }) {
    this.#prng = prng;
    this.#isForUsers = isForUsers;
  }

  /** Follows the store's revision, so that the script asks for revisions near the existing ones. */
  heard(answer: Answer): void {
    const revision = Number((answer.body as { header?: { revision?: string } }).header?.revision ?? 0);
    this.revision = Math.max(this.revision, revision);
  }

  next(): Call {
    // An alarm stops all writes: the script sends requests of every kind during it, and then disarms it.
    if (this.#alarm !== null && this.#maybe(1, 8)) return this.#disarm();
    const drawn = this.#below(1000);
    if (drawn < 280) return { method: KV.method.put, path: "kv/put", body: this.#put({ mayKeep: true }) };
    if (drawn < 520) return { method: KV.method.range, path: "kv/range", body: this.#range() };
    if (drawn < 600) return { method: KV.method.deleteRange, path: "kv/deleterange", body: this.#delete() };
    if (drawn < 780) {
      return { method: KV.method.txn, path: "kv/txn", body: this.#txn(this.#isForUsers ? 0 : 2) };
    }
    if (drawn < 805) return this.#compaction();
    if (drawn < 900) return this.#lease();
    if (drawn < 930) return this.#member();
    if (drawn < 965) return this.#maintenance();
    return this.#malformedCall();
  }

  /** Ends whatever is in progress: an alarm, and a compaction that etcd has not finished. */
  *closing(): Generator<Call> {
    if (this.#alarm !== null) yield this.#disarm();
    yield { method: KV.method.put, path: "kv/put", body: { key: btoa("a") } };
    yield this.#compactionAt(this.compactRevision + 1, { physical: true });
  }

  /**
   * @param mayKeep whether a put may keep the old value or lease. Never inside a transaction: if an earlier
   * operation of the same transaction has deleted the key, etcd 3.4 crashes.
   */
  #put({ mayKeep }: { mayKeep: boolean }): JsonObject {
    const body: JsonObject = { key: this.#key() };
    if (this.#maybe(8, 10)) body.value = btoa(String(this.#below(5)));
    if (this.#maybe(1, 4)) body.lease = this.#pick(LEASES);
    if (this.#maybe(1, 4)) body.prev_kv = true;
    if (mayKeep && this.#maybe(1, 12)) body.ignore_value = true;
    if (mayKeep && this.#maybe(1, 12)) body.ignore_lease = true;
    return body;
  }

  #range(): JsonObject {
    const body: JsonObject = this.#span();
    if (this.#maybe(1, 3)) body.revision = String(this.#someRevision());
    if (this.#maybe(1, 4)) body.limit = String(this.#below(4));
    if (this.#maybe(1, 2)) body.sort_order = this.#pick(["NONE", "ASCEND", "DESCEND"]);
    if (this.#maybe(1, 2)) body.sort_target = this.#pick(["KEY", "VERSION", "CREATE", "MOD", "VALUE"]);
    if (this.#maybe(1, 6)) body.keys_only = true;
    if (this.#maybe(1, 6)) body.count_only = true;
    if (this.#maybe(1, 3)) body.serializable = true;
    for (
      const bound of ["min_mod_revision", "max_mod_revision", "min_create_revision", "max_create_revision"]
    ) {
      if (this.#maybe(1, 8)) body[bound] = String(this.#someRevision());
    }
    return body;
  }

  #delete(): JsonObject {
    return { ...this.#span(), ...(this.#maybe(1, 2) ? { prev_kv: true } : {}) };
  }

  #txn(depth: number): JsonObject {
    const list = (countMax: number, make: () => JsonObject) =>
      Array.from({ length: this.#below(countMax + 1) }, make);
    return {
      compare: list(2, () => this.#compare()),
      success: list(3, () => this.#operation(depth)),
      failure: list(3, () => this.#operation(depth)),
    };
  }

  #compare(): JsonObject {
    const result = this.#pick(["EQUAL", "GREATER", "LESS", "NOT_EQUAL"]);
    const key = this.#maybe(3, 4) ? { key: this.#key() } : this.#span();
    switch (this.#below(5)) {
      case 0:
        return { ...key, result, target: "VERSION", version: String(this.#below(3)) };
      case 1:
        return { ...key, result, target: "CREATE", create_revision: String(this.#below(this.revision + 2)) };
      case 2:
        return { ...key, result, target: "MOD", mod_revision: String(this.#someRevision()) };
      case 3:
        return { ...key, result, target: "LEASE", lease: this.#pick(["0", ...LEASES]) };
      default:
        return { ...key, result, target: "VALUE", value: btoa(String(this.#below(5))) };
    }
  }

  #operation(depth: number): JsonObject {
    const drawn = this.#below(10);
    if (drawn < 4) return { request_put: this.#put({ mayKeep: false }) };
    if (drawn < 7) return { request_range: this.#range() };
    if (drawn < 9 || depth === 0) return { request_delete_range: this.#delete() };
    return { request_txn: this.#txn(depth - 1) };
  }

  #compaction(): Call {
    const revision = this.#maybe(1, 3) ? this.#someRevision() : Math.max(1, this.revision - this.#below(30));
    return this.#compactionAt(revision, { physical: this.#maybe(1, 2) });
  }

  #compactionAt(revision: number, { physical }: { readonly physical: boolean }): Call {
    if (revision <= this.revision) this.compactRevision = Math.max(this.compactRevision, revision);
    const body: JsonObject = { revision: String(revision), physical };
    return { method: KV.method.compact, path: "kv/compaction", body };
  }

  #lease(): Call {
    const ID = this.#pick([...LEASES, "0"]);
    switch (this.#below(5)) {
      case 0:
        return {
          method: Lease.method.leaseGrant,
          path: "lease/grant",
          body: { ID: this.#pick(LEASES), TTL: this.#pick(["3000", "5000", "9000000001"]) },
        };
      case 1:
        return { method: Lease.method.leaseRevoke, path: "lease/revoke", body: { ID } };
      case 2:
        return {
          method: Lease.method.leaseTimeToLive,
          path: "lease/timetolive",
          body: { ID: this.#pick(LEASES), keys: this.#maybe(1, 2) },
        };
      case 3:
        return { method: Lease.method.leaseKeepAlive, path: "lease/keepalive", body: { ID } };
      default:
        return { method: Lease.method.leaseLeases, path: "lease/leases", body: {} };
    }
  }

  #member(): Call {
    const url = this.#pick(this.#learnerUrls), ID = this.#pick([`@${url}`, "@self", "@nobody"]);
    switch (this.#below(6)) {
      case 0:
      case 1: {
        const peerURLs = this.#pick([
          [url],
          [url],
          [...this.#learnerUrls],
          [],
          ["nowhere"],
          ["http://127.0.0.1"],
        ]);
        return {
          method: Cluster.method.memberAdd,
          path: "cluster/member/add",
          body: { peerURLs, isLearner: true },
        };
      }
      case 2:
        return { method: Cluster.method.memberPromote, path: "cluster/member/promote", body: { ID } };
      case 3: {
        // Never a learner: etcd 3.4 loses the learner flag when the URL changes.
        const body = { ID: "@nobody", peerURLs: [url] };
        return { method: Cluster.method.memberUpdate, path: "cluster/member/update", body };
      }
      case 4: {
        const body = { ID: this.#pick([`@${url}`, "@nobody"]) };
        // Never re-add a removed member, because its id would depend on the current time.
        if (body.ID !== "@nobody") {
          this.#learnerUrls[this.#learnerUrls.indexOf(url)] = learnerUrl(++this.#learnerCount);
        }
        return { method: Cluster.method.memberRemove, path: "cluster/member/remove", body };
      }
      default:
        return { method: Cluster.method.memberList, path: "cluster/member/list", body: {} };
    }
  }

  #maintenance(): Call {
    const { alarm, status, defragment, hashKV, moveLeader } = Maintenance.method;
    switch (this.#below(7)) {
      case 0:
        // One at a time: of two alarms, etcd obeys the one that was raised last.
        this.#alarm ??= this.#pick(["NOSPACE", "CORRUPT"]);
        return {
          method: alarm,
          path: "maintenance/alarm",
          body: { action: "ACTIVATE", memberID: "@self", alarm: this.#alarm },
        };
      case 1:
        return { method: alarm, path: "maintenance/alarm", body: { alarm: this.#pick(["NONE", "NOSPACE"]) } };
      case 2:
        return { method: status, path: "maintenance/status", body: {} };
      case 3:
        return { method: defragment, path: "maintenance/defragment", body: {} };
      case 4:
        return {
          method: moveLeader,
          path: "maintenance/transfer-leadership",
          body: { targetID: this.#pick(["@self", "@nobody", `@${this.#learnerUrls[0]}`]) },
        };
      default:
        return { method: hashKV, path: null, body: { revision: String(this.#someRevision()) } };
    }
  }

  #disarm(): Call {
    const body = { action: "DEACTIVATE", memberID: "@self", alarm: this.#alarm! };
    this.#alarm = null;
    return { method: Maintenance.method.alarm, path: "maintenance/alarm", body };
  }

  /** A request with an error in its JSON, or with names and numbers in another notation. */
  #malformedCall(): Call {
    const body = this.#range();
    const text = JSON.stringify(body);
    const nonsense = this.#pick([
      text.slice(0, this.#below(text.length)),
      JSON.stringify({ ...body, key: this.#pick([5, "%%", null, [], {}, true]) }),
      JSON.stringify({ ...body, limit: this.#pick([1.5, "x", null, [], "", -1, 2, "2", true]) }),
      JSON.stringify({ ...body, sort_order: this.#pick(["UP", 2, 7, null, "", [], "1"]) }),
      JSON.stringify({ ...body, keys_only: this.#pick([1, "true", null, []]) }),
      JSON.stringify({ ...body, unheardOf: 1 }),
      text.replace(/_(\w)/g, (_, letter: string) => letter.toUpperCase()),
      this.#pick(["", "[]", "null", "7", '"a"', "{}x", "{} {}", "\\", "tru"]),
    ]);
    return { method: KV.method.range, path: "kv/range", body, nonsense };
  }

  #span(): JsonObject {
    switch (this.#below(5)) {
      case 0:
        return { key: btoa("\0"), range_end: btoa("\0") };
      case 1:
        return { key: btoa("a"), range_end: btoa("b") };
      case 2:
        return this.#isForUsers
          ? { key: btoa("b"), range_end: btoa("d") }
          : { key: this.#key(), range_end: this.#key() };
      default:
        return { key: this.#key() };
    }
  }

  /** Sometimes an empty key. */
  #key(): string {
    return this.#maybe(1, 40) ? "" : btoa(this.#pick(KEYS));
  }

  /** Mostly a readable revision, sometimes a compacted or a future one. */
  #someRevision(): number {
    return Math.max(0, this.revision + 3 - this.#below(40));
  }

  #pick<T>(list: readonly T[]): T {
    return list[this.#below(list.length)]!;
  }

  #below(count: number): number {
    return this.#prng.below(count);
  }

  #maybe(part: number, whole: number): boolean {
    return this.#below(whole) < part;
  }
}

function learnerUrl(port: number): string {
  return `http://127.0.0.1:${port}`;
}
