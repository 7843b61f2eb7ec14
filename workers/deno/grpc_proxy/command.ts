// `etcd grpc-proxy start`: the proxy's command line and its port. (etcdmain/grpc_proxy.go)

import type http from "node:http";
import { hostname } from "node:os";
import { create, toBinary } from "@bufbuild/protobuf";
import { utf8 } from "#core/base/bytes.ts";
import { durationMs } from "#core/etcd/flags/duration.ts";
import { type Endpoint, parseUrl } from "#core/etcd/flags/urls.ts";
import { REQUEST_BYTES_MAX } from "#core/member/options.ts";
import { KV, RangeRequestSchema } from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import { ClientPort } from "../api/client_port.ts";
import { EndpointPool } from "../client/endpoint_pool.ts";
import { clientEndpoints, DISCOVERY_FLAGS } from "../proxy/client_endpoints.ts";
import { createHttpRelay } from "../proxy/http_relay.ts";
import { GrpcChannel } from "../client/grpc_channel.ts";
import { grpcHandler } from "../grpc/grpc_server.ts";
import { withPages } from "../http2/pages.ts";
import { ServerConnection, type StreamHandler } from "../http2/server_connection.ts";
import { Log } from "../process/log.ts";
import { waitForSignal } from "../process/signals.ts";
import { fail, runSubcommand, type SubcommandFlag, type SubcommandFlags } from "../process/subcommand.ts";
import { notifySystemd } from "../process/systemd_notify.ts";
import { keepAliveMethod } from "./keep_alive_service.ts";
import { grpcProxyMethods } from "./methods.ts";
import { Namespace } from "./namespace.ts";
import { forwardedCalls } from "./forwarded_calls.ts";
import { type ProxyTls, readProxyTls, TLS_FLAGS } from "./proxy_tls.ts";
import { inspectDataDir } from "../disk/data_dir.ts";
import { saveCertificate } from "../credentials/self_certificate.ts";
import { syncEndpoints } from "./endpoint_sync.ts";
import { WatchService } from "./watch_service.ts";
import { httpListener } from "../net/http_listener.ts";
import { DEFAULT_PAGE_FLAGS, pagePolicy } from "../net/page_policy.ts";
import { ROUTES } from "#workers/routes/routes.js";

/** Time until a failed endpoint is tried again. */
const FAILURE_WAIT_MS = 1_000;
const SEND_BYTES_DEFAULT = 1.5 * 1024 * 1024;
/** Added to the maximum request size to allow for gRPC's overhead. */
const GRPC_OVERHEAD_BYTES = 512 * 1024;
const HEALTH_MS_MAX = 1_000;
/** Timeouts for reading the members' metrics. */
const METRICS_TIMING = { dialTimeoutMs: 1_000, writeTimeoutMs: 5_000, readTimeoutMs: 5_000 };

const FLAGS: readonly SubcommandFlag[] = [
  { name: "listen-addr", default: "127.0.0.1:23790", help: "Address to listen on for clients." },
  { name: "endpoints", default: "127.0.0.1:2379", help: "Client URLs of the members, comma-separated." },
  {
    name: "advertise-client-url",
    default: "127.0.0.1:23790",
    help: "Host name of the only member in `member list`; empty: the members of the cluster.",
  },
  {
    name: "endpoints-auto-sync-interval",
    default: "0s",
    help: "Interval at which the endpoints become those of the cluster's members; 0s for never.",
  },
  { name: "metrics-addr", default: "", help: "Additional URL for /metrics and /health only." },
  { name: "namespace", default: "", help: "Prefix that is added to the clients' keys." },
  { name: "data-dir", default: "default.proxy", help: "Directory for the certificate of --auto-tls." },
  {
    name: "max-send-bytes",
    default: String(SEND_BYTES_DEFAULT),
    help: "Largest request that is forwarded to the cluster.",
  },
  ...DISCOVERY_FLAGS,
  ...TLS_FLAGS,
];

/** Flags of etcd's proxy without effect here; "" for those with a value. */
const IGNORED: readonly SubcommandFlag[] = Object.entries<"" | false>({
  "debug": false,
  "dial-keepalive-time": "",
  "dial-keepalive-timeout": "",
  "enable-pprof": false,
  "experimental-serializable-ordering": false,
  "grpc-keepalive-interval": "",
  "grpc-keepalive-min-time": "",
  "grpc-keepalive-timeout": "",
  "max-concurrent-streams": "",
  "max-recv-bytes": "",
  "permit-without-stream": false,
  "resolver-prefix": "",
  "resolver-ttl": "",
}).map(([name, value]) => ({
  name,
  default: value,
  help: "Accepted for compatibility with etcd; no effect.",
}));

/** The exit status. */
export function runGrpcProxy(args: readonly string[]): Promise<number> {
  return runSubcommand("grpc-proxy start", args, [...FLAGS, ...IGNORED], main);
}

async function main(flags: SubcommandFlags): Promise<number> {
  const tls = await readProxyTls(flags);
  if (tls.kind === "refused") return fail(`${tls.message}; ${tls.remedy}`, 1);
  const urls = await clientEndpoints(flags, tls.clusterScheme);
  if ("why" in urls) return fail(urls.why, 2);
  const settings = readSettings(flags, tls);
  if ("why" in settings) return fail(settings.why, 2);

  const log = new Log("info");
  for (const { name } of IGNORED) {
    if (flags[name] !== "") log.warn("grpcproxy", `--${name} has no effect here`);
  }
  return await serve({ flags, tls, urls, settings, log });
}

