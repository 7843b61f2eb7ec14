// Users, roles and permissions as the log builds them. tests/tcp/credentials/auth_e2e_test.ts compares what etcdctl shows
// of them with a real etcd.

import assert from "node:assert/strict";
import { AuthStore } from "#core/member/auth/auth_store.ts";
import { refusalOfKeys } from "#core/member/auth/permissions.ts";
import { type AuthRequest, NO_USER, type PermissionType } from "#core/member/auth/requests.ts";
import { EMPTY_BYTES, fromUtf8, utf8 } from "#core/base/bytes.ts";
import { ETCD_ERRORS, type EtcdError } from "#core/base/etcd_error.ts";
import { KvStore } from "#core/member/kv/kv_store.ts";
import {
  deleteRangeRequest,
  FROM_KEY_END,
  putRequest,
  rangeRequest,
  txnRequest,
} from "#core/member/kv/requests.ts";
import { SimpleTokens, tokenIndex } from "#core/member/clients/simple_tokens.ts";

/** A store with root and with ann, who has the role "r"; authentication is on. */
function storeWith(...permissions: readonly [PermissionType, key: string, rangeEnd: string | Uint8Array][]) {
  const store = new AuthStore();
  const apply = (request: AuthRequest) => {
    const answer = store.apply(request, { username: "root", revision: store.revision }, 7);
    assert.notEqual(answer.kind, "error", JSON.stringify(answer));
  };
  for (const name of ["root", "ann"]) apply({ kind: "userAdd", name, passwordHash: "h", noPassword: false });
  apply({ kind: "userGrantRole", name: "root", role: "root" });
  apply({ kind: "roleAdd", name: "r" });
  apply({ kind: "userGrantRole", name: "ann", role: "r" });
  for (const [type, key, end] of permissions) {
    const permission = { type, key: utf8(key), rangeEnd: typeof end === "string" ? utf8(end) : end };
    apply({ kind: "roleGrantPermission", name: "r", permission });
  }
  apply({ kind: "authEnable" });
  return { store, apply, ann: () => ({ username: "ann", revision: store.revision }) };
}

Deno.test("adjacent permissions cover a range across both, and a gap of one key between them does not", () => {
  const cases: [[PermissionType, string, string | Uint8Array][], string, string | Uint8Array, boolean][] = [
    [[["read", "a", "c"]], "a", "c", true],
    [[["read", "a", "c"]], "a", "", true],
    [[["read", "a", "c"]], "c", "", false],
    [[["read", "a", "c"]], "a", "c0", false],
    [[["read", "a", "c"], ["readWrite", "c", "e"]], "b", "d", true],
    [[["read", "a", "c"], ["read", "d", "e"]], "b", "e", false],
    [[["read", "a", ""]], "a", "", true],
    [[["read", "a", ""]], "a", "b", false],
    [[["read", "a", ""], ["read", "a\0", "b"]], "a", "b", true],
    [[["read", "b", FROM_KEY_END]], "b", FROM_KEY_END, true],
    [[["read", "b", FROM_KEY_END]], "a", FROM_KEY_END, false],
    [[["read", "b", "z"]], "b", FROM_KEY_END, false],
    [[["write", "a", "c"]], "a", "", false],
  ];

  for (const [permissions, key, end, isAllowed] of cases) {
    const { store, ann } = storeWith(...permissions);
    const rangeEnd = typeof end === "string" ? utf8(end) : end;
    const refusal = store.refusalOfRead(ann(), utf8(key), rangeEnd);
    assert.equal(
      refusal,
      isAllowed ? null : ETCD_ERRORS.permissionDenied,
      JSON.stringify([permissions, key]),
    );
  }
});

Deno.test("a login from before the last change of users and roles is refused, and so is a request without a user", () => {
  const { store, apply, ann } = storeWith(["readWrite", "a", ""]);
  const before = ann();
  assert.equal(store.refusalOfWrite(before, utf8("a"), EMPTY_BYTES), null);

  apply({ kind: "roleAdd", name: "another" });

  assert.equal(store.refusalOfWrite(before, utf8("a"), EMPTY_BYTES), ETCD_ERRORS.authOldRevision);
  assert.equal(store.refusalOfWrite(ann(), utf8("a"), EMPTY_BYTES), null);
  assert.equal(store.refusalOfWrite(NO_USER, utf8("a"), EMPTY_BYTES), ETCD_ERRORS.userEmpty);
  assert.equal(store.refusalOfAdmin(ann()), ETCD_ERRORS.permissionDenied);
});

