// `etcd gateway start`: a TCP proxy for a cluster. Each connection is forwarded to the next endpoint that
// accepts it, and a failed endpoint is not used for a while. (etcdmain/gateway.go, proxy/tcpproxy)

import net from "node:net";
import { durationMs } from "#core/etcd/flags/duration.ts";
import { parseUrl } from "#core/etcd/flags/urls.ts";
import { clientEndpoints, DISCOVERY_FLAGS } from "./client_endpoints.ts";
import { EndpointPool } from "../client/endpoint_pool.ts";
import { listenOn } from "../net/listen.ts";
import { Log } from "../process/log.ts";
import { waitForSignal } from "../process/signals.ts";
import { fail, runSubcommand, type SubcommandFlag, type SubcommandFlags } from "../process/subcommand.ts";
import { notifySystemd } from "../process/systemd_notify.ts";
import { relayConnection } from "./tcp_relay.ts";

const DIAL_MS_MAX = 2_000;

const FLAGS: readonly SubcommandFlag[] = [
  { name: "listen-addr", default: "127.0.0.1:23790", help: "Address to listen on for clients." },
  { name: "endpoints", default: "127.0.0.1:2379", help: "Client URLs of the members, comma-separated." },
  { name: "retry-delay", default: "1m0s", help: "Time before an unreachable endpoint is tried again." },
  { name: "trusted-ca-file", default: "", help: "Accepted for compatibility with etcd; no effect." },
  ...DISCOVERY_FLAGS,
];

/** The exit status. */
export function runGateway(args: readonly string[]): Promise<number> {
  return runSubcommand("gateway start", args, FLAGS, relayClients);
}

async function relayClients(flags: SubcommandFlags): Promise<number> {
  const found = await clientEndpoints(flags);
  if ("why" in found) return fail(found.why, 2);
  // The gateway forwards raw bytes, so it does not terminate TLS.
  const urls = found.map((url) => url.replace(/^https:/, "http:"));
  const retryMs = durationMs(flags["retry-delay"]!);
  if (retryMs === null) {
    return fail(`invalid value "${flags["retry-delay"]}" for --retry-delay; write it as 1m0s`, 2);
  }
  const address = parseUrl(`http://${flags["listen-addr"]}`);
  if ("why" in address) return fail(`--listen-addr: ${address.why}; write it as 127.0.0.1:23790`, 2);
  if (urls.includes(address.url)) {
    return fail(`an endpoint should not resolve to the gateway listen addr (${address.url})`, 1);
  }
  const log = new Log("info");
  const pool = new EndpointPool(retryMs, urls);
  const server = net.createServer({ noDelay: true }, (socket) => {
    pool.rotate();
    void relayConnection(socket, pool, { timeoutMs: DIAL_MS_MAX, tls: null });
  });
  const error = await listenOn(server, { endpoint: address, flag: "listen-addr" });
  if (error !== null) return fail(`${error.message}; ${error.remedy}`, 1);
  log.info("tcpproxy", `ready to proxy client requests to [${urls.join(" ")}]`);
  await notifySystemd(log);
  await waitForSignal(log);
  return 0;
}
