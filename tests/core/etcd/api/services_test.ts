// The API's calls as a host makes them: request bytes in, response bytes out.

import { create, fromBinary, type JsonValue, toBinary } from "@bufbuild/protobuf";
import assert from "node:assert/strict";
import { ETCD_ERRORS, type EtcdError, isEtcdError } from "#core/base/etcd_error.ts";
import { fromHex, toHex, utf8 } from "#core/base/bytes.ts";
import { clusterId, memberId } from "#core/base/ids.ts";
import type { MemberAnswer } from "#core/etcd/api/answers.ts";
import { ETCD_METHODS, refusalAtLearner } from "#core/etcd/api/services.ts";
import { compare, putRequest, rangeRequest, txnRequest } from "#core/member/kv/requests.ts";
import type { ClientRequest, ClientResult } from "#core/member/io.ts";
import { parseJsonExactly } from "#core/member/wire/json_numbers.ts";
import {
  MemberListResponseSchema,
  RangeRequestSchema,
  StatusResponseSchema,
  TxnResponseSchema,
} from "#core/member/wire/gen/rpc_pb.ts";
import { ManualMember } from "../../member/manual_member.ts";

const CONTEXT = { unixSeconds: 1_700_000_000 };

Deno.test("the answer to a get has the header bytes that etcdctl is tested with", () => {
  const answer = withHeader({
    kind: "range",
    revision: 2,
    kvs: [{ key: utf8("abc"), value: utf8("123"), createRevision: 2, modRevision: 2, version: 1, lease: "" }],
    more: false,
    count: 1,
  });

  const bytes = findMethod("KV", "Range").writeResponse(answer);

  const header = "0893e7f693d4c586e134" + "10edb09e9cd8e8bc54" + "1802" + "2002";
  const kv = "0a03616263" + "1002" + "1802" + "2001" + "2a03313233";
  assert.equal(toHex(bytes), "0a17" + header + "1210" + kv + "2001");
});

Deno.test("64-bit fields of a request become safe numbers with the same meaning", () => {
  const bytes = toBinary(
    RangeRequestSchema,
    create(RangeRequestSchema, {
      key: utf8("k"),
      limit: -1n,
      revision: 0x7fff_ffff_ffff_ffffn,
      minModRevision: -5n,
      sortOrder: 2,
      sortTarget: 3,
    }),
  );

  assert.deepEqual(
    decodeRequest("KV", "Range", bytes),
    rangeRequest({
      key: utf8("k"),
      revision: Number.MAX_SAFE_INTEGER,
      minModRevision: -5,
      sortOrder: "descend",
      sortTarget: "mod",
    }),
  );
});

Deno.test("a transaction is read from JSON with either spelling of its fields, as the gateway's clients write it", () => {
  const expected = txnRequest({
    compare: [compare({ key: utf8("foo"), target: { kind: "create", value: 0 } })],
    success: [putRequest({ key: utf8("foo"), value: utf8("bar") })],
  });
  const method = findMethod("KV", "Txn");

  const spellings = [
    {
      compare: [{ target: "CREATE", key: "Zm9v", createRevision: "0" }],
      success: [{ requestPut: { key: "Zm9v", value: "YmFy" } }],
    },
    {
      compare: [{ target: 1, key: "Zm9v", create_revision: 0 }],
      success: [{ request_put: { key: "Zm9v", value: "YmFy" } }],
    },
  ];

  for (const json of spellings) {
    assert.deepEqual(method.readRequestJson(json, CONTEXT), { kind: "read", request: expected });
  }
  // Unknown fields are ignored, as in etcd's gateway. This operation is then empty and has no kind.
  const goJson = {
    compare: [{ result: 0, target: 1, key: "Zm9v", TargetUnion: null }],
    success: [{ Request: { RequestPut: { key: "Zm9v", value: "YmFy" } } }],
  };
  assert.deepEqual(method.readRequestJson(goJson, CONTEXT), {
    kind: "read",
    request: ETCD_ERRORS.keyNotFound,
  });
});

Deno.test("empty parts of a transaction get etcd's error or its default value", () => {
  // success: one operation without a kind. compare: target LEASE with no value, on key "k".
  assert.equal(decodeRequest("KV", "Txn", fromHex("1200")), ETCD_ERRORS.keyNotFound);
  assert.deepEqual(
    decodeRequest("KV", "Txn", fromHex("0a05" + "1004" + "1a016b")),
    txnRequest({ compare: [compare({ key: utf8("k"), target: { kind: "lease", value: "" } })] }),
  );
  const unknownTarget = decodeRequest("KV", "Txn", fromHex("0a02" + "1009"));
  assert.ok(unknownTarget.kind === "error" && unknownTarget.code === "invalidArgument");
});

