// Flags that protect a member and its data: accepted host names, a port for HTTP alone, TLS versions, and
// comparisons of the members' keys.

import assert from "node:assert/strict";
import http from "node:http";
import tls from "node:tls";
import { PREFACE } from "#workers/deno/http2/frames.ts";
import { eventually, freePorts, MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { singleMemberFlags, withBench } from "../../support/tools.ts";

Deno.test("a member accepts the host names, ports and TLS versions that its flags name", async () => {
  await withBench(async (bench) => {
    const [ports, [httpPort, securePort]] = freePorts(2) as [[number, number], [number, number]];
    const grpc = `http://127.0.0.1:${ports[0]},https://127.0.0.1:${securePort}`;
    const member = bench.member([
      ...singleMemberFlags(bench, "solo", ports),
      ...["--host-whitelist", "127.0.0.1,etcd.local", "--auto-tls", "--tls-min-version", "TLS1.3"],
      ...["--listen-client-urls", grpc, "--listen-client-http-urls", `http://127.0.0.1:${httpPort}`],
    ]);
    await member.printed(/ready to serve client requests/);
    const curl = async (port: number, ...args: string[]) => {
      const url = `http://127.0.0.1:${port}/health`;
      const { output } = await new MemberProcess("curl", ["-s", "-w", " %{http_code}", ...args, url]).ended;
      return output;
    };

    assert.equal(await curl(httpPort), '{"health":"true"} 200');
    assert.equal(await curl(httpPort, "-H", "Host: etcd.local:2379"), '{"health":"true"} 200');
    assert.match(
      await curl(httpPort, "-H", "Host: evil.example"),
      /"evil.example" is not known here.* 421$/s,
    );
    assert.equal(await curl(ports[0]), " 000");

    assert.equal(await isAccepted(securePort, "TLSv1.3"), true);
    assert.equal(await isAccepted(securePort, "TLSv1.2"), false);
  });
});

Deno.test("the leader raises an alarm for a member whose keys differ, and such a member does not start", async () => {
  await withBench(async (bench) => {
    const [ports, [, corruptPeerPort]] = freePorts(2) as [[number, number], [number, number]];
    // A peer with other keys than it should have. It answers only for its hash.
    const corruptPeer = http.createServer((request, response) => {
      request.resume();
      if (request.url !== "/members/hashkv") return void response.writeHead(404).end();
      response.end(JSON.stringify({ header: { revision: 1 }, hash: 7, compact_revision: -1 }));
    });
    await new Promise<void>((resolve) => corruptPeer.listen(corruptPeerPort, "127.0.0.1", () => resolve()));
    try {
      const flags = singleMemberFlags(bench, "solo", ports);
      const first = bench.member([...flags, "--corrupt-check-time", "200ms"]);
      await first.printed(/ready to serve client requests/);
      const post = async (path: string, body: object) => {
        const url = `http://127.0.0.1:${ports[0]}/v3/${path}`;
        return await (await fetch(url, { method: "POST", body: JSON.stringify(body) })).json();
      };
      const { member } = await post("cluster/member/add", {
        peerURLs: [`http://127.0.0.1:${corruptPeerPort}`],
        isLearner: true,
      });

      const alarms = await eventually("the alarm", async () => {
        return (await post("maintenance/alarm", { action: "GET" })).alarms ?? null;
      });
      assert.deepEqual(alarms, [{ memberID: member.ID, alarm: "CORRUPT" }]);

      await first.kill();
      const again = await bench.member([...flags, "--feature-gates", "InitialCorruptCheck=true"]).ended;
      assert.equal(again.code, 1);
      assert.match(again.output, /^error: \w+ found data inconsistency with peers/m);
    } finally {
      corruptPeer.close();
    }
  });
});

function isAccepted(port: number, version: "TLSv1.2" | "TLSv1.3"): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = tls.connect({
      host: "127.0.0.1",
      port,
      rejectUnauthorized: false,
      ALPNProtocols: ["h2"],
      minVersion: version,
      maxVersion: version,
    }, () => socket.write(PREFACE));
    // The server's first frame.
    socket.on("data", () => {
      resolve(true);
      socket.destroy();
    });
    socket.on("error", () => resolve(false));
    socket.on("close", () => resolve(false));
  });
}
