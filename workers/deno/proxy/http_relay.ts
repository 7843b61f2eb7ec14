// Forwards HTTP/1.1 requests to the first endpoint that answers: the reverse proxy of the tutorials. A
// request is read as a whole before it is sent, so that it can be repeated at another endpoint. Responses are
// streamed. (proxy/httpproxy/reverse.go)

import http from "node:http";
import https from "node:https";
import net from "node:net";
import type tls from "node:tls";
import type { ProxyTiming } from "#core/etcd/flags/start_flags.ts";
import { parseUrl } from "#core/etcd/flags/urls.ts";
import type { EndpointPool } from "../client/endpoint_pool.ts";
import { abortRequest } from "../net/abort_request.ts";
import { detachedServer } from "../net/listen.ts";
import { readBody } from "../net/read_body.ts";
import { CHUNK_BYTES_MAX, WholeLines } from "../net/whole_lines.ts";
import type { Log } from "../process/log.ts";
import { type Exchange, httpListener } from "../net/http_listener.ts";
import { allowOrigin, refusalLog } from "../net/page_policy.ts";
import type { Policy } from "#workers/routes/admit.js";
import { isListedOrigin, LOCAL } from "#workers/routes/own_host.js";
import { ROUTES } from "#workers/routes/routes.js";

/** Timeouts for an endpoint. */
type RelayTiming = Pick<ProxyTiming, "dialTimeoutMs" | "writeTimeoutMs" | "readTimeoutMs">;

export interface HttpRelayOptions {
  readonly pool: EndpointPool;
  readonly timing: RelayTiming;
  /** Forwards only GET requests. */
  readonly isReadonly: boolean;
  readonly policy: Policy;
  readonly log: Log;
  /** Certificate and trusted authorities for https:// endpoints. */
  readonly tls: tls.ConnectionOptions;
}

/** Headers of a connection, which are not forwarded. (RFC 9110 §7.6.1) */
const HOP_HEADERS = new Set([
  "connection",
  "keep-alive",
  "proxy-authenticate",
  "proxy-authorization",
  "te",
  "trailer",
  "transfer-encoding",
  "upgrade",
  // Set again for the body that was read.
  "content-length",
]);
/** A little more than a member's largest request. */
const BODY_BYTES_MAX = 4 * 1024 * 1024;
const WATCH_URL = /^\/v3\w*\/watch($|\?)/;

/** A server without its own port: pass sockets to it by `emit("connection", socket)`. */
export function createHttpRelay(options: HttpRelayOptions): http.Server {
  const agents = {
    "http:": new http.Agent({ keepAlive: true }),
    "https:": new https.Agent({ ...options.tls, keepAlive: true }),
  };
  const upstream: Upstream = { agents, requests: new Map(), policy: options.policy };
  const server = httpListener(ROUTES.proxy, (exchange) => relay(exchange, upstream, options), {
    policy: () => options.policy,
    onRefused: refusalLog((line) => options.log.warn("httpproxy", line)),
  });
  server.on("close", () => {
    for (const [forward, response] of upstream.requests) {
      // Otherwise the next endpoint would be tried.
      response.destroy();
      abortRequest(forward);
    }
    for (const agent of Object.values(agents)) agent.destroy();
  });
  return detachedServer(server);
}

interface Upstream {
  readonly policy: Policy;
  readonly agents: Readonly<Record<"http:" | "https:", http.Agent>>;
  /** The forwarded requests in progress, each with the response to its client. */
  readonly requests: Map<http.ClientRequest, http.ServerResponse>;
}

async function relay(
  { name, request, response }: Exchange,
  upstream: Upstream,
  { pool, timing, isReadonly, policy, log }: HttpRelayOptions,
): Promise<void> {
  if (!isLeftToMember(request, policy) || name === "endpoints") allowOrigin(policy, request, response);
  if (name === "endpoints") {
    const json = JSON.stringify({ endpoints: pool.available() }) + "\n";
    return void response.writeHead(200, { "Content-Type": "application/json" }).end(json);
  }
  if (isReadonly && request.method !== "GET") return void response.writeHead(501).end();
  const body = await readBody(request, BODY_BYTES_MAX);
  if (body === null) return refuse(response, 400, "failed to read request body");
  const endpoints = pool.available();
  if (endpoints.length === 0) return refuse(response, 503, "zero endpoints currently available");
  for (const url of endpoints) {
    const outcome = await passOn(request, body, url, response, upstream, timing).catch((error) => {
      // node:http throws for a header that it cannot write.
      refuse(response, 502, String(error));
      return "answered";
    });
    if (outcome === "answered") return;
    log.warn("httpproxy", `failed to direct request to ${url}: ${outcome}; marked endpoint unavailable`);
    pool.failed(url);
  }
  refuse(response, 502, `unable to get response from ${endpoints.length} endpoint(s)`);
}

