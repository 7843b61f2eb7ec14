// TLS from the operator's files. They are read at the start and become options of node:tls. This side's
// certificate and the revocation list are read again when they change. The trusted authorities stay, as in
// etcd. (etcd: pkg/transport/listener.go)

import { Buffer } from "node:buffer";
import tls from "node:tls";
import type net from "node:net";
import type { TlsFlags, TlsVersions } from "#core/etcd/flags/tls_flags.ts";
import { type Refusal, refusalFor } from "#core/base/refusal.ts";
import { REFUSE } from "#core/etcd/refusal_sentences.ts";
import { type CertificatePair, expectPair, OwnCertificate } from "./own_certificate.ts";
import { type PemKind, readPem } from "./pem.ts";
import { RevocationList } from "./revocation_list.ts";

/** The ALPN protocols, in order of preference. Some gRPC clients offer both, and then expect HTTP/2. */
const PROTOCOLS = { client: ["h2", "http/1.1"], peer: ["http/1.1"] };

/** The TLS options of a port, and of connections to other members. */
export interface TlsSides {
  readonly kind: "tls";
  readonly port: "client" | "peer";
  readonly own: OwnCertificate;
  /** The certificate was made by this start and is in no file yet. */
  readonly isNew: boolean;
  /** For the port, with the requirements for clients. `own` is its certificate. */
  readonly server: tls.TlsOptions;
  /** Read this for each connection, because `own` may have been renewed. */
  readonly client: tls.ConnectionOptions;
  /** The accepted common names of a client's certificate; empty for any. */
  readonly allowedCommonNames: readonly string[];
  /** A client's certificate must be valid for one of these hosts; empty for any. */
  readonly allowedHostnames: readonly string[];
  readonly versions: TlsVersions;
  /** Allowed TLS 1.2 suites, by IANA's names; empty for any. */
  readonly cipherSuites: readonly string[];
  readonly revoked: RevocationList | null;
  /** Whether the common name of a client's certificate is its user. */
  readonly namesUsers: boolean;
}

/**
 * Null when no certificate is named: then nothing is served over TLS.
 * @param made the certificate and its key where their files have yet to be written.
 */
export async function readTls(
  flags: TlsFlags,
  made: CertificatePair | null = null,
): Promise<TlsSides | Refusal | null> {
  const { certFile, keyFile, clientCertAuth, versions } = flags;
  if (certFile === "" && keyFile === "") return null;
  const files = readFiles(flags, made);
  if (files.kind === "refused") return files;
  const { cert, key, ca, diallingCert, diallingKey } = files;
  if (cert === undefined || key === undefined) {
    return refusalFor(REFUSE.halfPair(keyFile, certFile), REFUSE.nameBoth(flags.prefix));
  }
  try {
    expectPair({ cert, key });
    tls.createSecureContext({ cert, key, ...(ca === undefined ? {} : { ca }) });
  } catch (error) {
    const { message } = error as Error;
    return refusalFor(
      REFUSE.badPair(certFile, keyFile, message),
      /key too small/i.test(message) ? REFUSE.useLongerKey() : REFUSE.namePair(),
    );
  }
  const revoked = flags.revocationFile === ""
    ? null
    : await RevocationList.open(flags.revocationFile, `${flags.prefix || "client-"}crl-file`);
  if (revoked !== null && "message" in revoked) return revoked;
  // As in etcd, setting trusted authorities requires clients to have a certificate.
  const asks = clientCertAuth || ca !== undefined;
  const trusted = ca === undefined ? {} : { ca };
  const limits = { minVersion: versions.min, maxVersion: versions.max };
  const dialling = diallingCert !== undefined && diallingKey !== undefined
    ? { cert: diallingCert, key: diallingKey }
    : {};
  const port = flags.prefix === "" ? "client" : "peer";
  const own = new OwnCertificate(certFile, keyFile, { cert, key });
  // No authority can verify a self-signed certificate.
  const trust = flags.auto ? { ca: cert, rejectUnauthorized: false } : { ca: ca ?? systemAuthorities() };
  return {
    kind: "tls",
    port,
    own,
    isNew: made !== null,
    server: {
      ...trusted,
      requestCert: asks,
      rejectUnauthorized: asks,
      ALPNProtocols: PROTOCOLS[port],
      ...limits,
    },
    get client() {
      return { ...own.current, ...dialling, ...trust, ...limits };
    },
    allowedCommonNames: flags.allowedCommonNames,
    allowedHostnames: flags.allowedHostnames,
    versions,
    cipherSuites: flags.cipherSuites,
    revoked,
    namesUsers: clientCertAuth,
  };
}

type TlsFile = "cert" | "key" | "ca" | "diallingCert" | "diallingKey";

/** The files that the flags name. */
function readFiles(
  flags: TlsFlags,
  made: CertificatePair | null,
): ({ readonly kind: "files" } & Partial<Record<TlsFile, Buffer>>) | Refusal {
  const files: Partial<Record<TlsFile, Buffer>> = { ...made };
  const paths: Readonly<Record<TlsFile, string>> = {
    cert: flags.certFile,
    key: flags.keyFile,
    ca: flags.trustedCaFile,
    diallingCert: flags.diallingCertFile,
    diallingKey: flags.diallingKeyFile,
  };
  for (const [file, path] of Object.entries(paths) as [TlsFile, string][]) {
    if (path === "" || file in files) continue;
    const read = readFile(path, /key$/i.test(file) ? "key" : "certificate");
    if (typeof read === "string") return refusalOfFile(path, flags.prefix + FLAG_OF[file], read);
    files[file] = read;
  }
  return { kind: "files", ...files };
}

const FLAG_OF: Readonly<Record<TlsFile, string>> = {
  cert: "cert-file",
  key: "key-file",
  ca: "trusted-ca-file",
  diallingCert: "client-cert-file",
  diallingKey: "client-key-file",
};

/**
 * The system's trusted authorities, for flags without one. Deno would need a permission to read them itself.
 */
export function systemAuthorities(): Buffer[] {
  for (const path of SYSTEM_AUTHORITY_FILES) {
    const read = readFile(path, "certificate");
    if (typeof read !== "string") return [read];
  }
  return [];
}

/** The paths that Go uses under Linux and macOS. (crypto/x509: certFiles) */
const SYSTEM_AUTHORITY_FILES = [
  "/etc/ssl/certs/ca-certificates.crt",
  "/etc/pki/tls/certs/ca-bundle.crt",
  "/etc/ssl/ca-bundle.pem",
  "/etc/ssl/cert.pem",
];

/** Returns the file's certificates or key as PEM, or an error message. */
export function readFile(path: string, kind: PemKind): Buffer | string {
  try {
    return readPem(path, kind);
  } catch (error) {
    return (error as Error).message;
  }
}

export function refusalOfFile(path: string, flag: string, why: string): Refusal {
  return refusalFor(REFUSE.badFile(path, flag, why), REFUSE.namePem());
}

/**
 * The common name of the other side's verified certificate.
 * @param own a connection, or the socket of a request over HTTP/2 or a WebSocket, which names the connection below.
 */
export function commonNameOf(own: net.Socket & { readonly connection?: net.Socket }): string | null {
  const socket = own.connection ?? own;
  if (!(socket instanceof tls.TLSSocket) || !socket.authorized) return null;
  const name = socket.getPeerCertificate().subject?.CN as unknown;
  return typeof name === "string" && name !== "" ? name : null;
}
