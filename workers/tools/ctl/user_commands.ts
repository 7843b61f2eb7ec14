// `ctl user` and `ctl auth`: users, their passwords and roles, and whether members ask for them.

import { ETCD_ERRORS, isEtcdError } from "#core/base/etcd_error.ts";
import { resultOf } from "#core/etcd/api/answers.ts";
import { badArgs, bool, type CtlCall, isSet, text } from "#core/etcd/ctl/call.ts";
import { unlessEmpty } from "#core/etcd/ctl/go_json.ts";
import { wireCall } from "#core/etcd/ctl/grpc_calls.ts";
import { done } from "#core/etcd/ctl/grpc_results.ts";
import { CtlFailure, EXIT } from "#core/etcd/ctl/step.ts";
import { ROOT } from "#core/member/auth/requests.ts";
import { Auth } from "#core/member/wire/gen/rpc_pb.ts";
import { exactArgs, printAuth, send } from "./auth_calls.ts";
import type { ProgramCommand } from "./program_command.ts";
import { printRole } from "./role_commands.ts";
import { printLine, readPassword } from "./standard_streams.ts";

const { method } = Auth;
const INTERACTIVE = {
  ...bool("interactive", "ask for the password twice; if false, read it from standard input"),
  shownDefault: "[=true]",
};

