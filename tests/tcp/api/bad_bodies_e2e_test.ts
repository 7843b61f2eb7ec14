// Sends every row of the route tables an oversized, a cut-off and a malformed body. The paths are made from the
// rows, so a new route is covered by itself, and a new listener fails here until it has a server below.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { once } from "node:events";
import type http from "node:http";
import net from "node:net";
import { FAULT_PORT_PATH } from "#core/etcd/link_faults.ts";
import { phoneServer } from "#extras/game/tools/phone_server.js";
import { projectorServer } from "#extras/game/tools/projector_server.js";
import { Relay } from "#extras/game/tools/relay.js";
import { GAME_ROUTES } from "#extras/game/tools/routes.js";
import { denoArguments } from "#workers/command/deno_arguments.js";
import { siteServer } from "#workers/command/site/site_server.js";
import { admit, type Route } from "#workers/routes/admit.js";
import { ROUTES } from "#workers/routes/routes.js";
import { serveBridge } from "#workers/tools/local_cluster/page/etcd_bridge.ts";
import { PageControl } from "#workers/tools/local_cluster/page/page_control.ts";
import { freePorts, type MemberProcess } from "#workers/tools/local_members/member_process.ts";
import { IS_LONG_FORM } from "../../support/long_form.ts";
import { type Bench, singleMemberFlags, withBench } from "../../support/tools.ts";

const TABLES = { ...ROUTES, ...GAME_ROUTES };
/** More than a server reads of a body that it refuses. */
const OVERSIZED = Buffer.alloc(80 << 20, "[");
const MALFORMED = [
  Buffer.from("%ff=\xff\0&{]", "latin1"),
  Buffer.from("null"),
  Buffer.from('{"cuts":[null],"delays":7,"peerURLs":7,"key":{}}'),
  Buffer.from("[".repeat(100_000) + "]".repeat(100_000)),
  // Long enough to be decoded in steps.
  Buffer.from(`${'{"success":[{"request_txn":'.repeat(20_000)}{}${"}]}".repeat(20_000)}`),
];

/** Reached only when something is broken. */
const STALL_MS_MAX = 60_000;

interface Served {
  readonly port: number;
  /** With which a request gets past the checks, to the code that reads its body. */
  readonly headers?: Readonly<Record<string, string>>;
  /** Turns a path of the table into one of this server. */
  readonly pathFor?: (path: string) => string;
  readonly process?: MemberProcess;
  /** It may answer and leave the body unread, so a client must not wait until all of it is sent. */
  readonly leavesBodies?: true;
}

