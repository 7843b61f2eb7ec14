// What a member reports about its clients: on a real member, through the calls that a server makes.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { ClientActivity } from "#core/etcd/activity/client_activity.ts";
import { ETCD_CALLS, openStream } from "#core/etcd/api/stream_services.ts";
import { deleteRangeRequest, prefixEnd, putRequest, rangeRequest } from "#core/member/kv/requests.ts";
import { nameOfKeys, nameText } from "#core/member/view/key_name.ts";
import { message } from "#core/member/raft/message.ts";
import { A, B } from "../../member/manual_member.ts";
import { LoneMember } from "./lone_member.ts";

const idOf = (number) => number.toString(16).padStart(16, "0");

class Host extends LoneMember {
  nowMs = 0;
  clients = new ClientActivity({
    member: this.member,
    nowMs: () => this.nowMs,
    isHidden: (key) => key.startsWith("__v2__/"),
  });
  port = this.clients.follow(this.driver);

  constructor(size = 1) {
    super(size);
    this.clients.setRead(true);
  }

  send(request) {
    const requestId = this.port.request(request, () => {});
    this.settle();
    return requestId;
  }

  pass(ms) {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs; this.nowMs += 100) this.tick();
  }

  register(number, key, ttl = 5) {
    const id = idOf(number);
    this.send({ kind: "leaseGrant", id, ttl });
    this.send(putRequest({ key: utf8(key), value: utf8("up"), lease: id }));
    this.send({ kind: "leaseKeepAlive", id });
  }

  watch(prefixes, { requireLeader = false, reads = true } = {}) {
    const sink = { send: () => reads && call.ackResponses(1), end() {} };
    const context = { member: this.clients.follow(this.driver), requireLeader };
    const call = openStream(ETCD_CALLS.get("/etcdserverpb.Watch/Watch"), context, sink);
    for (const prefix of prefixes) {
      const rangeEnd = prefixEnd(utf8(prefix)).toBase64();
      call.takeJson({ create_request: { key: utf8(prefix).toBase64(), range_end: rangeEnd } });
    }
    this.settle();
    return call;
  }
}

Deno.test("a lease is reported by its key, and its end as expired or revoked when that is applied", () => {
  const host = new Host();
  host.register(1, "/services/a");
  host.register(2, "/services/b");
  host.pass(2_000);
  const { leases, changes } = host.clients.takeReport();
  assert.deepEqual(leases.map(({ name, state, renewedAgoMs }) => [nameText(name), state, renewedAgoMs]), [
    ["/services/a", "renewed", 2_000],
    ["/services/b", "renewed", 2_000],
  ]);
  assert.deepEqual(changes.map(({ kind }) => kind), ["leased", "leased"]);

  host.send({ kind: "leaseRevoke", id: idOf(2) });
  host.pass(4_000);

  const { endedLeases, leaseCount } = host.clients.takeReport();
  assert.deepEqual(endedLeases.map(({ how, name, ttl }) => [how, name.key, ttl]), [
    ["revoked", "/services/b", 0],
    ["expired", "/services/a", 5],
  ]);
  assert.equal(leaseCount, 0);
});

Deno.test("without a leader, renewals are stuck, requests fail, and a watch that requires one is ended", () => {
  const host = new Host(3);
  host.driver.receive(message({ kind: "heartbeat", from: B, to: A, term: 9 }));
  host.watch(["/plain/"]);
  host.watch(["/strict/"], { requireLeader: true });
  host.watch(["/left/"]).cancel();
  host.send({ kind: "leaseKeepAlive", id: idOf(1) });
  host.port.cancel(host.send({ kind: "leaseKeepAlive", id: idOf(2) }));
  host.port.cancel(host.send(rangeRequest({ key: utf8("a") })));
  host.send(putRequest({ key: utf8("a"), value: utf8("1") }));
  assert.deepEqual(host.clients.dependents, { leaseCount: 2, watchCount: 2 });
  host.nowMs += 1_500;
  assert.deepEqual(host.clients.takeReport().leases.map(({ state }) => state), ["waiting", "renewed"]);

  host.pass(8_000);

  const { requests, leases, watches, endedWatches } = host.clients.takeReport();
  assert.equal(leases[0].state, "failed");
  assert.deepEqual(watches.map(({ from }) => from), ["/plain/"]);
  assert.deepEqual(endedWatches, [{
    why: "noLeader",
    count: 1,
    range: { from: "/strict/", end: "/strict0" },
  }]);
  assert.deepEqual(
    [requests.reads, requests.writes],
    [{ served: 0, failed: 0, abandoned: 1 }, { served: 0, failed: 1, abandoned: 0 }],
  );
});

