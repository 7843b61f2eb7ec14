/// <reference lib="dom" />
// With no flags, a page of another site, and one under a name that leads to loopback, can neither read nor change
// anything. The cases come from the table of routes, so a new route is covered.

import assert from "node:assert/strict";
import http from "node:http";
import { chromium, type Page } from "playwright-core";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { denoArguments } from "#workers/command/deno_arguments.js";
import { siteServer } from "#workers/command/site/site_server.js";
import { ROUTES } from "#workers/routes/routes.js";
import { ClusterOperator } from "#workers/tools/local_cluster/managed/cluster_operator.ts";
import { callMember } from "#workers/tools/local_cluster/client/member_calls.ts";
import { PageControl } from "#workers/tools/local_cluster/page/page_control.ts";
import { localClusterOf } from "#workers/tools/local_cluster/managed/placed_cluster.ts";
import { startProcesses } from "#workers/tools/local_cluster/managed/startup.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { freePortRange } from "#workers/tools/local_members/ports.ts";
import { CHROMIUM_FLAGS, TEST_BROWSER } from "../../support/chromium.ts";
import { FAULT_PORT_PATH } from "#core/etcd/link_faults.ts";
import { findProgram } from "../../support/programs.ts";
import { type Bench, singleMemberFlags, withBench } from "../../support/tools.ts";
import { EXPECTED, TOKEN } from "./expected_routes.ts";

const PUBLIC = /\/(health|readyz|metrics|version)$/;
const PRIVATE = "private";
const LIVE_VIEW = "http://localhost:1/";
/** Since release 142, Chromium itself stops some of these requests. Older and other browsers do not. */
const OLDER_BROWSER = "--disable-features=LocalNetworkAccessChecks";
const REFUSALS = [403, 404, 405, 421];

interface Listener {
  readonly table: keyof typeof ROUTES;
  readonly port: number;
  /** Takes the place of TOKEN in the paths. */
  readonly token?: string;
  /** It also answers what the page cannot read, which must change nothing. */
  readonly answersBlindly?: true;
}

const urlAt = (port: number) => `http://127.0.0.1:${port}`;
const portOf = (url: string) => Number(new URL(url).port);
const textAt = async (url: string, init?: RequestInit) => await (await fetch(url, init)).text();

async function startMemberAndRelays(bench: Bench): Promise<Listener[]> {
  const [ports, [metrics, proxy], [gateway, grpcProxy], [discovery], [observer, observerPeer]] = freePorts(5);
  const [client, peer] = ports;
  await bench.member([...singleMemberFlags(bench, "m", ports), "--listen-metrics-urls", urlAt(metrics)])
    .ready();
  const command = (name: string, ...args: string[]) =>
    bench.run(Deno.execPath(), ["run", ...denoArguments(name, Deno.execPath()), ...args]);
  const relay = (name: string, port: number) =>
    bench.member([name, "start", `--endpoints=127.0.0.1:${client}`, `--listen-addr=127.0.0.1:${port}`])
      .printed(/ready to proxy/);
  await Promise.all([
    bench.member([
      ...["--proxy=on", `--data-dir=${bench.root}/proxy`, `--initial-cluster=m=${urlAt(peer)}`],
      `--listen-client-urls=${urlAt(proxy)}`,
    ]).printed(/started listening/),
    relay("gateway", gateway),
    relay("grpc-proxy", grpcProxy),
    command("discovery", "start", `--etcd=${urlAt(client)}`, `--addr=127.0.0.1:${discovery}`).printed(
      /serving on/,
    ),
    command(
      ...["observe", "--yes", `--endpoints=${urlAt(client)}`, `--data-dir=${bench.root}/observer`],
      ...[
        `--page=${LIVE_VIEW}`,
        `--listen-client-url=${urlAt(observer)}`,
        `--listen-peer-url=${urlAt(observerPeer)}`,
      ],
    ).printed(/follows the cluster/),
  ]);
  await textAt(`${urlAt(client)}/v2/keys/a?value=${PRIVATE}`, { method: "PUT" });
  const token = (await textAt(`${urlAt(discovery)}/new`)).split("/").at(-1);
  return [
    ...[client, gateway, observer].map((port) => ({ table: "client", port })),
    ...[peer, observerPeer].map((port) => ({ table: "peer", port })),
    { table: "faults", port: JSON.parse(await textAt(urlAt(client) + FAULT_PORT_PATH)).port },
    { table: "metrics", port: metrics },
    { table: "proxy", port: proxy },
    { table: "grpcProxy", port: grpcProxy },
    { table: "discovery", port: discovery, token },
  ];
}

/** As `cluster start --etcd` runs it, with its live view. */
async function startEtcd(bench: Bench): Promise<Listener[]> {
  const options = {
    flags: [],
    firstPort: freePortRange(3),
    folder: bench.root,
    write: () => {},
    isColoured: false,
  };
  const cluster = localClusterOf(placementOf([1]), { ...options, etcd: findProgram("etcd") });
  bench.keep({ kill: () => cluster.close() });
  assert.deepEqual(await startProcesses(cluster, cluster.runner.names, {}), []);
  const served = { url: LIVE_VIEW, close: () => {} };
  const control = new PageControl(new ClusterOperator(cluster), () => Promise.resolve(served), {
    runsEtcd: true,
  });
  bench.keep({ kill: () => control.close() });
  await textAt(control.url, { redirect: "manual" });
  const { bridges } = JSON.parse(
    await textAt(`${control.url}/cluster`, { headers: { origin: LIVE_VIEW.slice(0, -1) } }),
  );
  const { clientUrl, relay } = cluster.members[0], token = control.url.split("/").at(-1);
  return [
    { table: "client", port: portOf(clientUrl), answersBlindly: true },
    ...[relay.port, relay.innerPort].map((port) => ({ table: "peer", port })),
    { table: "liveView", port: portOf(control.url), token, answersBlindly: true },
    { table: "etcdBridge", port: portOf(bridges[clientUrl]), token },
  ];
}

