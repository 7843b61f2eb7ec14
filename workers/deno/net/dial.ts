// Connects to a member's client URL with Node's sockets, within a time limit.

import net from "node:net";
import tls from "node:tls";
import { parseUrl } from "#core/etcd/flags/urls.ts";

export interface DialOptions {
  readonly timeoutMs: number;
  /**
   * Certificate and trusted authorities for an https:// endpoint; null to forward bytes that are TLS already.
   */
  readonly tls: tls.ConnectionOptions | null;
  readonly onError?: (error: Error) => void;
}

/** A connection for HTTP/2, with TLS if the URL requires it. Null when it fails or takes too long. */
export function dial(url: string, options: DialOptions): Promise<net.Socket | null> {
  // `new URL` would drop a default port: 80 or 443.
  const endpoint = parseUrl(url);
  if ("why" in endpoint) return Promise.resolve(null);
  const to = { host: endpoint.host, port: endpoint.port, noDelay: true };
  // Only a host name can be sent as server name, not an address. (RFC 6066, §3)
  const named = net.isIP(to.host) === 0 ? { servername: to.host } : {};
  return new Promise((resolve) => {
    const isSecure = endpoint.scheme === "https" && options.tls !== null;
    const socket = isSecure
      ? tls.connect({ ...options.tls, ...to, ...named, ALPNProtocols: ["h2"] })
      : net.connect(to);
    const timer = setTimeout(() => socket.destroy(new Error("dial timed out")), options.timeoutMs);
    socket.on("error", (error) => options.onError?.(error));
    socket.once(isSecure ? "secureConnect" : "connect", () => {
      clearTimeout(timer);
      resolve(socket);
    });
    socket.once("close", () => {
      clearTimeout(timer);
      resolve(null);
    });
  });
}
