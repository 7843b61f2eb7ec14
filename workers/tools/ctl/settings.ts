// Reads etcdctl's flags for TLS, passwords and timeouts. (etcdctl/ctlv3/command/global.go)

import type { Buffer } from "node:buffer";
import type tls from "node:tls";
import { singleLine } from "#core/base/plain_text.ts";
import { badArgs, type CtlCall } from "#core/etcd/ctl/call.ts";
import { durationMs } from "#core/etcd/flags/duration.ts";
import type { Login } from "../../deno/client/api_client.ts";
import { CLIENT_TLS_FLAGS, readClientTls } from "../../deno/client/client_tls.ts";
import { readFile, systemAuthorities } from "../../deno/credentials/tls_files.ts";
import { readPassword } from "./standard_streams.ts";

export interface Settings {
  /** Of endpoints that name none. */
  readonly scheme: "http" | "https";
  /** Call it only for TLS, because reading the system's authorities takes longer than a request. */
  readonly tls: () => tls.ConnectionOptions;
  readonly login: Login | null;
  readonly timeoutMs: number;
  readonly loginTimeoutMs: number;
  /** Neither a flag nor a variable has named an endpoint. */
  readonly isDefaultEndpoint: boolean;
  /** The command line, for a hint that repeats it. Null if it may hold a password, or does not fit on a line. */
  readonly words: readonly string[] | null;
}

const LINE_LENGTH_MAX = 200;

/**
 * @param path the command's own words.
 * @throws CtlFailure
 */
export function readSettings({ flags }: Pick<CtlCall, "flags">, path: readonly string[]): Settings {
  const line = Deno.args.join(" ");
  const hasSecret = path[0] === "user" || Deno.args.some((word) => /^--(user|password)(=|$)/.test(word));
  const isPrintable = !hasSecret && line.length <= LINE_LENGTH_MAX && singleLine(line) === line;
  const given = Object.fromEntries(CLIENT_TLS_FLAGS.map(({ name }) => [name, flags.get(name) ?? ""]));
  const files = ["cert", "key", "cacert"].filter((name) => flags.has(name));
  const empty = files.find((name) => given[name] === "");
  if (empty !== undefined) throw badArgs(`empty string is passed to --${empty} option`);
  if (flags.has("cert") !== flags.has("key")) {
    throw badArgs(`KeyFile and CertFile must both be present[key: ${given.key}, cert: ${given.cert}]`);
  }
  let options = files.length > 0 ? readTlsOptions(given) : undefined;
  const timeoutMs = durationMs(flags.get("command-timeout") ?? "5s") ?? 0;
  return {
    scheme: files.length > 0 || flags.get("insecure-transport") === "false" ? "https" : "http",
    tls: () => options ??= readTlsOptions(given),
    login: loginOf(flags),
    timeoutMs,
    loginTimeoutMs: Math.max(timeoutMs, durationMs(flags.get("dial-timeout") ?? "2s") ?? 0),
    isDefaultEndpoint: !flags.has("endpoints"),
    words: isPrintable ? Deno.args : null,
  };
}

/** @throws CtlFailure if a file that the flags name cannot be used. */
function readTlsOptions(given: Readonly<Record<string, string>>): tls.ConnectionOptions {
  const read = readClientTls(given);
  if (read.kind === "refused") throw badArgs(`${read.message}; ${read.remedy}`);
  return given.cacert === "" ? { ...read.options, ca: defaultAuthorities() } : read.options;
}

/** Like Go, this trusts $SSL_CERT_FILE beside the system's, and ignores a file that it cannot use. (loadSystemRoots) */
function defaultAuthorities(): Buffer[] {
  const path = Deno.env.get("SSL_CERT_FILE");
  if (!path) return systemAuthorities();
  const named = readFile(path, "certificate");
  return typeof named === "string" ? systemAuthorities() : [named, ...systemAuthorities()];
}

function loginOf(flags: CtlCall["flags"]): Login | null {
  const user = flags.get("user"), password = flags.get("password");
  if (!user) return null;
  if (password) return { name: user, password };
  const colon = user.indexOf(":");
  return colon < 0
    ? { name: user, password: readPassword() }
    : { name: user.slice(0, colon), password: user.slice(colon + 1) };
}