/**
 * A page that only `local` admits here must also pass the member's --cors, which may be stricter. For any other
 * request, the relay has decided, and it names the member as the origin.
 */
function isLeftToMember({ headers: { origin } }: http.IncomingMessage, { origins = [] }: Policy): boolean {
  if (origin === undefined || origins.includes("*") || origins.includes(origin)) return false;
  return origins.includes(LOCAL) && isListedOrigin(origin, origins);
}

/** "answered", or the error before the first byte of a response. */
function passOn(
  request: http.IncomingMessage,
  body: Uint8Array,
  url: string,
  response: http.ServerResponse,
  { agents, requests, policy }: Upstream,
  timing: RelayTiming,
): Promise<string> {
  const endpoint = parseUrl(url);
  if ("why" in endpoint) return Promise.resolve(endpoint.why);
  const { host, port } = endpoint, isSecure = endpoint.scheme === "https";
  const memberDecides = isLeftToMember(request, policy);
  const own = new URL(endpoint.url);
  const hasOwnOrigin = request.headers.origin !== undefined && !memberDecides;
  const headers = {
    ...forwardedHeaders(request, body),
    host: own.host,
    ...(hasOwnOrigin && { origin: own.origin }),
  };
  return new Promise((resolve) => {
    const forward = (isSecure ? https : http).request({
      host,
      // Otherwise the server name would be the one that the client uses for the proxy.
      ...(isSecure ? { servername: net.isIP(host) === 0 ? host : "" } : {}),
      port,
      path: request.url ?? "/",
      method: request.method ?? "GET",
      headers,
      agent: agents[isSecure ? "https:" : "http:"],
    });
    requests.set(forward, response);
    forward.on("close", () => requests.delete(forward));
    let answered = false;
    const dialTimer = setTimeout(
      () => abortRequest(forward, new Error("dial timed out")),
      timing.dialTimeoutMs + timing.writeTimeoutMs,
    );
    const readTimer = timing.readTimeoutMs === 0
      ? null
      : setTimeout(() => abortRequest(forward, new Error("read timed out")), timing.readTimeoutMs);
    const stop = () => {
      clearTimeout(dialTimer);
      if (readTimer !== null) clearTimeout(readTimer);
    };
    forward.on("finish", () => clearTimeout(dialTimer));
    response.on("close", () => abortRequest(forward));
    forward.on("error", (error) => {
      stop();
      if (answered || response.destroyed) {
        response.destroy();
        resolve("answered");
      } else resolve(error.message);
    });
    forward.on("response", (answer) => {
      answered = true;
      stop();
      for (const [name, value] of Object.entries(answer.headers)) {
        // etcd lets every page read by default.
        if (name.startsWith("access-control-") && !memberDecides) continue;
        if (value !== undefined && (!HOP_HEADERS.has(name) || name === "content-length")) {
          response.setHeader(name, value);
        }
      }
      response.writeHead(answer.statusCode ?? 502);
      // Send the headers of a watch at once.
      response.flushHeaders();
      answer.on("error", () => response.destroy());
      if (WATCH_URL.test(request.url ?? "")) pipeLines(answer, response);
      else answer.pipe(response);
      resolve("answered");
    });
    forward.end(body);
  });
}

/** Sends each message of a watch as one chunk, as a member does. */
function pipeLines(answer: http.IncomingMessage, response: http.ServerResponse): void {
  const lines = new WholeLines();
  answer.on("data", (bytes: Uint8Array) => {
    const chunks = lines.add(bytes);
    if (lines.heldBytes > CHUNK_BYTES_MAX) chunks.push(lines.takeRest());
    for (const chunk of chunks) if (!response.write(chunk)) answer.pause();
  });
  answer.on("end", () => response.end(lines.takeRest()));
  response.on("drain", () => answer.resume());
}

function forwardedHeaders(request: http.IncomingMessage, body: Uint8Array): http.OutgoingHttpHeaders {
  const headers: Record<string, string | string[]> = {};
  for (const [name, value] of Object.entries(request.headers)) {
    if (value !== undefined && !HOP_HEADERS.has(name)) headers[name] = value;
  }
  const client = request.socket.remoteAddress?.replace(/^::ffff:/, "") ?? "";
  const before = request.headers["x-forwarded-for"];
  headers["x-forwarded-for"] = before === undefined ? client : `${before}, ${client}`;
  if (body.length > 0) headers["content-length"] = String(body.length);
  return headers;
}

/** With the body of etcd's httptypes.HTTPError. */
function refuse(response: http.ServerResponse, status: number, why: string): void {
  if (response.headersSent || response.destroyed) return;
  response.writeHead(status, { "Content-Type": "application/json" })
    .end(JSON.stringify({ message: `httpproxy: ${why}` }) + "\n");
}
