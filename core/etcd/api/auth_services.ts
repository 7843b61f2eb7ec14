// The Auth service: users, roles, permissions, and exchanging a password for a token. The host hashes or
// compares a password before the member gets the request, because that is slow on purpose.

import { ETCD_ERRORS } from "../../base/etcd_error.ts";
import { permissionFromWire, permissionToWire } from "../../member/wire/auth_messages.ts";
import { Auth } from "../../member/wire/gen/rpc_pb.ts";
import { withHeader } from "./answers.ts";
import { type EtcdMethod, unary } from "./unary_method.ts";

export const AUTH_METHODS: readonly EtcdMethod[] = [
  unary(Auth.method.authEnable, () => ({ kind: "authEnable" })),
  unary(Auth.method.authDisable, () => ({ kind: "authDisable" })),
  unary(
    Auth.method.authStatus,
    () => ({ kind: "authStatus" }),
    withHeader(
      "authStatus",
      ({ enabled, authRevision }) => ({ enabled, authRevision: BigInt(authRevision) }),
    ),
  ),
  unary(
    Auth.method.authenticate,
    ({ name, password }) => ({ kind: "authenticateBy", name, password }),
    withHeader("token", ({ token }) => ({ token })),
  ),
  unary(Auth.method.userAdd, ({ name, password, options }) => {
    const noPassword = options?.noPassword ?? false;
    return noPassword
      ? { kind: "userAdd", name, passwordHash: "", noPassword }
      : { kind: "userAddWith", name, password };
  }),
  unary(
    Auth.method.userGet,
    ({ name }) => ({ kind: "userGet", name }),
    withHeader("user", ({ roles }) => ({ roles: [...roles] })),
  ),
  unary(
    Auth.method.userList,
    () => ({ kind: "userList" }),
    withHeader("names", ({ names }) => ({ users: [...names] })),
  ),
  unary(Auth.method.userDelete, ({ name }) => ({ kind: "userDelete", name })),
  unary(Auth.method.userChangePassword, ({ name, password }) => ({ kind: "passwordTo", name, password })),
  unary(Auth.method.userGrantRole, ({ user, role }) => ({ kind: "userGrantRole", name: user, role })),
  unary(Auth.method.userRevokeRole, ({ name, role }) => ({ kind: "userRevokeRole", name, role })),
  unary(Auth.method.roleAdd, ({ name }) => ({ kind: "roleAdd", name })),
  unary(
    Auth.method.roleGet,
    ({ role }) => ({ kind: "roleGet", name: role }),
    withHeader("role", ({ permissions }) => ({ perm: permissions.map(permissionToWire) })),
  ),
  unary(
    Auth.method.roleList,
    () => ({ kind: "roleList" }),
    withHeader("names", ({ names }) => ({ roles: [...names] })),
  ),
  unary(Auth.method.roleDelete, ({ role }) => ({ kind: "roleDelete", name: role })),
  unary(
    Auth.method.roleGrantPermission,
    ({ name, perm }) =>
      perm === undefined
        ? ETCD_ERRORS.permissionNotGiven
        : { kind: "roleGrantPermission", name, permission: permissionFromWire(perm) },
  ),
  unary(Auth.method.roleRevokePermission, ({ role, key, rangeEnd }) => ({
    kind: "roleRevokePermission",
    name: role,
    key,
    rangeEnd,
  })),
];
