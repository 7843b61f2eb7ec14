// This side's certificate and key, as their files hold them now. A renewed certificate is used from the next
// connection on, as in etcd. (transport/listener.go, GetCertificate)

import type { Buffer } from "node:buffer";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { writeLine } from "../process/log.ts";
import { readPem } from "./pem.ts";

export interface CertificatePair {
  readonly cert: Buffer;
  readonly key: Buffer;
}

export class OwnCertificate {
  readonly certFile: string;
  readonly keyFile: string;
  #pair: CertificatePair;
  /** Identifies the version of the files that was read. */
  #stamp: string;

  /** @param pair the content of the files, or their content after they are written. */
  constructor(certFile: string, keyFile: string, pair: CertificatePair) {
    this.certFile = certFile;
    this.keyFile = keyFile;
    this.#pair = pair;
    this.#stamp = this.#readStamp();
  }

  /**
   * The same object while nothing has changed. If the new files do not match each other, the previous pair
   * stays in use.
   */
  get current(): CertificatePair {
    const stamp = this.#readStamp();
    if (stamp === this.#stamp) return this.#pair;
    this.#stamp = stamp;
    try {
      const pair = { cert: readPem(this.certFile, "certificate"), key: readPem(this.keyFile, "key") };
      expectPair(pair);
      this.#pair = pair;
    } catch (error) {
      const why = (error as Error).message;
      writeLine(`${this.certFile} or its key has changed, and the old one is still in use: ${why}`);
    }
    return this.#pair;
  }

  #readStamp(): string {
    return [this.certFile, this.keyFile].map((path) => {
      try {
        const { mtime, size } = Deno.statSync(path);
        return `${mtime?.getTime()} ${size}`;
      } catch {
        return "gone";
      }
    }).join();
  }
}

/** @throws when one of them cannot be read, or when they do not match. */
export function expectPair({ cert, key }: CertificatePair): void {
  if (!new X509Certificate(cert).checkPrivateKey(createPrivateKey(key))) {
    throw new Error("the key does not belong to the certificate");
  }
}
