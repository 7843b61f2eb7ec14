// The streaming calls, as a gateway makes them: JSON in, JSON out, on one member. The expected texts are the
// answers of etcd 3.4.23 to the same requests.

import type { JsonValue } from "@bufbuild/protobuf";
import assert from "node:assert/strict";
import { WatchIds } from "#core/etcd/api/watch_ids.ts";
import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import type { AuthRequest, Credentials } from "#core/member/auth/requests.ts";
import { ETCD_ERRORS, type EtcdError } from "#core/base/etcd_error.ts";
import { ETCD_CALLS, type MemberPort } from "#core/etcd/api/stream_services.ts";
import { withCredentials } from "#core/etcd/api/member_port.ts";
import { deleteRangeRequest, putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import type { OnResponse } from "#core/member/driver.ts";
import type { ClientRequest } from "#core/member/io.ts";
import { parseJsonExactly } from "#core/member/wire/json_numbers.ts";
import type { OpenCall } from "#core/member/wire/rpc.ts";
import { A, CLUSTER } from "../../member/manual_member.ts";
import { LoneMember } from "./lone_member.ts";

type Json = { [key: string]: JsonValue };

class TestHost extends LoneMember {
  keys(): string[] {
    const answer = this.ask(rangeRequest({ key: utf8(" "), rangeEnd: utf8("~") }));
    assert(answer.kind === "ok" && answer.result.kind === "range");
    return answer.result.kvs.map(({ key }) => fromUtf8(key));
  }

  /** @param who the credentials of the caller. */
  call(path: string, body?: Json, who?: Credentials): Caller {
    const caller = new Caller(this, path, who);
    if (body) caller.send(body);
    return caller;
  }
}

class Caller {
  readonly #host: TestHost;
  readonly #call: OpenCall;
  readonly #received: Json[] = [];
  /** The error or null at its end; undefined while the call is open. */
  end: EtcdError | null | undefined = undefined;
  reads = true;

  constructor(host: TestHost, path: string, who?: Credentials) {
    const method = ETCD_CALLS.get(path);
    assert(method, path);
    this.#host = host;
    this.#call = method.open(
      { member: withCredentials(host.driver, who), requireLeader: false },
      {
        send: (response) => {
          // Both forms have the same content.
          assert(response.toBytes().length > 0);
          this.#received.push(response.toJson() as Json);
          if (this.reads) this.#call.ackResponses(1);
        },
        end: (error) => {
          assert.equal(this.end, undefined, "ended twice");
          this.end = error;
        },
      },
    );
  }

  send(body: Json): void {
    assert.equal(this.#call.takeJson(body), null);
    this.#host.settle();
  }

  halfClose(): void {
    this.#call.halfClose();
    this.#host.settle();
  }

  cancel(): void {
    this.#call.cancel();
    this.#host.settle();
  }

  taken(count: number): void {
    this.#call.ackResponses(count);
    this.#host.settle();
  }

  /** The responses since the last call, with only the revision of their headers. */
  received(): Json[] {
    return this.#received.splice(0).map(({ header, ...rest }) => ({
      at: (header as Json).revision ?? "0",
      ...rest,
    }));
  }
}

const base64 = (text: string) => btoa(text);
const grantLease = (host: TestHost, id: string) => host.ask({ kind: "leaseGrant", id, ttl: 60 });

Deno.test("a watch stream reads and writes etcd's JSON", () => {
  const host = new TestHost();
  const watch = host.call("/etcdserverpb.Watch/Watch", {
    create_request: { key: base64("foo"), prev_kv: true, filters: ["NODELETE"] },
  });
  host.ask(putRequest({ key: utf8("foo"), value: utf8("bar") }));
  host.ask(putRequest({ key: utf8("foo"), value: utf8("new") }));
  host.ask(deleteRangeRequest({ key: utf8("foo") }));
  watch.send({ create_request: { key: base64("foo"), range_end: base64("a") } });
  watch.send({ progress_request: {} });
  watch.send({ cancel_request: { watch_id: 0 } });

  const kv = { key: "Zm9v", create_revision: "2" };
  const [created, put, second, ...others] = watch.received();
  assert.deepEqual(created, { at: "1", created: true });
  assert.deepEqual(put, {
    at: "2",
    events: [{ kv: { ...kv, mod_revision: "2", version: "1", value: "YmFy" } }],
  });
  assert.deepEqual(second!.events, [{
    kv: { ...kv, mod_revision: "3", version: "2", value: "bmV3" },
    prev_kv: { ...kv, mod_revision: "2", version: "1", value: "YmFy" },
  }]);
  assert.deepEqual(others, [
    { at: "4", watch_id: "-1", created: true, canceled: true, cancel_reason: "mvcc: watcher range is empty" },
    { at: "4", watch_id: "-1" },
    { at: "4", canceled: true },
  ]);
  watch.halfClose();
  assert.equal(watch.end, undefined, "the watch stays open after the client half-closes");
});

