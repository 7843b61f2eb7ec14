// A proxy in front of a member's peer port, which limits the bandwidth towards one member of the cluster.

import net from "node:net";

/** A slow line into one member. The proxies of all members share it. */
export interface Line {
  /** The peer port that this member advertises. */
  readonly receiverPort: number;
  readonly bytesPerSecond: number;
  busyUntilMs: number;
}

/** @returns a function that closes the proxy. */
export async function startThrottlingProxy(
  port: number,
  targetPort: number,
  line: Line,
): Promise<() => Promise<void>> {
  const clients = new Set<net.Socket>();
  const server = net.createServer({ noDelay: true }, (client) => {
    clients.add(client);
    client.on("error", () => {}).on("close", () => clients.delete(client));
    client.once("data", (head: Uint8Array) => {
      const isSlow = receiverPortOf(new TextDecoder().decode(head), port) === line.receiverPort;
      const target = net.connect({ host: "127.0.0.1", port: targetPort, noDelay: true }).on(
        "error",
        () => {},
      );
      forward(client, target, isSlow ? line : null);
      forward(target, client, isSlow ? line : null);
      client.emit("data", head);
    });
  });
  await new Promise<void>((resolve, reject) =>
    server.once("error", reject).listen(port, "127.0.0.1", resolve)
  );
  return () => {
    for (const client of clients) client.destroy();
    return new Promise((resolve) => server.close(() => resolve()));
  };
}

/** A member receives what is posted to its port, and what comes back on the streams that it dials. */
function receiverPortOf(request: string, port: number): number {
  return request.startsWith("POST") ? port : Number(/^x-peerurls: *\S*:(\d+)/im.exec(request)?.[1]);
}

function forward(from: net.Socket, to: net.Socket, line: Line | null): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  from.on("data", (chunk: Uint8Array) => {
    if (line === null) return void to.write(chunk);
    const nowMs = performance.now();
    // A timer that fires a little late costs no bandwidth.
    line.busyUntilMs = Math.max(line.busyUntilMs, nowMs - 20) + (1000 * chunk.length) / line.bytesPerSecond;
    if (line.busyUntilMs <= nowMs) return void to.write(chunk);
    from.pause();
    timer = setTimeout(() => {
      to.write(chunk);
      from.resume();
    }, line.busyUntilMs - nowMs);
  });
  from.on("close", () => {
    clearTimeout(timer);
    to.destroy();
  });
}
