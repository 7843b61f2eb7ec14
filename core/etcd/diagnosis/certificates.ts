// Explains a refused TLS connection. The runtime decides whether to refuse, but gives one error code for many
// reasons, so the reason is read from the certificate.

import { byKind } from "../../base/by_kind.ts";
import type { Reason } from "../../base/reason.ts";
import { SAY_OF_TLS as SAY } from "./tls_sentences.ts";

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
  const [cause, remedy]: readonly [Reason, Reason] = byKind({
    expired: ({ detail }) => [SAY.expired(detail), SAY.issueNew()],
    notYetValid: ({ detail }) => [SAY.notYetValid(detail), SAY.checkClocks()],
    authorityExpired: ({ detail }) => [SAY.authorityExpired(detail), SAY.renewAuthority(authorities)],
    untrusted: ({ detail }) => [SAY.untrusted(detail), SAY.trustIt(checker, authorities)],
    v1: () => [SAY.v1(), SAY.addExtensions()],
    usage: ({ detail }) => [
      SAY.lacksUsage(detail),
      SAY.issueWith(`extendedKeyUsage=${port === "peer" ? "serverAuth,clientAuth" : detail}`),
    ],
    isAuthority: () => [SAY.isAuthority(), SAY.issueWith("CA:FALSE")],
    host: ({ detail }) => [SAY.otherHost(detail), SAY.addHost(detail)],
    weakKey: () => [SAY.weakKey(), SAY.useStrongKey()],
    missing: () => [SAY.noCertificate(), port === "peer" ? SAY.giveMemberOne() : SAY.giveClientOne()],
    revoked: ({ detail }) => [SAY.revoked(detail), SAY.correctRevocations(port)],
    commonName: ({ detail }) => [SAY.commonName(detail), SAY.allowName()],
    allowedHost: ({ detail }) => [SAY.hostNotAllowed(detail), SAY.allowHost(port)],
    cipher: ({ detail }) => [SAY.cipher(detail), SAY.allowCipher()],
    version: () => [SAY.tlsVersion(), SAY.compareVersions()],
    notTls: () => [SAY.notTls(), SAY.matchSchemes("https", "http", port)],
    notPlain: () => [SAY.notPlain(), SAY.matchSchemes("http", "https", port)],
    refusedOurs: ({ detail }) => [
      SAY.refusedOurs(checker, detail),
      SAY.checkOurs(prefix, port === "peer" ? authorities : "--cacert"),
    ],
    timeout: () => [SAY.slowHandshake(), SAY.checkClient()],
    hungUp: () => [SAY.hungUp(), SAY.maybeProbe(prefix)],
    other: ({ detail }) => [SAY.tlsError(detail), SAY.verifyIt(authorities)],
  }, problem);
  return { cause, remedy };
}
