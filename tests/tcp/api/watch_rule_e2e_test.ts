// Who gets a member's trace, and who can inject a fault. The test's network has a second address, which stands for
// the one that other machines can reach.

import assert from "node:assert/strict";
import net from "node:net";
import { FAULT_PORT_PATH, FAULTS_PATH, NO_FAULTS } from "#core/etcd/link_faults.ts";
import { denoArguments } from "#workers/command/deno_arguments.js";
import { TRACE_PATH } from "#workers/deno/api/trace_stream.ts";
import { askListener, findListeners } from "#workers/tools/local_cluster/external/fault_listeners.ts";
import { privateCases } from "../../join/private_cases.ts";
import { type Bench, LINUX, toolTest, withBench } from "../../support/tools.ts";
import { Authority, type Certificate } from "../credentials/certificates.ts";

const OUTER = "10.9.0.1";
const FLAG = "--experimental-flotilla-trace";

type Gets = "nothing" | "trace" | "trace and faults";

/** The flags are those beside the member's name and URLs. A member has a static list unless they say otherwise. */
type Row = readonly [flags: string, open: Gets, underAuthentication?: Gets];

// deno-fmt-ignore
const STARTS: Record<string, Row> = {
  static:      ["",                                      "trace and faults", "nothing"],
  alone:       ["UNLISTED",                              "trace and faults", "nothing"],
  host:        ["HOST",                                  "trace and faults", "nothing"],
  joined:      ["JOIN",                                  "trace and faults", "nothing"],
  discovered:  ["DISCOVERY",                             "trace and faults", "nothing"],
  outerOnly:   ["OUTER_ONLY",                            "trace and faults", "nothing"],
  tls:         ["TLS",                                   "trace and faults", "nothing"],
  certificate: ["TLS --trusted-ca-file=CA",              "trace"],
  named:       ["TLS --trusted-ca-file=CA --client-cert-auth", "trace"],
  flagOn:      [FLAG,                                    "trace and faults", "trace"],
  flagOff:     [`${FLAG}=false`,                         "nothing"],
  noGateway:   ["--enable-grpc-gateway=false",           "nothing"],
  flagAlone:   [`--enable-grpc-gateway=false ${FLAG}`,   "trace"],
};

/** HTTP/1 and HTTP/2, with a client certificate for those who ask for one. */
async function clientsOf(authority: Authority): Promise<Deno.HttpClient[]> {
  const own = await authority.sign("client");
  const [ca, cert, key] = [authority.file, own.cert, own.key].map((path) => Deno.readTextFileSync(path));
  return [false, true].map((http2) =>
    Deno.createHttpClient({ caCerts: [ca!], cert, key, http1: !http2, http2 })
  );
}

/** 0 if the connection fails. */
async function statusOf(url: string, client?: Deno.HttpClient, body?: object): Promise<number> {
  const init = { client, ...body && { method: "POST", body: JSON.stringify(body) } };
  const response = await fetch(url, init).catch(() => null);
  await response?.body?.cancel();
  return response?.status ?? 0;
}

/** As `cluster run` does it. */
async function takesFaults(url: string): Promise<boolean> {
  const [member] = await findListeners([url]).catch(() => []);
  return member !== undefined && await askListener(member, NO_FAULTS) !== null;
}

async function plainRelay(port: number, to: number): Promise<void> {
  const server = net.createServer((near) => {
    const far = net.connect(to, "127.0.0.1");
    near.on("error", () => {}).pipe(far).on("error", () => {}).pipe(near);
  });
  await new Promise((resolve) => server.listen(port, OUTER, () => resolve(null)));
}

interface Setting {
  readonly bench: Bench;
  readonly authority: Authority;
  /** The members' certificate. */
  readonly own: Certificate;
  readonly clients: readonly Deno.HttpClient[];
}

/** Starts another member on `port`, as the cluster to join or as the discovery service. */
async function flagToFindOthers(bench: Bench, how: "JOIN" | "DISCOVERY", port: number): Promise<string> {
  const flags = [
    `--name=other${port}`,
    `--data-dir=${bench.root}/other${port}.etcd`,
    `--host=${OUTER}:${port}`,
  ];
  await bench.member([...flags, "--enable-v2"]).ready();
  if (how === "JOIN") return `--join=${OUTER}:${port}`;
  const url = `http://127.0.0.1:${port}/v2/keys/discovery/token`;
  await (await fetch(`${url}/_config/size`, { method: "PUT", body: new URLSearchParams({ value: "1" }) }))
    .text();
  return `--discovery=${url}`;
}

