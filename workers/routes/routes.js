// @ts-check
// Every HTTP route of every listener, and who may use it. admit.js explains the columns, and SECURITY.md
// who can reach each listener. The extras keep their rows beside their servers.
//
// A GET changes nothing, with two exceptions that the protocols require: the discovery service's /new, and a
// peer's stream. Web pages may use neither. A WebSocket counts as a POST.

import { routes } from "./admit.js";

const READ = "GET HEAD";
const HEALTH = /^\/(health|(livez|readyz)(\/\w+)?)$/;
const V2_KEYS = /^\/v2\/keys(\/|$)/;
const V2_MEMBERS = /^\/v2\/members(\/|$)/;

// deno-fmt-ignore
export const ROUTES = {
  /** --listen-client-urls. gRPC shares the port; a page cannot send it without a preflight. */
  client: routes([
    // name       path                          methods            hosts          origins
    ["preflight", /^/,                          "OPTIONS",         "whitelisted", "cors"],
    ["gateway",   /^\/v3(alpha|beta)?\//,       "POST",            "whitelisted", "cors"],
    ["v2",        V2_KEYS,                      "HEAD GET PUT DELETE",
                                                                   "whitelisted", "cors"],
    ["v2",        V2_MEMBERS,                   "GET POST DELETE PUT",
                                                                   "whitelisted", "cors"],
    ["v2",        /^\/v2\/auth\//,              "GET PUT DELETE",  "whitelisted", "cors"],
    ["v2",        "/v2/machines",               READ,              "whitelisted", "cors"],
    ["health",    HEALTH,                       READ,              "monitor",     "any"],
    ["metrics",   "/metrics",                   READ,              "monitor",     "any"],
    ["vars",      "/debug/vars",                READ,              "whitelisted", "cors"],
    ["version",   "/version",                   READ,              "monitor",     "any"],
    ["trace",     "/flotilla/trace",            "GET",             "whitelisted", "cors"],
    ["faultPort", "/flotilla/fault-port",       "GET",             "own",         "none"],
  ]),
  /** A member's fault listener, on loopback. */
  faults: routes([
    ["faults",    "/flotilla/faults",           "GET POST",        "own",         "none"],
  ]),
  /** --listen-metrics-urls */
  metrics: routes([
    ["health",    HEALTH,                       READ,              "any",         "any"],
    ["metrics",   "/metrics",                   READ,              "any",         "any"],
  ]),
  /** --listen-peer-urls */
  peer: routes([
    ["version",   "/version",                   "GET",             "peer",        "none"],
    ["members",   "/members",                   "GET",             "peer",        "none"],
    ["probing",   "/raft/probing",              "GET",             "peer",        "none"],
    ["forMember", /^\/(members\/hashkv|downgrade\/enabled)$/,
                                                "GET",             "peer",        "none"],
    ["forMember", /^\/(leases(\/internal)?|members\/promote\/\d{1,20})$/,
                                                "POST",            "peer",        "none"],
    ["stream",    /^\/raft\/stream\/(message|msgapp)\/[0-9a-f]{1,16}$/,
                                                "GET",             "peer",        "none"],
    ["message",   "/raft",                      "POST",            "peer",        "none"],
    ["snapshot",  "/raft/snapshot",             "POST",            "peer",        "none"],
  ]),
  /** --proxy on. It checks host and origin by its own flags, and names itself to the member. */
  proxy: routes([
    ["endpoints", "/v2/config/local/proxy",     "GET",             "whitelisted", "cors"],
    ["relay",     /^\/(metrics|version)$/,      READ,              "monitor",     "any"],
    ["relay",     HEALTH,                       READ,              "monitor",     "any"],
    ["relay",     /^/,                          "GET HEAD POST PUT DELETE OPTIONS",
                                                                   "whitelisted", "cors"],
  ]),
  /** `grpc-proxy`, beside gRPC. */
  grpcProxy: routes([
    ["health",    /^(\/proxy)?\/health$/,       READ,              "any",         "any"],
    ["metrics",   "/metrics",                   READ,              "any",         "any"],
  ]),
  /** `discovery`. A token is a secret, and reaches only the keys below it. */
  discovery: routes([
    ["new",       "/new",                       "GET PUT POST",    "whitelisted", "none"],
    ["health",    "/health",                    READ,              "any",         "any"],
    ["token",     /^\/[0-9a-f]{32}(\/(?!\.\.?(\/|$))[^/]*)*$/,
                                                "GET PUT DELETE",  "whitelisted", "cors"],
  ]),
  /** The page server. Only site_headers.js lets another origin read a response. */
  site: routes([
    ["file",      /^/,                          READ,              "own",         "any"],
  ]),
  /** The live view's commands for `cluster start`, behind a secret token. Its only origin is the live view's. */
  liveView: routes([
    ["redirect",  /^\/\w+$/,                    "GET",             "own",         "any"],
    ["cluster",   /^\/\w+\/cluster$/,           "GET POST",        "own",         "cors"],
  ]),
  /** What that live view reads of an etcd member, behind the same token. */
  etcdBridge: routes([
    ["preflight", /^\/\w+\/./,                  "OPTIONS",         "own",         "cors"],
    ["page",      /^\/\w+\/(metrics|version)$/, "GET",             "own",         "cors"],
    ["call",      /^\/\w+\/v3\//,               "POST",            "own",         "cors"],
  ]),
};
