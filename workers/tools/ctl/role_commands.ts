// `ctl role`: roles, and the keys that they may read and write.

import { resultOf } from "#core/etcd/api/answers.ts";
import { badArgs, bool, type CtlCall, isSet } from "#core/etcd/ctl/call.ts";
import { unlessEmpty } from "#core/etcd/ctl/go_json.ts";
import { quoted } from "#core/etcd/ctl/go_text.ts";
import { wireCall } from "#core/etcd/ctl/grpc_calls.ts";
import { done } from "#core/etcd/ctl/grpc_results.ts";
import { keySpan } from "#core/etcd/ctl/kv_commands.ts";
import { field } from "#core/etcd/ctl/printing.ts";
import { wordOfBytes } from "#core/etcd/ctl/words.ts";
import type { Permission, PermissionType } from "#core/member/auth/requests.ts";
import { prefixEnd } from "#core/member/kv/requests.ts";
import { permissionFromWire, permissionToWire } from "#core/member/wire/auth_messages.ts";
import { Auth } from "#core/member/wire/gen/rpc_pb.ts";
import { exactArgs, printAuth, send } from "./auth_calls.ts";
import type { CtlClient } from "./client.ts";
import type { ProgramCommand } from "./program_command.ts";

const { method } = Auth;
const TYPES: readonly PermissionType[] = ["read", "write", "readWrite"];
const SPAN_FLAGS = [
  bool("prefix", "all keys with this prefix"),
  bool("from-key", "all keys from this one on"),
];

export const ROLE_COMMANDS: readonly ProgramCommand[] = [
  {
    path: ["role", "add"],
    about: "Adds a role",
    usage: "<role name>",
    flags: [],
    async execute(call, client) {
      const [name] = exactArgs(call, 1, "role add command requires role name as its argument");
      const answer = await send(client(), call, wireCall(method.roleAdd, { name }, done));
      printAuth(call, answer, { simple: `Role ${name} created` });
    },
  },
  {
    path: ["role", "delete"],
    about: "Deletes a role",
    usage: "<role name>",
    flags: [],
    async execute(call, client) {
      const [role] = exactArgs(call, 1, "role delete command requires role name as its argument");
      const answer = await send(client(), call, wireCall(method.roleDelete, { role }, done));
      printAuth(call, answer, { simple: `Role ${role} deleted` });
    },
  },
  {
    path: ["role", "get"],
    about: "Shows a role's permissions",
    usage: "<role name>",
    flags: [],
    async execute(call, client) {
      const [role] = exactArgs(call, 1, "role get command requires role name as its argument");
      await printRole(client(), call, role);
    },
  },
  {
    path: ["role", "list"],
    about: "Lists all roles",
    usage: "",
    flags: [],
    async execute(call, client) {
      exactArgs(call, 0, "role list command requires no arguments");
      const list = wireCall(method.roleList, {}, ({ roles }) => ({ kind: "names", names: roles }));
      const answer = await send(client(), call, list), { names } = resultOf(answer, "names");
      const fields = [['"Roles" :', ...names.map(quoted)].join(" ")];
      printAuth(call, answer, { simple: names, json: { roles: unlessEmpty(names) }, fields });
    },
  },
  {
    path: ["role", "grant-permission"],
    about: "Lets a role read or write keys",
    usage: "[options] <role name> <read, write or readwrite> <key> [endkey]",
    flags: SPAN_FLAGS,
    async execute(call, client) {
      const [name, typeName = "", key, end] = call.args;
      if (key === undefined) {
        throw badArgs(
          "role grant command requires role name, permission type, and key [endkey] as its argument",
        );
      }
      const type = TYPES.find((one) => one.toLowerCase() === typeName.toLowerCase());
      if (type === undefined) throw badArgs(`invalid permission type: ${typeName}`);
      const perm = permissionToWire({ type, ...spanOf(call, key, end) });
      const answer = await send(client(), call, wireCall(method.roleGrantPermission, { name, perm }, done));
      printAuth(call, answer, { simple: `Role ${name} updated` });
    },
  },
  {
    path: ["role", "revoke-permission"],
    about: "Takes a permission from a role",
    usage: "<role name> <key> [endkey]",
    flags: SPAN_FLAGS,
    async execute(call, client) {
      const [role, key, end] = call.args;
      if (key === undefined) {
        throw badArgs("role revoke-permission command requires role name and key [endkey] as its argument");
      }
      const span = spanOf(call, key, end);
      const answer = await send(
        client(),
        call,
        wireCall(method.roleRevokePermission, { role, ...span }, done),
      );
      const keys = span.rangeEnd.length === 0 ? `key ${key}` : `range ${rangeText(key, span.rangeEnd)}`;
      printAuth(call, answer, { simple: `Permission of ${keys} is revoked from role ${role}` });
    },
  },
];

export async function printRole(client: CtlClient, call: CtlCall, role: string): Promise<void> {
  const get = wireCall(method.roleGet, { role }, ({ perm }) => ({
    kind: "role",
    permissions: perm.map(permissionFromWire),
  }));
  const answer = await send(client, call, get), { permissions } = resultOf(answer, "role");
  const allBut = (other: PermissionType) =>
    permissions.filter(({ type }) => type !== other).map(permissionLine);
  const perm = permissions.map(({ type, key, rangeEnd }) => ({
    permType: unlessEmpty(TYPES.indexOf(type)),
    key: unlessEmpty(key),
    range_end: unlessEmpty(rangeEnd),
  }));
  printAuth(call, answer, {
    simple: [`Role ${role}`, "KV Read:", ...allBut("write"), "KV Write:", ...allBut("read")],
    json: { perm: unlessEmpty(perm) },
    fields: permissions.flatMap(({ type, key, rangeEnd }) => [
      `"PermType" :  ${type.toUpperCase()}`,
      field("Key", wordOfBytes(key)),
      field("RangeEnd", wordOfBytes(rangeEnd)),
    ]),
  });
}

function spanOf(call: CtlCall, key: string, end: string | undefined): Omit<Permission, "type"> {
  const prefix = isSet(call, "prefix"), fromKey = isSet(call, "from-key");
  if (key !== "" && end !== undefined && (prefix || fromKey)) {
    throw badArgs(`unexpected endkey argument with --${prefix ? "prefix" : "from-key"} flag`);
  }
  if (prefix && fromKey) throw badArgs("--from-key and --prefix flags are mutually exclusive");
  // No key is empty, so etcdctl takes an empty one for the smallest key.
  return key === "" && !prefix && !fromKey
    ? { key: Uint8Array.of(0), rangeEnd: new Uint8Array() }
    : keySpan(key, { end, prefix, fromKey });
}

function permissionLine({ key, rangeEnd }: Permission): string {
  const start = wordOfBytes(key);
  if (rangeEnd.length === 0) return `\t${start}`;
  const isPrefix = wordOfBytes(prefixEnd(key)) === wordOfBytes(rangeEnd);
  return `\t${rangeText(start, rangeEnd)}${isPrefix ? ` (prefix ${start})` : ""}`;
}

function rangeText(start: string, rangeEnd: Uint8Array): string {
  const end = wordOfBytes(rangeEnd);
  return end === "\0" ? `[${start}, <open ended>` : `[${start}, ${end})`;
}