export const USER_COMMANDS: readonly ProgramCommand[] = [
  {
    path: ["user", "add"],
    about: "Adds a user",
    usage: "<user name or user:password> [options]",
    flags: [
      INTERACTIVE,
      text("new-user-password", "", "the new user's password"),
      bool("no-password", "the user logs in only with a certificate"),
    ],
    async execute(call, client) {
      const [word] = exactArgs(call, 1, "user add command requires user name as its argument");
      const noPassword = isSet(call, "no-password");
      const login = noPassword ? { name: word, password: "" } : newLogin(call, word);
      const answer = await send(
        client(),
        call,
        wireCall(method.userAdd, { ...login, options: { noPassword } }, done),
      );
      printAuth(call, answer, { simple: `User ${login.name} created` });
    },
  },
  {
    path: ["user", "delete"],
    about: "Deletes a user",
    usage: "<user name>",
    flags: [],
    async execute(call, client) {
      const [name] = exactArgs(call, 1, "user delete command requires user name as its argument");
      const answer = await send(client(), call, wireCall(method.userDelete, { name }, done));
      printAuth(call, answer, { simple: `User ${name} deleted` });
    },
  },
  {
    path: ["user", "get"],
    about: "Shows a user's roles",
    usage: "<user name> [options]",
    flags: [bool("detail", "show each role's permissions")],
    async execute(call, client) {
      const [name] = exactArgs(call, 1, "user get command requires user name as its argument");
      const get = wireCall(method.userGet, { name }, ({ roles }) => ({ kind: "user", roles }));
      const answer = await send(client(), call, get), { roles } = resultOf(answer, "user");
      if (!isSet(call, "detail")) {
        const simple = [`User: ${name}`, ["Roles:", ...roles].join(" ")];
        return printAuth(call, answer, { simple, json: { roles: unlessEmpty(roles) }, fields: null });
      }
      printLine("out", `User: ${name}`);
      for (const role of roles) {
        printLine("out", "");
        await printRole(client(), call, role);
      }
    },
  },
  {
    path: ["user", "list"],
    about: "Lists all users",
    usage: "",
    flags: [],
    async execute(call, client) {
      exactArgs(call, 0, "user list command requires no arguments");
      const list = wireCall(method.userList, {}, ({ users }) => ({ kind: "names", names: users }));
      const answer = await send(client(), call, list), { names } = resultOf(answer, "names");
      printAuth(call, answer, { simple: names, json: { users: unlessEmpty(names) }, fields: null });
    },
  },
  {
    path: ["user", "passwd"],
    about: "Changes a user's password",
    usage: "<user name> [options]",
    flags: [INTERACTIVE],
    async execute(call, client) {
      const [name] = exactArgs(call, 1, "user passwd command requires user name as its argument");
      const change = wireCall(
        method.userChangePassword,
        { name, password: askNewPassword(call, name) },
        done,
      );
      printAuth(call, await send(client(), call, change), { simple: "Password updated" });
    },
  },
  {
    path: ["user", "grant-role"],
    about: "Gives a user a role",
    usage: "<user name> <role name>",
    flags: [],
    async execute(call, client) {
      const [user, role] = exactArgs(
        call,
        2,
        "user grant command requires user name and role name as its argument",
      );
      const answer = await send(client(), call, wireCall(method.userGrantRole, { user, role }, done));
      printAuth(call, answer, { simple: `Role ${role} is granted to user ${user}` });
    },
  },
  {
    path: ["user", "revoke-role"],
    about: "Takes a role from a user",
    usage: "<user name> <role name>",
    flags: [],
    async execute(call, client) {
      const [name, role] = exactArgs(
        call,
        2,
        "user revoke-role requires user name and role name as its argument",
      );
      const answer = await send(client(), call, wireCall(method.userRevokeRole, { name, role }, done));
      printAuth(call, answer, { simple: `Role ${role} is revoked from user ${name}` });
    },
  },
  {
    path: ["auth", "enable"],
    about: "Makes clients log in; needs a user named root",
    usage: "",
    flags: [],
    async execute(call, client) {
      exactArgs(call, 0, "auth enable command does not accept any arguments");
      const enable = wireCall(method.authEnable, {}, done),
        first = await client().send(call.endpoints, enable);
      if (isEtcdError(first)) {
        if (first.message !== ETCD_ERRORS.rootRoleNotExist.message) {
          throw new CtlFailure(first.message, EXIT.error);
        }
        const addRole = wireCall(method.roleAdd, { name: ROOT }, done);
        const grant = wireCall(method.userGrantRole, { user: ROOT, role: ROOT }, done);
        for (const next of [addRole, grant, enable]) await send(client(), call, next);
      }
      printLine("out", "Authentication Enabled");
    },
  },
  {
    path: ["auth", "disable"],
    about: "Lets clients in without a login",
    usage: "",
    flags: [],
    async execute(call, client) {
      exactArgs(call, 0, "auth disable command does not accept any arguments");
      await send(client(), call, wireCall(method.authDisable, {}, done));
      printLine("out", "Authentication Disabled");
    },
  },
  {
    path: ["auth", "status"],
    about: "Prints whether clients must log in",
    usage: "",
    flags: [],
    async execute(call, client) {
      exactArgs(call, 0, "auth status command does not accept any arguments");
      const status = wireCall(method.authStatus, {}, ({ enabled, authRevision }) => ({
        kind: "authStatus",
        enabled,
        authRevision: Number(authRevision),
      }));
      const answer = await send(client(), call, status);
      const { enabled, authRevision } = resultOf(answer, "authStatus");
      printAuth(call, answer, {
        simple: [`Authentication Status: ${enabled}`, `AuthRevision: ${authRevision}`],
        json: { enabled: enabled || undefined, authRevision: authRevision || undefined },
        fields: null,
      });
    },
  },
];

/** @param word "name" or "name:password". With --new-user-password, a colon is part of the name. */
function newLogin(call: CtlCall, word: string): { readonly name: string; readonly password: string } {
  const given = call.flags.get("new-user-password"), colon = word.indexOf(":");
  if (given) return { name: word, password: given };
  if (colon < 0) return { name: word, password: askNewPassword(call, word) };
  if (colon === 0) throw badArgs("empty user name is not allowed");
  return { name: word.slice(0, colon), password: word.slice(colon + 1) };
}

function askNewPassword({ flags }: CtlCall, name: string): string {
  // etcdctl reads one word.
  if (flags.get("interactive") === "false") return readPassword("").trim().split(/\s/)[0]!;
  const password = readPassword(`Password of ${name}: `);
  if (password === "") throw badArgs("empty password");
  if (readPassword(`Type password of ${name} again for confirmation: `) !== password) {
    throw badArgs("given passwords are different");
  }
  return password;
}
