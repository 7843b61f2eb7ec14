import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";

Deno.test("a request that times out on a reused connection is not sent again", async () => {
  const paths: string[] = [], closed = Promise.withResolvers<void>();
  const server = http.createServer(({ url, socket }, response) => {
    paths.push(url!);
    socket.once("close", () => closed.resolve());
    if (url !== "/silent") response.end("{}");
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const ask = (path: string, timeoutMs = 30_000) =>
    askMember(`http://127.0.0.1:${(server.address() as AddressInfo).port}`, path, {}, { timeoutMs });

  await ask("/before");
  await ask("/before");
  await ask("/silent", 200);
  await closed.promise;
  await ask("/after");
  await ask("/after");

  server.closeAllConnections();
  await once(server.close(), "close");
  assert(paths.filter((path) => path === "/silent").length <= 1, paths.join(" "));
});