Deno.test("deeply nested transactions are refused as malformed, and do not overflow the stack", () => {
  let bytes = new Uint8Array(0);
  for (let depth = 0; depth < 2000; depth++) {
    const inner = Uint8Array.of(0x22, ...lengthVarint(bytes), ...bytes);
    bytes = Uint8Array.of(0x12, ...lengthVarint(inner), ...inner);
  }

  assert.equal(findMethod("KV", "Txn").readRequest(bytes, CONTEXT).kind, "malformed");
});

Deno.test("each part of a transaction's answer has its own header, with the revision alone", () => {
  const bytes = findMethod("KV", "Txn").writeResponse(withHeader({
    kind: "txn",
    revision: 9,
    succeeded: true,
    responses: [
      { kind: "put", revision: 9, prevKv: null },
      { kind: "txn", revision: 0, succeeded: false, responses: [] },
    ],
  }));

  const { header, responses } = fromBinary(TxnResponseSchema, bytes);
  assert.equal(header?.revision, 9n);
  assert.ok(responses[0]?.response.case === "responsePut");
  assert.deepEqual(
    [responses[0].response.value.header?.revision, responses[0].response.value.header?.memberId],
    [9n, 0n],
  );
  assert.ok(
    responses[1]?.response.case === "responseTxn" && responses[1].response.value.header?.revision === 0n,
  );
});

Deno.test("JSON answers have etcd's field names and 64-bit integers as text, and omit zeros", () => {
  const json = findMethod("KV", "Txn").writeResponseJson(withHeader({
    kind: "txn",
    revision: 2,
    succeeded: true,
    responses: [{ kind: "put", revision: 2, prevKv: null }],
  }));

  assert.equal(
    JSON.stringify(json),
    '{"header":{"cluster_id":"3801629817145504659","member_id":"47555275972384877","revision":"2","raft_term":"2"},' +
      '"succeeded":true,"responses":[{"response_put":{"header":{"revision":"2"}}}]}',
  );
});

Deno.test("membership calls carry ids, URLs and the time, and are refused where etcd refuses them", () => {
  const added = decodeRequest(
    "Cluster",
    "MemberAdd",
    fromHex("0a0a" + toHex(utf8("http://b:1")) + "0a0a" + toHex(utf8("http://a:1")) + "1001"),
  );
  assert.deepEqual(added, {
    kind: "memberAdd",
    peerUrls: ["http://a:1", "http://b:1"],
    isLearner: true,
    unixSeconds: CONTEXT.unixSeconds,
  });
  assert.equal(decodeRequest("Cluster", "MemberAdd", new Uint8Array(0)), ETCD_ERRORS.memberBadUrls);
  assert.equal(decodeRequest("Cluster", "MemberRemove", new Uint8Array(0)), ETCD_ERRORS.memberNotFound);
  assert.deepEqual(decodeRequest("Cluster", "MemberRemove", fromHex("08edb09e9cd8e8bc54")), {
    kind: "memberRemove",
    member: "00a8f3458387986d",
  });

  const member = {
    id: memberId("fd422379fda50e48"),
    name: "infra3",
    peerUrls: ["http://p:1"],
    clientUrls: ["http://c:1"],
    isLearner: false,
  };
  const bytes = findMethod("Cluster", "MemberList").writeResponse(
    withHeader({ kind: "members", members: [member], changed: null }),
  );
  const [listed] = fromBinary(MemberListResponseSchema, bytes).members;
  assert.deepEqual(
    [listed?.ID, listed?.name, listed?.peerURLs],
    [0xfd422379fda50e48n, "infra3", [
      "http://p:1",
    ]],
  );
});

Deno.test("a status contains its leader's id, or zero without a leader", () => {
  const status = {
    kind: "status",
    version: "3.4.23",
    dbSizeBytes: 20_480,
    dbSizeInUseBytes: 16_384,
    leader: memberId("fd422379fda50e48"),
    raftIndex: 12,
    raftAppliedIndex: 11,
    raftTerm: 3,
    isLearner: false,
    errors: [],
    clusterVersion: "3.4.0",
    quotaBytes: 0,
    downgrade: null,
  } as const;
  const write = (result: ClientResult) =>
    fromBinary(StatusResponseSchema, findMethod("Maintenance", "Status").writeResponse(withHeader(result)));

  assert.equal(write(status).leader, 0xfd422379fda50e48n);
  assert.equal(write(status).dbSize, 20_480n);
  const leaderless = write({ ...status, leader: null, errors: ["etcdserver: no leader"] });
  assert.deepEqual([leaderless.leader, leaderless.errors], [0n, ["etcdserver: no leader"]]);
});

