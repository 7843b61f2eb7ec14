// Authorizes v2 API requests. If v2 authentication is on, its users, roles and guest role apply, as in etcd.
// If only v3 authentication is on, only the v3 root user has access, because v2 keys live in the v3 store.
// (v2http/client_auth.go)

import { Buffer } from "node:buffer";
import type http from "node:http";
import { type ApiHost, toClientHeaders } from "../api/api_host.ts";
import { placeholderHash } from "../credentials/password_checker.ts";
import type { Passwords } from "../credentials/passwords.ts";
import { commonNameOf } from "../credentials/tls_files.ts";
import type { V2UserStore } from "./user_store.ts";
import { allows, GUEST, type KeyAccess, ROOT, type V2User } from "./users.ts";

/** Passwords that are being checked at the same time. Further ones count as wrong. */
const PENDING_COUNT_MAX = 256;

export interface V2AccessParts {
  readonly users: V2UserStore;
  readonly passwords: Passwords;
  readonly bcryptCost: number;
  /** Whether the common name of a client's certificate is its user. (--client-cert-auth) */
  readonly namesUsers: boolean;
  /** For the authentication of the v3 API. */
  readonly api: Pick<ApiHost, "request">;
}

export class V2Access {
  readonly #parts: V2AccessParts;
  #pendingCount = 0;

  constructor(parts: V2AccessParts) {
    this.#parts = parts;
  }

  /** @returns null, or the reason for a refusal. */
  async refusalForKeys(request: http.IncomingMessage, access: KeyAccess): Promise<string | null> {
    const { users } = this.#parts;
    if (!users.isEnabled) return await this.#refusalOfV3(request);
    const user = await this.#userOf(request);
    const hasFailed = user === null && request.headers.authorization !== undefined;
    const roles = hasFailed ? [] : user === null ? [GUEST] : user.roles ?? [];
    // As in etcd, guests are not checked for recursive access.
    const asked = user === null ? { ...access, isRecursive: false } : access;
    const mayPass = roles.map((name) => users.role(name)).some((role) =>
      role !== null && allows(role, asked)
    );
    return mayPass ? null : "Insufficient credentials";
  }

  /** Whether the client may change members, users and roles. */
  async isRoot(request: http.IncomingMessage): Promise<boolean> {
    if (!this.#parts.users.isEnabled) return await this.#refusalOfV3(request) === null;
    return (await this.#userOf(request))?.roles?.includes(ROOT) ?? false;
  }

  /** Returns null for an anonymous client or a failed login. */
  async #userOf({ headers, socket }: http.IncomingMessage): Promise<V2User | null> {
    const { users, passwords, bcryptCost, namesUsers } = this.#parts;
    if (headers.authorization === undefined) {
      const name = namesUsers ? commonNameOf(socket) : null;
      return name === null ? null : users.user(name);
    }
    const login = readLogin(headers.authorization);
    if (login === null || this.#pendingCount >= PENDING_COUNT_MAX) return null;
    const user = users.user(login.name);
    this.#pendingCount += 1;
    try {
      // An unknown user takes as long as a wrong password, so that the time does not show which users exist.
      const isRight = await passwords.matches(login.password, user?.password ?? placeholderHash(bcryptCost));
      return isRight ? user : null;
    } finally {
      this.#pendingCount -= 1;
    }
  }

  #refusalOfV3({ headers }: http.IncomingMessage): Promise<string | null> {
    const who = toClientHeaders({ hasLeader: undefined, token: headers.authorization, commonName: null });
    return new Promise((resolve) => {
      this.#parts.api.request({ kind: "mayAdminister" }, who, (answer) => {
        resolve(
          answer.kind === "ok"
            ? null
            : `authentication is on, so send root's token as Authorization: ${answer.message}`,
        );
      });
    });
  }
}

function readLogin(authorization: string): { readonly name: string; readonly password: string } | null {
  const [, encoded] = /^basic +(\S+)$/i.exec(authorization) ?? [];
  if (encoded === undefined) return null;
  const [, name, password] = /^([^:]*):(.*)$/s.exec(Buffer.from(encoded, "base64").toString("utf8")) ?? [];
  return name === undefined || password === undefined ? null : { name, password };
}
