// Reads from a certificate what is needed to explain why it was refused. Nothing is accepted because of this.

import { X509Certificate } from "node:crypto";
import type tls from "node:tls";
import { certificateProblem, type TlsProblem, type Usage } from "#core/etcd/diagnosis/certificates.ts";
import { visible } from "#core/etcd/flags/stray_characters.ts";

/** Object identifiers in DER. Deno does not report the extended key usage, so they are searched for. */
const OIDS = {
  extendedKeyUsage: "0603551d25",
  serverAuth: "06082b06010505070301",
  clientAuth: "06082b06010505070302",
};
const CHAIN_LENGTH_MAX = 8;
const NAME_LENGTH_MAX = 200;
/** The first field of a certificate's body, which version 1 lacks. (RFC 5280, §4.1) */
const VERSION_TAG = 0xa0;

/** Each certificate in DER or PEM form, the leaf first. */
export type Chain = readonly (Uint8Array | string)[];

/** The certificates that the other side has sent. Call this while the socket is open. */
export function chainOf(socket: tls.TLSSocket): Chain {
  const chain = new Set<Uint8Array>();
  let link: tls.DetailedPeerCertificate | undefined = socket.getPeerCertificate(true);
  for (; link?.raw && !chain.has(link.raw) && chain.size < CHAIN_LENGTH_MAX; link = link.issuerCertificate) {
    chain.add(link.raw);
  }
  return [...chain];
}

export function certificatesIn(pem: tls.SecureContextOptions["ca"]): string[] {
  return String(pem).match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? [];
}

/** Null if nothing is visibly wrong, or the chain cannot be read. */
export function problemOfChain(
  chain: Chain,
  usage: Usage,
  trusted: tls.SecureContextOptions["ca"],
): TlsProblem | null {
  try {
    const sent = chain.map((one) => new X509Certificate(one)), leaf = sent[0]!;
    // A server may also send authorities that have nothing to do with its certificate.
    const path = new Set([leaf]);
    for (const link of path) for (const one of sent) if (isSignedBy(link, one)) path.add(one);
    const authority = certificatesIn(trusted).map((pem) => new X509Certificate(pem))
      .find((root) => [...path].some((link) => isSignedBy(link, root)));
    const has = (name: keyof typeof OIDS) => leaf.raw.includes(OIDS[name], 0, "hex");
    const facts = {
      validFrom: timeOf(leaf.validFrom),
      validTo: timeOf(leaf.validTo),
      isV1: leaf.raw[contentOffset(leaf.raw, contentOffset(leaf.raw, 0))] !== VERSION_TAG,
      isAuthority: leaf.ca,
      usages: has("extendedKeyUsage") ? (["serverAuth", "clientAuth"] as const).filter(has) : null,
      issuer: visible(leaf.issuer.replaceAll("\n", ", ").slice(0, NAME_LENGTH_MAX)),
      authority: authority === undefined ? null : { validTo: timeOf(authority.validTo) },
    };
    return certificateProblem(facts, usage, timeOf(Date.now()));
  } catch {
    return null;
  }
}

function isSignedBy(certificate: X509Certificate, authority: X509Certificate): boolean {
  try {
    return certificate.issuer === authority.subject && certificate.verify(authority.publicKey);
  } catch {
    // The two use different kinds of keys.
    return false;
  }
}

function timeOf(date: string | number): string {
  return new Date(date).toISOString().replace(/\.\d+/, "");
}

/** Skips the tag and the length of the DER value at this offset. */
function contentOffset(der: Uint8Array, offset: number): number {
  const length = der[offset + 1]!;
  return offset + 2 + (length < 0x80 ? 0 : length - 0x80);
}
