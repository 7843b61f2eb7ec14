// What everyday HTTP clients send, against a member's real ports.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { once } from "node:events";
import { WebSocket } from "ws";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { DEFAULT_PAGE_FLAGS } from "#workers/deno/net/page_policy.ts";
import { createDiscoveryService } from "#workers/tools/discovery/discovery_service.ts";
import { Log } from "#workers/deno/process/log.ts";
import { listen } from "#workers/command/site/serve.js";
import { rawRequest } from "../../command/site_requests.ts";
import { singleMemberFlags, toolTest, withBench } from "../../support/tools.ts";

const JAVA = `
import java.net.URI; import java.net.http.*; import java.util.Base64;
public class Put {
  public static void main(String[] args) throws Exception {
    HttpClient client = HttpClient.newHttpClient();
    for (int size : new int[] { 10, 1_000_000, 10 }) {
      String value = Base64.getEncoder().encodeToString("j".repeat(size).getBytes()), body = "";
      for (String[] call : new String[][] { { "put", ",\\"value\\":\\"" + value + "\\"" }, { "range", "" } }) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(args[0] + "/v3/kv/" + call[0]))
          .timeout(java.time.Duration.ofSeconds(60))
          .POST(HttpRequest.BodyPublishers.ofString("{\\"key\\":\\"ag==\\"" + call[1] + "}")).build();
        body = client.send(request, HttpResponse.BodyHandlers.ofString()).body();
      }
      System.out.println(size + " " + body.contains("\\"value\\":\\"" + value + "\\""));
    }
  }
}`;

toolTest(["curl", "java"], "a member answers everyday clients, and keeps web pages out", async (t) => {
  await withBench(async (bench) => {
    const ports = freePorts(1)[0]!;
    const [url, peer] = ports.map((port) => `http://127.0.0.1:${port}`);
    const closed = ["--cors", "http://listed.example", "--host-whitelist", "127.0.0.1"];
    await bench.member([...singleMemberFlags(bench, "solo", ports), "--enable-v2", ...closed]).ready();
    const run = async (program: string, ...args: string[]) => (await bench.run(program, args).ended).output;
    const curl = (...args: string[]) => run("curl", "-sS", "-m", "60", ...args);
    const stored = async (key: string) =>
      (await (await fetch(`${url}/v3/kv/range`, { method: "POST", body: `{"key":"${key}"}` })).json()).kvs
        ?.[0].value;

    await t.step(
      "Java's HttpClient and curl --http2, which offer h2c, put and read 10 bytes and 1 MB",
      async () => {
        Deno.writeTextFileSync(`${bench.root}/Put.java`, JAVA);
        assert.match(await run("java", `${bench.root}/Put.java`, url), /^10 true\n1000000 true\n10 true\n/m);
        for (const size of [10, 1_000_000]) {
          const value = Buffer.alloc(size, "c").toString("base64"), file = `${bench.root}/body`;
          Deno.writeTextFileSync(file, JSON.stringify({ key: "Yw==", value }));
          await curl("--http2", "-d", `@${file}`, `${url}/v3/kv/put`);
          await curl("--http2", "-d", '{"key":"Yw=="}', "-o", file, `${url}/v3/kv/range`);
          assert.ok(JSON.parse(Deno.readTextFileSync(file)).kvs[0].value === value);
        }
      },
    );

    await t.step(
      "UTF-8 in a query and long headers are served, and what cannot be read gets a status",
      async () => {
        assert.match(await curl("-XPUT", `${url}/v2/keys/k?value=你好`), /"value":"你好"/);
        assert.match(await curl("-H", `X-Long: ${"x".repeat(100_000)}`, `${url}/health`), /"true"/);
        assert.equal((await rawRequest(url, "/a b c")).status, 400);
      },
    );

    await t.step(
      "a WebSocket's message may come in 30,000 fragments, but not from an unlisted origin",
      async () => {
        const put = async (key: string, origin: string) => {
          const socket = new WebSocket(`${url.replace("http", "ws")}/v3/kv/put`, { origin });
          const answered = once(socket, "message");
          await once(socket, "open");
          socket.send(`{"key":"${key}","value":"`, { fin: false });
          for (let i = 0; i < 30_000; i++) socket.send("QUFB", { fin: false });
          socket.send('"}');
          await answered;
          socket.terminate();
          return (await stored(key))?.length;
        };

        assert.equal(await put("dzE=", "http://listed.example"), 120_000);
        assert.equal(await put("dzI=", "http://other.example"), undefined);
      },
    );

    await t.step("the peer port promotes nothing by GET, and refuses a rebound name", async () => {
      assert.equal((await rawRequest(peer, "/members/promote/1")).status, 405);
      assert.equal((await rawRequest(peer, "/members", { host: "rebound.example" })).status, 421);
      assert.equal((await rawRequest(peer, "/members", { host: "node1:2380" })).status, 200);
    });

    await t.step("a discovery URL reaches only its own token's keys", async () => {
      const server = createDiscoveryService({
        ...DEFAULT_PAGE_FLAGS,
        etcdUrls: [url],
        hostUrl: "http://host",
        log: new Log("error"),
      });
      const service = await listen(server, 0, "127.0.0.1");
      const token = (await curl(`${service}new`)).split("/").pop()!, madeUp = "0".repeat(32);

      assert.match(await curl(`${service}${token}/_config/size`), /"value":"3"/);
      for (const up of ["..", "%2e%2e", "%252e%252e", "x%2f..%2f.."]) {
        assert.doesNotMatch((await rawRequest(service, `/${madeUp}/${up}`)).text, new RegExp(token), up);
        await rawRequest(service, `/${madeUp}/${up}/${up}/${up}/k?value=changed`, { method: "PUT" });
      }
      assert.match(await curl(`${url}/v2/keys/k`), /"value":"你好"/);
      server.close();
    });
  });
});
