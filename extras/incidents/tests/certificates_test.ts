// The certificates of simulated members, as etcd and openssl treat them.

import assert from "node:assert/strict";
import {
  type Certificate,
  certificateError,
  opensslTime,
  pemText,
  readPem,
} from "../core/machines/certificates.ts";
import { Drill } from "../core/drill.ts";
import { readCases } from "../content/cases.ts";
import { run } from "./typing.ts";

const NOW = Date.UTC(2026, 0, 31, 9, 14, 6) / 1_000;
const CERTIFICATE: Certificate = {
  kind: "certificate",
  subject: "CN = infra1",
  issuer: "CN = etcd-ca",
  key: "a",
  signedBy: "b",
  notBefore: NOW - 60,
  notAfter: NOW + 60,
  addresses: ["10.0.1.10"],
};
const AUTHORITY: Certificate = { ...CERTIFICATE, key: "b", signedBy: "b" };

Deno.test("a certificate is read from its file as it was written, among others and with other line ends", () => {
  const file = pemText({ kind: "key", key: "a" }) + pemText(CERTIFICATE);

  assert.deepEqual(readPem(file, "certificate"), CERTIFICATE);
  assert.deepEqual(readPem(file.replaceAll("\n", "\r\n"), "certificate"), CERTIFICATE);
  assert.equal(readPem(pemText(CERTIFICATE).slice(0, 100), "certificate"), null);
  assert.equal(readPem("-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----", "certificate"), null);
});

Deno.test("a peer is refused with Go's reason", () => {
  const why = (certificate: Certificate, options = {}) =>
    certificateError(certificate, { authority: AUTHORITY, address: "10.0.1.10", now: NOW, ...options });

  assert.equal(why(CERTIFICATE), null);
  assert.equal(
    why(CERTIFICATE, { now: NOW + 61 }),
    "x509: certificate has expired or is not yet valid: current time 2026-01-31T09:15:07Z is after 2026-01-31T09:15:06Z",
  );
  assert.match(why(CERTIFICATE, { authority: { ...AUTHORITY, notAfter: NOW - 1 } })!, /has expired/);
  for (
    const [usages, isRefused] of [[["serverAuth"], true], [["serverAuth", "clientAuth"], false]] as const
  ) {
    const refusal = why({ ...CERTIFICATE, usages }, { usage: "clientAuth" });
    assert.equal(refusal, isRefused ? "x509: certificate specifies an incompatible key usage" : null);
  }
  assert.equal(why({ ...CERTIFICATE, signedBy: "c" }), "x509: certificate signed by unknown authority");
  assert.equal(
    why({ ...CERTIFICATE, addresses: [] }),
    "x509: cannot validate certificate for 10.0.1.10 because it doesn't contain any IP SANs",
  );
});

Deno.test("dates are those of the calendar, leap years included", () => {
  for (let seconds = 0; seconds < 4_102_444_800; seconds += 12_345_678) {
    const [, day, month, year, clock] = /^\w+, (\d+) (\w+) (\d+) (\S+) GMT$/.exec(
      new Date(seconds * 1_000).toUTCString(),
    )!;
    assert.equal(opensslTime(seconds), `${month} ${day!.replace(/^0/, " ")} ${clock} ${year} GMT`);
  }
});

Deno.test("certificates for servers alone do not repair the cluster, and the expired ones are a year old", () => {
  const drill = new Drill(readCases(["expired-certificates"])[0]!.incident, "2026-01-31");
  const renew = (usages: string) => {
    for (const machine of ["infra1", "infra2", "infra3"]) {
      run(
        drill,
        `ssh ${machine}`,
        `cat san.txt > ext; echo extendedKeyUsage=${usages} >> ext`,
        "openssl x509 -req -in peer.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 365 -extfile ext -out peer.crt",
      );
    }
    drill.runFor(25_000);
  };
  assert.match(
    run(drill, "openssl x509 -in peer.crt -noout -dates"),
    /^notBefore=Jan 30 .* 2025 GMT\nnotAfter=Jan 30 .* 2026 GMT$/,
  );
  assert.match(run(drill, "openssl x509 -in ca.crt -noout -startdate"), / 2025 GMT$/);

  renew("serverAuth");

  assert.equal(drill.solvedAtMs, null);
  assert.match(run(drill, "journalctl -u etcd -n 20"), /incompatible key usage/);
  assert.match(
    run(drill, "openssl x509 -in peer.crt -noout -ext subjectAltName,extendedKeyUsage"),
    /IP Address:10\.0\.1\.12.*\nX509v3 Extended Key Usage: \n {4}TLS Web Server Authentication$/,
  );
  assert.match(run(drill, "openssl verify -purpose sslclient -CAfile ca.crt peer.crt"), /error 26/);
  renew("serverAuth,clientAuth");
  assert.notEqual(drill.solvedAtMs, null);
});