interface Settings {
  readonly sendBytesMax: number;
  readonly syncMs: number;
  readonly address: Endpoint;
  readonly metricsAddress: Endpoint | null;
}

function readSettings(flags: SubcommandFlags, tls: ProxyTls): Settings | { readonly why: string } {
  const sendBytes = flags["max-send-bytes"]!, interval = flags["endpoints-auto-sync-interval"]!;
  if (!/^\d+$/.test(sendBytes)) {
    return { why: `invalid value "${sendBytes}" for --max-send-bytes: must be a whole number of bytes` };
  }
  const syncMs = durationMs(interval);
  if (syncMs === null) {
    return {
      why: `invalid value "${interval}" for --endpoints-auto-sync-interval: must be a duration such as 30s`,
    };
  }
  const address = parseUrl(`${tls.toClients === null ? "http" : "https"}://${flags["listen-addr"]}`);
  if ("why" in address) return { why: `--listen-addr: ${address.why}; write it as 127.0.0.1:23790` };
  const metricsAddress = flags["metrics-addr"] === "" ? null : parseUrl(flags["metrics-addr"]!);
  if (metricsAddress !== null && "why" in metricsAddress) {
    return { why: `--metrics-addr: ${metricsAddress.why}; write it as http://127.0.0.1:23791` };
  }
  // As in etcd, 0 stands for the default.
  const sendBytesMax = Math.min(Number(sendBytes) || SEND_BYTES_DEFAULT, REQUEST_BYTES_MAX);
  return { sendBytesMax, syncMs, address, metricsAddress };
}

/** Serves clients until a signal. */
async function serve({ flags, tls, urls, settings, log }: {
  readonly flags: SubcommandFlags;
  readonly tls: ProxyTls;
  readonly urls: readonly string[];
  readonly settings: Settings;
  readonly log: Log;
}): Promise<number> {
  const { address, metricsAddress, syncMs } = settings;
  const warn = (line: string) => log.warn("grpcproxy", line);
  const port = new ClientPort(tls.toClients, warn), metricsPort = new ClientPort(tls.toClients, warn);
  const error = await port.listen([{ endpoint: address, flag: "listen-addr" }]) ??
    await metricsPort.listen(metricsAddress ? [{ endpoint: metricsAddress, flag: "metrics-addr" }] : []);
  if (error !== null) return fail(`${error.message}; ${error.remedy}`, 1);
  const content = inspectDataDir({ dataDir: flags["data-dir"]!, walDir: null });
  // Nothing is written into a directory of etcd's. The certificate is then valid only for this process.
  const saveError = typeof content === "object" || content === "etcd" ? null : saveCertificate(tls.toClients);
  if (saveError !== null) return fail(`${saveError.message}; ${saveError.remedy}`, 1);

  const pool = new EndpointPool(FAILURE_WAIT_MS, urls), channel = new GrpcChannel(pool, tls.toCluster);
  const policy = pagePolicy(DEFAULT_PAGE_FLAGS, []);
  const relaying = { pool, timing: METRICS_TIMING, isReadonly: true, policy, log, tls: tls.toCluster };
  const members = createHttpRelay(relaying), front = httpFront(channel, members);
  const handler = callHandler(channel, flags, settings);
  port.serve({
    http2: (socket) => void new ServerConnection(socket, withPages(handler, front, socket)),
    http: front,
  });
  metricsPort.serve({ http2: (socket) => socket.destroy(), http: front });
  log.info("grpcproxy", `listening for gRPC proxy client requests on ${flags["listen-addr"]}`);
  log.info("grpcproxy", `started gRPC proxy to [${urls.join(" ")}], ready to proxy client requests`);
  const stopSync = syncMs === 0 ? () => {} : syncEndpoints({ channel, pool, intervalMs: syncMs }, (urls) => {
    log.info("grpcproxy", `the endpoints are now [${urls.join(" ")}]`);
  });
  await notifySystemd(log);
  await waitForSignal(log);
  stopSync();
  channel.close();
  members.close();
  await Promise.all([port.close(), metricsPort.close()]);
  return 0;
}

function callHandler(
  channel: GrpcChannel,
  flags: SubcommandFlags,
  { sendBytesMax }: Settings,
): StreamHandler {
  const namespace = new Namespace(utf8(flags["namespace"]!));
  return grpcHandler({
    methods: grpcProxyMethods({
      channel,
      advertiseClientUrl: flags["advertise-client-url"]!,
      hostname: hostname(),
      namespace,
    }),
    streams: new Map([
      new WatchService(channel, namespace).method,
      keepAliveMethod(channel),
      ...forwardedCalls(channel, namespace),
    ]),
    messageBytesMax: sendBytesMax + GRPC_OVERHEAD_BYTES,
  });
}

/**
 * Plain HTTP: /health reads through the cluster, and /metrics returns those of a member.
 * (proxy/grpcproxy/health.go, metrics.go)
 */
function httpFront(channel: GrpcChannel, members: http.Server): http.Server {
  return httpListener(ROUTES.grpcProxy, async ({ name, request, response }) => {
    if (name === "metrics") return void members.emit("request", request, response);
    request.resume();
    const read = toBinary(RangeRequestSchema, create(RangeRequestSchema, { key: utf8("a") }));
    const answer = await channel.unary(pathOf(KV.method.range), read, {
      canRepeat: true,
      timeoutMs: HEALTH_MS_MAX,
    });
    const isHealthy = answer.kind === "message";
    response.writeHead(isHealthy ? 200 : 503, { "Content-Type": "application/json" })
      .end(`{"health":"${isHealthy}"}`);
  });
}
