// The proxy's TLS: one certificate for its clients, and another for the cluster. The proxy cannot forward a
// client's certificate; passwords and tokens are forwarded. (etcdmain/grpc_proxy.go)

import type { Buffer } from "node:buffer";
import { X509Certificate } from "node:crypto";
import type tls from "node:tls";
import { FlagReader } from "#core/etcd/flags/flag_reader.ts";
import { readTlsFlags } from "#core/etcd/flags/tls_flags.ts";
import { parseUrl } from "#core/etcd/flags/urls.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { ownTls } from "../credentials/self_certificate.ts";
import type { SubcommandFlag, SubcommandFlags } from "../process/subcommand.ts";
import type { TlsSides } from "../credentials/tls_files.ts";
import { CLIENT_TLS_FLAGS, readClientTls, schemeOf } from "../client/client_tls.ts";

export const TLS_FLAGS: readonly SubcommandFlag[] = [
  { name: "cert-file", default: "", help: "TLS certificate for clients." },
  { name: "key-file", default: "", help: "Its key." },
  {
    name: "trusted-ca-file",
    default: "",
    help: "CA certificates; clients must have a certificate signed by one of them.",
  },
  { name: "client-crl-file", default: "", help: "Revocation list for client certificates." },
  { name: "auto-tls", default: false, help: "Use TLS for clients with a self-signed certificate." },
  { name: "self-signed-cert-validity", default: "1", help: "Years for which that certificate is valid." },
  {
    name: "listen-cipher-suites",
    default: "",
    help: "TLS 1.2 cipher suites that clients may use, comma-separated; empty for all.",
  },
  { name: "tls-min-version", default: "TLS1.2", help: "Oldest TLS version for clients: TLS1.2 or TLS1.3." },
  { name: "tls-max-version", default: "", help: "Newest TLS version for clients; empty for the newest." },
  ...CLIENT_TLS_FLAGS,
];

export interface ProxyTls {
  readonly kind: "tls";
  /** Null: plain HTTP. */
  readonly toClients: TlsSides | null;
  readonly toCluster: tls.ConnectionOptions;
  /** For endpoints without a scheme: TLS when a flag for it is set. */
  readonly clusterScheme: "http" | "https";
}

export async function readProxyTls(flags: SubcommandFlags): Promise<ProxyTls | Refusal> {
  const clientSide = await clientSideOf(flags);
  if (clientSide !== null && clientSide.kind === "refused") return clientSide;
  const clusterSide = clusterSideOf(flags);
  if ("message" in clusterSide) return clusterSide;
  return {
    kind: "tls",
    toClients: clientSide,
    toCluster: clusterSide,
    clusterScheme: schemeOf(flags),
  };
}

async function clientSideOf(flags: SubcommandFlags): Promise<TlsSides | Refusal | null> {
  // These flags are named like a member's, except for --listen-cipher-suites.
  const given = Object.entries(flags).filter(([, text]) => text !== "").map(([name, text]) =>
    [name.replace(/^listen-(?=cipher)/, ""), { text, source: `--${name}` }] as const
  );
  const errors: string[] = [];
  const reader = new FlagReader({ values: new Map(given), errors, warnings: [], asked: null });
  const tlsFlags = readTlsFlags(reader, "");
  if (errors.length > 0) return refusal(errors.join("; "), "or leave it out");
  const address = parseUrl(`https://${flags["listen-addr"]}`);
  const endpoints = "why" in address ? [] : [address];
  return await ownTls(tlsFlags, { dataDir: flags["data-dir"]!, endpoints });
}

function clusterSideOf(flags: SubcommandFlags): tls.ConnectionOptions | Refusal {
  const read = readClientTls(flags);
  if (read.kind === "refused") return read;
  const { options } = read;
  // A cluster may take a certificate's common name for a user. All clients would then have this user's
  // permissions.
  const name = options.cert === undefined ? null : commonNameIn(options.cert);
  if (name !== null) {
    return refusal(
      `cert has non empty Common Name (${name}), given ${flags["cert"]} (--cert)`,
      "use a certificate without one",
    );
  }
  return options;
}

/** Null without a file, or for an invalid certificate, which TLS reports later. */
function commonNameIn(pem: Buffer): string | null {
  try {
    return /^CN=(.+)$/m.exec(new X509Certificate(pem).subject)?.[1] ?? null;
  } catch {
    return null;
  }
}
