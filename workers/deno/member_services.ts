// What a member serves on its ports for clients: gRPC, the JSON gateway, the v2 API, health, metrics and the
// live trace.

import { ClientActivity } from "#core/etcd/activity/client_activity.ts";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import type { MemberDriver } from "#core/member/driver.ts";
import type { Input, Output } from "#core/member/io.ts";
import type { Member } from "#core/member/member.ts";
import type { MemberOptions } from "#core/member/options.ts";
import type { FileDisk } from "./disk/file_disk.ts";
import { GrpcCallCounts } from "./grpc/grpc_call_counts.ts";
import { grpcHandler, type UnaryMethod } from "./grpc/grpc_server.ts";
import { HEALTH_METHODS, HEALTH_WATCH } from "./grpc/health_service.ts";
import { withPages } from "./http2/pages.ts";
import { ServerConnection } from "./http2/server_connection.ts";
import { pagePolicy } from "./net/page_policy.ts";
import type { Log } from "./process/log.ts";
import type { EtcdPeers } from "./peer/etcd_peers.ts";
import type { PeerHttp } from "./peer/peer_http.ts";
import type { SignedTokens } from "./credentials/signed_tokens.ts";
import { commonNameOf } from "./credentials/tls_files.ts";
import { V2_PREFIX } from "./v3_view/v2_layout.ts";
import { V3View } from "./v3_view/v3_view.ts";
import { V2Api } from "./v2/http.ts";
import type { DataIdentity, Versions } from "./version.ts";
import { ApiHost } from "./api/api_host.ts";
import type { ClientPort } from "./api/client_port.ts";
import { FaultControl, type FindLagging } from "./api/fault_control.ts";
import { etcdGrpcMethods, etcdGrpcStreams, withCommonName } from "./api/grpc_methods.ts";
import { createHttpServer, createMetricsServer, type MonitoringParts, NEEDS_SECRET } from "./http_server.ts";
import { JsonGateway } from "./api/json_gateway.ts";
import { metricsPage } from "./api/metrics_text.ts";
import { TraceStream } from "./api/trace_stream.ts";
import { tracesByDefault } from "./api/watch_rule.ts";

/** Largest gRPC message, in addition to the largest request: etcd's grpcOverheadBytes. */
const GRPC_OVERHEAD_BYTES = 512 * 1024;

export interface ClientPorts {
  readonly clientPort: ClientPort;
  readonly metricsPort: ClientPort;
  /** --listen-client-http-urls */
  readonly httpPort: ClientPort;
}

export interface ServedMember extends ClientPorts {
  readonly config: MemberConfig;
  readonly log: Log;
  readonly network: PeerHttp;
  /** Whether the common name of a client's certificate is its user. */
  readonly namesUsers: boolean;
  readonly tokens: SignedTokens | null;
  readonly disk: FileDisk;
  readonly options: MemberOptions;
  readonly member: Member;
  /** Those of the member's recovery. */
  readonly outputs: readonly Output[];
  /** A person has started it: at a terminal, or without a list of members. */
  readonly isByHand: boolean;
  /** An observer has none. */
  readonly data?: DataIdentity | undefined;
  /** If set, only requests whose path begins with it are served. */
  readonly secret?: string | undefined;
}

export class MemberServices {
  readonly clients: ClientActivity;
  readonly #parts: ServedMember;
  readonly #api: ApiHost;
  readonly #v2: V2Api;
  readonly #gateway: JsonGateway;
  readonly #connections = new Set<ServerConnection>();
  readonly #trace: TraceStream | null;
  readonly #faults: FaultControl;
  readonly #pages: MonitoringParts;

