// A proxy instead of a member, for machines without one, as in the tutorials. HTTP requests are forwarded one
// by one, gRPC connections byte for byte. The proxy reads the member list from the peer ports at intervals
// and stores it in DATA/proxy/cluster, so that it finds the members after a restart, even if they have moved.
// (etcdmain.startProxy)

import type tls from "node:tls";
import type { MemberConfig } from "#core/etcd/flags/flags.ts";
import type { TlsFlags } from "#core/etcd/flags/tls_flags.ts";
import type { ClientPort } from "../api/client_port.ts";
import { unusable } from "../disk/data_dir.ts";
import { syncFile } from "../disk/files.ts";
import { EndpointPool } from "../client/endpoint_pool.ts";
import { pagePolicy } from "../net/page_policy.ts";
import { fetchMembers } from "../peer/ask_peer.ts";
import { createHttpRelay } from "./http_relay.ts";
import type { Log } from "../process/log.ts";
import { readonlyGrpc } from "./readonly_grpc.ts";
import type { Refusal } from "#core/base/refusal.ts";
import { ownTls, saveCertificate } from "../credentials/self_certificate.ts";
import { relayConnection } from "./tcp_relay.ts";
import { readTls, systemAuthorities, type TlsSides } from "../credentials/tls_files.ts";

/** Interval of the attempts until the first member answers. */
const FIRST_REFRESH_MS = 1_000;

export interface RunningProxy {
  stop(): Promise<void>;
}

/** The peer URLs from a proxy's earlier start; null when there are none. */
export function storedPeerUrls(dataDir: string): readonly string[] | null {
  try {
    const { PeerURLs } = JSON.parse(Deno.readTextFileSync(clusterFile(dataDir))) as { PeerURLs?: unknown };
    return Array.isArray(PeerURLs) && PeerURLs.length > 0 ? PeerURLs.map(String) : null;
  } catch (error) {
    if (error instanceof Deno.errors.NotFound || error instanceof SyntaxError) return null;
    throw error;
  }
}

/** A proxy's TLS options for each of its connections. */
export interface ProxyTls {
  /** For clients; null without TLS. */
  readonly port: TlsSides | null;
  /** For the members' client ports. */
  readonly toMembers: tls.ConnectionOptions;
  /** For the members' peer ports, from which the member list is read. */
  readonly toPeers: tls.ConnectionOptions;
}

/** The TLS options from the flags, or the reason why they cannot be used. */
export async function proxyTls(
  { clientTls, peerTls, dataDir, listenClientUrls }: MemberConfig,
): Promise<ProxyTls | Refusal> {
  const port = await ownTls(clientTls, { dataDir, endpoints: listenClientUrls });
  if (port?.kind === "refused") return port;
  // A proxy has no peer port, so it needs no self-signed certificate for it.
  const peers = await readTls(peerTls);
  if (peers?.kind === "refused") return peers;
  return { port, toMembers: diallingTls(clientTls, port ?? peers), toPeers: diallingTls(peerTls, peers) };
}

/** Members with self-signed certificates cannot be verified. For others, the trusted authorities apply. */
function diallingTls({ auto }: TlsFlags, sides: TlsSides | null): tls.ConnectionOptions {
  return { ca: systemAuthorities(), rejectUnauthorized: !auto, ...sides?.client };
}