Deno.test("a watch keeps any 64-bit ID, and neighbouring ones stay apart", () => {
  const host = new TestHost();
  const ids = [2n ** 63n - 1n, 2n ** 63n - 2n, -(2n ** 63n), 2n ** 53n + 1n, 2n ** 52n + 1n, 2n ** 52n].map(
    String,
  );
  const watch = host.call("/etcdserverpb.Watch/Watch");
  const create = (watch_id: string) => watch.send({ create_request: { key: base64("k"), watch_id } });
  const cancel = (watch_id: string) => watch.send({ cancel_request: { watch_id } });
  const receivedIds = () => watch.received().map(({ watch_id }) => watch_id);

  ids.forEach(create);
  assert.deepEqual(receivedIds(), ids);
  create(ids[0]!);
  assert.match(watch.received()[0]!.cancel_reason as string, /duplicate watch ID/);
  for (const id of [ids[1]!, ids[1]!, String(2n ** 63n - 3n)]) cancel(id);
  assert.deepEqual(receivedIds(), [ids[1]]);
  host.ask(putRequest({ key: utf8("k") }));
  assert.deepEqual(receivedIds(), ids.toSpliced(1, 1));
  create(ids[1]!);
  assert.deepEqual(receivedIds(), [ids[1]]);
});

Deno.test("a large watch ID that is cancelled and chosen again at once keeps its alias, which ends with it", () => {
  const ids = new WatchIds(), id = 2n ** 60n;
  const watchId = ids.toCreate(id);
  ids.ofResponse({ watchId, created: true });

  assert.equal(ids.toCreate(id), watchId);
  const responses = [{ cancelled: true }, { created: true }, {}, { cancelled: true }];

  assert.deepEqual(responses.map((fields) => ids.ofResponse({ watchId, ...fields })), [id, id, id, id]);
  assert.equal(ids.find(id), null);
});

Deno.test("a streaming call has its client's permissions until it ends", () => {
  const host = new TestHost();
  const users: readonly AuthRequest[] = [
    { kind: "userAdd", name: "root", passwordHash: "r", noPassword: false },
    { kind: "userGrantRole", name: "root", role: "root" },
    { kind: "userAdd", name: "ann", passwordHash: "a", noPassword: false },
    { kind: "roleAdd", name: "reader" },
    {
      kind: "roleGrantPermission",
      name: "reader",
      permission: { type: "read", key: utf8("a"), rangeEnd: utf8("b") },
    },
    { kind: "userGrantRole", name: "ann", role: "reader" },
    { kind: "authEnable" },
  ];
  for (const request of users) assert.equal(host.ask(request).kind, "ok");
  const ann: Credentials = { kind: "commonName", name: "ann" };

  const watch = host.call("/etcdserverpb.Watch/Watch", { create_request: { key: base64("a") } }, ann);
  watch.send({ create_request: { key: base64("b") } });
  watch.send({ cancel_request: { watch_id: 0 } });
  const lock = host.call("/v3lockpb.Lock/Lock", { name: base64("a") }, ann);
  watch.cancel();

  const denied = "rpc error: code = PermissionDenied desc = etcdserver: permission denied";
  assert.deepEqual(watch.received(), [
    { at: "1", created: true },
    { at: "1", watch_id: "-1", created: true, canceled: true, cancel_reason: denied },
    { at: "1", canceled: true },
  ]);
  // etcd's lock service returns errors without their code.
  assert.deepEqual(lock.end, { ...ETCD_ERRORS.permissionDenied, code: "unknown" });
});

