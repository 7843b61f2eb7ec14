// "Require a leader" is one rule for every call that streams in etcd's proto, by every way to a member.

import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import http2 from "node:http2";
import { create, toBinary } from "@bufbuild/protobuf";
import { WebSocket } from "ws";
import { utf8 } from "#core/base/bytes.ts";
import { placementOf } from "#core/cluster/sites/placement.ts";
import * as rpc from "#core/member/wire/gen/rpc_pb.ts";
import { Election } from "#core/member/wire/gen/v3election_pb.ts";
import { Lock } from "#core/member/wire/gen/v3lock_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import { channelTo, REQUIRE_LEADER } from "#workers/deno/client/grpc_channel.ts";
import { frameOf } from "#workers/deno/grpc/grpc_wire.ts";
import { startTemporaryCluster } from "#workers/tools/local_cluster/managed/temporary_cluster.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { CTL } from "../ctl/programs.ts";
import { IS_LONG_FORM } from "../support/long_form.ts";
import { withBench } from "../support/tools.ts";

const { KV, Lease } = rpc;
const STREAMING = [...Object.values(rpc), Election, Lock].flatMap(({ methods = [] }) => methods)
  .filter(({ methodKind }) => methodKind !== "unary");
const NO_LEADER = "etcdserver: no leader";
const LEASE = 7n;
/** Any other call would end by itself, so its request is held back. */
const REQUESTS = {
  Watch: { requestUnion: { case: "createRequest", value: { key: utf8("k") } } },
  LeaseKeepAlive: { ID: LEASE },
  Observe: { name: utf8("boss") },
};
const JSON_PATHS = {
  Watch: "/v3/watch",
  LeaseKeepAlive: "/v3/lease/keepalive",
  Observe: "/v3/election/observe",
  Snapshot: "/v3/maintenance/snapshot",
  RangeStream: null,
};
const JSON_HEADERS = { "Grpc-Metadata-hasleader": "true" };

/** Each opens a call, and records how it has ended. */
class Calls {
  /** By the call's name. Null while it is open. */
  ends = {};
  #closers = [];

  grpc(name, url, method, request, isStrict = true) {
    const channel = channelTo(url), answered = Promise.withResolvers();
    const call = channel.open(pathOf(method), {
      onMessage: answered.resolve,
      onStatus: (_code, message) => answered.resolve(this.ends[name] = message),
    }, isStrict ? [REQUIRE_LEADER] : []);
    if (request !== undefined) call.send(toBinary(method.input, create(method.input, request)));
    if (request !== undefined && method.methodKind !== "bidi_streaming") call.end();
    this.#add(name, () => channel.close());
    return { answered: answered.promise };
  }

  json(name, url, path) {
    const request = http.request(url + path, { method: "POST", headers: JSON_HEADERS }, async (response) => {
      const lines = await response.setEncoding("utf8").toArray().catch(() => []);
      this.ends[name] = /etcdserver: [\w ]+/.exec(lines.join(""))?.[0] ?? lines.join("");
    });
    request.on("error", () => {});
    request.flushHeaders();
    this.#add(name, () => request.destroy());
  }

  async webSocket(name, url, path) {
    const socket = new WebSocket(url + path, { headers: JSON_HEADERS });
    socket.on("message", (line) => this.ends[name] = /etcdserver: [\w ]+/.exec(line)?.[0] ?? `${line}`);
    this.#add(name, () => socket.terminate());
    await once(socket, "open");
  }

  #add(name, close) {
    this.ends[name] = null;
    this.#closers.push(close);
  }

  kill() {
    return Promise.resolve(this.#closers.forEach((close) => close()));
  }
}

/** Opens every streaming call that requires a leader, by gRPC, JSON and WebSocket. */
async function openAll(calls, url) {
  for (const method of STREAMING) {
    const name = `${method.name} at ${url}`, path = JSON_PATHS[method.name];
    assert(path !== undefined, `JSON_PATHS lacks ${method.name}`);
    calls.grpc(`${name}, idle`, url, method);
    if (method.name in REQUESTS) await calls.grpc(name, url, method, REQUESTS[method.name]).answered;
    if (path === null) continue;
    calls.json(`${name}, JSON`, url, path);
    await calls.webSocket(`${name}, WebSocket`, url, path);
  }
}

