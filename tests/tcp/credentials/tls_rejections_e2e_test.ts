// A member logs the address of each client that it refuses, the reason, and what to do.

import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import net from "node:net";
import tls from "node:tls";
import { PREFACE } from "#workers/deno/http2/frames.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { singleMemberFlags, toolTest, withBench } from "../../support/tools.ts";
import { Authority, type Certificate, openssl } from "./certificates.ts";

toolTest(["openssl"], "each reason for refusing a client is named", () =>
  withBench(async (bench) => {
    const [ports, [secure]] = freePorts(2) as [[number, number], [number, number]];
    const ca = await Authority.create(bench.root, "ca"), other = await Authority.create(bench.root, "other");
    const own = await ca.sign("member"), revoked = await ca.sign("revoked");
    const member = await bench.member([
      ...singleMemberFlags(bench, "a", ports),
      // etcd once skipped the revocation list with this flag. (GHSA-3wh4-j44w-pg92)
      `--listen-client-http-urls=http://127.0.0.1:${ports[0]}`,
      `--listen-client-urls=https://127.0.0.1:${secure}`,
      ...[`--cert-file=${own.cert}`, `--key-file=${own.key}`, `--trusted-ca-file=${ca.file}`],
      ...[`--client-crl-file=${await ca.revoke(revoked)}`, "--tls-min-version=TLS1.3"],
    ]).ready();
    const logged = (reason: string) =>
      member.printed(new RegExp(`rejected connection from "127.0.0.1:\\d+" \\(.*${reason}`));
    const showing = ({ cert, key }: Certificate) => ["-cert", cert, "-key", key];
    const connectWith = async ({ cert, key }: Certificate) => {
      const files = { ca: readFileSync(ca.file), cert: readFileSync(cert), key: readFileSync(key) };
      const socket = tls.connect({ host: "127.0.0.1", port: secure, ALPNProtocols: ["h2"], ...files });
      socket.write(PREFACE);
      await once(socket, "data");
      return socket;
    };
    // The nearest certificates that are accepted.
    const accepted = [
      await connectWith(await ca.sign("strong", { rsaBits: 2048 })),
      await connectWith(
        await ca.sign("both", { extensions: "extendedKeyUsage=anyExtendedKeyUsage,clientAuth" }),
      ),
    ];
    net.connect(secure, "127.0.0.1").on("error", () => {}).resume();
    const cases: [string[], string, number?][] = [
      [showing(await ca.sign("old", { days: -1 })), "expired at 20"],
      [showing(await other.sign("foreign")), 'unknown authority, "CN=other".*--trusted-ca-file'],
      [showing(await ca.sign("server", { extensions: "extendedKeyUsage=serverAuth" })), "lacks clientAuth"],
      [showing(await ca.sign("authority", { extensions: "basicConstraints=CA:true" })), "CA:FALSE"],
      [showing(await ca.sign("weak", { rsaBits: 1024 })), "at least 2048 bits"],
      [showing(await ca.sign("any", { extensions: "extendedKeyUsage=anyExtendedKeyUsage" })), "clientAuth"],
      [showing(revoked), "revoked.*--client-crl-file"],
      [[], "no certificate.*--cert and --key"],
      [["-verify_return_error", "-CAfile", other.file], "refuses this member's certificate: UnknownCA"],
      [[...showing(own), "-tls1_2"], "--tls-min-version"],
      [[], "it speaks TLS, but this port expects plain HTTP", ports[0]],
    ];
    const bare = await ca.sign("bare", { extensions: null });
    // OpenSSL 3.2 and later make no version 1 certificates this way.
    if ((await openssl("x509", "-in", bare.cert, "-text")).includes("Version: 1")) {
      cases.push([showing(bare), "X.509 v1"]);
    }

    for (const [flags, reason, port = secure] of cases) {
      bench.run("openssl", [
        "s_client",
        "-quiet",
        "-cipher",
        "DEFAULT@SECLEVEL=0",
        "-connect",
        `127.0.0.1:${port}`,
        ...flags,
      ]);
      await logged(reason);
    }
    net.connect(secure, "127.0.0.1").on("error", () => {}).resume().write("GET / HTTP/1.1\r\n\r\n");
    await logged("it speaks plain HTTP.*https://");
    await logged("did not finish the TLS handshake");
    // That time limit does not apply after the handshake.
    assert.deepEqual(accepted.map(({ destroyed }) => destroyed), [false, false]);
    for (const socket of accepted) socket.destroy();
  }));