  constructor(
    parts: ServedMember,
    driver: MemberDriver,
    { findLagging, etcdPeers, ...state }: {
      readonly versions: () => Versions;
      readonly leaderChangeCount: () => number;
      readonly findLagging: FindLagging;
      readonly etcdPeers: Pick<EtcdPeers, "hasAny" | "hasEtcd34">;
    },
  ) {
    const { config, member, options, network, tokens, namesUsers } = parts;
    const { bcryptCost, maxRequestBytes } = config;
    this.#parts = parts;
    const clients = this.clients = new ClientActivity({
      member,
      nowMs: () => performance.now(),
      isHidden: (key) => key.startsWith(V2_PREFIX),
    });
    this.#api = new ApiHost({
      driver,
      clients,
      port: new V3View({ driver, member, progressMs: options.watchProgressMs }),
      member,
      bcryptCost,
      tokens,
      release: config.release,
      callCounts: new GrpcCallCounts(config.recent.hasExtensiveMetrics),
      hasPeersOfEtcd34: () => etcdPeers.hasEtcd34,
    });
    const { clusterId } = options;
    this.#v2 = new V2Api({
      clusterId,
      driver,
      member,
      api: this.#api,
      bcryptCost,
      namesUsers,
      hasEtcdPeer: () => etcdPeers.hasAny,
    });
    this.#gateway = new JsonGateway({
      host: this.#api,
      isServed: config.jsonGateway,
      streamCountMax: config.maxConcurrentStreams,
      bodyBytesMax: 2 * (maxRequestBytes + GRPC_OVERHEAD_BYTES),
    });
    const isByDefault = tracesByDefault(config);
    this.#trace = config.traceServed || isByDefault
      ? new TraceStream(member, options.id, { isByDefault, faults: network.faults, clients })
      : null;
    this.#faults = new FaultControl({ ...parts, findLagging });
    const metrics = {
      api: this.#api,
      member,
      network,
      disk: parts.disk,
      ...state,
      quotaBytes: options.quotaBackendBytes,
      startedAtSeconds: Date.now() / 1000,
    };
    this.#pages = {
      driver,
      member,
      versions: state.versions,
      metricsPage: metricsPage(metrics),
    };
  }

  /** Whether a reader of the trace would see keys. */
  get tracesKeys(): boolean {
    return this.#trace !== null && !this.#parts.member.machine.auth.enabled;
  }

  /** Serves --listen-metrics-urls from startup, so that a member without a leader can be monitored. */
  serveMetrics(): void {
    const http = createMetricsServer(this.#pages);
    this.#parts.metricsPort.serve({ http2: (socket) => socket.destroy(), http });
  }

  /**
   * Starts serving clients. Until then their connections wait rather than being rejected, because rejected
   * clients retry immediately (Kubernetes' API server does so a thousand times a second).
   */
  serveClients(): void {
    const { config, clientPort, httpPort, secret } = this.#parts;
    const pages = this.#pages;
    const http = createHttpServer({
      ...pages,
      gateway: this.#gateway,
      v2: config.v2.isServed ? this.#v2 : null,
      trace: this.#trace,
      faults: this.#faults,
      isByHand: this.#parts.isByHand,
      data: this.#parts.data,
      policy: pagePolicy(config, config.advertiseClientUrls),
      secret,
      certificatesNameUsers: () => this.#parts.namesUsers && this.#parts.member.machine.auth.enabled,
      warn: (line) => this.#parts.log.warn("embed", line),
    });
    const limits = { streamCountMax: config.maxConcurrentStreams, pings: config.recent.grpcPings };
    const noCalls = grpcHandler({ methods: new Map(), messageBytesMax: 0 });
    const grpc = secret === undefined ? this.#grpc() : this.#refusingGrpc();
    const isGrpcAlone = config.recent.listenClientHttpUrls.length > 0;
    clientPort.serve({
      http2: (socket) => {
        const calls = withCommonName(grpc, this.#parts.namesUsers ? commonNameOf(socket) : null);
        const connection = new ServerConnection(
          socket,
          isGrpcAlone ? calls : withPages(calls, http, socket),
          limits,
        );
        this.#connections.add(connection);
        socket.on("close", () => this.#connections.delete(connection));
      },
      http: isGrpcAlone ? null : http,
    });
    httpPort.serve({
      http2: (socket) => void new ServerConnection(socket, withPages(noCalls, http, socket), limits),
      http,
    });
    this.#logAddresses();
  }

  /** Call this once the member has caught up. */
  serveFaults(): void {
    this.#faults.open();
  }

  #grpc() {
    const api = this.#api;
    return grpcHandler({
      methods: new Map([...etcdGrpcMethods(api), ...HEALTH_METHODS]),
      streams: new Map([...etcdGrpcStreams(api), HEALTH_WATCH]),
      takesGzip: this.#parts.config.release !== "3.4",
      isLeaderless: () => this.#parts.member.leader === null,
      counts: api.callCounts,
      messageBytesMax: this.#parts.config.maxRequestBytes + GRPC_OVERHEAD_BYTES,
    });
  }

  /** A gRPC call has no path that could hold the secret. */
  #refusingGrpc() {
    const refuse: UnaryMethod = (_message, reply) => {
      reply({ kind: "error", code: "permissionDenied", message: NEEDS_SECRET });
      return null;
    };
    const paths = [...etcdGrpcMethods(this.#api).keys()];
    return grpcHandler({
      methods: new Map(paths.map((path) => [path, refuse])),
      messageBytesMax: GRPC_OVERHEAD_BYTES,
    });
  }

  #logAddresses(): void {
    for (const { url, scheme } of this.#parts.config.listenClientUrls) {
      const address = url.replace(/^\w+:\/\//, "");
      const [line, msg] = scheme === "https"
        ? [`serving client requests on ${address}`, "serving client traffic securely"]
        : [
          `serving insecure client requests on ${address}, this is strongly discouraged!`,
          "serving client traffic insecurely; this is strongly discouraged!",
        ];
      this.#parts.log.info("embed", line, { msg, traffic: "grpc+http", address });
    }
  }

  /** Call this after each step of the member. */
  onStep(inputs: readonly Input[], outputs: readonly Output[]): void {
    this.#trace?.addStep(inputs, outputs);
    this.#faults.onStep();
    try {
      this.#v2.onStep();
    } catch (error) {
      // This runs inside the member's step, which must not fail because of a waiting v2 client.
      this.#parts.log.error("etcdserver", `v2 keys: ${error}`);
    }
  }

  /** Call this before a clean stop, while the member can still commit. Takes an election timeout at most. */
  async endWaits(): Promise<void> {
    await this.#api.blocking.close(this.#parts.config.electionMs);
  }

  /** Call this before the member stops, so that gateway streams get a final response, and gRPC clients GOAWAY. */
  async announceStop(): Promise<void> {
    if (this.#parts.config.release !== "3.4") {
      for (const connection of this.#connections) connection.goAway();
    }
    await this.#gateway.close();
  }

  async close(): Promise<void> {
    const { clientPort, httpPort, metricsPort } = this.#parts;
    this.#api.close();
    this.#v2.close();
    this.#trace?.close();
    await Promise.all([clientPort, httpPort, metricsPort, this.#faults].map((port) => port.close()));
  }
}
