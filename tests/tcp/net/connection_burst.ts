// A program that counts its descriptors in a microtask, as a member does for /metrics. The microtask is pending
// when a burst of connections causes the first probe for free descriptors.

import net from "node:net";
import { descriptorUsage, limitConnections } from "#workers/deno/net/descriptors.ts";

/** Fewer connections cause no probe. */
const CONNECTION_COUNT = 16;

let count = 0;
const server = net.createServer();
limitConnections(server, false);
server.prependListener("connection", () => {
  if (++count < CONNECTION_COUNT) return;
  queueMicrotask(() => {
    console.log(JSON.stringify(descriptorUsage()));
    Deno.exit(0);
  });
});
server.listen(0, "127.0.0.1", () => {
  for (let i = 0; i < CONNECTION_COUNT; i++) net.connect(server.address().port, "127.0.0.1");
});
