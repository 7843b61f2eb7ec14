// A public discovery service on top of any cluster with v2 keys: /new creates a token, and the token's URL is
// that of its keys. (github.com/coreos/discovery.etcd.io)
//
//   GET /new?size=3                → http://HOST/TOKEN
//   GET, PUT, DELETE /TOKEN[/…]    → /v2/keys/_etcd/registry/TOKEN[/…] of the cluster
//   GET /health

import { Buffer } from "node:buffer";
import type http from "node:http";
import { createHttpRelay } from "../../deno/proxy/http_relay.ts";
import { EndpointPool } from "../../deno/client/endpoint_pool.ts";
import type { Log } from "../../deno/process/log.ts";
import { systemAuthorities } from "../../deno/credentials/tls_files.ts";
import { describeRefusal, V2Client } from "../../deno/discovery/v2_client.ts";
import { httpListener } from "../../deno/net/http_listener.ts";
import { type PageFlags, pagePolicy, refusalLog } from "../../deno/net/page_policy.ts";
import { ROUTES } from "#workers/routes/routes.js";

export interface DiscoveryServiceOptions extends PageFlags {
  /** Client URLs of the cluster that stores the tokens. */
  readonly etcdUrls: readonly string[];
  /** The public URL of this service, with which the tokens' URLs begin. */
  readonly hostUrl: string;
  readonly log: Log;
}

const REGISTRY = "/v2/keys/_etcd/registry";
const SIZE_DEFAULT = 3;
/** Larger than any cluster. */
const SIZE_MAX = 1_000;
const FAILURE_WAIT_MS = 1_000;
const TIMING = {
  failureWaitMs: FAILURE_WAIT_MS,
  refreshIntervalMs: 30_000,
  dialTimeoutMs: 1_000,
  writeTimeoutMs: 5_000,
  // Waiting for members has no time limit.
  readTimeoutMs: 0,
};

/** The server does not listen yet. */
export function createDiscoveryService(options: DiscoveryServiceOptions): http.Server {
  const { etcdUrls, hostUrl, log } = options;
  const policy = pagePolicy(options, [hostUrl]);
  const pool = new EndpointPool(FAILURE_WAIT_MS, etcdUrls);
  const relay = createHttpRelay({
    pool,
    timing: TIMING,
    isReadonly: false,
    policy,
    log,
    tls: { ca: systemAuthorities() },
  });
  const server = httpListener(ROUTES.discovery, ({ name, path, query, request, response }) => {
    if (name === "token") {
      // The member decodes the path again.
      const key = path.replace(/\/+$/, "").split("/").map(encodeURIComponent).join("/");
      request.url = REGISTRY + key + (query === "" ? "" : `?${query}`);
      return void relay.emit("request", request, response);
    }
    request.resume();
    return name === "new" ? makeToken(query, pool, hostUrl, response, log) : respondHealth(pool, response);
  }, { policy: () => policy, onRefused: refusalLog((line) => log.warn("discovery", line)) });
  // A member that waits for others keeps its request open all the time.
  server.requestTimeout = 0;
  return server;
}

async function makeToken(
  query: string,
  pool: EndpointPool,
  hostUrl: string,
  response: http.ServerResponse,
  log: Log,
): Promise<void> {
  const text = new URLSearchParams(query).get("size") ?? "";
  const size = text === "" ? SIZE_DEFAULT : Number(text);
  if (!Number.isInteger(size) || size < 1 || size > SIZE_MAX) {
    return respond(
      response,
      400,
      `size ${JSON.stringify(text)}: must be a whole number from 1 to ${SIZE_MAX}\n`,
    );
  }
  const token = crypto.getRandomValues(new Uint8Array(16)).toHex();
  for (const url of pool.available()) {
    const client = new V2Client(url + REGISTRY, "");
    const reply = await client.create(`/${token}/_config/size`, String(size));
    client.close();
    if (reply.kind === "node") {
      log.info("discovery", `new cluster created: ${token} of ${size}`);
      return respond(response, 200, `${hostUrl.replace(/\/+$/, "")}/${token}`);
    }
    log.warn("discovery", `${url} made no token: ${describeRefusal(reply)}`);
    pool.failed(url);
  }
  respond(response, 503, "Unable to generate token: the cluster cannot be reached\n");
}

async function respondHealth(pool: EndpointPool, response: http.ServerResponse): Promise<void> {
  for (const url of pool.available()) {
    const client = new V2Client(url + "/v2/keys", "");
    const reply = await client.get("/");
    client.close();
    if (reply.kind === "node") return respond(response, 200, "OK");
  }
  respond(response, 503, "the cluster cannot be reached\n");
}

function respond(response: http.ServerResponse, status: number, text: string): void {
  if (response.destroyed) return;
  const body = Buffer.from(text);
  response.writeHead(status, { "Content-Type": "text/plain; charset=utf-8", "Content-Length": body.length })
    .end(body);
}
