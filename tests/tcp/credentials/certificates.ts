// Certificates for one test, made by openssl: one for an authority, one for a member, and one for each user.

import assert from "node:assert/strict";

export interface Certificate {
  readonly cert: string;
  readonly key: string;
}

export class Authority {
  readonly #directory: string;
  readonly #name: string;

  private constructor(directory: string, name: string) {
    this.#directory = directory;
    this.#name = name;
  }

  static async create(directory: string, name: string): Promise<Authority> {
    const authority = new Authority(directory, name);
    // deno-fmt-ignore
    await openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
      "-days", "2", "-subj", `/CN=${name}`, "-keyout", authority.#path("key"), "-out", authority.file);
    return authority;
  }

  /** The authority's own certificate, for clients that trust it. */
  get file(): string {
    return this.#path("crt");
  }

  /** A certificate with this common name; by default a valid one for localhost. "" leaves the name out. */
  async sign(
    commonName: string,
    options: { days?: number; extensions?: string | null; rsaBits?: number } = {},
  ): Promise<Certificate> {
    const stem = `${this.#directory}/${this.#name}-${commonName}`;
    const [cert, key, request, extensions] = ["crt", "key", "csr", "ext"].map((end) => `${stem}.${end}`) as [
      string,
      string,
      string,
      string,
    ];
    Deno.writeTextFileSync(
      extensions,
      `${options.extensions ?? "subjectAltName=DNS:localhost,IP:127.0.0.1"}\n`,
    );
    const keyKind = options.rsaBits
      ? [`rsa:${options.rsaBits}`]
      : ["ec", "-pkeyopt", "ec_paramgen_curve:prime256v1"];
    // deno-fmt-ignore
    await openssl("req", "-new", "-newkey", ...keyKind, "-nodes",
      "-subj", commonName === "" ? "/O=clients" : `/CN=${commonName}`, "-keyout", key, "-out", request);
    // deno-fmt-ignore
    await openssl("x509", "-req", "-in", request, "-CA", this.file, "-CAkey", this.#path("key"),
      "-CAcreateserial", "-days", `${options.days ?? 2}`, "-out", cert,
      ...(options.extensions === null ? [] : ["-extfile", extensions]));
    return { cert, key };
  }

  /** A revocation list with this certificate. */
  async revoke({ cert }: Certificate): Promise<string> {
    const stem = `${this.#directory}/${this.#name}-revoked`;
    const serial = (await openssl("x509", "-in", cert, "-noout", "-serial")).trim().replace("serial=", "");
    const inTwoDays = new Date(Date.now() + 2 * 86_400_000), now = new Date();
    const time = (date: Date) => date.toISOString().replace(/[-:T]/g, "").slice(2, 14) + "Z";
    Deno.writeTextFileSync(
      `${stem}.index`,
      `R\t${time(inTwoDays)}\t${time(now)}\t${serial}\tunknown\t/CN=revoked\n`,
    );
    Deno.writeTextFileSync(
      `${stem}.cnf`,
      `[ca]\ndefault_ca = own\n[own]\ndatabase = ${stem}.index\ndefault_md = sha256\ndefault_crl_days = 1\n`,
    );
    // deno-fmt-ignore
    await openssl("ca", "-gencrl", "-config", `${stem}.cnf`, "-cert", this.file, "-keyfile", this.#path("key"),
      "-out", `${stem}.crl`);
    return `${stem}.crl`;
  }

  #path(end: string): string {
    return `${this.#directory}/${this.#name}.${end}`;
  }
}

export async function openssl(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await new Deno.Command("openssl", { args, stdin: "null" }).output();
  assert.equal(code, 0, `openssl ${args.join(" ")}: ${new TextDecoder().decode(stderr)}`);
  return new TextDecoder().decode(stdout);
}