Deno.test("lease keep-alives are answered in order, unknown leases without a TTL, until the client closes its side", () => {
  const host = new TestHost();
  grantLease(host, "0000000000003039");
  const stream = host.call("/etcdserverpb.Lease/LeaseKeepAlive");
  stream.send(parseJsonExactly('{"ID":12345}') as Json);
  stream.send(parseJsonExactly('{"ID":9223372036854775807}') as Json);
  stream.send({ ID: "12345" });
  stream.halfClose();

  assert.deepEqual(stream.received(), [
    { at: "1", ID: "12345", TTL: "60" },
    { at: "1", ID: "9223372036854775807" },
    { at: "1", ID: "12345", TTL: "60" },
  ]);
  assert.equal(stream.end, null);
});

Deno.test("an answer that is ready early waits for those before it, and one error ends the stream", () => {
  const answers: OnResponse[] = [];
  const cancelled: number[] = [];
  const member: MemberPort = {
    request: (_, onResponse) => answers.push(onResponse),
    streamMessage: () => {},
    ackResponses: () => {},
    cancel: (requestId) => cancelled.push(requestId),
  };
  const ids: unknown[] = [];
  const call = ETCD_CALLS.get("/etcdserverpb.Lease/LeaseKeepAlive")!.open(
    { member, requireLeader: false },
    {
      send: (response) => ids.push((response.toJson() as Json).ID),
      end: (error) => ids.push(error?.message),
    },
  );
  const header = { clusterId: CLUSTER, memberId: A, revision: 1, raftTerm: 1 };
  const answer = (place: number) => {
    const id = `${place}`.padStart(16, "0");
    answers[place - 1]!(
      { kind: "ok", header, result: { kind: "leaseKeepAlive", revision: 1, id, ttl: 5 } },
      true,
    );
  };
  for (const ID of [1, 2, 3, 4]) call.takeJson({ ID });

  answer(2);
  assert.deepEqual(ids, []);
  answer(1);
  assert.deepEqual(ids, ["1", "2"]);
  answers[2]!(ETCD_ERRORS.timeout, true);

  assert.deepEqual(ids, ["1", "2", "etcdserver: request timed out"]);
  assert.deepEqual(cancelled, [4]);
});

Deno.test("a lock passes from owner to owner in the order of their requests", () => {
  const host = new TestHost();
  for (const id of ["a", "b", "c"]) grantLease(host, id.padStart(16, "0"));
  const lock = (lease: string) =>
    host.call("/v3lockpb.Lock/Lock", { name: base64("m"), lease: `${parseInt(lease, 16)}` });
  const first = lock("a");
  assert.deepEqual(first.received(), [{ at: "2", key: base64("m/a") }]);
  const [second, third] = [lock("b"), lock("c")];
  assert.deepEqual([second.received(), third.received()], [[], []]);
  // The owner of the lock may request it again.
  assert.deepEqual(lock("a").received(), [{ at: "4", key: base64("m/a") }]);

  const unlock = host.call("/v3lockpb.Lock/Unlock", { key: base64("m/a") });
  assert.equal(unlock.end, null);
  assert.deepEqual(second.received(), [{ at: "5", key: base64("m/b") }]);
  assert.deepEqual([second.end, third.received(), third.end], [null, [], undefined]);
  host.ask({ kind: "leaseRevoke", id: "b".padStart(16, "0") });

  assert.deepEqual(third.received(), [{ at: "6", key: base64("m/c") }]);
});

Deno.test("a client that cancels its lock request leaves the queue, and the next one gets the lock", () => {
  const host = new TestHost();
  for (const id of ["a", "b", "c"]) grantLease(host, id.padStart(16, "0"));
  const lock = (lease: number) => host.call("/v3lockpb.Lock/Lock", { name: base64("m"), lease: `${lease}` });
  lock(10);
  const [second, third] = [lock(11), lock(12)];

  second.cancel();
  assert.deepEqual(host.keys(), ["m/a", "m/c"]);
  host.call("/v3lockpb.Lock/Unlock", { key: base64("m/a") });

  assert.equal(third.end, null);
  assert.equal(second.end, undefined, "a cancelled call gets no response");
});

