// What a member tells clients that have logged in another way, not at all, or with mistyped HTTP.

import assert from "node:assert/strict";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { enableAuth, ROOT_LOGIN } from "../../local_cluster/terminal.ts";
import { singleMemberFlags, toolTest, withBench } from "../../support/tools.ts";
import { Authority } from "../credentials/certificates.ts";

Deno.test("a member takes three token headers, shows no secret of its flags, and names bare line feeds", () =>
  withBench(async (bench) => {
    const [ports] = freePorts(1), url = `http://127.0.0.1:${ports[0]}`;
    const secrets = [
      "--discovery-password",
      "-sesame",
      "--discovery-user=me:sesame",
      "--discovery-proxy=http://me:sesame@a",
    ];
    await bench.member([...singleMemberFlags(bench, "m", ports), "--bcrypt-cost=4", ...secrets]).ready();
    await enableAuth(url);
    const { token } = await callMember(url, "/v3/auth/authenticate", ROOT_LOGIN, { timeoutMs: 30_000 });
    const put = async (headers: Record<string, string>) =>
      "header" in
        await (await fetch(`${url}/v3/kv/put`, { method: "POST", headers, body: '{"key":"YQ=="}' })).json();

    for (const name of ["Authorization", "Grpc-Metadata-Token", "Grpc-Metadata-Authorization"]) {
      assert(await put({ [name]: token }), name);
    }
    assert(await put({ Authorization: "wrong", "Grpc-Metadata-Token": token }));
    assert(!await put({}));

    const vars = await (await fetch(`${url}/debug/vars`)).text();
    assert(vars.includes('"--discovery-user","me"') && !vars.includes("sesame"), vars);

    const connection = await Deno.connect({ hostname: "127.0.0.1", port: ports[0] });
    await connection.write(new TextEncoder().encode("GET /health HTTP/1.1\nHost: localhost\n\n"));
    assert.match(await new Response(connection.readable).text(), /400[^]*a line feed alone/);
  }));

toolTest(
  ["openssl"],
  "a server key of 1,024 bits is refused with the size that it needs",
  () =>
    withBench(async (bench) => {
      const { cert, key } = await (await Authority.create(bench.root, "ca")).sign("m", { rsaBits: 1_024 });
      const flags = singleMemberFlags(bench, "m", freePorts(1)[0]);

      const { output } = await bench.member([...flags, `--cert-file=${cert}`, `--key-file=${key}`]).ended;

      assert.match(output, /^error: .*at least 2048 bits/m);
    }),
);