const SERVERS: Record<keyof typeof TABLES, (bench: Bench, member: Member) => Promise<Served>> = {
  // The row takes any path below /v3/, so take the method with the deepest messages.
  client: async (_, { port, process }) => ({
    port,
    process,
    pathFor: (path) => path.replace(/^\/v3\w*\/.*/, "/v3/kv/txn"),
  }),
  faults: async (_, { port, process }) => ({
    ...await (await fetch(`http://127.0.0.1:${port}${FAULT_PORT_PATH}`)).json(),
    process,
  }),
  metrics: async (_, { metricsPort, process }) => ({ port: metricsPort, process }),
  peer: async (_, { peerPort, process }) => {
    const response = await fetch(`http://127.0.0.1:${peerPort}/members`, {
      headers: { "sec-fetch-site": "none" },
    });
    await response.body?.cancel();
    return {
      port: peerPort,
      process,
      headers: { "X-Etcd-Cluster-ID": response.headers.get("x-etcd-cluster-id")! },
    };
  },
  proxy: async (bench, { peerPort }) => {
    const [port] = freePorts(1)[0]!;
    const process = bench.member([
      "--proxy=on",
      `--data-dir=${bench.root}/proxy`,
      `--listen-client-urls=http://127.0.0.1:${port}`,
      `--initial-cluster=solo=http://127.0.0.1:${peerPort}`,
    ]);
    await process.printed(/started listening on client requests/);
    return { port, process };
  },
  grpcProxy: async (bench, behind) => {
    const [port] = freePorts(1)[0]!;
    const process = bench.member([
      "grpc-proxy",
      "start",
      `--data-dir=${bench.root}/proxy`,
      `--listen-addr=127.0.0.1:${port}`,
      `--endpoints=127.0.0.1:${behind.port}`,
    ]);
    await process.printed(/ready to proxy/);
    return { port, process };
  },
  discovery: async (bench, behind) => {
    const [port] = freePorts(1)[0]!;
    const flags = [`--addr=127.0.0.1:${port}`, `--etcd=127.0.0.1:${behind.port}`];
    const command = ["run", ...denoArguments("discovery", Deno.execPath()), "start", ...flags];
    const process = bench.run(Deno.execPath(), command);
    await process.printed(/discovery serving/);
    return { port, process };
  },
  site: (bench) => listening(bench, siteServer(new Map())),
  liveView: async (bench) => {
    const origin = "http://127.0.0.1:5380";
    const cluster = { status: { members: [], unmanaged: [] }, act: async () => {} };
    const control = new PageControl(cluster, async () => ({ url: `${origin}/`, close: () => {} }));
    bench.keep({ kill: () => control.close() });
    await (await fetch(control.url, { redirect: "manual" })).body?.cancel();
    const { port, pathname } = new URL(control.url);
    return {
      port: Number(port),
      headers: { origin },
      leavesBodies: true,
      pathFor: (path) => path.replace(/^\/\w+/, pathname),
    };
  },
  etcdBridge: async (bench, behind) => {
    const closing = new AbortController(), origin = "http://127.0.0.1:5380";
    bench.keep({ kill: async () => closing.abort() });
    const url = serveBridge(`http://127.0.0.1:${behind.port}`, {
      secret: "secret",
      origin,
      signal: closing.signal,
    });
    return {
      port: Number(new URL(url).port),
      headers: { origin },
      leavesBodies: true,
      pathFor: (path) => path.replace(/^\/\w+/, "/secret").replace(/\/v3\/.*/, "/v3/kv/txn"),
    };
  },
  projector: async (bench) => {
    const relay = new Relay();
    const served = await listening(bench, projectorServer(relay, new Map()));
    return { ...served, headers: { authorization: `Bearer ${relay.key}` }, leavesBodies: true };
  },
  phones: (bench) => listening(bench, phoneServer(new Relay(), "127.0.0.1")),
};

Deno.test({
  name: "every listener goes on serving after a bad body on each of its routes",
  sanitizeOps: false,
  sanitizeResources: false,
  fn: (t) =>
    withBench(async (shared) => {
      const member = await startMember(shared);
      for (const [listener, table] of Object.entries(TABLES)) {
        await t.step(listener, () =>
          withBench(async (bench) => {
            const served = await SERVERS[listener](bench, member);

            for (const route of table) {
              for (const method of route.methods) await tryRoute(served, table, route, method);
            }

            assert.doesNotMatch(served.process?.output ?? "", /a request failed/);
          }));
      }
    }),
});

let turnCount = 0;

