// Why a TLS connection is refused, and the next step. In a cause, "it" is the side that is refused. `prefix` begins the
// flags of the port: "--" or "--peer-".

import { reasonsOf } from "../../base/reason.ts";

const FAILED = "client certificate authentication failed";

export const TLS_SENTENCES = {
  expired: (time: string) => `its certificate expired at ${time}`,
  issueNew: () => "Issue a new one.",
  notYetValid: (time: string) => `its certificate is not valid before ${time}`,
  checkClocks: () => "Check the clocks here and where it was issued, or issue a new one.",
  authorityExpired: (time: string) => `its certificate's authority expired at ${time}`,
  renewAuthority: (flag: string) => `Renew the authority in ${flag}.`,
  untrusted: (issuer: string) => `its certificate is signed by an unknown authority, "${issuer}"`,
  trustIt: (checker: string, flag: string) =>
    `Issue one from the authority in ${checker}'s ${flag}, or add its authority and any intermediate ones to that file and restart.`,
  v1: () => "its certificate is X.509 v1, which Flotilla refuses although etcd accepts it from clients",
  addExtensions: () => "Issue one with extensions: give openssl x509 -req an -extfile with a subjectAltName.",
  lacksUsage: (usage: string) => `its certificate's extended key usage lacks ${usage}`,
  issueWith: (setting: string) => `Issue one with ${setting}.`,
  isAuthority: () => "its certificate is an authority's (CA:TRUE)",
  otherHost: (host: string) => `its certificate is not valid for ${host}`,
  addHost: (host: string) => `Issue one whose subjectAltName includes ${host}.`,
  weakKey: () =>
    "its certificate's key is too short, of an unsupported kind, or not the one that it signs with",
  useStrongKey: () => "Issue one for an RSA key of at least 2048 bits, or for a P-256 key.",
  noCertificate: () => "it sent no certificate",
  giveMemberOne: () =>
    "--peer-trusted-ca-file and --peer-client-cert-auth require one: give that member --peer-cert-file and --peer-key-file.",
  giveClientOne: () =>
    "--trusted-ca-file and --client-cert-auth require one: give etcdctl or curl --cert and --key.",
  revoked: (error: string) => error,
  correctRevocations: (port: string) => `Issue a new certificate, or correct --${port}-crl-file.`,
  commonName: (name: string) => `${FAILED}: its common name is "${name}"`,
  allowName: () => "Issue one with a name in --peer-cert-allowed-cn, or add this name there.",
  hostNotAllowed: (host: string) => `${FAILED}: its certificate is not valid for ${host}`,
  allowHost: (port: string) => `Issue one for that host, or change --${port}-cert-allowed-hostname.`,
  cipher: (suite: string) => `cipher suite ${suite} is not among --cipher-suites`,
  allowCipher: () => "Add it there, or use TLS 1.3.",
  tlsVersion: () => "tls: client offered only unsupported versions or cipher suites",
  compareVersions: () => "Compare both sides' --tls-min-version and --tls-max-version.",
  notTls: () => "it speaks plain HTTP, but this port expects TLS",
  notPlain: () => "it speaks TLS, but this port expects plain HTTP",
  matchSchemes: (there: string, here: string, port: string) =>
    `Use an ${there}:// URL there, or ${here}:// in --listen-${port}-urls here.`,
  refusedOurs: (checker: string, error: string) => `it refuses ${checker}'s certificate: ${error}`,
  checkOurs: (prefix: string, flag: string) =>
    `Check the dates, hosts and usages of ${prefix}cert-file, and that the other side trusts its authority (${flag}).`,
  slowHandshake: () => "it did not finish the TLS handshake in time",
  checkClient: () => "Check that it is a TLS client.",
  hungUp: () => "it hung up during the TLS handshake",
  maybeProbe: (prefix: string) => `It only checks the port, or it does not accept ${prefix}cert-file.`,
  tlsError: (error: string) => error,
  verifyIt: (flag: string) => `Check its certificate against ${flag} with openssl verify.`,
};

export const SAY_OF_TLS = reasonsOf(TLS_SENTENCES);