Deno.test("a request's own error is no failure, and a slow reader's watch keeps its position", () => {
  const host = new Host();
  host.watch(["/k"], { reads: false });
  host.watch(["/k"]);
  host.send(putRequest({ key: utf8("a"), value: utf8("1"), lease: idOf(9) }));
  for (let count = 0; count < 30; count++) host.send(putRequest({ key: utf8("/k"), value: utf8("1") }));
  host.pass(1_500);

  const { requests, watches, revision } = host.clients.takeReport();
  assert.deepEqual(requests.writes, { served: 31, failed: 0, abandoned: 0 });
  assert.deepEqual(watches.map(({ isSlow, position }) => [isSlow, position]), [
    [true, 16],
    [false, revision],
  ]);
});

Deno.test("a report stays small with 500 leases and 500 watches, and counts what it leaves out", () => {
  const host = new Host();
  for (let number = 1; number <= 500; number++) host.register(number, `/${number}/${"\x01".repeat(500)}`);
  host.watch(Array.from({ length: 500 }, (_, at) => `/w${at}/`));
  const reports = [host.clients.takeReport()];
  host.pass(7_000);
  reports.push(host.clients.takeReport());

  assert.deepEqual([reports[0].leaseCount, reports[0].watchCount], [500, 500]);
  assert.equal(reports[1].endedLeases.reduce((sum, { count }) => sum + count, 0), 500);
  for (const report of reports) assert.ok(JSON.stringify(report).length < 80_000);
});

Deno.test("a report has no v2 key, and under authentication only counts", () => {
  const host = new Host();
  host.send(putRequest({ key: utf8("__v2__/secret"), value: utf8("1") }));
  assert.deepEqual(host.clients.takeReport().changes, []);
  host.register(0xabc1, "/secret/a", 2);
  host.register(0xabc2, "/secret/b", 60);
  host.watch(["/secret/"]);
  host.send(deleteRangeRequest({ key: utf8("__v2__/secret") }));
  host.pass(4_000);
  Object.defineProperty(host.member.machine.auth, "enabled", { value: true });

  const report = host.clients.takeReport();

  assert.doesNotMatch(JSON.stringify(report), /secret|abc/);
  assert.deepEqual([report.leaseCount, report.watchCount, report.endedLeases[0].count], [1, 1, 1]);
});

Deno.test("a member that is followed has the state of one that is not", () => {
  const [followed, plain] = [new Host(), new Host()];
  plain.member.observe(null);
  plain.port = plain.driver;
  for (const host of [followed, plain]) {
    host.register(1, "a", 2);
    host.pass(4_000);
  }
  assert.deepEqual(followed.member.capture(), plain.member.capture());
});

Deno.test("several keys are named by their prefix, which ends between two characters", () => {
  const name = (...keys) => nameText(nameOfKeys(...keys.map((key) => String.fromCharCode(...utf8(key)))));
  assert.deepEqual(
    [name("/a/1", "/a/2"), name("/a", "/ab"), name("/名", "/吐"), name("\x1b[2J", "\x1b[2J")],
    ["/a/", "/a*", "/", "\\x1b[2J"],
  );
});
