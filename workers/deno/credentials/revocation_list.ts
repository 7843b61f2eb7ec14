// --client-crl-file, --peer-crl-file: lists of revoked certificates. A changed file is read again, so that
// revoking a certificate needs no restart. (transport/listener_tls.go, checkCRL)

import { Buffer } from "node:buffer";
import type { X509Crl } from "@peculiar/x509";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { readLimited } from "../process/read_limited.ts";

const BYTES_MAX = 16 << 20;

type Parse = (bytes: Uint8Array<ArrayBuffer>) => X509Crl;

export class RevocationList {
  readonly #path: string;
  readonly #parse: Parse;
  #serials: ReadonlySet<string> = new Set();
  /** Identifies the version of the file that was read. */
  #stamp = "";

  private constructor(path: string, parse: Parse) {
    this.#path = path;
    this.#parse = parse;
  }

  /** @param flag for the error message. */
  static async open(path: string, flag: string): Promise<RevocationList | Refusal> {
    await import("reflect-metadata");
    const { X509Crl } = await import("@peculiar/x509");
    const list = new RevocationList(path, (bytes) => new X509Crl(textOrBytes(bytes)));
    try {
      list.#read();
      return list;
    } catch (error) {
      return refusal(
        `cannot read ${path} (--${flag}): ${(error as Error).message}`,
        "name a revocation list in PEM or DER form",
      );
    }
  }

  /**
   * Why a certificate is refused, or null. As in etcd, all certificates are refused while the list cannot be
   * read.
   * @param serial in hex.
   */
  refusalOf(serial: string): string | null {
    try {
      this.#read();
    } catch (error) {
      return `the revocation list ${this.#path} cannot be read: ${(error as Error).message}`;
    }
    return this.#serials.has(plain(serial)) ? `certificate serial ${serial} revoked` : null;
  }

  #read(): void {
    const { mtime, size } = Deno.statSync(this.#path);
    const stamp = `${mtime?.getTime()} ${size}`;
    if (stamp === this.#stamp) return;
    const { entries } = this.#parse(
      readLimited(this.#path, { what: "a revocation list", bytesMax: BYTES_MAX }),
    );
    this.#serials = new Set(entries.map(({ serialNumber }) => plain(serialNumber)));
    this.#stamp = stamp;
  }
}

/** Hex in its usual form: lowercase, without leading zeros. */
function plain(serial: string): string {
  return serial.toLowerCase().replace(/^0+/, "");
}

function textOrBytes(bytes: Uint8Array<ArrayBuffer>): string | Uint8Array<ArrayBuffer> {
  const text = Buffer.from(bytes).toString("latin1");
  return text.includes("-----BEGIN") ? text : bytes;
}
