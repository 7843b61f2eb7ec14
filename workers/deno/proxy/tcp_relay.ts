// Forwards a connection byte for byte to the first endpoint that accepts it. Proxies use this for gRPC, and a
// gateway for everything. (proxy/tcpproxy/userspace.go)

import type net from "node:net";
import { dial, type DialOptions } from "../net/dial.ts";
import type { EndpointPool } from "../client/endpoint_pool.ts";

/** @param client received bytes that are not read yet are forwarded, too. */
export async function relayConnection(
  client: net.Socket,
  pool: EndpointPool,
  options: DialOptions,
): Promise<void> {
  client.on("error", () => {});
  for (const url of pool.available()) {
    const server = await dial(url, options);
    if (client.destroyed) return void server?.destroy();
    if (server === null) {
      pool.failed(url);
      continue;
    }
    // Each direction can be closed separately, so its end is forwarded.
    client.pipe(server);
    server.pipe(client);
    server.on("error", () => client.destroy());
    server.on("close", () => client.destroy());
    client.on("close", () => server.destroy());
    return;
  }
  client.destroy();
}