Deno.test("permissions are also checked inside nested transactions, which etcd omits, until they are in the log", () => {
  const { store, ann } = storeWith(["readWrite", "a", ""]);
  const put = putRequest({ key: utf8("b") });
  const refusal = (request: Parameters<typeof refusalOfKeys>[2], isCommitted = false) =>
    refusalOfKeys(store, ann(), request, () => ({ keys: [], range: null }), isCommitted);

  assert.equal(refusal(txnRequest({ success: [putRequest({ key: utf8("a") })] })), null);
  assert.equal(
    refusal(txnRequest({ success: [txnRequest({ failure: [put] })] })),
    ETCD_ERRORS.permissionDenied,
  );
  assert.equal(refusal(txnRequest({ success: [txnRequest({ failure: [put] })] }), true), null);
  assert.equal(
    refusal(txnRequest({ success: [txnRequest({}), put] }), true),
    ETCD_ERRORS.permissionDenied,
  );
  assert.equal(
    refusal(txnRequest({ failure: [rangeRequest({ key: utf8("b") })] })),
    ETCD_ERRORS.permissionDenied,
  );
});

Deno.test("a put needs permission for all keys of its lease, and for the old value that it asks for", () => {
  const { store, ann } = storeWith(["write", "a", ""]);
  const refusal = (fields: Partial<Parameters<typeof putRequest>[0]>, leaseKeys: string[]) => {
    const kv = storeWithLease(leaseKeys);
    const request = putRequest({ key: utf8("a"), ...fields });
    return refusalOfKeys(store, ann(), request, (lease) => kv.attachedKeys(lease));
  };

  assert.equal(refusal({ lease: LEASE }, ["a"]), null);
  assert.equal(refusal({ lease: LEASE }, ["a", "b"]), ETCD_ERRORS.permissionDenied);
  assert.equal(refusal({ prevKv: true }, []), ETCD_ERRORS.permissionDenied);
});

Deno.test("a put in a transaction needs the same permissions as a plain put, and old log entries apply as before", () => {
  const { store, ann } = storeWith(["write", "a", ""]);
  const kv = storeWithLease(["a", "b"]);

  for (const fields of [{ prevKv: true }, { lease: LEASE }]) {
    const put = putRequest({ key: utf8("a"), ...fields });
    const txns = [{ success: [put] }, { failure: [put] }, { success: [txnRequest({ failure: [put] })] }];
    for (const txn of txns.map(txnRequest)) {
      const refusal = (isCommitted: boolean) =>
        refusalOfKeys(store, ann(), txn, (lease) => kv.attachedKeys(lease), isCommitted);
      assert.deepEqual([refusal(false), refusal(true)], [ETCD_ERRORS.permissionDenied, null]);
    }
  }
});

Deno.test("a permission for one key does not cover the open-ended range that starts at that key", () => {
  const { store, ann } = storeWith(["read", "a", ""]);

  assert.equal(store.refusalOfRead(ann(), utf8("a"), Uint8Array.of(0)), ETCD_ERRORS.permissionDenied);
});

Deno.test("every key of a lease must be covered by a permission, though not by the same one", () => {
  const permissions = [["write", "a", ""], ["write", "c", "e"]] as const;
  const { store, ann } = storeWith(
    ...permissions.map(([type, key, end]) => [type, key, end] as [never, string, string]),
  );
  const refusal = (leaseKeys: string[]) => {
    const kv = storeWithLease(leaseKeys);
    const request = { kind: "leaseRevoke", id: LEASE } as const;
    return refusalOfKeys(store, ann(), request, (lease) => kv.attachedKeys(lease));
  };

  assert.equal(refusal(["a", "c", "d"]), null);
  assert.equal(refusal(["c", "cc", "d"]), null);
  assert.equal(refusal(["a", "b", "c"]), ETCD_ERRORS.permissionDenied);
  assert.equal(refusal(["c", "d", "e"]), ETCD_ERRORS.permissionDenied);
});

const LEASE = "00000000000000aa";

function storeWithLease(keys: readonly string[]): KvStore {
  const kv = new KvStore();
  kv.apply({ kind: "leaseGrant", id: LEASE, ttl: 60 });
  for (const key of keys) kv.apply(putRequest({ key: utf8(key), lease: LEASE }));
  return kv;
}

Deno.test("a put without a lease needs permission for its own key only, whatever keys have leases", () => {
  const { store, ann } = storeWith(["write", "b", ""]);
  const kv = new KvStore();
  kv.apply({ kind: "leaseGrant", id: "00000000000000aa", ttl: 60 });
  kv.apply(putRequest({ key: utf8("a"), lease: "00000000000000aa" }));

  const refusal = refusalOfKeys(
    store,
    ann(),
    putRequest({ key: utf8("b") }),
    (lease) => kv.attachedKeys(lease),
  );

  assert.equal(refusal, null);
});

Deno.test("a second grant for a range changes the first permission of its key, and is added beside later ones", () => {
  const { store } = storeWith(
    ["write", "a", ""],
    ["read", "a", "b"],
    ["read", "a", ""],
    ["readWrite", "a", "b"],
  );

  const role = store.roles().find(({ name }) => name === "r")!;

  const held = role.permissions.map(({ type, rangeEnd }) => `${type} ${fromUtf8(rangeEnd)}`);
  assert.deepEqual(held, ["read ", "read b", "readWrite b"]);
});

