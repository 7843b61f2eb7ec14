// How a member identifies its clients: by a token that it issued, a signed statement, or a certificate's
// name; and for how long.

import assert from "node:assert/strict";
import { type AuthRequest, type Credentials, ROOT } from "#core/member/auth/requests.ts";
import { EMPTY_BYTES, utf8 } from "#core/base/bytes.ts";
import { putRequest, rangeRequest } from "#core/member/kv/mod.ts";
import type { ClientRequest, ClientResponse } from "#core/member/io.ts";
import type { MemberOptions } from "#core/member/options.ts";
import type { ReleaseName } from "#core/member/release.ts";
import { ManualMember } from "./manual_member.ts";

const AS_ROOT: Credentials = { kind: "commonName", name: ROOT };
const INVALID = "etcdserver: invalid auth token";
const DENIED = "etcdserver: permission denied";
const OLD = "etcdserver: revision of auth store is old";
const READ_A = rangeRequest({ key: utf8("a") });
const READ_B = rangeRequest({ key: utf8("b") });

const USERS: readonly AuthRequest[] = [
  { kind: "userAdd", name: ROOT, passwordHash: "r", noPassword: false },
  { kind: "userGrantRole", name: ROOT, role: ROOT },
  { kind: "userAdd", name: "ann", passwordHash: "a", noPassword: false },
  { kind: "roleAdd", name: "reader" },
  {
    kind: "roleGrantPermission",
    name: "reader",
    permission: { type: "read", key: utf8("a"), rangeEnd: EMPTY_BYTES },
  },
  { kind: "userGrantRole", name: "ann", role: "reader" },
  { kind: "authEnable" },
];

/** A single member with ann, who may read `a`, and ticks of 100 ms. */
function withUsers(options: Partial<MemberOptions> = {}): ManualMember {
  const member = ManualMember.alone({ tokenTtlMs: 5000, ...options });
  for (const request of USERS) assert.equal(outcomeText(member.ask(request)), "ok", request.kind);
  return member;
}

function outcomeText(response: ClientResponse | undefined): string {
  return response === undefined ? "nothing yet" : response.kind === "error" ? response.message : "ok";
}

function logIn(member: ManualMember, name: string): Credentials {
  const { token } = member.result({ kind: "authenticate", name, simpleToken: "word" }, "token");
  return { kind: "token", token };
}

Deno.test("a token expires when it is unused, and when its user, the password or authentication is removed", () => {
  const invalidations: Record<string, (member: ManualMember) => ManualMember | void> = {
    "unused for its whole TTL": (member) => member.tick(50),
    "another password": (member) => {
      member.ask({ kind: "userChangePassword", name: "ann", passwordHash: "b" }, AS_ROOT);
    },
    "no such user": (member) => {
      member.ask({ kind: "userDelete", name: "ann" }, AS_ROOT);
    },
    "authentication disabled and enabled again": (member) => {
      member.ask({ kind: "authDisable" }, AS_ROOT);
      member.ask({ kind: "authEnable" });
    },
    "a restart": (member) => member.restarted(),
  };
  for (const [how, invalidate] of Object.entries(invalidations)) {
    const member = withUsers();
    const ann = logIn(member, "ann");
    const outcomes = [READ_A, READ_B, putRequest({ key: utf8("a") })].map((each) =>
      outcomeText(member.ask(each, ann))
    );
    assert.deepEqual(outcomes, ["ok", DENIED, DENIED]);
    for (let i = 0; i < 3; i++) {
      member.tick(40);
      assert.equal(outcomeText(member.ask(READ_A, ann)), "ok", "each use renews the token");
    }

    const after = invalidate(member) ?? member;

    assert.equal(outcomeText(after.ask(READ_A, ann)), INVALID, how);
  }
});

Deno.test("requests and watches wait for a token whose entry this member has not applied yet", () => {
  const member = withUsers();
  const stream = member.send({ kind: "watch", requireLeader: false }, nextToken(member));
  const create = {
    watchId: 0,
    key: utf8("a"),
    rangeEnd: EMPTY_BYTES,
    startRevision: 0,
    prevKv: false,
    noPut: false,
    noDelete: false,
    progressNotify: false,
    fragment: false,
  };
  member.handle({ kind: "streamMessage", requestId: stream, message: { kind: "create", create } });
  const [read, cancelled] = [member.send(READ_A, nextToken(member)), member.send(READ_A, nextToken(member))];
  member.handle({ kind: "cancel", requestId: cancelled });
  assert.deepEqual([stream, read, cancelled].map((id) => member.responsesTo(id).length), [0, 0, 0]);

  member.swapForCopy();
  logIn(member, "ann");
  member.tick();

  assert.deepEqual([stream, read, cancelled].map((id) => member.responsesTo(id).length), [1, 1, 0]);
  assert.equal(outcomeText(member.responsesTo(read)[0]?.response), "ok");
  const { response } = member.responsesTo(stream)[0]!;
  assert(response.kind === "ok" && response.result.kind === "watch" && response.result.created);
});

