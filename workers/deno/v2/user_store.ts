// The users and roles of the v2 API, in the member's KV store beside the v2 keys. They are apart from those
// of the v3 API, as in etcd. (etcdserver/api/v2auth)
//
//   __v2__/a/users/ann     a V2User as JSON
//   __v2__/a/roles/guest   a V2Role as JSON
//   __v2__/a/enabled       "true" or "false"

import { fromUtf8, utf8 } from "#core/base/bytes.ts";
import { isEtcdError } from "#core/base/etcd_error.ts";
import {
  compare,
  deleteRangeRequest,
  type KeyValue,
  putRequest,
  rangeRequest,
  type RequestOp,
  txnRequest,
} from "#core/member/kv/requests.ts";
import type { ClientRequest } from "#core/member/io.ts";
import { ENABLED, V2_AUTH_PREFIX } from "../v3_view/v2_layout.ts";
import { V2Refusal } from "./errors.ts";
import type { V2Member } from "./key_store.ts";
import {
  changedPermissions,
  changedRoles,
  type Changes,
  GUEST,
  GUEST_ROLE,
  ROOT,
  ROOT_ROLE,
  type V2Permissions,
  type V2Role,
  type V2User,
  withRootRole,
} from "./users.ts";

/** Attempts of a change. An attempt fails only when another client's change came in between. */
const ATTEMPTS_MAX = 16;

type Folder = "users" | "roles";

export class V2UserStore {
  readonly #member: V2Member;
  readonly #hash: (password: string) => Promise<string>;

  constructor(member: V2Member, hash: (password: string) => Promise<string>) {
    this.#member = member;
    this.#hash = hash;
  }

  /** Waits until this member has all that any member has acknowledged. Call this before a change. */
  async sync(): Promise<void> {
    await this.#request(rangeRequest({ key: keyOf(ENABLED) }));
  }

  get isEnabled(): boolean {
    return this.#find(ENABLED)?.value === "true";
  }

  async enable(): Promise<void> {
    if (this.isEnabled) throw new V2Refusal(409, "auth: already enabled");
    if (this.user(ROOT) === null) {
      throw new V2Refusal(409, "auth: No root user available, please create one");
    }
    await this.#write([putOp(ENABLED, "true"), ...(this.role(GUEST) === null ? [putRole(GUEST_ROLE)] : [])]);
  }

  async disable(): Promise<void> {
    if (!this.isEnabled) throw new V2Refusal(409, "auth: already disabled");
    await this.#write([putOp(ENABLED, "false")]);
  }

  // --- Users

  userNames(): string[] {
    return this.#namesIn("users");
  }

  user(name: string): V2User | null {
    const user = this.#find(`users/${name}`)?.value;
    return user === undefined ? null : withRootRole(JSON.parse(user));
  }

  /** @throws V2Refusal */
  async createUser({ user, password, roles }: V2User): Promise<V2User> {
    if (password === "") {
      throw new V2Refusal(400, `auth: Cannot create user ${user} with an empty password`);
    }
    const created = withRootRole({ user, password: await this.#hash(password), roles });
    const isNew = await this.#write([putUser(created)], { name: `users/${user}`, revision: 0 });
    if (!isNew) throw new V2Refusal(409, `auth: User ${user} already exists.`);
    return created;
  }

  /**
   * @param password "" to keep the present one.
   * @throws V2Refusal
   */
  async changeUser(name: string, password: string, changes: Changes<readonly string[]>): Promise<V2User> {
    const newHash = password === "" ? null : await this.#hash(password);
    return await this.#change(`users/${name}`, `User ${name} does not exist.`, (text) => {
      const user = withRootRole(JSON.parse(text) as V2User);
      const changed = { ...user, roles: changedRoles(user, changes), password: newHash ?? user.password };
      if (JSON.stringify(changed) === JSON.stringify(user)) {
        throw new V2Refusal(
          400,
          "auth: User not updated. Use grant/revoke/password to update the user.",
        );
      }
      return changed;
    });
  }

  /** @throws V2Refusal */
  async deleteUser(name: string): Promise<void> {
    if (name === ROOT && this.isEnabled) {
      throw new V2Refusal(403, "auth: Cannot delete root user while auth is enabled.");
    }
    await this.#delete(`users/${name}`, `User ${name} does not exist`);
  }

  // --- Roles