Deno.test("a store is restored from its capture unchanged, and reports whether it is new", () => {
  const { store, ann } = storeWith(["read", "a", "b"], ["write", "\0ÿ", FROM_KEY_END]);

  const again = new AuthStore(JSON.parse(JSON.stringify(store.capture())));

  assert.deepEqual(again.capture(), store.capture());
  assert.equal(again.refusalOfRead(ann(), utf8("a"), utf8("b")), null);
  assert.equal(store.isNew, false);
  assert.equal(new AuthStore().isNew, true);
});

Deno.test("no token is given to a user without a password, to an unknown user, or while authentication is off", () => {
  const { store, apply } = storeWith();
  apply({ kind: "userAdd", name: "cert", passwordHash: "", noPassword: true });
  const login = (name: string) =>
    store.apply({ kind: "authenticate", name, simpleToken: "tok" }, NO_USER, 31);

  assert.deepEqual(login("ann"), { kind: "token", token: "tok.31" });
  assert.equal(login("cert"), ETCD_ERRORS.authFailed);
  assert.equal(login("nobody"), ETCD_ERRORS.authFailed);
  assert.equal(store.passwordOf("cert"), ETCD_ERRORS.noPasswordUser);
  apply({ kind: "authDisable" });
  assert.equal(login("ann"), ETCD_ERRORS.authNotEnabled);
  assert.equal((store.passwordOf("ann") as EtcdError).message, ETCD_ERRORS.authNotEnabled.message);
});

Deno.test("a token's lifetime starts again with each use, and ends when its user is deleted", () => {
  const tokens = new SimpleTokens(10);
  tokens.assign("x.1", "ann", 0);
  tokens.assign("y.2", "ann", 0);
  tokens.assign("z.3", "bob", 0);

  assert.equal(tokens.use("x.1", 9), "ann");
  assert.equal(tokens.use("x.1", 18), "ann");
  assert.equal(tokens.use("y.2", 10), null);
  tokens.invalidateUser("ann");
  assert.equal(tokens.use("x.1", 19), null);
  assert.equal(new SimpleTokens(10, tokens.capture()).use("z.3", 9), "bob");
  assert.deepEqual(["x.1", "x", "a.b.1", ".7", "x.1e3"].map(tokenIndex), [1, null, null, 7, null]);
});

Deno.test("every operation needs permission for all keys that it reads or writes, wherever it stands", () => {
  const key = utf8("a"), rangeEnd = utf8("c");
  // How far a permission reaches: no key, the first key, or the whole range.
  const [NONE, FIRST, WHOLE] = [0, 1, 2];
  const needs = [
    { op: rangeRequest({ key }), read: FIRST, write: NONE },
    { op: rangeRequest({ key, rangeEnd }), read: WHOLE, write: NONE },
    { op: putRequest({ key }), read: NONE, write: FIRST },
    { op: putRequest({ key, prevKv: true }), read: FIRST, write: FIRST },
    { op: deleteRangeRequest({ key, rangeEnd }), read: NONE, write: WHOLE },
    { op: deleteRangeRequest({ key, rangeEnd, prevKv: true }), read: WHOLE, write: WHOLE },
  ];

  // The two ranges differ, because a second grant of the same range replaces the first.
  for (const [read, readRange] of ([["x", ""], ["a", ""], ["a", "c"]] as const).entries()) {
    for (const [write, writeRange] of ([["y", ""], ["a", "b"], ["a", "d"]] as const).entries()) {
      const { store, ann } = storeWith(["read", ...readRange], ["write", ...writeRange]);
      for (const [row, { op, ...needed }] of needs.entries()) {
        const inFailure = txnRequest({ failure: [op] });
        for (
          const request of [
            op,
            txnRequest({ success: [op] }),
            inFailure,
            txnRequest({ success: [inFailure] }),
          ]
        ) {
          assert.equal(
            refusalOfKeys(store, ann(), request, () => ({ keys: [], range: null })),
            read >= needed.read && write >= needed.write ? null : ETCD_ERRORS.permissionDenied,
            JSON.stringify({ row, read, write }),
          );
        }
      }
    }
  }
});

Deno.test("a user may read their own account and roles, but no others", () => {
  const { store, apply, ann } = storeWith();
  apply({ kind: "roleAdd", name: "other" });
  const read = (kind: "userGet" | "roleGet", name: string) => store.apply({ kind, name }, ann(), 8);

  assert.deepEqual(read("userGet", "ann"), { kind: "user", roles: ["r"] });
  assert.deepEqual(read("roleGet", "r"), { kind: "role", permissions: [] });
  assert.equal(read("userGet", "root"), ETCD_ERRORS.permissionDenied);
  assert.equal(read("roleGet", "other"), ETCD_ERRORS.permissionDenied);
});

Deno.test("granting a role again, or enabling authentication again, succeeds and changes nothing", () => {
  const { store } = storeWith(), { revision } = store;

  for (
    const request of [{ kind: "userGrantRole", name: "ann", role: "r" }, { kind: "authEnable" }] as const
  ) {
    assert.deepEqual(store.apply(request, { username: "root", revision }, 8), { kind: "done" });
  }

  assert.equal(store.revision, revision);
});
