// Requests about users and roles from creation to deletion, with etcd's answers; and every such request as it
// is written in the log.

import assert from "node:assert/strict";
import { AuthStore } from "#core/member/auth/auth_store.ts";
import type { AuthRequest } from "#core/member/auth/requests.ts";
import { EMPTY_BYTES, utf8 } from "#core/base/bytes.ts";
import { decodeRole, decodeUser, encodeRole, encodeUser } from "#core/member/wire/auth_messages.ts";
import { decodeLogCommand, encodeLogCommand } from "#core/member/wire/request_codec.ts";

const READ_A = { type: "read", key: utf8("a"), rangeEnd: utf8("c") } as const;
const user = (name: string) =>
  ({ kind: "userAdd", name, passwordHash: `hash of ${name}`, noPassword: false }) as const;
const grant = (name: string, role: string) => ({ kind: "userGrantRole", name, role }) as const;

/** Requests in this order, each with its answer; an error is given by its message. */
const LIFECYCLE: readonly [AuthRequest, unknown][] = [
  [{ kind: "authEnable" }, "etcdserver: root user does not exist"],
  [user("root"), { kind: "done" }],
  [{ kind: "authEnable" }, "etcdserver: root user does not have root role"],
  [grant("root", "root"), { kind: "done" }],
  [user(""), "etcdserver: user name is empty"],
  [user("root"), "etcdserver: user name already exists"],
  [user("ann"), { kind: "done" }],
  [{ kind: "roleAdd", name: "" }, "etcdserver: role name is empty"],
  [{ kind: "roleAdd", name: "reader" }, { kind: "done" }],
  [{ kind: "roleAdd", name: "reader" }, "etcdserver: role name already exists"],
  [grant("ann", "writer"), "etcdserver: role name not found"],
  [grant("bob", "reader"), "etcdserver: user name not found"],
  [grant("ann", "reader"), { kind: "done" }],
  [{ kind: "roleGrantPermission", name: "reader", permission: READ_A }, { kind: "done" }],
  [{ kind: "roleGet", name: "reader" }, { kind: "role", permissions: [READ_A] }],
  [{ kind: "roleGet", name: "writer" }, "etcdserver: role name not found"],
  [{ kind: "userGet", name: "ann" }, { kind: "user", roles: ["reader"] }],
  [{ kind: "userGet", name: "bob" }, "etcdserver: user name not found"],
  [{ kind: "userList" }, { kind: "names", names: ["ann", "root"] }],
  [{ kind: "roleList" }, { kind: "names", names: ["reader"] }],
  [{ kind: "userChangePassword", name: "ann", passwordHash: "new" }, { kind: "done" }],
  [{ kind: "userChangePassword", name: "bob", passwordHash: "new" }, "etcdserver: user name not found"],
  [{ kind: "authEnable" }, { kind: "done" }],
  [{ kind: "userDelete", name: "root" }, "etcdserver: invalid auth management"],
  [{ kind: "userRevokeRole", name: "root", role: "root" }, "etcdserver: invalid auth management"],
  [{ kind: "roleDelete", name: "root" }, "etcdserver: invalid auth management"],
  [{ kind: "userRevokeRole", name: "ann", role: "writer" }, "etcdserver: role is not granted to the user"],
  [
    { kind: "roleRevokePermission", name: "reader", key: utf8("a"), rangeEnd: EMPTY_BYTES },
    "etcdserver: permission is not granted to the role",
  ],
  [{ kind: "roleRevokePermission", name: "reader", key: utf8("a"), rangeEnd: utf8("c") }, { kind: "done" }],
  [{ kind: "userRevokeRole", name: "ann", role: "reader" }, { kind: "done" }],
  [grant("ann", "reader"), { kind: "done" }],
  [{ kind: "roleDelete", name: "reader" }, { kind: "done" }],
  [{ kind: "roleDelete", name: "reader" }, "etcdserver: role name not found"],
  [{ kind: "userGet", name: "ann" }, { kind: "user", roles: [] }],
  [{ kind: "userDelete", name: "ann" }, { kind: "done" }],
  [{ kind: "userDelete", name: "ann" }, "etcdserver: user name not found"],
  [{ kind: "authDisable" }, { kind: "done" }],
];

Deno.test("requests about users and roles get etcd's answers, from creation to deletion", () => {
  const store = new AuthStore();
  const responses = LIFECYCLE.map(([request]) => {
    const answer = store.apply(request, { username: "root", revision: store.revision }, 7);
    return answer.kind === "error" ? answer.message : answer;
  });

  assert.deepEqual(responses, LIFECYCLE.map(([, answer]) => answer));
  assert.deepEqual(store.users().map(({ name, passwordHash }) => [name, passwordHash]), [[
    "root",
    "hash of root",
  ]]);
  assert.deepEqual([store.enabled, store.isNew, store.roles()], [false, false, []]);
});

Deno.test("every request about users and roles is read back from the log as it was written", () => {
  const requests = [...LIFECYCLE.map(([request]) => request), {
    kind: "authenticate",
    name: "ann",
    simpleToken: "xyz",
  }];
  for (const request of requests as readonly AuthRequest[]) {
    const command = decodeLogCommand(encodeLogCommand("00000000000000a1", request));

    assert.deepEqual(command.kind === "malformed" ? command : command.request, request);
  }
});

Deno.test("a user and a role are read back from etcd's database, and invalid bytes are refused with a reason", () => {
  const ann = { name: "ann", passwordHash: "h", noPassword: true, roles: ["a", "b"] };
  const role = { name: "reader", permissions: [READ_A, { ...READ_A, type: "readWrite" as const }] };
  const store = AuthStore.of({ enabled: true, users: [ann], roles: [role] });

  assert.deepEqual(decodeUser(encodeUser(ann)), { kind: "user", ...ann });
  assert.deepEqual(decodeRole(encodeRole(role)), { kind: "role", ...role });
  assert.deepEqual(
    [decodeUser(utf8("\xff")).kind, decodeRole(utf8("\xff")).kind],
    ["malformed", "malformed"],
  );
  assert.deepEqual([store.users(), store.roles(), store.enabled], [[ann], [role], true]);
});
