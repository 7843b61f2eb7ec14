// What v3 clients see of a member with v2 keys must be what they would see of a member without them.

import assert from "node:assert/strict";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import { Prng } from "#core/base/prng.ts";
import { SimDisk } from "#core/cluster/sim/sim_disk.ts";
import type { MemberPort } from "#core/etcd/api/stream_services.ts";
import type { Credentials } from "#core/member/auth/requests.ts";
import { MemberDriver } from "#core/member/driver.ts";
import type { ClientRequest, ClientResponse, WatchCreate, WatchResult } from "#core/member/io.ts";
import {
  type Compare,
  compare,
  deleteRangeRequest,
  putRequest,
  rangeRequest,
  type RequestOp,
  txnRequest,
} from "#core/member/kv/requests.ts";
import { storedPairsOf } from "#core/member/kv/stored_pairs.ts";
import { Member } from "#core/member/member.ts";
import { V3View } from "#workers/deno/v3_view/v3_view.ts";
import { memberOptions } from "../../core/member/manual_member.ts";

const ALL = { key: utf8("\x01"), rangeEnd: utf8("\0") };
const HIDDEN_KEYS = ["__v2__/", "__v2__/e", "__v2__/n/a"];
const VISIBLE_KEYS = ["A", "B", "__v2__", "__v2__.", "__v2__0", "a", "b"];
const put = (key: string, value = "") => putRequest({ key: utf8(key), value: utf8(value) });

/** A member that leads alone. */
class Host {
  readonly member: Member;
  readonly driver: MemberDriver;
  readonly view: V3View;
  /** Runs before each request that the view makes. */
  beforeRequest = (_request: ClientRequest) => {};

  constructor({ progressMs = Infinity, ...options } = {}) {
    const recovery = Member.recover({ ...memberOptions(1), ...options }, new SimDisk().image());
    assert(recovery.kind === "running");
    const member = this.member = recovery.member;
    const driver = this.driver = new MemberDriver({
      member,
      disk: { write: (_write, onWritten) => queueMicrotask(onWritten), close: () => {} },
      network: { send: () => {}, setPeers: () => {}, close: () => {} },
      schedule: queueMicrotask,
      onTrace: () => {},
      onStopped: (reason) => assert.fail(reason.error ?? reason.kind),
    }, recovery.outputs);
    const observed: MemberPort = {
      request: (request, ...rest) => (this.beforeRequest(request), driver.request(request, ...rest)),
      streamMessage: (...message) => driver.streamMessage(...message),
      ackResponses: (...ack) => driver.ackResponses(...ack),
      cancel: (requestId) => driver.cancel(requestId),
    };
    this.view = new V3View({ driver: observed, member, progressMs });
  }

  static async started(options = {}): Promise<Host> {
    const host = new Host(options);
    while (!host.member.leads) await host.askStore({ kind: "campaign" });
    return host;
  }

  /** As the v2 API asks. */
  askStore(request: ClientRequest, credentials?: Credentials): Promise<ClientResponse> {
    return new Promise((resolve) => this.driver.request(request, resolve, credentials));
  }

  askView(request: ClientRequest, credentials?: Credentials): Promise<ClientResponse> {
    return new Promise((resolve) => this.view.request(request, resolve, credentials));
  }

  /** The responses of a watch up to the one with the key "end", without the first. */
  watchUntilEnd(fields: Partial<WatchCreate>): Promise<WatchResult[]> {
    const flags = { prevKv: false, noPut: false, noDelete: false, progressNotify: false, fragment: false };
    const create = { ...ALL, ...flags, watchId: 0, startRevision: 0, ...fields }, results: WatchResult[] = [];
    return new Promise((resolve) => {
      const requestId = this.view.request({ kind: "watch", requireLeader: false }, ({ result }) => {
        this.view.ackResponses(requestId);
        if (!result.created) results.push(result);
        if (result.events.some(({ kv }) => fromUtf8(kv.key) === "end")) resolve(results);
      });
      this.view.streamMessage(requestId, { kind: "create", create });
    });
  }
}

