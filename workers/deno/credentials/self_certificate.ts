// --auto-tls and --peer-auto-tls: a self-signed certificate, created at the first start and stored in the
// data directory. It encrypts connections but does not authenticate the member. (transport.SelfCert)

import { Buffer } from "node:buffer";
import { type Endpoint } from "#core/etcd/flags/urls.ts";
import type { TlsFlags } from "#core/etcd/flags/tls_flags.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { type CertificatePair, expectPair } from "./own_certificate.ts";
import { readPem } from "./pem.ts";
import { readTls, type TlsSides } from "./tls_files.ts";

const DAY_MS = 86_400_000;
const YEAR_DAYS = 365;
const KEYS = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" } as const;

interface Place {
  readonly dataDir: string;
  readonly endpoints: readonly Endpoint[];
}

/**
 * The TLS options from the certificate files in the flags, or with a self-signed certificate: that of an
 * earlier start, or a new one. A new one stays in memory until `saveCertificate`, because the data directory
 * may belong to another program.
 */
export async function ownTls(
  flags: TlsFlags,
  { dataDir, endpoints }: Place,
): Promise<TlsSides | Refusal | null> {
  if (!flags.auto || endpoints.every(({ scheme }) => scheme !== "https")) return await readTls(flags);
  const folder = `${dataDir}/fixtures/${flags.prefix === "" ? "client" : "peer"}`;
  const files = { certFile: `${folder}/cert.pem`, keyFile: `${folder}/key.pem` };
  try {
    const made = isKept(files)
      ? null
      : await selfCertificate(endpoints.map(({ host }) => host), flags.validYears);
    return await readTls({ ...flags, ...files }, made);
  } catch (error) {
    return cannotSave(folder, error);
  }
}

/**
 * Writes a new self-signed certificate for later starts. Call this when the data directory is certainly the
 * member's own.
 */
export function saveCertificate(sides: TlsSides | null): Refusal | null {
  if (sides === null || !sides.isNew) return null;
  const { certFile, keyFile, current: { cert, key } } = sides.own;
  const folder = certFile.slice(0, certFile.lastIndexOf("/"));
  try {
    Deno.mkdirSync(folder, { recursive: true, mode: 0o700 });
    Deno.writeFileSync(keyFile, key, { mode: 0o600 });
    Deno.writeFileSync(certFile, cert, { mode: 0o644 });
    return null;
  } catch (error) {
    return cannotSave(folder, error);
  }
}

function cannotSave(folder: string, error: unknown): Refusal {
  return refusal(
    `cannot write a certificate to ${folder}: ${(error as Error).message}`,
    "choose a --data-dir that this user can write, or use your own certificate files",
  );
}

/** In PEM format. It is valid for servers and for clients, because peers are both. */
async function selfCertificate(hosts: readonly string[], validYears: number): Promise<CertificatePair> {
  // Imported only here, so that members without a new self-signed certificate start faster.
  await import("reflect-metadata");
  const x509 = await import("@peculiar/x509");
  const keys = await crypto.subtle.generateKey(KEYS, true, ["sign", "verify"]) as CryptoKeyPair;
  const { KeyUsageFlags, ExtendedKeyUsage } = x509;
  const notBefore = new Date();
  const cert = await x509.X509CertificateGenerator.createSelfSigned({
    name: "O=etcd",
    notBefore,
    notAfter: new Date(notBefore.getTime() + validYears * YEAR_DAYS * DAY_MS),
    signingAlgorithm: KEYS,
    keys,
    extensions: [
      new x509.BasicConstraintsExtension(false, undefined, true),
      new x509.KeyUsagesExtension(KeyUsageFlags.digitalSignature | KeyUsageFlags.keyEncipherment, true),
      new x509.ExtendedKeyUsageExtension([ExtendedKeyUsage.serverAuth, ExtendedKeyUsage.clientAuth]),
      new x509.SubjectAlternativeNameExtension(
        [...new Set(hosts)].map((host) => ({
          type: isAddress(host) ? "ip" as const : "dns" as const,
          value: host,
        })),
      ),
    ],
  });
  const secret = await crypto.subtle.exportKey("pkcs8", keys.privateKey);
  return {
    cert: Buffer.from(`${cert.toString("pem")}\n`),
    key: Buffer.from(`${x509.PemConverter.encode(secret, "PRIVATE KEY")}\n`),
  };
}

function isAddress(host: string): boolean {
  return host.includes(":") || /^[\d.]+$/.test(host);
}

/** After a power failure, the files of the first start may be there without their contents. */
function isKept({ certFile, keyFile }: { readonly certFile: string; readonly keyFile: string }): boolean {
  try {
    expectPair({ cert: readPem(certFile, "certificate"), key: readPem(keyFile, "key") });
    return true;
  } catch (error) {
    if (error instanceof Deno.errors.PermissionDenied) throw error;
    return false;
  }
}
