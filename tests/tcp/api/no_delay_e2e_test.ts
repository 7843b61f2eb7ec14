// With Nagle's algorithm, the end of a large message waits for an acknowledgement that the other side delays by
// 40 ms. That is far longer than a read of 64 kB takes.

import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import { denoArguments } from "#workers/command/deno_arguments.js";
import { requestPeer } from "#workers/deno/peer/peer_target.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { reportSkipped } from "../../support/skipped.ts";
import { canReadSockets, connectionsOf } from "../../support/socket_options.ts";
import { type Bench, has, withBench } from "../../support/tools.ts";
import { Authority } from "../credentials/certificates.ts";

const NAME = "no socket of a member, a proxy or ctl uses Nagle's algorithm";
const ignore = !has("openssl") || !canReadSockets();
if (ignore) reportSkipped(NAME, "use Linux 5.6 or newer with openssl, and permit pidfd_getfd");

/** @param ports each must have a connection, so that the check covers what it is meant to. */
async function assertNoDelay(what: string, pid: number, ports: readonly number[]): Promise<void> {
  const connections = await eventually(`${what} has its connections`, () => {
    const found = connectionsOf(pid);
    const usedPorts = found.flatMap(({ localPort, remotePort }) => [localPort, remotePort]);
    return Promise.resolve(ports.every((port) => usedPorts.includes(port)) ? found : null);
  });
  // A member's connection to itself, which only wakes it, uses none of these ports.
  const checked = connections.filter(({ localPort, remotePort }) =>
    ports.includes(localPort) || ports.includes(remotePort)
  );
  assert.deepEqual(checked.filter(({ usesNagle }) => usesNagle), [], `${what}, of ports ${ports}`);
}

async function startAll(bench: Bench, scheme: "http" | "https") {
  const authority = await Authority.create(bench.root, "ca"), { cert, key } = await authority.sign("member");
  const [[client, peer], [otherClient, otherPeer], [shared, gateway], [grpcProxy, proxy]] = freePorts(4);
  const url = (port: number) => `${scheme}://127.0.0.1:${port}`;
  const tlsFlags = scheme === "http" ? [] : [
    ...["", "peer-"].flatMap((side) => [`--${side}cert-file=${cert}`, `--${side}key-file=${key}`]),
    `--peer-trusted-ca-file=${authority.file}`,
  ];
  const trust = scheme === "http" ? [] : [`--cacert=${authority.file}`];
  const common = [`--initial-cluster=a=${url(peer)},b=${url(otherPeer)}`, ...tlsFlags];
  const start = (name: string, clientUrls: string[], peerPort: number) =>
    bench.member([
      ...[`--name=${name}`, `--data-dir=${bench.root}/${name}`, ...common],
      ...[`--listen-client-urls=${clientUrls}`, `--advertise-client-urls=${url(client)}`],
      ...[`--listen-peer-urls=${url(peerPort)}`, `--initial-advertise-peer-urls=${url(peerPort)}`],
    ]).ready();
  const sharedUrls = new Set([url(shared), `http://127.0.0.1:${shared}`]);
  const [member] = await Promise.all([
    start("a", [url(client), ...sharedUrls], peer),
    start("b", [url(otherClient)], otherPeer),
  ]);
  const relay = (name: string, port: number, ...flags: string[]) =>
    bench.member([name, "start", `--listen-addr=127.0.0.1:${port}`, ...flags]);
  const relays = {
    gateway: relay("gateway", gateway, `--endpoints=127.0.0.1:${client}`),
    grpcProxy: relay("grpc-proxy", grpcProxy, `--endpoints=${url(client)}`, ...trust),
    proxy: bench.member([
      ...["--proxy=on", `--data-dir=${bench.root}/proxy`, `--listen-client-urls=${url(proxy)}`, ...common],
      ...scheme === "http" ? [] : [`--trusted-ca-file=${authority.file}`],
    ]),
  };
  await Promise.all(Object.values(relays).map((one) => one.printed(/ready to proxy|started listening/)));
  const read = Deno.readTextFileSync;
  const clientTls = { ca: read(authority.file), cert: read(cert), key: read(key) };
  const ports = { client, peer, otherPeer, shared, gateway, grpcProxy, proxy };
  return { member, relays, ports, url, trust, clientTls };
}

for (const scheme of ["http", "https"] as const) {
  Deno.test(`${NAME}: ${scheme}`, { ignore }, () =>
    withBench(async (bench) => {
      const { member, relays, ports, url, trust, clientTls } = await startAll(bench, scheme);
      const ctl = ["run", ...denoArguments("ctl", Deno.execPath())];
      const watch = (endpoint: string, ...flags: string[]) =>
        bench.run(Deno.execPath(), [...ctl, `--endpoints=${endpoint}`, ...flags, "watch", "--rev=1", "a"]);
      const watchers = [
        watch(url(ports.shared), ...trust),
        watch(url(ports.gateway), ...trust),
        watch(`http://127.0.0.1:${ports.grpcProxy}`),
      ];
      await bench.run(Deno.execPath(), [
        ...ctl,
        `--endpoints=${url(ports.client)}`,
        ...trust,
        "put",
        "a",
        "b",
      ])
        .ended;
      await Promise.all(watchers.map((watcher) => watcher.printed(/PUT/)));
      // Both responses are endless, so their connections stay open.
      const requests = [
        { http, https }[scheme].get(`${url(ports.proxy)}/v2/keys/a?wait=true`, clientTls),
        requestPeer(url(ports.client), "/v2/keys/a?wait=true", { agent: false }, { client: clientTls })!
          .end(),
      ];
      try {
        await Promise.all(requests.map((request) => once(request, "response")));

        await assertNoDelay("a member", member.pid, [
          ports.client,
          ports.shared,
          ports.peer,
          ports.otherPeer,
        ]);
        await assertNoDelay("gateway", relays.gateway.pid, [ports.gateway, ports.client]);
        await assertNoDelay("grpc-proxy", relays.grpcProxy.pid, [ports.grpcProxy, ports.client]);
        await assertNoDelay("the v2 proxy", relays.proxy.pid, [ports.proxy, ports.client]);
        await assertNoDelay("ctl", watchers[0]!.pid, [ports.shared]);
        await assertNoDelay("a request to a peer", Deno.pid, [ports.client]);
      } finally {
        for (const request of requests) request.on("error", () => {}).destroy();
      }
    }));
}
