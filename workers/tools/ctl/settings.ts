// Reads etcdctl's flags for TLS, passwords and timeouts. (etcdctl/ctlv3/command/global.go)

import type tls from "node:tls";
import { singleLine } from "#core/base/plain_text.ts";
import { badArgs, type CtlCall } from "#core/etcd/ctl/call.ts";
import { durationMs } from "#core/etcd/flags/duration.ts";
import type { Login } from "../../deno/client/api_client.ts";
import { readPassword } from "./standard_streams.ts";

export interface Settings {
  /** Of endpoints that name none. */
  readonly scheme: "http" | "https";
  /** Call it only for TLS, because reading the system's authorities takes longer than a request. */
  readonly tls: () => Promise<tls.ConnectionOptions>;
  readonly login: Login | null;
  readonly timeoutMs: number;
  readonly loginTimeoutMs: number;
  /** Neither a flag nor a variable has named an endpoint. */
  readonly isDefaultEndpoint: boolean;
  /** The command line, for a hint that repeats it. Null if it may hold a password, or does not fit on a line. */
  readonly words: readonly string[] | null;
}

type Flags = CtlCall["flags"];

const LINE_LENGTH_MAX = 200;
const TLS_FILES = ["cert", "key", "cacert"];

/**
 * Loads what a command with TLS needs, before its timeout starts.
 *
 * @param path the command's own words.
 * @returns a function that reads the settings, and may ask for a password. It throws CtlFailure.
 */
export async function settingsReader(call: CtlCall, path: readonly string[]): Promise<() => Settings> {
  const usesTls = schemeOf(call.flags) === "https" || call.endpoints.some((one) => /^https:/i.test(one));
  const loaded = usesTls ? await import("./tls_options.ts") : null;
  return () => readSettings(call.flags, { path, readTls: loaded?.readTlsOptions });
}

function readSettings(flags: Flags, { path, readTls }: {
  readonly path: readonly string[];
  readonly readTls: ((flags: Flags) => tls.ConnectionOptions) | undefined;
}): Settings {
  const line = Deno.args.join(" ");
  const hasSecret = path[0] === "user" || Deno.args.some((word) => /^--(user|password)(=|$)/.test(word));
  const isPrintable = !hasSecret && line.length <= LINE_LENGTH_MAX && singleLine(line) === line;
  const files = TLS_FILES.filter((name) => flags.has(name));
  const empty = files.find((name) => flags.get(name) === "");
  if (empty !== undefined) throw badArgs(`empty string is passed to --${empty} option`);
  if (flags.has("cert") !== flags.has("key")) {
    const [key, cert] = [flags.get("key") ?? "", flags.get("cert") ?? ""];
    throw badArgs(`KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`);
  }
  let options = files.length > 0 ? readTls?.(flags) : undefined;
  const timeoutMs = durationMs(flags.get("command-timeout") ?? "5s") ?? 0;
  return {
    scheme: schemeOf(flags),
    tls: async () => options ??= (await import("./tls_options.ts")).readTlsOptions(flags),
    login: loginOf(flags),
    timeoutMs,
    loginTimeoutMs: Math.max(timeoutMs, durationMs(flags.get("dial-timeout") ?? "2s") ?? 0),
    isDefaultEndpoint: !flags.has("endpoints"),
    words: isPrintable ? Deno.args : null,
  };
}

function schemeOf(flags: Flags): Settings["scheme"] {
  const isSecure = TLS_FILES.some((name) => flags.has(name)) || flags.get("insecure-transport") === "false";
  return isSecure ? "https" : "http";
}

function loginOf(flags: Flags): Login | null {
  const user = flags.get("user"), password = flags.get("password");
  if (!user) return null;
  if (password) return { name: user, password };
  const colon = user.indexOf(":");
  return colon < 0
    ? { name: user, password: readPassword() }
    : { name: user.slice(0, colon), password: user.slice(colon + 1) };
}
