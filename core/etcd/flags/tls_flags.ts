// The TLS flags for clients and for peers, and their check against the URLs.

import type { FlagReader } from "./flag_reader.ts";
import type { Endpoint } from "./urls.ts";

/** The accepted versions, as node:tls names them. */
export interface TlsVersions {
  readonly min: TlsVersion;
  readonly max: TlsVersion;
}
type TlsVersion = "TLSv1.2" | "TLSv1.3";

export type TlsFlags = Readonly<ReturnType<typeof readTlsFlags>>;

/**
 * A text is "" and a list empty where the flag is missing.
 * @param prefix of the flags' names: "" for clients, "peer-" for peers.
 */
export function readTlsFlags(reader: FlagReader, prefix: "" | "peer-") {
  const certFile = reader.text(`${prefix}cert-file`), keyFile = reader.text(`${prefix}key-file`);
  const isPeer = prefix === "peer-", side = isPeer ? "peer" : "client";
  return {
    prefix,
    certFile,
    keyFile,
    trustedCaFile: reader.text(`${prefix}trusted-ca-file`),
    /** Clients must have a certificate. Its common name is the client's user. */
    clientCertAuth: reader.boolean(`${prefix}client-cert-auth`),
    /** Use self-signed certificates. Ignored when certificate files are given, as in etcd. */
    auto: reader.boolean(`${prefix}auto-tls`) && certFile === "" && keyFile === "",
    /** A list of revoked certificates, which are refused although an authority has signed them. */
    revocationFile: reader.text(`${side}-crl-file`),
    allowedCommonNames: isPeer ? reader.list("peer-cert-allowed-cn") : [],
    /** The certificate must be valid for one of these host names. */
    allowedHostnames: reader.list(`${side}-cert-allowed-hostname`),
    /** IANA names of the allowed TLS 1.2 cipher suites. */
    cipherSuites: readCipherSuites(reader),
    versions: readVersions(reader),
    /** Years for which a new self-signed certificate is valid. */
    validYears: reader.count("self-signed-cert-validity", 1),
    /** This side's certificate for connections that it opens; "" for the one above. */
    diallingCertFile: isPeer ? reader.text("peer-client-cert-file") : "",
    diallingKeyFile: isPeer ? reader.text("peer-client-key-file") : "",
  };
}

function readVersions(reader: FlagReader): TlsVersions {
  const min = versionOf(reader, "tls-min-version", "TLSv1.2");
  const max = versionOf(reader, "tls-max-version", "TLSv1.3");
  if (min > max) reader.fail("--tls-min-version is above --tls-max-version; leave one of the two out");
  if (min === "TLSv1.3" && reader.text("cipher-suites") !== "") {
    reader.fail("--cipher-suites cannot be configured when only TLS1.3 is enabled; leave it out");
  }
  return { min, max };
}

function versionOf(reader: FlagReader, flag: string, byDefault: TlsVersion): TlsVersion {
  const text = reader.text(flag);
  if (text === "TLS1.2") return "TLSv1.2";
  if (text === "TLS1.3") return "TLSv1.3";
  if (text !== "") reader.invalid(flag, "must be TLS1.2 or TLS1.3");
  return byDefault;
}

/** Go's names of some suites lack IANA's suffix. */
const GO_NAME_END = /_CHACHA20_POLY1305$/;

/** The names that Go knows. (tlsutil: cipherSuites) The weak suites among them are never offered. */
const CIPHER_SUITES: ReadonlySet<string> = new Set([
  ...["RC4_128_SHA", "3DES_EDE_CBC_SHA", "AES_128_CBC_SHA", "AES_256_CBC_SHA", "AES_128_CBC_SHA256"],
  ...["AES_128_GCM_SHA256", "AES_256_GCM_SHA384", "CHACHA20_POLY1305_SHA256"],
].flatMap((cipher) =>
  ["ECDHE_RSA", "ECDHE_ECDSA", ...(cipher.startsWith("CHACHA20") ? [] : ["RSA"])]
    .map((exchange) => `TLS_${exchange}_WITH_${cipher}`)
));

function readCipherSuites(reader: FlagReader): readonly string[] {
  const names = reader.list("cipher-suites")
    .map((name) => name.replace(GO_NAME_END, "_CHACHA20_POLY1305_SHA256"));
  const unknown = names.find((name) => !CIPHER_SUITES.has(name));
  if (unknown === undefined) return names;
  reader.invalid(
    "cipher-suites",
    `unexpected TLS cipher suite "${unknown}"; names are such as TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256`,
  );
  return [];
}

/** Reports a URL that needs TLS without a certificate, and a peer port with both kinds of URL. */
export function checkTlsUrls(
  reader: FlagReader,
  { endpoints, flag, tls }: {
    readonly endpoints: readonly Endpoint[];
    readonly flag: string;
    readonly tls: TlsFlags;
  },
): void {
  for (const { scheme, url, host, port } of endpoints) {
    if (scheme !== "https") continue;
    if (!tls.auto && (tls.certFile === "" || tls.keyFile === "")) {
      const what = `TLS key/cert (--${tls.prefix}cert-file, --${tls.prefix}key-file) must be provided for`;
      // etcd has a text of its own for the metrics.
      const why = flag === "listen-metrics-urls"
        ? `client ${what} metrics secure url (${url})`
        : `${what} url ${url} with HTTPS scheme`;
      reader.fail(`--${flag}: ${why}; name both files, or use http://`);
    }
    // As in etcd, only the client port takes both.
    const isTwice = tls.prefix === "peer-" &&
      endpoints.some((other) => other.scheme === "http" && other.host === host && other.port === port);
    if (isTwice) {
      reader.fail(
        `--${flag}: ${url} cannot be served with and without TLS on one port; give one of the two another port`,
      );
    }
  }
}