async function tryRoute(
  served: Served,
  table: readonly Route<string>[],
  route: Route<string>,
  method: string,
) {
  const paths = pathsOf(route.path).filter((url) => {
    return admit(table, { method, url, headers: { host: "127.0.0.1" } }).name === route.name;
  });
  assert(paths.length > 0, `pathsOf makes no path for ${route.path}`);
  for (const [at, path] of [...new Set(paths.map(served.pathFor ?? String))].entries()) {
    const head = (framing: string) => headOf(served, `${method} ${path}`, framing);
    const cutOff = [
      [head("Content-Length: 100"), "{"],
      [head("Transfer-Encoding: chunked"), "5\r\n{"],
      [head("Transfer-Encoding: chunked"), "no size\r\n"],
    ];
    const oversized = [
      [head(`Content-Length: ${OVERSIZED.length}`), OVERSIZED],
      [
        head("Transfer-Encoding: chunked"),
        `${OVERSIZED.length.toString(16)}\r\n`,
        OVERSIZED,
        "\r\n0\r\n\r\n",
      ],
    ];
    // Where no body is expected, the short form takes turns between the two framings.
    if (at === 0 && !IS_LONG_FORM && !["POST", "PUT"].includes(method)) oversized.splice(turnCount++ % 2, 1);
    for (const parts of [...cutOff, ...(at === 0 ? oversized : [])]) {
      await send(served.port, parts, { hangsUp: true, stopsAtAnswer: served.leavesBodies ?? false });
    }
    for (const body of MALFORMED) {
      await send(served.port, [head(`Content-Length: ${body.length}`), body]);
    }
    const answer = await send(served.port, [headOf(served, "PATCH /", "Content-Length: 0")]);
    assert.match(answer, /^HTTP\/1\.1 4/, `after ${method} ${path}:\n${served.process?.output}`);
  }
}

function headOf({ port, headers = {} }: Served, line: string, framing: string): string {
  const more = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`).join("");
  const type = "Content-Type: application/x-www-form-urlencoded";
  return `${line} HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\n${more}${type}\r\n${framing}\r\n\r\n`;
}

/** @returns the first bytes of the response, or "" if the connection ends without one. */
function send(
  port: number,
  parts: readonly (string | Buffer)[],
  { hangsUp = false, stopsAtAnswer = true } = {},
): Promise<string> {
  return new Promise((resolve, reject) => {
    let answer = "";
    const socket = net.connect({ port, host: "127.0.0.1" }).on("error", () => {});
    socket.on("close", () => resolve(answer)).on("data", (bytes) => {
      answer += bytes;
      if (stopsAtAnswer) socket.destroy();
    });
    socket.setTimeout(
      STALL_MS_MAX,
      () => reject(new Error(`the server neither reads nor answers: ${parts[0]}`)),
    );
    for (const part of parts) socket.write(part);
    if (hangsUp) socket.end(() => socket.destroy());
  });
}

/** A path for each alternative of a row's pattern. It knows the syntax that the tables use. */
function pathsOf(pattern: string | RegExp): string[] {
  if (typeof pattern === "string") return [pattern];
  const source = pattern.source
    .replace(/\(\?!(?:[^()]|\([^()]*\))*\)/g, "") // Lookaheads only exclude paths.
    .replace(/(?:\[[^\]]*\]|\\[wd])(?:\{(\d+)[\d,]*\}|[+*])/g, (_, count = 1) => "1".repeat(count));
  const alternatives = (text: string): string[] => {
    const innermost = /\(([^()]*)\)([?*]?)/.exec(text);
    if (innermost === null) return [text];
    const [group, choices, optional] = innermost;
    const parts = [...choices!.split("|"), ...(optional ? [""] : [])];
    return parts.flatMap((part) => alternatives(text.replace(group, () => part)));
  };
  const paths = alternatives(source).map((path) => path.replace(/[$^\\]/g, "") || "/");
  return paths.flatMap((path) => path.endsWith("/") ? [path, `${path}enable`] : [path]);
}

type Member = Awaited<ReturnType<typeof startMember>>;

async function startMember(bench: Bench) {
  const [ports, [metricsPort]] = freePorts(2);
  const own = singleMemberFlags(bench, "solo", ports).slice(0, -2);
  const process = await bench.member([...own, `--listen-metrics-urls=http://127.0.0.1:${metricsPort}`])
    .ready();
  return { port: ports[0], peerPort: ports[1], metricsPort, process };
}

async function listening(bench: Bench, server: http.Server): Promise<Served> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  bench.keep({ kill: async () => server.close().closeAllConnections() });
  return { port: (server.address() as net.AddressInfo).port };
}