Deno.test("a token that was never issued is rejected, whether its log entry is missing or different", () => {
  const member = withUsers();
  const [waiting, next] = [member.send(READ_A, { kind: "token", token: "word.999" }), nextToken(member)];
  const overtaken = member.send(READ_A, next);
  member.ask(putRequest({ key: utf8("a") }), AS_ROOT);
  member.tick();
  assert.deepEqual([waiting, overtaken].map((id) => outcomeText(member.responsesTo(id)[0]?.response)), [
    "nothing yet",
    INVALID,
  ]);

  member.tick(member.options.timing.requestTimeoutTicks);

  assert.equal(outcomeText(member.responsesTo(waiting)[0]?.response), INVALID);
  assert.equal(outcomeText(member.ask(READ_A, { kind: "token", token: "no token at all" })), INVALID);
});

Deno.test("a signed token is valid until users or roles change, while a certificate's user gets the current permissions", () => {
  const member = withUsers();
  const { authRevision: revision } = member.result({ kind: "passwordOf", name: "ann" }, "password");
  const signed: Credentials = { kind: "signed", name: "ann", revision };
  const named: Credentials = { kind: "commonName", name: "ann" };
  assert.deepEqual([signed, named].map((caller) => outcomeText(member.ask(READ_A, caller))), ["ok", "ok"]);

  member.ask({ kind: "userRevokeRole", name: "ann", role: "reader" }, AS_ROOT);

  assert.deepEqual([signed, named].map((caller) => outcomeText(member.ask(READ_A, caller))), [OLD, DENIED]);
});

Deno.test("maintenance and membership requests need root, and are refused with the messages of etcd's services", () => {
  const member = withUsers();
  const maintenance: readonly ClientRequest[] = [
    { kind: "mayAdminister" },
    { kind: "defragment" },
    { kind: "hash" },
    { kind: "hashKv", revision: 0 },
  ];
  const outcomesFor = (caller?: Credentials) =>
    maintenance.map((request) => outcomeText(member.ask(request, caller)));

  assert.deepEqual(outcomesFor(AS_ROOT), maintenance.map(() => "ok"));
  assert.deepEqual(
    outcomesFor({ kind: "commonName", name: "ann" }),
    maintenance.map(() => "auth: permission denied"),
  );
  assert.deepEqual(outcomesFor(), maintenance.map(() => "auth: user name is empty"));
  const removal = { kind: "memberRemove", member: member.options.id } as const;
  assert.equal(outcomeText(member.ask(removal, { kind: "commonName", name: "ann" })), DENIED);
});

/** The token that the next entry issues, if that is an authentication. */
function nextToken(member: ManualMember): Credentials {
  const status = member.result({ kind: "status" }, "status");
  return { kind: "token", token: `word.${status.raftAppliedIndex + 1}` };
}

Deno.test("only a user that may read all keys of a lease sees which keys it has", () => {
  const member = withUsers(), ann = logIn(member, "ann");
  const { id } = member.result({ kind: "leaseGrant", id: "", ttl: 60 }, "leaseGrant");
  const timeToLive = (keys: boolean, caller?: Credentials) =>
    outcomeText(member.ask({ kind: "leaseTimeToLive", id, keys }, caller));
  member.ask(putRequest({ key: utf8("a"), lease: id }), AS_ROOT);
  assert.deepEqual(
    [timeToLive(true, ann), timeToLive(true), timeToLive(false)],
    ["ok", "etcdserver: user name is empty", "ok"],
  );

  member.ask(putRequest({ key: utf8("b"), lease: id }), AS_ROOT);

  assert.deepEqual(
    [timeToLive(true, ann), timeToLive(false, ann), timeToLive(true, AS_ROOT)],
    [DENIED, "ok", "ok"],
  );
});

Deno.test("in every release, member-wide operations and lease renewals require permission", () => {
  const ann: Credentials = { kind: "commonName", name: "ann" };
  const outcomesFor = (release: ReleaseName) => {
    const member = withUsers({ release });
    const { id } = member.result({ kind: "leaseGrant", id: "", ttl: 60 }, "leaseGrant");
    member.ask(putRequest({ key: utf8("a"), lease: id }), AS_ROOT);
    const requests: readonly ClientRequest[] = [
      { kind: "status" },
      { kind: "memberList", linearizable: false },
      { kind: "compact", revision: 1, physical: false },
      { kind: "leaseKeepAlive", id },
      { kind: "leaseLeases" },
    ];
    return requests.map((request) => outcomeText(member.ask(request, ann)));
  };

  assert.deepEqual(outcomesFor("3.4"), ["ok", "ok", DENIED, DENIED, "ok"]);
  assert.deepEqual(outcomesFor("3.5"), [DENIED, "ok", DENIED, DENIED, "ok"]);
  assert.deepEqual(outcomesFor("3.6"), ["ok", "ok", DENIED, DENIED, "ok"]);
});

Deno.test("since etcd 3.5, tokens are ignored while authentication is disabled", () => {
  const early: Credentials = { kind: "token", token: "abc.1" },
    late: Credentials = { kind: "token", token: "abc.999" };
  const member34 = ManualMember.alone(), member35 = ManualMember.alone({ release: "3.5" });

  assert.equal(outcomeText(member34.ask(READ_A, early)), INVALID);
  assert.deepEqual(
    member34.responsesTo(member34.send(READ_A, late)),
    [],
    "the entry of the token may still come",
  );
  for (const credentials of [early, late]) {
    assert.equal(outcomeText(member35.ask(READ_A, credentials)), "ok");
    assert.equal(outcomeText(member35.ask(putRequest({ key: utf8("a") }), credentials)), "ok");
  }
});