/** A member with hidden keys, and one that has a key outside all ranges in their place, for equal revisions. */
async function twins(options = {}) {
  const [ours, plain] = [await Host.started(options), await Host.started(options)];
  const writeHidden = async (key: string, value = "") => {
    await ours.askStore(put(key, value));
    await plain.askStore(put("\0"));
  };
  const askBoth = async (request: ClientRequest, credentials?: Credentials) => {
    const [own, expected] = [
      await ours.askView(request, credentials),
      await plain.askStore(request, credentials),
    ];
    // The clones have the pairs of large responses.
    assert.deepEqual(structuredClone(own), structuredClone(expected), Deno.inspect(request, { depth: 9 }));
    return own;
  };
  return { ours, plain, writeHidden, askBoth };
}

class Requests {
  constructor(readonly prng: Prng, readonly revision: () => number) {}

  op(depth: number): RequestOp {
    const { prng } = this, drawn = prng.below(10);
    if (drawn < 3) return put(prng.pick(VISIBLE_KEYS), String(prng.below(3)));
    if (drawn < 6) return this.range();
    if (drawn < 7 || depth === 0) return this.deletion();
    const isRead = prng.chance(300);
    const ops = () => Array.from({ length: prng.below(3) }, () => isRead ? this.range() : this.op(depth - 1));
    const compares = Array.from({ length: prng.below(3) }, () => this.compare());
    return txnRequest({ compare: compares, success: ops(), failure: ops() });
  }

  range(): RequestOp {
    const { prng } = this;
    const revision = (perMille: number) => prng.chance(perMille) ? this.revision() + 1 - prng.below(20) : 0;
    return rangeRequest({
      ...this.span(),
      limit: prng.below(4),
      revision: revision(200),
      sortOrder: prng.pick(["none", "ascend", "descend"]),
      sortTarget: prng.pick(["key", "version", "create", "mod", "value"]),
      serializable: prng.chance(500),
      keysOnly: prng.chance(300),
      countOnly: prng.chance(100),
      minModRevision: revision(100),
      maxCreateRevision: revision(100),
    });
  }

  deletion(): RequestOp {
    const span = this.span(), [key, end] = [fromUtf8(span.key), fromUtf8(span.rangeEnd)];
    const isRefused = HIDDEN_KEYS.includes(key) && end !== "\0" && end <= "__v2__0";
    return isRefused ? this.deletion() : deleteRangeRequest({ ...span, prevKv: this.prng.chance(500) });
  }

  compare(): Compare {
    const { prng } = this;
    const target = prng.pick<Compare["target"]>([
      { kind: "version", value: prng.below(4) - 1 },
      { kind: "mod", value: this.revision() - prng.below(20) },
      { kind: "create", value: 0 },
      { kind: "value", value: utf8(String(prng.below(3))) },
      { kind: "lease", value: prng.pick(["", "0000000000000001", "ffffffffffffffff"]) },
    ]);
    return { ...this.span(), target, result: prng.pick(["equal", "greater", "less", "notEqual"]) };
  }

  span() {
    const { prng } = this, keys = [...VISIBLE_KEYS, ...HIDDEN_KEYS];
    if (prng.chance(300)) return ALL;
    return { key: utf8(prng.pick(keys)), rangeEnd: utf8(prng.pick(["", "\0", ...keys])) };
  }
}

Deno.test("random requests get the responses of a store without the v2 keys, and leave those alone", async () => {
  for (let seed = 1; seed <= 4; seed++) {
    const { ours, writeHidden, askBoth } = await twins(), prng = new Prng(seed);
    const requests = new Requests(prng, () => ours.member.machine.kv.revision);
    const hidden = () =>
      ours.member.read(rangeRequest({ key: utf8("__v2__/"), rangeEnd: utf8("__v2__0") })).kvs;

    for (let count = 0; count < 1_500; count++) {
      if (count > 200 && prng.chance(100)) await writeHidden(prng.pick(HIDDEN_KEYS), String(prng.below(3)));
      const before = hidden();
      await askBoth(requests.op(2));
      assert.deepEqual(hidden(), before);
    }
  }
});

