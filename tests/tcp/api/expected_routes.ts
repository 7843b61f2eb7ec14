// A path for every route of every listener. routes_test.ts fails if a route has none.

export const TOKEN = "0123456789abcdef".repeat(2);

/** For each path, its methods. `!` refuses other sites' pages, and `@` a rebound name. */
export const EXPECTED: Record<string, Record<string, string>> = {
  client: {
    ...Object.fromEntries(["/v3/kv/put", "/v3/kv/range"].map((path) => [path, "POST!@ OPTIONS!@"])),
    "/v2/keys/a": "GET!@ HEAD!@ PUT!@ DELETE!@ OPTIONS!@",
    "/v2/members/1": "GET!@ POST!@ PUT!@ DELETE!@ OPTIONS!@",
    "/v2/auth/enable": "GET!@ PUT!@ DELETE!@ OPTIONS!@",
    ...Object.fromEntries(["/readyz", "/metrics", "/version"].map((path) => [path, "GET@ HEAD@ OPTIONS!@"])),
    ...Object.fromEntries(["/v2/machines", "/debug/vars"].map((path) => [path, "GET!@ HEAD!@ OPTIONS!@"])),
    "/flotilla/trace": "GET!@ OPTIONS!@",
    "/flotilla/fault-port": "GET!@ OPTIONS!@",
    "/flotilla/faults": "OPTIONS!@",
  },
  faults: { "/flotilla/faults": "GET!@ POST!@", "/v3/kv/put": "" },
  metrics: { "/health": "GET HEAD", "/metrics": "GET HEAD", "/v3/kv/put": "" },
  peer: {
    ...Object.fromEntries(
      [
        "/version",
        "/members",
        "/members/hashkv",
        "/downgrade/enabled",
        "/raft/probing",
        "/raft/stream/message/1",
      ]
        .map((path) => [path, "GET!@"]),
    ),
    ...Object.fromEntries(
      ["/leases", "/leases/internal", "/members/promote/1", "/raft", "/raft/snapshot"].map((
        path,
      ) => [path, "POST!@"]),
    ),
  },
  proxy: {
    ...Object.fromEntries(
      ["/v2/config/local/proxy", "/v2/keys/a", "/v3/kv/put", "/v3/kv/range"]
        .map((path) => [path, "GET!@ HEAD!@ POST!@ PUT!@ DELETE!@ OPTIONS!@"]),
    ),
    ...Object.fromEntries(
      ["/health", "/version"].map((path) => [path, "GET@ HEAD@ POST!@ PUT!@ DELETE!@ OPTIONS!@"]),
    ),
  },
  grpcProxy: { "/proxy/health": "GET HEAD", "/metrics": "GET HEAD", "/v3/kv/put": "" },
  discovery: {
    "/new": "GET!@ POST!@ PUT!@",
    "/health": "GET HEAD",
    [`/${TOKEN}/_config/size`]: "GET!@ PUT!@ DELETE!@",
  },
  site: { "/index.html": "GET@ HEAD@" },
  liveView: { [`/${TOKEN}`]: "GET@", [`/${TOKEN}/cluster`]: "GET!@ POST!@" },
  etcdBridge: { [`/${TOKEN}/version`]: "GET!@ OPTIONS!@", [`/${TOKEN}/v3/kv/range`]: "POST!@ OPTIONS!@" },
  projector: { "/relay/events": "POST!@", "/relay/screens": "POST!@" },
  phones: { "/phone.js": "GET@", "/join": "POST!@", "/index.html": "" },
};
