// Client libraries can read the packed watch responses: from a member, and through both proxies.

import assert from "node:assert/strict";
import { on, once } from "node:events";
import { Etcd3 } from "etcd3";
import { WebSocket } from "ws";
import { CHUNK_BYTES_MAX } from "#workers/deno/net/whole_lines.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { chunksOf } from "../../support/http_chunks.ts";
import { DEBIAN_PYTHON, ETCD3GW, isFile } from "../../support/programs.ts";
import { install, reportSkipped } from "../../support/skipped.ts";
import { singleMemberFlags, withBench } from "../../support/tools.ts";

const VALUE = "x".repeat(100_000);
/** Its watch ends silently at the first chunk that is not a whole message. */
const PYTHON_WATCHER = `
import sys, etcd3gw
client = etcd3gw.Etcd3Client("127.0.0.1", int(sys.argv[1]), api_path="/v3/")
events, cancel = client.watch_prefix("py/", start_revision=int(sys.argv[2]))
for count, event in enumerate(events, 1):
    print(count, event.get("type", "PUT"), len(event["kv"].get("value", "")), flush=True)
`;

Deno.test("a watch's responses suit real clients", async (t) => {
  await withBench(async (bench) => {
    const [ports, proxyPorts] = freePorts(2);
    const [member, grpcProxy, httpProxy] = [ports[0], ...proxyPorts].map((port) => `127.0.0.1:${port}`);
    await bench.member(singleMemberFlags(bench, "solo", ports)).ready();
    // deno-fmt-ignore
    await Promise.all([
      bench.member(["grpc-proxy", "start", `--listen-addr=${grpcProxy}`, `--endpoints=${member}`])
        .printed(/ready to proxy client requests/),
      bench.member([
        "--proxy=on", `--data-dir=${bench.root}/proxy`, `--listen-client-urls=http://${httpProxy}`,
        `--initial-cluster=solo=http://127.0.0.1:${ports[1]}`,
      ]).printed(/httpproxy: endpoints found[^]*started listening/),
    ]);
    const writer = new Etcd3({ hosts: member });
    bench.keep({ kill: () => Promise.resolve(writer.close()) });
    const fill = async (prefix: string, count: number, value: string) => {
      for (let at = 0; at < count; at++) await writer.put(prefix + at).value(value);
    };
    const remove = async (prefix: string) => (await writer.delete().prefix(prefix)).header.revision;

    // With their previous values, the first two fit into gRPC's 4 MiB only separately, and the third not at all.
    for (const [prefix, count] of [["a/1/", 9], ["a/2/", 36], ["b/", 70]] as const) {
      await fill(prefix, count, VALUE);
    }
    const revision = await remove("a/1/");
    await remove("a/2/");
    await remove("b/");
    const request = (key: string, end: string) => ({
      create_request: { key: btoa(key), range_end: btoa(end), start_revision: revision, prev_kv: true },
    });

    for (const [name, hosts] of Object.entries({ member, grpcProxy })) {
      await t.step(`etcd3 gets two large deletions from the ${name}`, async () => {
        const client = new Etcd3({ hosts });
        try {
          const watcher = client.watch().prefix("a/").withPreviousKV().startRevision(revision).watcher();
          const responses = [];
          // The client would skip the rejected message, and continue.
          watcher.on("disconnected", (error) => responses.length < 2 && watcher.emit("error", error));
          for await (const [{ events, header }] of on(watcher, "data")) {
            if (responses.push([events.length, header.revision > revision]) === 2) break;
          }

          assert.deepEqual(responses, [[9, false], [36, true]]);
        } finally {
          client.close();
        }
      });
    }

    for (const [name, endpoint] of Object.entries({ member, httpProxy })) {
      await t.step(`each JSON message from the ${name} is one chunk`, async () => {
        const counts = [];
        for await (const chunk of chunksOf(endpoint, "/v3/watch", request("a/", "a0"))) {
          if (counts.push(JSON.parse(chunk).result.events?.length) === 3) break;
        }

        assert.deepEqual(counts, [undefined, 9, 36]);
      });

      await t.step(`a revision beyond the limit of a chunk arrives from the ${name} in parts`, async () => {
        const chunks = [];
        for await (const chunk of chunksOf(endpoint, "/v3/watch", request("b/", "b0"))) {
          if (chunks.push(chunk) > 1 && chunk.endsWith("\n")) break;
        }

        assert.equal(JSON.parse(chunks.slice(1).join("")).result.events.length, 70);
        assert(chunks.every(({ length }) => length < CHUNK_BYTES_MAX + 500_000));
      });
    }

    await t.step("a WebSocket gets each response as one message, however large", async () => {
      const socket = new WebSocket(`ws://${member}/v3/watch`);
      await once(socket, "open");
      socket.send(JSON.stringify(request("a/", "c")));
      const counts = [];
      for await (const [message] of on(socket, "message")) {
        if (counts.push(JSON.parse(String(message)).result.events?.length) === 4) break;
      }
      socket.terminate();

      assert.deepEqual(counts, [undefined, 9, 36, 70]);
    });

    const name = "Python's etcd3gw sees a backlog, a deletion of 200 keys and a value of 300 kB";
    const ignore = !isFile(`${ETCD3GW}/__init__.py`);
    if (ignore) reportSkipped(name, install("python3-etcd3gw"));
    await t.step({
      name,
      ignore,
      async fn() {
        await fill("py/", 200, "v");
        const env = { NO_PROXY: "127.0.0.1", no_proxy: "127.0.0.1" };
        const python = bench.run(DEBIAN_PYTHON, ["-c", PYTHON_WATCHER, String(ports[0]), revision], env);
        await python.printed(/^200 PUT 1$/m);
        await remove("py/");
        await python.printed(/^400 DELETE 0$/m);
        await writer.put("py/large").value(VALUE.repeat(3));
        await python.printed(/^401 PUT 300000$/m);
      },
    });
  });
});