async function post({ clientUrl }, path, body) {
  const response = await fetch(`${clientUrl}/v3/${path}`, { method: "POST", body: JSON.stringify(body) });
  return await response.json();
}

function withThreeMembers(flags, body) {
  return withBench(async (bench) => {
    await using cluster = await startTemporaryCluster(placementOf([3]), { flags });
    const leader = await eventually("a leader", () => cluster.leader());
    await post(leader, "lease/grant", { ID: `${LEASE}`, TTL: 600 });
    await post(leader, "election/campaign", { name: btoa("boss"), lease: `${LEASE}` });
    const [victim, other] = cluster.members.filter((member) => member !== leader);
    const isolate = () =>
      cluster.act([leader, other].map(({ name }) => ({ kind: "cutBoth", a: victim.name, b: name })));
    const relay = async (command, ...members) => {
      const address = `127.0.0.1:${freePorts(1)[0][0]}`,
        endpoints = members.map(({ clientUrl }) => clientUrl);
      await bench.member([command, "start", `--listen-addr=${address}`, `--endpoints=${endpoints}`])
        .printed(/ready to proxy/);
      return `http://${address}`;
    };
    await body({ bench, cluster, leader, victim, other, isolate, relay });
  });
}

const HALF_SECOND = ["--heartbeat-interval=50", "--election-timeout=500"];

Deno.test("at a member that is cut off, every stream that requires a leader ends, and nothing else does", () =>
  withThreeMembers(HALF_SECOND, async ({ bench, cluster, leader, victim, isolate, relay }) => {
    const [strict, staying] = [bench.keep(new Calls()), bench.keep(new Calls())];
    const [grpcProxy, gateway] = await Promise.all([relay("grpc-proxy", victim), relay("gateway", victim)]);
    await openAll(strict, victim.clientUrl);
    await openAll(strict, gateway);
    // Like etcd's, the proxy has no RangeStream.
    for (const method of STREAMING.filter((method) => method !== KV.method.rangeStream)) {
      strict.grpc(`${method.name} by proxy, idle`, grpcProxy, method);
      if (!(method.name in REQUESTS)) continue;
      await strict.grpc(`${method.name} by proxy`, grpcProxy, method, REQUESTS[method.name]).answered;
    }
    await post(leader, "lease/grant", { ID: "8", TTL: 600 });
    const waiters = [];
    for (const url of [victim.clientUrl, grpcProxy]) {
      for (const method of STREAMING.filter(({ name }) => name in REQUESTS)) {
        await staying.grpc(`${method.name} at ${url}`, url, method, REQUESTS[method.name], false).answered;
      }
      waiters.push(staying.grpc(`Lock at ${url}`, url, Lock.method.lock, { name: utf8("boss"), lease: 8n }));
    }
    await eventually(
      "the waiters",
      async () => (await post(victim, "kv/range", { key: btoa("boss/8") })).kvs ?? null,
    );

    await isolate();
    await eventually(
      "the streams' ends",
      () => Promise.resolve(!Object.values(strict.ends).includes(null) || null),
    )
      .catch(() => {});

    assert(STREAMING.length >= 5);
    assert.deepEqual(Object.entries(strict.ends).filter(([, end]) => end !== NO_LEADER), []);
    assert.deepEqual(Object.entries(staying.ends).filter(([, end]) => end !== null), []);
    for (const method of [...STREAMING, Lock.method.lock]) {
      assert.equal(await strict.grpc("new", victim.clientUrl, method, {}).answered, NO_LEADER, method.name);
    }
    await cluster.act([{ kind: "heal" }]);
    await post(leader, "lease/revoke", { ID: `${LEASE}` });
    for (const { answered } of waiters) assert(await answered instanceof Uint8Array);
  }));