Deno.test("a member list's header has no revision, and an alarm's answer has no header", () => {
  const members = findMethod("Cluster", "MemberList").writeResponseJson(
    withHeader({ kind: "members", members: [], changed: null }),
  );
  const alarms = findMethod("Maintenance", "Alarm").writeResponseJson(
    withHeader({ kind: "alarms", alarms: [{ member: memberId("0000000000000005"), alarm: "noSpace" }] }),
  );

  assert.equal(
    JSON.stringify(members),
    '{"header":{"cluster_id":"3801629817145504659","member_id":"47555275972384877","raft_term":"2"}}',
  );
  assert.equal(JSON.stringify(alarms), '{"alarms":[{"memberID":"5","alarm":"NOSPACE"}]}');
});

Deno.test("lease ids of 64 bits are read from and written to JSON numbers exactly", () => {
  const body = '{"TTL":10,"ID":9223372036854775807,"note":"ID\\":12345678901234567890"}';
  const grant = findMethod("Lease", "LeaseGrant").readRequestJson(parseJsonExactly(body), CONTEXT);
  assert.deepEqual(grant, {
    kind: "read",
    request: { kind: "leaseGrant", id: "7fffffffffffffff", ttl: 10 },
  });
  const answer = withHeader({ kind: "leaseGrant", revision: 2, id: "7fffffffffffffff", ttl: 10 });
  const json = findMethod("Lease", "LeaseGrant").writeResponseJson(answer) as { ID: string };
  assert.equal(json.ID, "9223372036854775807");
  assert.deepEqual(
    parseJsonExactly('[-12345678901234567890,1234567890123456.5,123456789012345,"1234567890123456"]'),
    [
      "-12345678901234567890",
      1234567890123456.5,
      123456789012345,
      "1234567890123456",
    ],
  );
});

Deno.test("requests about alarms and leases are decoded as etcdctl sends them", () => {
  // action: DEACTIVATE, memberID: 5, alarm: NOSPACE
  assert.deepEqual(decodeRequest("Maintenance", "Alarm", fromHex("0802" + "1005" + "1801")), {
    kind: "alarm",
    action: "deactivate",
    member: "0000000000000005",
    alarm: "noSpace",
  });
  assert.deepEqual(decodeRequest("Lease", "LeaseGrant", fromHex("080a")), {
    kind: "leaseGrant",
    id: "",
    ttl: 10,
  });
  // The missing lease is only reported when the entry is applied, because an alarm's error may come first.
  assert.deepEqual(decodeRequest("Lease", "LeaseRevoke", new Uint8Array(0)), {
    kind: "leaseRevoke",
    id: "0000000000000000",
  });
  assert.deepEqual(decodeRequest("Lease", "LeaseTimeToLive", fromHex("08b960" + "1001")), {
    kind: "leaseTimeToLive",
    id: "0000000000003039",
    keys: true,
  });
  assert.equal(refusalAtLearner(rangeRequest({ key: utf8("k") })), ETCD_ERRORS.notSupportedForLearner);
  assert.equal(refusalAtLearner(rangeRequest({ key: utf8("k"), serializable: true })), null);
});

Deno.test("arbitrary bytes for any method either decode or are reported as malformed, and never throw", () => {
  for (const method of ETCD_METHODS.values()) {
    for (const hex of ["ff", "08", "ffffffffffffffffffffff01"]) {
      assert.equal(method.readRequest(fromHex(hex), CONTEXT).kind, "malformed", method.path);
    }
    assert.equal(method.readRequest(new Uint8Array(0), CONTEXT).kind, "read", method.path);
  }
});

function findMethod(service: string, name: string) {
  const method = ETCD_METHODS.get(`/etcdserverpb.${service}/${name}`);
  assert.ok(method !== undefined);
  return method;
}

function decodeRequest(service: string, name: string, bytes: Uint8Array): ClientRequest | EtcdError {
  const read = findMethod(service, name).readRequest(bytes, CONTEXT);
  assert.ok(read.kind === "read" && !("password" in read.request));
  return read.request;
}

function withHeader(result: ClientResult): MemberAnswer {
  return {
    header: {
      clusterId: clusterId("34c21a2d427db393"),
      memberId: memberId("00a8f3458387986d"),
      revision: 2,
      raftTerm: 2,
    },
    result,
  };
}

function lengthVarint(bytes: Uint8Array): number[] {
  const digits = [];
  let rest = bytes.length;
  for (; rest > 0x7f; rest >>>= 7) digits.push((rest & 0x7f) | 0x80);
  return [...digits, rest];
}

