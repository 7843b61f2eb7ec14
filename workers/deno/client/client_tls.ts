// Builds TLS options for connecting to members' client ports from etcdctl's TLS flags.

import type { Buffer } from "node:buffer";
import type tls from "node:tls";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import { expectPair } from "../credentials/own_certificate.ts";
import { readFile, refusalOfFile, systemAuthorities } from "../credentials/tls_files.ts";
import type { SubcommandFlag, SubcommandFlags } from "../process/subcommand.ts";

export const CLIENT_TLS_FLAGS: readonly SubcommandFlag[] = [
  { name: "cacert", default: "", help: "CA certificates to verify the members' certificates." },
  { name: "cert", default: "", help: "TLS client certificate for the members." },
  { name: "key", default: "", help: "Its key." },
  {
    name: "insecure-skip-tls-verify",
    default: false,
    help: "Do not verify the members' certificates. For tests only.",
  },
];

/** The scheme of endpoints that name none: TLS when a flag for it is set. */
export function schemeOf(flags: SubcommandFlags): "http" | "https" {
  return CLIENT_TLS_FLAGS.some(({ name }) => flags[name] !== "") ? "https" : "http";
}

export interface ClientTls {
  readonly kind: "tls";
  readonly options: tls.ConnectionOptions & { readonly cert?: Buffer };
}

export function readClientTls(flags: SubcommandFlags): ClientTls | Refusal {
  const files: { ca?: Buffer; cert?: Buffer; key?: Buffer } = {};
  for (const [option, flag] of [["ca", "cacert"], ["cert", "cert"], ["key", "key"]] as const) {
    const path = flags[flag]!;
    if (path === "") continue;
    const read = readFile(path, flag === "key" ? "key" : "certificate");
    if (typeof read === "string") return refusalOfFile(path, flag, read);
    files[option] = read;
  }
  const { cert, key } = files;
  try {
    if (cert !== undefined && key !== undefined) expectPair({ cert, key });
  } catch (error) {
    return refusal(
      `${flags.cert} and ${flags.key} cannot be used: ${errorText(error)}`,
      "name a certificate and the key that belongs to it",
    );
  }
  const isTrusting = flags["insecure-skip-tls-verify"] === "true";
  return {
    kind: "tls",
    options: { ca: systemAuthorities(), ...files, rejectUnauthorized: !isTrusting },
  };
}
