// The users, roles and the switch of the v2 API's authentication over HTTP: /v2/auth/…
// (v2http/client_auth.go)

import { V2Refusal } from "./errors.ts";
import type { V2Reply, V2Request } from "./reply.ts";
import type { V2UserStore } from "./user_store.ts";
import type { Changes, V2Permissions, V2Role, V2User } from "./users.ts";
import { isRecord, parsedJson } from "#core/base/json.ts";

/**
 * @param asked its path is below /v2/auth: "users/ann".
 * @throws V2Refusal
 */
export async function answerAuth(users: V2UserStore, { method, path, body }: V2Request): Promise<V2Reply> {
  const isChange = method === "PUT" || method === "DELETE";
  if (isChange) await users.sync();
  const [folder, name, ...more] = path.split("/");
  if (more.length > 0) throw new V2Refusal(400, "Invalid path");
  switch (`${method} ${folder}${name === undefined ? "" : "/NAME"}`) {
    case "GET enable":
      return { status: 200, json: { enabled: users.isEnabled } };
    case "PUT enable":
      await users.enable();
      return { status: 200 };
    case "DELETE enable":
      await users.disable();
      return { status: 200 };
    case "GET users": {
      const names = users.userNames();
      const list = names.map((user) => withRoles(users, users.user(user)!));
      return { status: 200, json: { users: list.length === 0 ? null : list } };
    }
    case "GET roles":
      return { status: 200, json: { roles: users.roleNames().map((role) => users.role(role)) } };
    case "GET users/NAME":
      return {
        status: 200,
        json: withRoles(users, users.user(name!) ?? missing(`User ${name} does not exist.`)),
      };
    case "GET roles/NAME":
      return { status: 200, json: users.role(name!) ?? missing(`Role ${name} does not exist.`) };
    case "PUT users/NAME":
      return await putUser(users, name!, parseObject(body));
    case "PUT roles/NAME":
      return await putRole(users, name!, parseObject(body));
    case "DELETE users/NAME":
      await users.deleteUser(name!);
      return { status: 200 };
    case "DELETE roles/NAME":
      await users.deleteRole(name!);
      return { status: 200 };
    default:
      return { status: 405, allow: name === undefined && folder !== "enable" ? "GET" : "GET,PUT,DELETE" };
  }
}

/** Creates a user, or changes its password or roles. */
async function putUser(users: V2UserStore, name: string, given: Fields): Promise<V2Reply> {
  if (given["user"] !== name) {
    throw new V2Refusal(400, "User JSON name does not match the name in the URL");
  }
  const password = expectString(given["password"] ?? "");
  const roles = parseNames(given["roles"]);
  const changes: Changes<readonly string[]> = {
    grant: parseNames(given["grant"]),
    revoke: parseNames(given["revoke"]),
  };
  const hasRoles = roles !== null && roles.length > 0;
  const hasChanges = [changes.grant, changes.revoke].some((list) => list !== null && list.length > 0);
  if (hasRoles && hasChanges) throw new V2Refusal(400, "User JSON contains both roles and grant/revoke");
  const mustExist = hasChanges || (!hasRoles && users.user(name) !== null);
  const user = mustExist
    ? await users.changeUser(name, password, changes)
    : await users.createUser({ user: name, password, roles });
  return { status: mustExist || hasRoles ? 200 : 201, json: { user: user.user, roles: user.roles } };
}

async function putRole(users: V2UserStore, name: string, given: Fields): Promise<V2Reply> {
  if (given["role"] !== name) {
    throw new V2Refusal(400, "Role JSON name does not match the name in the URL");
  }
  const changes: Changes<V2Permissions> = {
    grant: parsePermissions(given["grant"]),
    revoke: parsePermissions(given["revoke"]),
  };
  const permissions = parsePermissions(given["permissions"]);
  if (changes.grant === null && changes.revoke === null) {
    const role: V2Role = { role: name, permissions: permissions ?? { kv: { read: null, write: null } } };
    await users.createRole(role);
    return { status: 201, json: role };
  }
  if (permissions !== null) {
    throw new V2Refusal(400, "Role JSON contains both permissions and grant/revoke");
  }
  return { status: 200, json: await users.changeRole(name, changes) };
}

/** A user as it is shown, with its roles written out. */
function withRoles(users: V2UserStore, { user, roles }: V2User) {
  const known = (roles ?? []).map((role) => users.role(role)).filter((role) => role !== null);
  return known.length === 0 ? { user } : { user, roles: known };
}

function missing(message: string): never {
  throw new V2Refusal(404, `auth: ${message}`);
}

// --- JSON from outside

type Fields = Readonly<Record<string, unknown>>;

function parseObject(body: string): Fields {
  const value = parsedJson(body);
  return isRecord(value) ? value : invalid();
}

function expectString(value: unknown): string {
  return typeof value === "string" ? value : invalid();
}

/** Null when the list is missing. */
function parseNames(value: unknown): readonly string[] | null {
  if (value === undefined || value === null) return null;
  return Array.isArray(value) ? value.map(expectString) : invalid();
}

/** Null when nothing is in them. */
function parsePermissions(value: unknown): V2Permissions | null {
  if (value === undefined || value === null) return null;
  const kv = isRecord(value) ? value["kv"] ?? {} : invalid();
  if (!isRecord(kv)) return invalid();
  const read = parseNames(kv["read"]), write = parseNames(kv["write"]);
  return (read ?? []).length + (write ?? []).length === 0 ? null : { kv: { read, write } };
}

function invalid(): never {
  throw new V2Refusal(400, "Invalid JSON in request body.");
}