/** Serves the client port, which is open already, as a proxy of the members at these peer URLs. */
export function startProxy(
  config: MemberConfig,
  { firstPeerUrls, clientPort, tls, log }: {
    readonly firstPeerUrls: readonly string[];
    readonly clientPort: ClientPort;
    readonly tls: ProxyTls;
    readonly log: Log;
  },
): RunningProxy | Refusal {
  const { proxyTiming: timing, proxyMode } = config.start;
  try {
    Deno.mkdirSync(`${config.dataDir}/proxy`, { recursive: true, mode: 0o700 });
  } catch (error) {
    return unusable({ dataDir: config.dataDir, walDir: null }, error);
  }
  const saveError = saveCertificate(tls.port);
  if (saveError) return saveError;
  const pool = new EndpointPool(timing.failureWaitMs), isReadonly = proxyMode === "readonly";
  log.info("etcdmain", `proxy: using peer urls [${firstPeerUrls.join(" ")}]`);
  const search = new MemberSearch({ config, pool, log, toPeers: tls.toPeers }, firstPeerUrls);
  const readonly = isReadonly ? readonlyGrpc(pool, tls.toMembers) : null;
  void search.begin().then((isStopped) => {
    if (isStopped) return;
    const policy = pagePolicy(config, config.advertiseClientUrls);
    const relay = createHttpRelay({ pool, timing, isReadonly, policy, log, tls: tls.toMembers });
    clientPort.serve({
      http: relay,
      http2: (socket) => {
        if (readonly !== null) readonly.serve(socket, relay);
        else void relayConnection(socket, pool, { timeoutMs: timing.dialTimeoutMs, tls: tls.toMembers });
      },
    });
    for (const { url } of config.listenClientUrls) {
      log.info("etcdmain", `v2 proxy started listening on client requests on "${url}"`);
    }
  });
  return {
    stop: () => {
      search.stop();
      readonly?.close();
      return clientPort.close();
    },
  };
}

interface SearchParts {
  readonly config: MemberConfig;
  readonly pool: EndpointPool;
  readonly log: Log;
  readonly toPeers: ProxyTls["toPeers"];
}

/** Polls the cluster for its members and their client URLs. */
class MemberSearch {
  readonly #parts: SearchParts;
  #peerUrls: readonly string[];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isStopped = false;
  #lastWarning = "";

  constructor(parts: SearchParts, peerUrls: readonly string[]) {
    this.#parts = parts;
    this.#peerUrls = peerUrls;
  }

  /** Resolves after the first answer, with whether the search was stopped meanwhile. */
  async begin(): Promise<boolean> {
    await this.#refresh();
    return this.#isStopped;
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  async #refresh(): Promise<void> {
    const { config, pool, log, toPeers } = this.#parts;
    const found = await fetchMembers(this.#peerUrls, { client: toPeers });
    if (this.#isStopped) return;
    // A member that has just started may return an empty list.
    const members = found?.members ?? [];
    const clientUrls = members.flatMap((member) => member.clientUrls).sort();
    if (members.length > 0) this.#adopt(members.flatMap((member) => member.peerUrls).sort());
    else this.#warnOnce(`proxy: could not retrieve cluster information from [${this.#peerUrls.join(" ")}]`);
    if (clientUrls.length > 0 && pool.all.length === 0) {
      log.info("httpproxy", `endpoints found ${JSON.stringify(clientUrls)}`);
    }
    // Members with an unreachable peer port may still serve clients.
    if (clientUrls.length > 0) pool.setUrls(clientUrls);
    const { refreshIntervalMs } = config.start.proxyTiming;
    const waitMs = pool.all.length === 0 ? FIRST_REFRESH_MS : refreshIntervalMs;
    this.#timer = setTimeout(() => void this.#refresh(), Math.min(waitMs, refreshIntervalMs));
  }

  #adopt(fresh: readonly string[]): void {
    const known = this.#peerUrls;
    if (fresh.join() !== [...known].sort().join()) {
      const line = `proxy: updated peer urls from [${known.join(" ")}] to [${fresh.join(" ")}]`;
      this.#parts.log.info("etcdmain", line);
    }
    this.#peerUrls = fresh;
    try {
      savePeerUrls(this.#parts.config.dataDir, fresh);
      this.#lastWarning = "";
    } catch (error) {
      this.#warnOnce(`proxy: could not keep the peer urls for the next start: ${(error as Error).message}`);
    }
  }

  #warnOnce(warning: string): void {
    if (warning !== this.#lastWarning) this.#parts.log.warn("etcdmain", warning);
    this.#lastWarning = warning;
  }
}

function savePeerUrls(dataDir: string, peerUrls: readonly string[]): void {
  const file = clusterFile(dataDir);
  Deno.writeTextFileSync(`${file}.bak`, JSON.stringify({ PeerURLs: peerUrls }), { mode: 0o600 });
  syncFile(`${file}.bak`);
  Deno.renameSync(`${file}.bak`, file);
}

function clusterFile(dataDir: string): string {
  return `${dataDir}/proxy/cluster`;
}
