// Reads certificates and keys from PEM files (ignoring any surrounding text) or DER files, and converts them
// to clean PEM. The TLS library reads only PEM, and treats any other file as empty.

import { Buffer } from "node:buffer";
import { createPrivateKey, type KeyObject, X509Certificate } from "node:crypto";
import { decodeText } from "../process/text_file.ts";
import { MIB, readLimited } from "../process/read_limited.ts";

export type PemKind = "certificate" | "key";

const CERTIFICATE =
  /-----BEGIN (?:X509 |TRUSTED )?CERTIFICATE-----[^-]*-----END (?:X509 |TRUSTED )?CERTIFICATE-----/g;
const PRIVATE_KEY = /-----BEGIN ([A-Z ]*PRIVATE KEY)-----[^]*?-----END \1-----/;
const KEY_FORMS = ["pkcs8", "pkcs1", "sec1"] as const;
/** The first byte of every DER file. */
const SEQUENCE = 0x30;
/** A system's bundle of authorities has about 200 kB. */
export const PEM_FILE = { what: "a certificate or a key", bytesMax: 16 * MIB };

/**
 * The file's certificates, or its private key, in PEM.
 * @throws Error with what the file holds instead, and how to get what is needed.
 */
export function readPem(path: string, kind: PemKind): Buffer {
  const bytes = Buffer.from(readLimited(path, PEM_FILE));
  if (bytes[0] === SEQUENCE) return kind === "key" ? keyOfDer(path, bytes) : certificateOfDer(path, bytes);
  const file = decodeText(path, bytes);
  const text = file.kind === "text" ? file.text : "";
  if (/-----BEGIN PKCS ?#?7-----/.test(text)) throw new Error(collectionAdvice(path, ""));
  if (kind === "certificate") {
    const found = text.match(CERTIFICATE);
    if (found === null) throw new Error("there is no certificate in it");
    return Buffer.from(found.join("\n") + "\n");
  }
  const key = PRIVATE_KEY.exec(text)?.[0];
  if (key === undefined) throw new Error("there is no private key in it");
  if (/ENCRYPTED/.test(key)) {
    throw new Error(`the key needs a password; openssl pkey -in ${path} -out KEY.pem writes it without`);
  }
  return pemOf(createPrivateKey(key));
}

function certificateOfDer(path: string, bytes: Buffer): Buffer {
  try {
    new X509Certificate(bytes);
  } catch {
    throw new Error(otherContainer(path, bytes) ?? "it is no certificate");
  }
  const lines = bytes.toString("base64").match(/.{1,64}/g)!;
  return Buffer.from(`-----BEGIN CERTIFICATE-----\n${lines.join("\n")}\n-----END CERTIFICATE-----\n`);
}

function keyOfDer(path: string, key: Buffer): Buffer {
  for (const type of KEY_FORMS) {
    try {
      return pemOf(createPrivateKey({ key, format: "der", type }));
    } catch {
      // Try the next format.
    }
  }
  throw new Error(otherContainer(path, key) ?? "there is no private key in it");
}

/** Exports as PKCS#8, which all key parsers accept. */
function pemOf(key: KeyObject): Buffer {
  return Buffer.from(key.export({ type: "pkcs8", format: "pem" }) as string);
}

/** Explains how to convert a PKCS#12 or PKCS#7 file. Returns null for other formats. */
function otherContainer(path: string, der: Buffer): string | null {
  const start = der.subarray(0, 64).toString("hex");
  // A PKCS#12 file begins with the version 3, a PKCS#7 file with its object identifier.
  if (/^30(8[0-4]\w*?|[0-7]\w)020103/.test(start)) {
    return `it is a PKCS#12 file; openssl pkcs12 -in ${path} -nodes -out BOTH.pem writes a file to use for both flags`;
  }
  return start.includes("06092a864886f70d010702") ? collectionAdvice(path, " -inform DER") : null;
}

function collectionAdvice(path: string, form: string): string {
  return `it is a PKCS#7 collection; openssl pkcs7${form} -print_certs -in ${path} -out CERT.pem writes its certificates`;
}
