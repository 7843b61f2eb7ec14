// Reads the certificates that etcdctl's flags name. Only a command that uses TLS loads this file, and with it
// Node's slowest modules.

import type { Buffer } from "node:buffer";
import type tls from "node:tls";
import { badArgs, type CtlCall } from "#core/etcd/ctl/call.ts";
import { CLIENT_TLS_FLAGS, readClientTls } from "../../deno/client/client_tls.ts";
import { readFile, systemAuthorities } from "../../deno/credentials/tls_files.ts";

/** @throws CtlFailure if a file that the flags name cannot be used. */
export function readTlsOptions(flags: CtlCall["flags"]): tls.ConnectionOptions {
  const given = Object.fromEntries(CLIENT_TLS_FLAGS.map(({ name }) => [name, flags.get(name) ?? ""]));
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