async function listen(bench: Bench, server: http.Server): Promise<number> {
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  bench.keep({ kill: async () => server.close().closeAllConnections() });
  return server.address().port;
}

/** Every way in which the page can use a URL. It returns what the page has learnt, apart from refusals. */
function tryUrl(page: Page, url: string, methods: readonly string[]): Promise<string[]> {
  return page.evaluate(async ({ url, methods, refusals }) => {
    const learnt: string[] = [];
    const body = JSON.stringify({ key: btoa("k"), ...(url.endsWith("put") && { value: btoa("changed") }) });
    for (const method of methods) {
      for (const mode of ["cors", "no-cors"] as const) {
        const init = { method, mode, cache: "no-store", ...(method === "POST" && { body }) };
        const response = await fetch(`${url}?value=changed`, init).catch(() => null);
        if (response && response.type !== "opaque" && !refusals.includes(response.status)) {
          learnt.push(`${method} ${url}: ${response.status}`);
        }
      }
    }
    if (!url.includes("/v3/")) return learnt;
    const socket = new WebSocket(url.replace("http", "ws"));
    socket.onopen = () => socket.send(body);
    socket.onmessage = ({ data }) => data.includes("header") && learnt.push(`WebSocket ${url}`);
    await new Promise((resolve) => socket.onclose = resolve);
    return learnt;
  }, { url, methods, refusals: REFUSALS });
}

Deno.test({
  name:
    "no page of another site or under another name reads or changes anything, through any default listener",
  ignore: TEST_BROWSER === null || findProgram("etcd") === null,
  sanitizeOps: false,
  sanitizeResources: false,
  fn: () =>
    withBench(async (bench) => {
      const site = await listen(bench, siteServer(new Map([["/index.html", new Uint8Array(1)]])));
      const [ours, etcds] = await Promise.all([startMemberAndRelays(bench), startEtcd(bench)]);
      const listeners = [...ours, ...etcds, { table: "site", port: site, answersBlindly: true }];
      assert.deepEqual(new Set(listeners.map(({ table }) => table)), new Set(Object.keys(ROUTES)));
      const stores = [ours[0], etcds[0]].map(({ port }) => urlAt(port));
      for (const url of stores) {
        await callMember(url, "/v3/kv/put", { key: btoa("k"), value: btoa(PRIVATE) }, PATIENT);
      }
      const contents = () =>
        Promise.all(
          stores.map(async (url) => (await callMember(url, "/v3/kv/range", ALL_KEYS, PATIENT)).kvs),
        );
      const before = await contents();
      const pages = await listen(
        bench,
        http.createServer((_, response) => response.end("<title>page</title>")),
      );
      await using browser = await chromium.launch({
        executablePath: TEST_BROWSER!,
        args: [
          ...CHROMIUM_FLAGS,
          "--no-proxy-server",
          "--host-resolver-rules=MAP *.example 127.0.0.1",
          OLDER_BROWSER,
        ],
      });
      const [other, rebound] = [await browser.newPage(), await browser.newPage()];
      await rebound.route(
        "**/loaded-before",
        (route) => route.fulfill({ contentType: "text/html", body: "" }),
      );
      await other.goto(`http://other.example:${pages}/`);
      const failures: string[] = [];

      for (const { table, port, token = TOKEN, answersBlindly } of listeners) {
        // This stands for the page that was loaded before its name moved to loopback.
        await rebound.goto(`http://moved.example:${port}/loaded-before`);
        const onResponse = (response) => response.ok() && failures.push(`answered ${response.url()}`);
        if (!answersBlindly) {
          other.on("response", onResponse);
        }
        for (const [path, marked] of Object.entries(EXPECTED[table])) {
          if (PUBLIC.test(path) && table !== "peer" && table !== "etcdBridge") continue;
          const methods = marked.match(/GET|HEAD|POST|PUT|DELETE/g) ?? ["POST"];
          const rest = `:${port}${path.replace(TOKEN, token)}`;
          failures.push(...await tryUrl(other, `http://127.0.0.1${rest}`, methods));
          failures.push(...await tryUrl(rebound, `http://moved.example${rest}`, methods));
        }
        other.off("response", onResponse);
      }

      assert.deepEqual(failures, []);
      assert.deepEqual(await contents(), before);
      assert.equal(before[1].length, 1);
      const adviceTo = (url: string) =>
        other.evaluate(
          async (url) => await (await fetch(url, { method: "POST" })).text(),
          `${url}/v3/kv/range`,
        );
      assert((await adviceTo(stores[0])).includes(`--cors local,http://other.example:${pages}`));
      await rebound.goto(`http://moved.example:${ours[0].port}/loaded-before`);
      assert.match(
        await rebound.evaluate(async () => await (await fetch("/v2/keys/a")).text()),
        /--host-whitelist local,moved/,
      );
      // A learner's own page does all that the others could not.
      await other.goto(`http://localhost:${pages}/`);
      for (const { port } of ours.filter(({ table }, at) => table === "proxy" || at < 2)) {
        assert.equal(
          (await tryUrl(other, `${urlAt(port)}/v2/keys/a`, ["GET", "PUT"])).length,
          2,
          `port ${port}`,
        );
      }
      assert.equal((await tryUrl(other, `${stores[0]}/v3/kv/range`, ["POST"])).length, 2);
    }),
});

const PATIENT = { timeoutMs: 30_000 };
const ALL_KEYS = { key: "AA==", range_end: "AA==" };
