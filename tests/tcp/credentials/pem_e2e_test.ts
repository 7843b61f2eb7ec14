// Tests reading certificates and keys in the formats that other tools write.

import assert from "node:assert/strict";
import { FlagReader } from "#core/etcd/flags/flag_reader.ts";
import { readTlsFlags } from "#core/etcd/flags/tls_flags.ts";
import { type Endpoint, parseUrl } from "#core/etcd/flags/urls.ts";
import { ownTls, saveCertificate } from "#workers/deno/credentials/self_certificate.ts";
import { Buffer } from "node:buffer";
import { X509Certificate } from "node:crypto";
import { expectPair } from "#workers/deno/credentials/own_certificate.ts";
import { readPem } from "#workers/deno/credentials/pem.ts";
import { Authority, openssl } from "./certificates.ts";
import { toolTest, withBench } from "../../support/tools.ts";

toolTest(
  ["openssl"],
  "a certificate and its key are read from PEM, and DER is refused with the command that converts it",
  async () => {
    await withBench(async (bench) => {
      const { cert, key } = await (await Authority.create(bench.root, "ca")).sign("anna");
      const file = (name: string) => `${bench.root}/${name}`;
      await openssl("x509", "-in", cert, "-outform", "DER", "-out", file("windows.cer"));
      await openssl("pkey", "-in", key, "-outform", "DER", "-out", file("pkcs8.der"));
      await openssl("ec", "-in", key, "-outform", "DER", "-out", file("sec1.der"));
      await openssl("ec", "-in", key, "-out", file("sec1.pem"));
      for (
        const [name, kind] of [
          ["windows.cer", "certificate"],
          ["pkcs8.der", "key"],
          ["sec1.der", "key"],
        ] as const
      ) {
        // The refusal's own command converts the file.
        let advice = "";
        assert.throws(() => readPem(file(name), kind), (error: Error) => Boolean(advice = error.message));
        const command = /^it is in DER form; openssl (.*) -out \w+\.pem converts it$/.exec(advice)![1]!;
        const { success } = new Deno.Command("sh", {
          args: ["-c", `openssl ${command} -out "$0.pem"`, file(name)],
        }).outputSync();
        assert(success, command);
      }
      const pems = [cert, file("sec1.pem")].map((path) => Deno.readTextFileSync(path));
      // As guides make it, and as load balancers want it.
      const parameters = await openssl("ecparam", "-name", "prime256v1");
      Deno.writeTextFileSync(file("guide.pem"), parameters + pems[1]);
      Deno.writeTextFileSync(file("both.pem"), `Bag Attributes\n  friendlyName: x\n${pems.join("")}`);
      Deno.writeTextFileSync(file("notepad.pem"), "\ufeff" + pems.join("").replaceAll("\n", "\r\n"));
      Deno.writeFileSync(file("powershell.pem"), Buffer.from(`\ufeff${pems[0]}`, "utf16le"));

      for (const certFile of [cert, "windows.cer.pem", "both.pem", "notepad.pem", "powershell.pem"]) {
        for (
          const keyFile of [
            key,
            "pkcs8.der.pem",
            "sec1.der.pem",
            "sec1.pem",
            "guide.pem",
            "both.pem",
            "notepad.pem",
          ]
        ) {
          const [certPath, keyPath] = [certFile, keyFile].map((name) =>
            name.startsWith("/") ? name : file(name)
          );
          const pair = { cert: readPem(certPath!, "certificate"), key: readPem(keyPath!, "key") };
          expectPair(pair);
          assert.equal(pair.key.toString().split("\n")[0], "-----BEGIN PRIVATE KEY-----", keyFile);
          assert.equal(new X509Certificate(pair.cert).subject, "CN=anna", certFile);
        }
      }
    });
  },
);

toolTest(
  ["openssl"],
  "an unsupported certificate or key file is rejected with its type and a remedy",
  async () => {
    await withBench(async (bench) => {
      const { cert, key } = await (await Authority.create(bench.root, "ca")).sign("anna");
      const file = (name: string) => `${bench.root}/${name}`;
      await openssl(
        "pkcs12",
        "-export",
        "-in",
        cert,
        "-inkey",
        key,
        "-passout",
        "pass:x",
        "-out",
        file("a.pfx"),
      );
      await openssl("crl2pkcs7", "-nocrl", "-certfile", cert, "-out", file("a.p7b"));
      await openssl("crl2pkcs7", "-nocrl", "-certfile", cert, "-outform", "DER", "-out", file("der.p7b"));
      await openssl("pkey", "-in", key, "-aes256", "-passout", "pass:x", "-out", file("secret.pem"));
      Deno.writeTextFileSync(file("empty.pem"), "");

      const refusals: readonly (readonly [string, "certificate" | "key", RegExp])[] = [
        ["a.pfx", "certificate", /PKCS#12 file; openssl pkcs12 /],
        ["a.pfx", "key", /PKCS#12 file; openssl pkcs12 /],
        ["a.p7b", "certificate", /PKCS#7 collection; openssl pkcs7 -print_certs /],
        ["der.p7b", "certificate", /PKCS#7 collection; openssl pkcs7 -inform DER /],
        ["secret.pem", "key", /needs a password; openssl pkey /],
        ["empty.pem", "key", /no private key in it/],
        ["empty.pem", "certificate", /no certificate in it/],
      ];
      for (const [name, kind, why] of refusals) assert.throws(() => readPem(file(name), kind), why, name);
    });
  },
);

Deno.test("a self-signed certificate is regenerated if a power failure has left its file empty", async () => {
  const dataDir = Deno.makeTempDirSync();
  const values = new Map([["auto-tls", { text: "true", source: "--auto-tls" }]]);
  const flags = readTlsFlags(new FlagReader({ values, errors: [], warnings: [], asked: null }), "");
  const endpoint = parseUrl("https://127.0.0.1:2379") as Endpoint;
  const start = async () => {
    const sides = await ownTls(flags, { dataDir, endpoints: [endpoint] });
    assert(sides?.kind === "tls", JSON.stringify(sides));
    assert.equal(saveCertificate(sides), null);
    return sides.isNew;
  };

  assert.deepEqual([await start(), await start()], [true, false]);
  for (const file of ["cert.pem", "key.pem"]) {
    Deno.truncateSync(`${dataDir}/fixtures/client/${file}`);
    assert.deepEqual([await start(), await start()], [true, false], file);
  }
  Deno.removeSync(dataDir, { recursive: true });
});