// Those behind it no longer wait for it, so there would be two owners.
Deno.test("a waiter whose lease has ended gets neither the lock nor the lead", () => {
  for (
    const [path, message] of [
      ["/v3lockpb.Lock/Lock", "mutex: session is expired"],
      ["/v3electionpb.Election/Campaign", "election: not leader"],
    ]
  ) {
    const host = new TestHost();
    for (const id of ["a", "b", "c"]) grantLease(host, id.padStart(16, "0"));
    const [, second, third] = [10, 11, 12].map((lease) => host.call(path, { name: base64("m"), lease }));

    for (const id of ["b", "a"]) host.ask({ kind: "leaseRevoke", id: id.padStart(16, "0") });

    assert.deepEqual([second.received(), second.end?.message], [[], message]);
    assert.deepEqual([third.received().length, third.end], [1, null]);
  }
});

Deno.test("a waiter outlasts reads that time out, and hears of another error only once it has left the queue", () => {
  for (const error of [ETCD_ERRORS.timeout, ETCD_ERRORS.permissionDenied]) {
    const host = new TestHost(), errors = [error, error], ends = [];
    for (const id of ["a", "b"]) grantLease(host, id.padStart(16, "0"));
    host.call("/v3lockpb.Lock/Lock", { name: base64("m"), lease: 10 });
    const member = {
      ...withCredentials(host.driver, { kind: "member" }),
      request(request: ClientRequest, onResponse: OnResponse) {
        const failure = request.kind === "range" ? errors.pop() : undefined;
        return host.driver.request(request, (response, last) => onResponse(failure ?? response, last));
      },
    };
    const end = (error) => ends.push([error?.message, host.member.machine.kv.keyCount]);
    ETCD_CALLS.get("/v3lockpb.Lock/Lock").open({ member }, { send() {}, end }).takeJson({
      name: base64("m"),
      lease: 11,
    });
    host.settle();

    host.call("/v3lockpb.Lock/Unlock", { key: base64("m/a") });

    assert.deepEqual(ends, [[error === ETCD_ERRORS.timeout ? undefined : error.message, 1]]);
  }
});

Deno.test("observers and waiters need no event of the present revision, which a snapshot may lack", () => {
  const host = new TestHost();
  for (const id of ["a", "b"]) grantLease(host, id.padStart(16, "0"));
  const lock = (lease: number) => host.call("/v3lockpb.Lock/Lock", { name: base64("m"), lease });
  lock(10);
  host.ask(putRequest({ key: utf8("m/b"), lease: "b".padStart(16, "0") }));
  host.member.machine.kv.apply({ kind: "compact", revision: 3, physical: true });
  assert.equal(host.member.machine.hasWholeCompactRevision(), false);

  const observer = host.call("/v3electionpb.Election/Observe", { name: base64("boss") }), waiter = lock(11);
  host.call("/v3electionpb.Election/Campaign", { name: base64("boss"), lease: 10 });
  host.call("/v3lockpb.Lock/Unlock", { key: base64("m/a") });

  assert.deepEqual([observer.received().length, observer.end], [1, undefined]);
  assert.deepEqual([waiter.received().length, waiter.end], [1, null]);
});

Deno.test("a lock without a lease gets a 60-second lease, and an unknown lease gets etcd's error", () => {
  const host = new TestHost();
  const locked = host.call("/v3lockpb.Lock/Lock", { name: base64("m") });
  const [lease] = host.member.machine.kv.leases();
  assert.equal(lease!.grantedTtl, 60);
  assert.deepEqual(locked.received()[0]!.key, base64(`m/${lease!.id.replace(/^0+/, "")}`));

  const { end } = host.call("/v3lockpb.Lock/Lock", { name: base64("x"), lease: "77777" });

  assert.deepEqual(end, { kind: "error", code: "unknown", message: "etcdserver: requested lease not found" });
});