/**
 * Requests to a single member, in this order, with its answers as JSON without headers; an error is given by
 * its message.
 */
const CONVERSATION: readonly (readonly [method: string, request: JsonValue, answer: unknown])[] = [
  ["Lease/LeaseGrant", { ID: 7, TTL: 10 }, { ID: "7", TTL: "10" }],
  ["KV/Put", { key: "YQ==", value: "MQ==", lease: 7 }, {}],
  ["Lease/LeaseTimeToLive", { ID: "7", keys: true }, { ID: "7", TTL: "9", grantedTTL: "10", keys: ["YQ=="] }],
  ["Lease/LeaseTimeToLive", { ID: "8" }, { ID: "8", TTL: "-1" }],
  ["Lease/LeaseLeases", {}, { leases: [{ ID: "7" }] }],
  [
    "KV/DeleteRange",
    { key: "YQ==", prev_kv: true },
    {
      deleted: "1",
      prev_kvs: [{
        key: "YQ==",
        value: "MQ==",
        create_revision: "2",
        mod_revision: "2",
        version: "1",
        lease: "7",
      }],
    },
  ],
  ["Lease/LeaseRevoke", { ID: "7" }, {}],
  ["KV/Compact", { revision: "3" }, {}],
  ["KV/Compact", { revision: "3" }, "etcdserver: mvcc: required revision has been compacted"],
  // The hash of an empty store, as in tests/core/member/kv/kv_hash_test.ts.
  ["Maintenance/HashKV", {}, { hash: 1084519789, compact_revision: "3" }],
  ["Maintenance/Defragment", {}, {}],
  ["Maintenance/MoveLeader", { targetID: "1" }, {}],
  ["Maintenance/MoveLeader", {}, "etcdserver: bad leader transferee"],
  ["Auth/RoleGrantPermission", { name: "r" }, "etcdserver: permission not given"],
  ["Cluster/MemberPromote", { ID: "1" }, "etcdserver: can only promote a learner member"],
  [
    "Cluster/MemberUpdate",
    { ID: "1", peerURLs: ["http://n1:1"] },
    { members: [{ ID: "1", name: "n1", peerURLs: ["http://n1:1"], clientURLs: ["http://n1:2379"] }] },
  ],
  // With these requests every member of etcd 3.4 exits, because its transport needs an address.
  [
    "Cluster/MemberUpdate",
    { ID: "1", peerURLs: ["10.0.0.5:2380"] },
    "etcdserver: given member URLs are invalid",
  ],
  ["Cluster/MemberUpdate", { ID: "1" }, "etcdserver: given member URLs are invalid"],
  ["Auth/RoleAdd", { name: "reader" }, {}],
  ["Auth/RoleGrantPermission", { name: "reader", perm: { permType: "READ", key: "YQ==" } }, {}],
  ["Auth/RoleGet", { role: "reader" }, { perm: [{ key: "YQ==" }] }],
  ["Auth/RoleList", {}, { roles: ["reader"] }],
  ["Auth/UserAdd", { name: "ann", options: { no_password: true } }, {}],
  ["Auth/UserGrantRole", { user: "ann", role: "reader" }, {}],
  ["Auth/UserGet", { name: "ann" }, { roles: ["reader"] }],
  ["Auth/UserRevokeRole", { name: "ann", role: "reader" }, {}],
  ["Auth/UserList", {}, { users: ["ann"] }],
  ["Auth/RoleRevokePermission", { role: "reader", key: "YQ==" }, {}],
  ["Auth/RoleDelete", { role: "reader" }, {}],
  ["Auth/UserDelete", { name: "ann" }, {}],
  ["Auth/AuthEnable", {}, "etcdserver: root user does not exist"],
  ["Auth/AuthDisable", {}, {}],
];

Deno.test("a member answers the requests of every service", () => {
  const member = ManualMember.alone();
  for (const [name, body, expected] of CONVERSATION) {
    const method = findMethod(...name.split("/") as [string, string]);
    const read = method.readRequestJson(parseJsonExactly(JSON.stringify(body)), CONTEXT);
    assert(read.kind === "read" && !("password" in read.request), name);
    const response = isEtcdError(read.request) ? read.request : member.askInSteps(read.request);

    assert.deepEqual(
      isEtcdError(response) ? response.message : withoutHeader(method.writeResponseJson(response)),
      expected,
      `${name} ${JSON.stringify(body)}`,
    );
  }
});

function withoutHeader(json: JsonValue): unknown {
  const { header: _, ...rest } = json as { readonly header?: JsonValue };
  return rest;
}