Deno.test("a large response on both sides of the v2 keys is right, and is still sent in pieces", async () => {
  const { writeHidden, askBoth } = await twins({ maxTxnOps: 2_000 });
  const puts = (prefix: string, length: number) =>
    txnRequest({ success: Array.from({ length }, (_, at) => put(prefix + at, String(at % 7))) });
  await askBoth(puts("A", 3));
  await writeHidden("__v2__/e");
  await askBoth(puts("a", 1_500));

  for (
    const request of [
      rangeRequest(ALL),
      rangeRequest({ ...ALL, limit: 1_200, sortOrder: "descend" }),
      rangeRequest({ ...ALL, limit: 1_200, sortTarget: "value", keysOnly: true }),
      deleteRangeRequest({ ...ALL, prevKv: true }),
    ]
  ) assert.notEqual(storedPairsOf((await askBoth(request)).result), null);
});

Deno.test("a write under __v2__/ is refused by name, also in a branch that is not taken", async () => {
  const host = await Host.started();
  const deletion = deleteRangeRequest({ key: utf8("__v2__/"), rangeEnd: utf8("__v2__0") });
  const nested = txnRequest({ failure: [txnRequest({ success: [put("__v2__/a/enabled")] })] });

  for (const request of [put("__v2__/"), deletion, nested]) {
    assert.match((await host.askView(request)).message, /keys under __v2__\/ hold Flotilla's v2 store/);
  }
});

Deno.test("limits, permissions and alarms judge the request that the client sent", async () => {
  const { writeHidden, askBoth } = await twins({ maxTxnOps: 3 });
  const exists = compare({ ...ALL, target: { kind: "version", value: 0 }, result: "greater" });
  const ranges = (length: number) => Array.from({ length }, () => rangeRequest(ALL));
  const guardedPut = txnRequest({ compare: [exists], success: [put("a")], failure: [put("a")] });
  await writeHidden("__v2__/e");

  assert.equal(
    (await askBoth(txnRequest({ compare: [exists], success: [put("a"), ...ranges(2)] }))).kind,
    "ok",
  );
  assert.equal(await askBoth(txnRequest({ success: ranges(4) })), ETCD_ERRORS.tooManyOps);
  assert.equal(await askBoth(rangeRequest({ ...ALL, key: utf8("") })), ETCD_ERRORS.emptyKey);

  await askBoth({ kind: "alarm", action: "activate", member: null, alarm: "noSpace" });
  assert.equal(await askBoth(guardedPut), ETCD_ERRORS.noSpace);
  await askBoth({ kind: "alarm", action: "deactivate", member: null, alarm: "noSpace" });

  for (const name of ["root", "ann"]) {
    await askBoth({ kind: "userAdd", name, passwordHash: "", noPassword: true });
    await askBoth({ kind: "roleAdd", name });
    await askBoth({ kind: "userGrantRole", name, role: name });
  }
  const permission = { type: "readWrite", key: utf8("__v2__0"), rangeEnd: utf8("\0") } as const;
  await askBoth({ kind: "roleGrantPermission", name: "ann", permission });
  await askBoth({ kind: "authEnable" });
  const wider = { key: utf8("__v2__/e"), rangeEnd: utf8("\0") };
  for (const request of [rangeRequest(wider), deleteRangeRequest(wider), guardedPut]) {
    assert.equal(await askBoth(request, { kind: "anonymous" }), ETCD_ERRORS.userEmpty);
    assert.equal(await askBoth(request, { kind: "commonName", name: "ann" }), ETCD_ERRORS.permissionDenied);
    assert.equal((await askBoth(request, { kind: "commonName", name: "root" })).kind, "ok");
  }
});

Deno.test("a comparison on both sides of the v2 keys is right if a side changes before it is evaluated", async () => {
  for (const success of [[], [put("b")]]) {
    const host = await Host.started();
    await host.askStore(put("__v2__/e"));
    await host.askStore(put("A"));
    host.beforeRequest = (request) => {
      if (request.compare.length === 0) return;
      host.beforeRequest = () => {};
      void host.askStore(txnRequest({ success: [deleteRangeRequest({ key: utf8("A") }), put("a")] }));
    };
    const exists = compare({ ...ALL, target: { kind: "version", value: 0 }, result: "greater" });

    const { result } = await host.askView(txnRequest({ compare: [exists], success }));

    assert.equal(result.succeeded, true);
  }
});

Deno.test("without v2 keys, a read goes to the member as it is, and is repeated if the first one arrives", async () => {
  const host = await Host.started(), range = rangeRequest(ALL), asked: ClientRequest[] = [];
  host.beforeRequest = (request) => void asked.push(request);
  await host.askView(range);
  assert.deepEqual(asked, [range]);

  host.beforeRequest = () => void host.member.machine.kv.apply(put("__v2__/e"));
  assert.deepEqual((await host.askView(range)).result.kvs, []);
});

Deno.test("a watch gets no event of a v2 key, however many there are", async () => {
  const host = await Host.started({ maxTxnOps: 200 });
  const live = host.watchUntilEnd({});
  const many = Array.from({ length: 200 }, (_, at) => put(`__v2__/n/${at}`));

  // More responses than a stream may leave unacknowledged.
  for (let count = 0; count < 40; count++) await host.askStore(put("__v2__/e"));
  await host.askView(put("A"));
  await host.askStore(txnRequest({ success: many }));
  await host.askView(put("end"));

  for (const results of [await live, await host.watchUntilEnd({ startRevision: 1, prevKv: true })]) {
    assert.deepEqual(results.flatMap(({ events }) => events.map(({ kv }) => fromUtf8(kv.key))), ["A", "end"]);
    assert(results.every(({ events }) => events.length > 0));
  }
});

Deno.test("a series of fragments ends, even if its last one has only v2 keys", async () => {
  const host = await Host.started({ maxRequestBytes: 1_000_000 }), large = "x".repeat(900_000);
  for (const key of ["A", "__v2__/e"]) await host.askStore(put(key, large));
  const watched = host.watchUntilEnd({ fragment: true, prevKv: true });

  await host.askStore(deleteRangeRequest(ALL));
  await host.askStore(rangeRequest(ALL));
  await host.askView(put("end"));

  const shapes = (await watched).map(({ events, fragment }) => [events.length, fragment]);
  assert.deepEqual(shapes, [[1, true], [0, false], [1, false]]);
});

Deno.test("v2 writes do not keep progress reports from a watch that has asked for them", async () => {
  const host = await Host.started({ progressMs: 0 });
  const watches = [host.watchUntilEnd({ progressNotify: true }), host.watchUntilEnd({})];

  await host.askStore(put("__v2__/e"));
  await host.askView(put("end"));

  const counts = (await Promise.all(watches)).map((results) => results.map(({ events }) => events.length));
  assert.deepEqual(counts, [[0, 1], [1]]);
});

Deno.test("the keys of a lease do not include one under __v2__/", async () => {
  const host = await Host.started(), id = "0000000000000007";
  await host.askStore({ kind: "leaseGrant", id, ttl: 100 });
  for (const key of ["__v2__/x", "a"]) await host.askStore({ ...put(key), lease: id });

  const { result } = await host.askView({ kind: "leaseTimeToLive", id, keys: true });

  assert.deepEqual(result.keys.map(fromUtf8), ["a"]);
});