Deno.test("an election: campaign, proclaim, observe, resign, and the next candidate leads", () => {
  const host = new TestHost();
  for (const id of ["a", "b"]) grantLease(host, id.padStart(16, "0"));
  const election = (method: string, body: Json) => host.call(`/v3electionpb.Election/${method}`, body);
  const name = base64("e");
  assert.equal(election("Leader", { name }).end?.message, "election: no leader");
  const observer = election("Observe", { name });

  const [won] = election("Campaign", { name, lease: "10", value: base64("one") }).received();
  const leader = { name, key: base64("e/a"), rev: "2", lease: "10" };
  assert.deepEqual(won, { at: "2", leader });
  const waiting = election("Campaign", { name, lease: "11", value: base64("two") });
  assert.equal(election("Proclaim", { leader, value: base64("uno") }).end, null);
  assert.equal((election("Leader", { name }).received()[0]!.kv as Json).value, base64("uno"));
  assert.deepEqual(waiting.received(), []);
  assert.equal(election("Resign", { leader }).end, null);

  assert.deepEqual(waiting.received(), [{
    at: "3",
    leader: { name, key: base64("e/b"), rev: "3", lease: "11" },
  }]);
  const seen = observer.received().map(({ at, kv }) => [at, atob((kv as Json).value as string)]);
  assert.deepEqual(seen, [["2", "one"], ["4", "uno"], ["5", "two"]]);
  assert.deepEqual(election("Proclaim", { leader, value: "" }).end?.message, "election: not leader");
  assert.equal(election("Resign", { leader }).end, null, "resigning twice is no error");
  for (const method of ["Proclaim", "Resign"]) {
    assert.deepEqual(election(method, {}).end, {
      kind: "error",
      code: "unknown",
      message: '"leader" field must be provided',
    });
  }
});

Deno.test("a second campaign with another value proclaims that value, and a cancelled campaign resigns", () => {
  const host = new TestHost();
  for (const id of ["a", "b"]) grantLease(host, id.padStart(16, "0"));
  const campaign = (lease: number, value: string) =>
    host.call("/v3electionpb.Election/Campaign", {
      name: base64("e"),
      lease: `${lease}`,
      value: base64(value),
    });
  campaign(10, "one");
  const [again] = campaign(10, "uno").received();
  assert.deepEqual(again, {
    at: "3",
    leader: { name: base64("e"), key: base64("e/a"), rev: "2", lease: "10" },
  });

  const waiting = campaign(11, "two");
  assert.deepEqual(host.keys(), ["e/a", "e/b"]);
  waiting.cancel();

  assert.deepEqual(host.keys(), ["e/a"]);
});

Deno.test("an observer that reads slowly is waited for, and misses no proclamation of a leader", () => {
  const host = new TestHost();
  grantLease(host, "a".padStart(16, "0"));
  host.call("/v3electionpb.Election/Campaign", { name: base64("e"), lease: "10", value: base64("0") });
  const observer = host.call("/v3electionpb.Election/Observe", { name: base64("e") });
  observer.reads = false;
  observer.taken(1);
  const leader = { name: base64("e"), key: base64("e/a"), rev: "2", lease: "10" };
  for (let i = 1; i < 100; i++) {
    host.call("/v3electionpb.Election/Proclaim", { leader, value: base64(`${i}`) });
  }
  const first = observer.received();
  assert(first.length <= 17, `${first.length} unacknowledged responses`);

  observer.reads = true;
  observer.taken(first.length);

  const values = [...first, ...observer.received()].map(({ kv }) => atob((kv as Json).value as string));
  assert.deepEqual(values, Array.from({ length: 100 }, (_, i) => `${i}`));
});

Deno.test("invalid messages are malformed, and a call that has ended receives nothing", () => {
  for (const [path, method] of ETCD_CALLS) {
    const call = method.open(
      { member: new TestHost().driver, requireLeader: false },
      { send: () => {}, end: () => {} },
    );
    assert.equal(call.receive(Uint8Array.of(0xff))?.kind, "malformed", path);
    assert.equal(call.takeJson("text")?.kind, "malformed", path);
    call.cancel();
    assert.equal(call.receive(Uint8Array.of(0xff)), null);
  }
});