  roleNames(): string[] {
    return [ROOT, ...this.#namesIn("roles")].sort();
  }

  role(name: string): V2Role | null {
    if (name === ROOT) return ROOT_ROLE;
    const role = this.#find(`roles/${name}`)?.value;
    return role === undefined ? null : JSON.parse(role);
  }

  /** @throws V2Refusal */
  async createRole(role: V2Role): Promise<void> {
    expectNotRoot(role.role);
    const isNew = await this.#write([putRole(role)], { name: `roles/${role.role}`, revision: 0 });
    if (!isNew) throw new V2Refusal(409, `auth: Role ${role.role} already exists.`);
  }

  /** @throws V2Refusal */
  async changeRole(name: string, changes: Changes<V2Permissions>): Promise<V2Role> {
    expectNotRoot(name);
    return await this.#change(`roles/${name}`, `Role ${name} does not exist.`, (text) => {
      const role = JSON.parse(text) as V2Role;
      const changed = { role: name, permissions: changedPermissions(role.permissions, changes) };
      if (JSON.stringify(changed) === JSON.stringify(role)) {
        throw new V2Refusal(400, "auth: Role not updated. Use grant/revoke to update the role.");
      }
      return changed;
    });
  }

  /** @throws V2Refusal */
  async deleteRole(name: string): Promise<void> {
    expectNotRoot(name);
    await this.#delete(`roles/${name}`, `Role ${name} doesn't exist.`);
  }

  // --- The member's store

  #find(name: string): { readonly value: string; readonly revision: number } | null {
    const [found] = this.#range({ key: keyOf(name) });
    return found === undefined ? null : { value: fromUtf8(found.value), revision: found.modRevision };
  }

  #namesIn(folder: Folder): string[] {
    const found = this.#range({ key: keyOf(`${folder}/`), rangeEnd: keyOf(`${folder}0`) });
    return found.map(({ key }) => fromUtf8(key).slice(V2_AUTH_PREFIX.length + folder.length + 1));
  }

  #range(range: { readonly key: Uint8Array; readonly rangeEnd?: Uint8Array }): readonly KeyValue[] {
    const answer = this.#member.read(rangeRequest({ ...range, serializable: true }));
    if (isEtcdError(answer)) throw new V2Refusal(500, answer.message);
    return answer.kvs;
  }

  async #change<T extends V2User | V2Role>(
    name: string,
    missing: string,
    decide: (text: string) => T,
  ): Promise<T> {
    for (let attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      const found = this.#find(name);
      if (found === null) throw new V2Refusal(404, `auth: ${missing}`);
      const changed = decide(found.value);
      if (await this.#write([putOp(name, JSON.stringify(changed))], { name, revision: found.revision })) {
        return changed;
      }
    }
    throw new V2Refusal(500, "too many changes at once");
  }

  async #delete(name: string, missing: string): Promise<void> {
    const found = this.#find(name);
    const isGone = found !== null &&
      await this.#write([deleteRangeRequest({ key: keyOf(name) })], { name, revision: found.revision });
    if (!isGone) throw new V2Refusal(404, `auth: ${missing}`);
  }

  /**
   * @param on writes only while this name has this revision; 0 for a name that does not exist.
   * @returns whether it did.
   */
  async #write(
    success: readonly RequestOp[],
    on: { readonly name: string; readonly revision: number } | null = null,
  ): Promise<boolean> {
    const compares = on === null
      ? []
      : [compare({ key: keyOf(on.name), target: { kind: "mod", value: on.revision } })];
    const result = await this.#request(txnRequest({ compare: compares, success }));
    return result.kind === "txn" && result.succeeded;
  }

  async #request(request: ClientRequest) {
    const answer = await this.#member.ask(request);
    if (answer.kind === "error") throw new V2Refusal(500, answer.message);
    return answer.result;
  }
}

/** @throws V2Refusal */
function expectNotRoot(role: string): void {
  if (role === ROOT) throw new V2Refusal(403, `auth: Cannot modify role ${role}: is root role.`);
}

function keyOf(name: string): Uint8Array {
  return utf8(V2_AUTH_PREFIX + name);
}

function putUser(user: V2User): RequestOp {
  return putOp(`users/${user.user}`, JSON.stringify(user));
}

function putRole(role: V2Role): RequestOp {
  return putOp(`roles/${role.role}`, JSON.stringify(role));
}

function putOp(name: string, value: string): RequestOp {
  return putRequest({ key: keyOf(name), value: utf8(value) });
}
