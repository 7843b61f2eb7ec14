// Explains a refused TLS connection. The runtime decides whether to refuse, but gives one error code for many
// reasons, so the reason is read from the certificate.

import { byKind } from "../../base/by_kind.ts";
import { type Reason, verbatim } from "../../base/reason.ts";

export interface CertificateFacts {
  /** ISO 8601, in UTC. */
  readonly validFrom: string;
  readonly validTo: string;
  readonly isV1: boolean;
  readonly isAuthority: boolean;
  /** Null if its extended key usage is not limited. */
  readonly usages: readonly Usage[] | null;
  readonly issuer: string;
  /** The trusted authority that its chain leads to; null if there is none. */
  readonly authority: { readonly validTo: string } | null;
}

export type Usage = "serverAuth" | "clientAuth";

export type TlsProblem =
  | {
    readonly kind:
      | "v1"
      | "isAuthority"
      | "weakKey"
      | "missing"
      | "notTls"
      | "notPlain"
      | "version"
      | "timeout"
      | "hungUp";
  }
  /** `detail` is a time, a name, or the text of an error. */
  | {
    readonly kind:
      | "expired"
      | "notYetValid"
      | "authorityExpired"
      | "untrusted"
      | "usage"
      | "host"
      | "revoked"
      | "commonName"
      | "allowedHost"
      | "cipher"
      | "refusedOurs"
      | "other";
    readonly detail: string;
  };

/** @param now in ISO 8601. @returns null if the facts show nothing wrong. */
export function certificateProblem(facts: CertificateFacts, usage: Usage, now: string): TlsProblem | null {
  const { validFrom, validTo, authority, usages } = facts;
  if (validTo < now) return { kind: "expired", detail: validTo };
  if (validFrom > now) return { kind: "notYetValid", detail: validFrom };
  if (authority === null) return { kind: "untrusted", detail: facts.issuer };
  if (facts.isV1) return { kind: "v1" };
  if (usages !== null && !usages.includes(usage)) return { kind: "usage", detail: usage };
  if (facts.isAuthority) return { kind: "isAuthority" };
  return authority.validTo < now ? { kind: "authorityExpired", detail: authority.validTo } : null;
}

/**
 * In the cause, "it" is the side that is refused.
 * @param side.checker names the side that refuses.
 */
export function explainTls(
  problem: TlsProblem,
  { port, checker }: { readonly port: "client" | "peer"; readonly checker: string },
): { readonly cause: Reason; readonly remedy: Reason } {
  const prefix = port === "peer" ? "--peer-" : "--", authorities = `${prefix}trusted-ca-file`;
  const failed = "client certificate authentication failed";
  const [cause, remedy]: readonly [string, string] = byKind({
    expired: ({ detail }) => [`its certificate expired at ${detail}`, "Issue a new one."],
    notYetValid: (
      { detail },
    ) => [
      `its certificate is not valid before ${detail}`,
      "Check the clocks here and where it was issued, or issue a new one.",
    ],
    authorityExpired: (
      { detail },
    ) => [`its certificate's authority expired at ${detail}`, `Renew the authority in ${authorities}.`],
    untrusted: (
      { detail },
    ) => [
      `its certificate is signed by an unknown authority, "${detail}"`,
      `Issue one from the authority in ${checker}'s ${authorities}, or add its authority and any intermediate ones to that file and restart.`,
    ],
    v1: () => [
      "its certificate is X.509 v1, which Flotilla refuses although etcd accepts it from clients",
      "Issue one with extensions: give openssl x509 -req an -extfile with a subjectAltName.",
    ],
    usage: (
      { detail },
    ) => [
      `its certificate's extended key usage lacks ${detail}`,
      `Issue one with extendedKeyUsage=${port === "peer" ? "serverAuth,clientAuth" : detail}.`,
    ],
    isAuthority: () => ["its certificate is an authority's (CA:TRUE)", "Issue one with CA:FALSE."],
    host: (
      { detail },
    ) => [`its certificate is not valid for ${detail}`, `Issue one whose subjectAltName includes ${detail}.`],
    weakKey: () => [
      "its certificate's key is too short, of an unsupported kind, or not the one that it signs with",
      "Issue one for an RSA key of at least 2048 bits, or for a P-256 key.",
    ],
    missing: () => [
      "it sent no certificate",
      `${authorities} and ${prefix}client-cert-auth require one: ${
        port === "peer"
          ? "give that member --peer-cert-file and --peer-key-file"
          : "give etcdctl or curl --cert and --key"
      }.`,
    ],
    revoked: ({ detail }) => [detail, `Issue a new certificate, or correct --${port}-crl-file.`],
    commonName: (
      { detail },
    ) => [
      `${failed}: its common name is "${detail}"`,
      "Issue one with a name in --peer-cert-allowed-cn, or add this name there.",
    ],
    allowedHost: (
      { detail },
    ) => [
      `${failed}: its certificate is not valid for ${detail}`,
      `Issue one for that host, or change --${port}-cert-allowed-hostname.`,
    ],
    cipher: (
      { detail },
    ) => [`cipher suite ${detail} is not among --cipher-suites`, "Add it there, or use TLS 1.3."],
    version: () => [
      "tls: client offered only unsupported versions or cipher suites",
      "Compare both sides' --tls-min-version and --tls-max-version.",
    ],
    notTls: () => [
      "it speaks plain HTTP, but this port expects TLS",
      `Use an https:// URL there, or http:// in --listen-${port}-urls here.`,
    ],
    notPlain: () => [
      "it speaks TLS, but this port expects plain HTTP",
      `Use an http:// URL there, or https:// in --listen-${port}-urls here.`,
    ],
    refusedOurs: (
      { detail },
    ) => [
      `it refuses ${checker}'s certificate: ${detail}`,
      `Check the dates, hosts and usages of ${prefix}cert-file, and that the other side trusts its authority (${
        port === "peer" ? authorities : "--cacert"
      }).`,
    ],
    timeout: () => ["it did not finish the TLS handshake in time", "Check that it is a TLS client."],
    hungUp: () => [
      "it hung up during the TLS handshake",
      `It only checks the port, or it does not accept ${prefix}cert-file.`,
    ],
    other: ({ detail }) => [detail, `Check its certificate against ${authorities} with openssl verify.`],
  }, problem);
  return { cause: verbatim(cause), remedy: verbatim(remedy) };
}
