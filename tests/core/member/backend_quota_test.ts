// The quota and its alarm, in an operator's order: full, compact, defragment, disarm. The numbers are those
// of etcd's own end-to-end test.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import { deleteRangeRequest, putRequest, rangeRequest, txnRequest } from "#core/member/kv/requests.ts";
import type { ClientRequest } from "#core/member/io.ts";
import { A, B, ManualMember } from "./manual_member.ts";

const big = (key: string) => putRequest({ key: utf8(key), value: new Uint8Array(4096) });
const small = putRequest({ key: utf8("small") });
const alarms: ClientRequest = { kind: "alarm", action: "get", member: null, alarm: "none" };
const disarm: ClientRequest = { kind: "alarm", action: "deactivate", member: A, alarm: "noSpace" };

Deno.test("a full database accepts no writes until it was compacted, defragmented and disarmed", () => {
  const member = ManualMember.alone({ quotaBackendBytes: 13 * 4096 });
  let putCount = 0;
  while (member.ask(big("k")).kind === "ok" && putCount < 100) putCount += 1;
  assert(putCount > 2 && putCount < 20, `${putCount} puts`);

  // The first put is refused because the space is used up; the following ones by the alarm, however small
  // they are.
  assert.equal(member.ask(big("k")), ETCD_ERRORS.noSpace);
  assert.equal(member.ask(small), ETCD_ERRORS.noSpace);
  assert.equal(member.ask({ kind: "leaseGrant", id: "", ttl: 10 }), ETCD_ERRORS.noSpace);
  assert.equal(member.ask(txnRequest({ failure: [small] })), ETCD_ERRORS.noSpace);
  assert.deepEqual(member.result(alarms, "alarms").alarms, [{ member: A, alarm: "noSpace" }]);
  const full = member.result({ kind: "status" }, "status");
  assert.deepEqual(full.errors, ["memberID:1 alarm:NOSPACE "]);

  // Requests that free space, or only read, are served.
  const { revision } = member.result(rangeRequest({ key: utf8("k"), serializable: true }), "range");
  member.result({ kind: "compact", revision, physical: true }, "compact");
  member.result(deleteRangeRequest({ key: utf8("none") }), "deleteRange");
  member.result(txnRequest({ success: [deleteRangeRequest({ key: utf8("none") })] }), "txn");
  const compacted = member.result({ kind: "status" }, "status");
  assert.equal(compacted.dbSizeBytes, full.dbSizeBytes, "a file does not shrink by itself");
  assert(compacted.dbSizeInUseBytes < full.dbSizeInUseBytes);

  assert.equal(member.askInSteps({ kind: "defragment" }).kind, "ok");
  const { dbSizeBytes, dbSizeInUseBytes } = member.result({ kind: "status" }, "status");
  assert.equal(dbSizeBytes, dbSizeInUseBytes);
  assert.equal(member.ask(small), ETCD_ERRORS.noSpace, "the alarm is still active");
  assert.deepEqual(member.result(disarm, "alarms").alarms, [{ member: A, alarm: "noSpace" }]);
  member.result(small, "put");
  assert.deepEqual(member.result(alarms, "alarms").alarms, []);
  assert.deepEqual(member.result(disarm, "alarms").alarms, [], "disarming an inactive alarm has no effect");
});

Deno.test("an alarm is raised once, however many puts are refused, and again after it was disarmed", () => {
  const member = ManualMember.alone({ quotaBackendBytes: 21_000 });
  const { lastIndex } = member.instance;
  for (let i = 0; i < 50; i++) member.ask(big("k"));
  assert.equal(member.instance.lastIndex, lastIndex + 1);

  member.ask(disarm);
  member.ask(big("k"));
  assert.deepEqual(member.result(alarms, "alarms").alarms, [], "it was raised a moment ago");
  member.tick(10);
  member.ask(big("k"));

  assert.deepEqual(member.result(alarms, "alarms").alarms, [{ member: A, alarm: "noSpace" }]);
});

Deno.test("without a quota nothing is refused", () => {
  const member = ManualMember.alone({ quotaBackendBytes: -1 });
  for (let i = 0; i < 50; i++) member.result(big(`k${i}`), "put");
});

Deno.test("a cluster with a corruption alarm refuses changes with etcd's error", () => {
  const member = ManualMember.alone();
  member.ask({ kind: "alarm", action: "activate", member: B, alarm: "corrupt" });

  for (const request of [small, deleteRangeRequest({ key: utf8("k") }), txnRequest({ success: [small] })]) {
    assert.equal(member.ask(request), ETCD_ERRORS.corrupt);
  }
  assert.equal(member.ask({ kind: "leaseGrant", id: "", ttl: 10 }), ETCD_ERRORS.corrupt);
  member.result(rangeRequest({ key: utf8("k") }), "range");
  member.result({ kind: "alarm", action: "deactivate", member: B, alarm: "corrupt" }, "alarms");
  member.result(small, "put");
});
