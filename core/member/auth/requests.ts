// The requests of etcd's Auth service as they go through the log, and their results: etcdserverpb's Auth
// messages without their wire form.

import type { EtcdError } from "../../base/etcd_error.ts";

/** The user, and the role, that cannot be removed while authentication is on. */
export const ROOT = "root";

/** The user of a request. (auth.AuthInfo) */
export interface AuthInfo {
  /** "" for a request without a user. */
  readonly username: string;
  /** The revision of users and roles at which the request was accepted; 0 when there is no user. */
  readonly revision: number;
}

export const NO_USER: AuthInfo = { username: "", revision: 0 };

/** What a client authenticates with. */
export type Credentials =
  /** A client that has not logged in. A request without any credentials comes from the host itself. */
  | { readonly kind: "anonymous" }
  /** From a response to `authenticate`. */
  | { readonly kind: "token"; readonly token: string }
  /** A signed token that the host has verified. `revision` is that of users and roles when it was signed. */
  | { readonly kind: "signed"; readonly name: string; readonly revision: number }
  /** The common name of the client's certificate, which the host has verified. */
  | { readonly kind: "commonName"; readonly name: string }
  /** The member itself, or another member that has checked its client's permissions. */
  | { readonly kind: "member" };

export type PermissionType = "read" | "write" | "readWrite";

export interface Permission {
  readonly type: PermissionType;
  readonly key: Uint8Array;
  /** As in a range request: empty for the single key, one zero byte for every key from `key` on. */
  readonly rangeEnd: Uint8Array;
}

export interface NewPassword {
  readonly passwordHash: string;
  /**
   * What etcd 3.4 makes the password, as it knows no hashes in the log; see wire/password_entry.ts. Only the server
   * sets it, because only the server has such peers.
   */
  readonly passwordFor34?: string;
}

/** bcrypt's text form, such as "$2b$10$" and 53 characters. */
const PASSWORD_HASH = /^\$2[abxy]?\$\d\d\$[./A-Za-z0-9]{53}$/;

export function isPasswordHash(text: string): boolean {
  return PASSWORD_HASH.test(text);
}

/** Changes and reads of users and roles, all in the order of the log. */
export type AuthRequest =
  | { readonly kind: "authEnable" | "authDisable" | "userList" | "roleList" }
  /** The host has compared the password with its hash. `simpleToken` is the random part of the new token. */
  | { readonly kind: "authenticate"; readonly name: string; readonly simpleToken: string }
  /**
   * The password is hashed before the request enters the log, so that all members store the same hash and no
   * password is in the log. (etcd does so since 3.5; in 3.4 each member hashes it when it applies the entry.)
   */
  | { readonly kind: "userAdd"; readonly name: string; readonly noPassword: boolean } & NewPassword
  | { readonly kind: "userChangePassword"; readonly name: string } & NewPassword
  | { readonly kind: "userGet" | "userDelete"; readonly name: string }
  | { readonly kind: "userGrantRole" | "userRevokeRole"; readonly name: string; readonly role: string }
  | { readonly kind: "roleAdd" | "roleGet" | "roleDelete"; readonly name: string }
  | { readonly kind: "roleGrantPermission"; readonly name: string; readonly permission: Permission }
  | {
    readonly kind: "roleRevokePermission";
    readonly name: string;
    readonly key: Uint8Array;
    readonly rangeEnd: Uint8Array;
  };

export type AuthResult =
  | { readonly kind: "done" }
  | { readonly kind: "token"; readonly token: string }
  /** The user's roles, sorted. */
  | { readonly kind: "user"; readonly roles: readonly string[] }
  | { readonly kind: "role"; readonly permissions: readonly Permission[] }
  /** Users or roles, sorted. */
  | { readonly kind: "names"; readonly names: readonly string[] };

export type AuthAnswer = AuthResult | EtcdError;

/** The hash for checking a password, as it is at `authRevision`. */
export interface PasswordRecord {
  readonly kind: "password";
  readonly passwordHash: string;
  /** The revision of users and roles. */
  readonly authRevision: number;
}

const AUTH_KINDS: ReadonlySet<string> = new Set<AuthRequest["kind"]>([
  "authEnable",
  "authDisable",
  "authenticate",
  "userAdd",
  "userGet",
  "userList",
  "userDelete",
  "userChangePassword",
  "userGrantRole",
  "userRevokeRole",
  "roleAdd",
  "roleGet",
  "roleList",
  "roleDelete",
  "roleGrantPermission",
  "roleRevokePermission",
]);

export function isAuthRequest(request: { readonly kind: string }): request is AuthRequest {
  return AUTH_KINDS.has(request.kind);
}