async function checkStart(
  name: string,
  { bench, authority, own: { cert, key }, clients }: Setting,
): Promise<void> {
  const [flags, open, underAuthentication] = STARTS[name]!;
  const port = 3000 + 20 * Object.keys(STARTS).indexOf(name), peerUrl = `http://127.0.0.1:${port + 1}`;
  const scheme = flags.includes("TLS") ? "https" : "http", isOuterOnly = flags === "OUTER_ONLY";
  const at = (host: string, offset = 0) => `${scheme}://${host}:${port + offset}`;
  const urls = flags === "HOST" || flags === "JOIN" ? [`--host=${OUTER}:${port}`] : [
    `--listen-client-urls=${at(isOuterOnly ? OUTER : "0.0.0.0")}`,
    `--advertise-client-urls=${at(OUTER)}`,
    `--listen-peer-urls=${peerUrl}`,
    `--initial-advertise-peer-urls=${peerUrl}`,
    ...flags === "UNLISTED" || flags === "DISCOVERY" ? [] : [`--initial-cluster=${name}=${peerUrl}`],
  ];
  const more = flags.replace("TLS", `--cert-file=${cert} --key-file=${key}`).replace(
    "=CA",
    `=${authority.file}`,
  )
    .split(" ").filter((word) => word.startsWith("--"));
  if (flags === "JOIN" || flags === "DISCOVERY") more.push(await flagToFindOthers(bench, flags, port + 10));
  await bench.member([`--name=${name}`, `--data-dir=${bench.root}/${name}.etcd`, ...urls, ...more]).ready();

  const ways = [at(OUTER)];
  if (!isOuterOnly) {
    await plainRelay(port + 2, port);
    ways.push(at("127.0.0.1"), at(OUTER, 2));
  }
  const relay = (command: string, offset: number) =>
    bench.member([
      command,
      "start",
      `--endpoints=127.0.0.1:${port}`,
      `--listen-addr=${OUTER}:${port + offset}`,
    ])
      .printed(/ready to proxy/);
  const proxy = (mode: string, offset: number) =>
    bench.member([
      ...[`--proxy=${mode}`, `--data-dir=${bench.root}/${mode}`, `--initial-cluster=${name}=${peerUrl}`],
      `--listen-client-urls=${at(OUTER, offset)}`,
    ]).printed(/started listening/);
  if (name === "static") {
    await Promise.all([relay("gateway", 3), proxy("on", 4), proxy("readonly", 5), relay("grpc-proxy", 6)]);
    ways.push(at(OUTER, 3), at(OUTER, 4), at(OUTER, 5));
  } else if (name === "tls") {
    await relay("gateway", 3);
    ways.push(at(OUTER, 3));
  }
  const grpcOnly = name === "static" ? [at(OUTER, 6)] : [];

  const check = async (gets: Gets) => {
    for (const way of [...ways, ...grpcOnly]) {
      for (const [version, client] of clients.entries()) {
        const what = `${name} at ${way} over HTTP/${version + 1}`;
        const isWatched = gets !== "nothing" && ways.includes(way);
        const status = await statusOf(way + TRACE_PATH, client);
        assert.equal(status === 200, isWatched, `${what}: status ${status}`);
        assert.notEqual(await statusOf(way + FAULTS_PATH, client, NO_FAULTS), 200, what);
      }
    }
    assert.equal(await takesFaults(at(OUTER)), gets === "trace and faults", name);
  };
  await check(open);
  if (flags.includes("=CA")) {
    const stranger = Deno.createHttpClient({ caCerts: [Deno.readTextFileSync(authority.file)] });
    assert.equal(await statusOf(at(OUTER) + TRACE_PATH, stranger), 0, "without a certificate");
  }
  const told = await fetch(at(OUTER) + FAULT_PORT_PATH, { client: clients[0] });
  assert.equal(told.status, open === "trace and faults" ? 200 : 403, name);
  if (underAuthentication === undefined) return;
  const { port: faultPort } = await told.json();
  const inject = (host: string) =>
    statusOf(`http://${host}:${faultPort}${FAULTS_PATH}`, undefined, NO_FAULTS);
  assert.deepEqual([await inject("127.0.0.1"), await inject(OUTER)], [200, 0], name);

  const call = async (path: string, body: object) =>
    assert.equal(await statusOf(`${at(OUTER)}/v3/auth/${path}`, clients[0], body), 200, path);
  await call("user/add", { name: "root", options: { no_password: true } });
  await call("user/grant", { user: "root", role: "root" });
  await call("enable", {});
  await check(underAuthentication);
  assert.equal(await inject("127.0.0.1"), 403, name);
}

async function checkObserver(bench: Bench): Promise<void> {
  const member = bench.member([`--data-dir=${bench.root}/observed`]);
  await member.ready();
  const observer = bench.run(Deno.execPath(), [
    ...["run", ...denoArguments("observe", Deno.execPath()), "--yes", "--endpoints=127.0.0.1:2379"],
    ...[`--data-dir=${bench.root}/observer`, "--page=http://localhost:1/"],
  ]);
  await observer.printed(/follows the cluster[^]*[0-9a-f]{32}/);
  const [secret] = /[0-9a-f]{32}/.exec(observer.output)!;
  const url = "http://127.0.0.1:2479";

  assert.deepEqual(
    [await statusOf(url + TRACE_PATH), await statusOf(`${url}/${secret}${TRACE_PATH}`)],
    [403, 200],
  );
  assert.equal(await statusOf(`${url}/${secret}${FAULT_PORT_PATH}`), 403);
  assert(!await takesFaults(url));
}

await privateCases(import.meta, {
  async "however a member starts, only readers of its keys get the trace, and only local programs a fault"(
    bench,
  ) {
    await bench.run("sh", ["-c", `PATH=$PATH:/usr/sbin ip address add ${OUTER}/32 dev lo`]).ended;
    Deno.chdir(bench.root);
    const authority = await Authority.create(bench.root, "ca");
    const own = await authority.sign("member", { extensions: `subjectAltName=IP:127.0.0.1,IP:${OUTER}` });
    const clients = await clientsOf(authority);

    // One at a time: twenty processes that start together can hold up a TLS handshake or a fault's answer for
    // longer than the member and `cluster run` wait for them.
    for (const name of Object.keys(STARTS)) {
      await withBench(async (row) => {
        Deno.chdir(row.root);
        await checkStart(name, { bench: row, authority, own, clients }).finally(() => Deno.chdir(bench.root));
      });
    }
    await checkObserver(bench);
  },
}, (name, run) => toolTest([LINUX, "ip", "openssl"], name, run));