Deno.test("grpc-proxy moves the renewals of any client away from a member that is cut off", () =>
  withThreeMembers(HALF_SECOND, async ({ bench, leader, victim, other, isolate, relay }) => {
    const calls = bench.keep(new Calls()), grpcProxy = await relay("grpc-proxy", victim, other);
    const renew = (name) =>
      calls.grpc(name, grpcProxy, Lease.method.leaseKeepAlive, { ID: LEASE }, false).answered;
    await renew("first");
    // It ends before the victim's request timeout of six seconds.
    const { ID } = await post(leader, "lease/grant", { TTL: 5 });

    await isolate();
    assert(await renew("second") instanceof Uint8Array);

    assert.notEqual((await post(leader, "lease/timetolive", { ID })).TTL, "-1");
    assert.deepEqual(calls.ends, { first: null, second: null });
  }));

Deno.test("the renewals of ctl's locks require a leader", () =>
  withBench(async (bench) => {
    const headers = Promise.withResolvers(), [[port]] = freePorts(1);
    const server = http2.createServer().listen(port, "127.0.0.1").on("stream", (stream, sent) => {
      stream.on("error", () => {}).respond(
        { ":status": 200, "content-type": "application/grpc" },
        { waitForTrailers: true },
      );
      stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": "0" }));
      const method = [rpc.Maintenance.method.status, Lease.method.leaseGrant].find((one) =>
        pathOf(one) === sent[":path"]
      );
      if (method) {
        stream.end(
          frameOf(toBinary(method.output, create(method.output, { header: {}, ID: LEASE, TTL: 3n }))),
        );
      }
      if (sent[":path"] === pathOf(Lease.method.leaseKeepAlive)) headers.resolve(sent);
    });
    bench.keep({ kill: () => Promise.resolve(server.close()) });

    const ctl = bench.run(CTL[0], [
      ...CTL.slice(1),
      `--endpoints=127.0.0.1:${port}`,
      "--command-timeout=60s",
      "lock",
      "job",
    ]);

    const sent = await Promise.race([headers.promise, ctl.ended]);
    assert.equal(sent.hasleader, "true", ctl.output);
  }));

Deno.test("failovers end no stream that requires a leader", (t) =>
  withThreeMembers([], async ({ bench, cluster }) => {
    const calls = bench.keep(new Calls());
    for (const { clientUrl } of cluster.members) await openAll(calls, clientUrl);

    for (let round = 0; round < (IS_LONG_FORM ? 10 : 2); round++) {
      const leader = await eventually("a leader", () => cluster.leader());
      await cluster.act([{ kind: "pause", member: leader.name }]);
      const successor = await eventually("a successor", () => cluster.leader());
      await cluster.act([{ kind: "resume", member: leader.name }]);
      await eventually(
        "a read at the former leader",
        async () => (await post(leader, "kv/range", { key: "YQ==" })).header ?? null,
      );
      assert.notEqual(successor, leader);
    }

    assert.deepEqual(Object.entries(calls.ends).filter(([, end]) => end !== null), []);
    await calls.kill();

    await t.step(
      "a member that stops takes its waiters out of their queues before it ends their calls",
      () => assertStopEmptiesQueues(bench, cluster),
    );
  }));

async function assertStopEmptiesQueues(bench, cluster) {
  const leader = await eventually("a leader", () => cluster.leader());
  const victim = cluster.members.find((member) => member !== leader);
  const calls = bench.keep(new Calls());
  const queued = async () =>
    (await post(leader, "kv/range", { key: btoa("boss/"), range_end: btoa("boss0") })).count;
  const waiters = [];
  for (const [lease, method] of [[8n, Lock.method.lock], [9n, Election.method.campaign]]) {
    await post(leader, "lease/grant", { ID: `${lease}`, TTL: 600 });
    waiters.push(calls.grpc(method.name, victim.clientUrl, method, { name: utf8("boss"), lease }).answered);
  }
  await eventually("the waiters", async () => await queued() === "3" || null);
  // The member learns of the commit after the leader.
  await post(victim, "kv/range", { key: "YQ==" });

  const stopped = cluster.stopMember(victim.name);

  assert.deepEqual(await Promise.all(waiters), ["transport is closing", "transport is closing"]);
  assert.equal(await queued(), "1");
  await stopped;
}
