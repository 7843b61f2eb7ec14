// The JSON gateway refuses a client certificate with a common name exactly when etcd's does.

import assert from "node:assert/strict";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { singleMemberFlags, toolTest, withBench } from "../../support/tools.ts";
import { Authority } from "./certificates.ts";

const REFUSED =
  "CommonName of client sending a request against gateway will be ignored and not used as expected\n 400";
const LOGIN = ["-d", '{"name":"root","password":"secret"}'];
const UPGRADE = ["Connection: Upgrade", "Upgrade: websocket", "Sec-WebSocket-Version: 13"]
  .concat("Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==").flatMap((header) => ["-H", header]);

for (const server of ["Flotilla", "etcd"]) {
  toolTest(
    ["openssl", "curl", ...server === "etcd" ? ["etcd"] : []],
    `with authentication on, ${server}'s gateway takes only certificates without a common name`,
    () =>
      withBench(async (bench) => {
        const authority = await Authority.create(bench.root, "ca"), [ports] = freePorts(1);
        const own = await authority.sign("member");
        const [named, nameless] = [await authority.sign("root"), await authority.sign("")];
        const url = `https://127.0.0.1:${ports[0]}`;
        const flags = [
          ...singleMemberFlags(bench, "solo", ports),
          ...[`--listen-client-urls=${url}`, `--advertise-client-urls=${url}`, "--bcrypt-cost=4"],
          ...[`--cert-file=${own.cert}`, `--key-file=${own.key}`, `--trusted-ca-file=${authority.file}`],
          "--client-cert-auth",
        ];
        await (server === "etcd" ? bench.run("etcd", flags) : bench.member(flags)).printed(
          /serving client requests|ready to serve/,
        );
        const curl = async ({ cert, key }, path, ...args) => {
          const identity = ["--cacert", authority.file, "--cert", cert, "--key", key];
          const { output } = await bench.run("curl", [
            "-s",
            "-w",
            " %{http_code}",
            ...identity,
            ...args,
            url + path,
          ]).ended;
          return output;
        };
        assert.match(await curl(named, "/v3/auth/user/add", ...LOGIN), / 200$/);
        await curl(named, "/v3/auth/user/grant", "-d", '{"user":"root","role":"root"}');
        assert.match(await curl(named, "/v3/auth/enable", "-d", "{}"), / 200$/);

        for (const version of ["--http1.1", "--http2"]) {
          for (const path of ["/v3/auth/authenticate", "/v3beta/auth/authenticate", "/v3/unknown"]) {
            assert.equal(await curl(named, path, version, ...LOGIN), REFUSED, `${path} ${version}`);
          }
          assert.match(await curl(nameless, "/v3/auth/authenticate", version, ...LOGIN), /"token".* 200$/s);
          assert.match(await curl(named, "/version", version), / 200$/);
        }
        assert.equal(await curl(named, "/v3/watch", "--http1.1", ...UPGRADE), REFUSED);
      }),
  );
}
