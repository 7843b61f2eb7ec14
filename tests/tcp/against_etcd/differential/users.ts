// A random script about users and roles: first they are created, with errors of every kind; then every
// request is sent as a user, some with permission for their keys and some without, while the roles continue
// to change.

import type { JsonObject } from "@bufbuild/protobuf";
import type { Prng } from "#core/base/prng.ts";
import { Auth, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { ScriptWriter } from "./script.ts";
import type { Call } from "./sides.ts";

const USERS = ["ann", "bob", "eve"], ROLES = ["reader", "writer", "other"];
const KEYS = ["a", "ab", "b", "c", "d"];

/** @param writer draws the requests for keys; each call is drawn when the one before has been answered. */
export function* usersScript(prng: Prng, writer: ScriptWriter, callCount: number): Generator<Call> {
  const draw = new UserCalls(prng);
  for (let i = 0; i < callCount / 5; i++) yield draw.next();
  yield auth("userAdd", "user/add", { name: "root", password: "pw" });
  yield auth("userGrantRole", "user/grant", { user: "root", role: "root" });
  for (const name of USERS) yield auth("userAdd", "user/add", { name, password: "pw" });
  yield auth("authEnable", "enable", {});
  const everybody = ["root", ...USERS];
  for (const name of everybody) yield auth("authenticate", "authenticate", { name, password: "pw" });
  for (let i = 0; i < callCount; i++) {
    const as = prng.below(30) === 0 ? null : everybody[prng.below(everybody.length)]!;
    if (prng.below(5) === 0) {
      const call = draw.next();
      yield { ...call, as: prng.below(3) === 0 ? as : "root" };
      // A user who has a new password, or is new, needs a new token.
      const { name } = call.body as { name?: string };
      if (name !== undefined && USERS.includes(name)) {
        yield auth("authenticate", "authenticate", { name, password: "pw" });
      }
      continue;
    }
    const call = writer.next();
    // While an alarm is active, etcd 3.4 does not check permissions: its applier for alarms replaces the one
    // that checks users.
    if (call.method !== Maintenance.method.alarm) yield { ...call, as: isGuarded(call, as) ? "root" : as };
  }
  for (const call of writer.closing()) yield { ...call, as: "root" };
  yield { ...auth("authDisable", "disable", {}), as: "root" };
}

/** Whether Flotilla may refuse a call that etcd allowed before 3.4.42. auth_guards_e2e_test.ts covers those. */
function isGuarded({ method: { name } }: Call, user: string | null): boolean {
  return /Compact|LeaseLeases|LeaseKeepAlive/.test(name) ||
    (user === null && /Lease|Member|Status/.test(name));
}

class UserCalls {
  readonly #prng: Prng;

  constructor(prng: Prng) {
    this.#prng = prng;
  }

  next(): Call {
    const user = this.#pick([...USERS, ...USERS, "", "nobody"]);
    const role = this.#pick([...ROLES, ...ROLES, "", "none", "root"]);
    const at = this.#prng.below(KEYS.length);
    const key = btoa(KEYS[at]!),
      range_end = this.#pick(["", "", btoa("\0"), btoa(this.#pick(KEYS.slice(at + 1).concat("f")))]);
    switch (this.#prng.below(15)) {
      case 0:
        return auth(
          "userAdd",
          "user/add",
          this.#pick<JsonObject>([{ name: user, password: "pw" }, { name: user }]),
        );
      case 1:
        return auth("userDelete", "user/delete", { name: user });
      case 2:
        return auth("userGet", "user/get", { name: user });
      case 3:
        return auth("userList", "user/list", {});
      case 4:
        return auth("userChangePassword", "user/changepw", { name: user, password: "pw" });
      case 5:
      case 6:
        return auth("userGrantRole", "user/grant", { user, role: role === "root" ? "reader" : role });
      case 7:
        return auth("userRevokeRole", "user/revoke", { name: user, role });
      case 8:
        return auth("roleAdd", "role/add", { name: role });
      case 9:
        return auth("roleDelete", "role/delete", { role });
      case 10:
        return auth("roleGet", "role/get", { role });
      case 11:
        return auth("roleList", "role/list", {});
      case 12:
      case 13: {
        const permType = this.#pick(["READ", "WRITE", "READWRITE"]);
        return auth("roleGrantPermission", "role/grant", { name: role, perm: { permType, key, range_end } });
      }
      default:
        return auth("roleRevokePermission", "role/revoke", { role, key, range_end });
    }
  }

  #pick<T>(list: readonly T[]): T {
    return list[this.#prng.below(list.length)]!;
  }
}

function auth(method: keyof typeof Auth.method, path: string, body: JsonObject): Call {
  return { method: Auth.method[method], path: `auth/${path}`, body };
}
