// A handler that fails costs only its request, and a route decides who may ask before it reads a body.

import assert from "node:assert/strict";
import { once } from "node:events";
import http from "node:http";
import net from "node:net";
import { InvariantViolation } from "#core/base/assert.ts";
import { parseCommandLine } from "#core/etcd/flags/flags.ts";
import { FaultControl } from "#workers/deno/api/fault_control.ts";
import { decodeQueued } from "#workers/deno/api/long_requests.ts";
import { FLAG, frame, FrameSplitter, PREFACE, settingsFrame, TYPE } from "#workers/deno/http2/frames.ts";
import { hpackEncode } from "#workers/deno/http2/hpack.ts";
import { ServerConnection } from "#workers/deno/http2/server_connection.ts";
import { reportFailure } from "#workers/deno/net/request_failure.ts";
import { createHttpRelay } from "#workers/deno/proxy/http_relay.ts";
import { V2Api } from "#workers/deno/v2/http.ts";
import { routes } from "#workers/routes/admit.js";
import { dispatcher } from "#workers/routes/dispatch.js";

const ANY = routes([["any", /^/, "POST PUT", "any", "any"]]);

function boom(): never {
  // Without a stack, so that it takes one line of the test's output.
  throw "a failure that this test causes";
}

async function withServer(server: net.Server, body: (port: number) => Promise<void>): Promise<void> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  try {
    await body((server.address() as net.AddressInfo).port);
  } finally {
    await once(server.close(), "close");
  }
}

/** @param body null announces one, and never sends it. */
async function statusOf(port: number, line: string, body: string | null): Promise<number | "broken off"> {
  const [method, path] = line.split(" ");
  const headers = { "Content-Length": body?.length ?? 10 };
  const request = http.request({ host: "127.0.0.1", port, method, path, headers, agent: false });
  if (body === null) request.flushHeaders();
  else request.end(body);
  try {
    const [response] = await once(request, "response");
    await response.toArray();
    return response.statusCode;
  } catch {
    return "broken off";
  } finally {
    request.destroy();
  }
}

Deno.test("a handler that throws, rejects or fails in a listener ends only its own request", async () => {
  const handlers = {
    "/throws": boom,
    "/rejects": () => Promise.resolve().then(boom),
    "/onData": ({ request }) => void request.on("data", boom),
    "/onEnd": ({ request }) => void request.resume().on("end", boom),
    "/queued": ({ fail }) => void decodeQueued([].values(), boom, fail),
    "/begun": ({ response }) =>
      response.write("half", () => response.emit("drain")) && response.on("drain", boom),
    "/works": ({ response }) => response.end(),
  };
  const failures: unknown[] = [];
  const listener = {
    handle: (exchange) => handlers[exchange.path](exchange),
    onFailure: (one) => failures.push(one),
  };

  await withServer(http.createServer(dispatcher(ANY, listener)), async (port) => {
    const statuses = [];
    for (const path of Object.keys(handlers)) statuses.push(await statusOf(port, `POST ${path}`, "body"));

    assert.deepEqual(statuses, [500, 500, 500, 500, 500, "broken off", 200]);
    assert.equal(failures.length, 6);
  });
});

Deno.test("a handler of an HTTP/2 stream that throws resets that stream, and the next one is answered", async () => {
  const server = net.createServer((socket) => {
    new ServerConnection(socket.on("error", () => {}), (stream, headers) => {
      const failsAt = (step: string) => headers.get(":path") === step && boom();
      failsAt("/open");
      const onEnd = () => failsAt("/end") || stream.sendHeaders(hpackEncode([[":status", "200"]]), true);
      return { onData: () => failsAt("/data"), onEnd, onAborted: boom };
    });
  });

  await withServer(server, async (port) => {
    const socket = net.connect(port, "127.0.0.1"), splitter = new FrameSplitter(), ends: number[] = [];
    socket.write(new Uint8Array([...PREFACE, ...settingsFrame([])]));
    for (const [at, path] of ["/open", "/data", "/end", "/works"].entries()) {
      socket.write(frame(TYPE.headers, FLAG.endHeaders, 2 * at + 1, hpackEncode([[":path", path]])));
      socket.write(frame(TYPE.data, FLAG.endStream, 2 * at + 1, new Uint8Array(1)));
    }
    for await (const chunk of socket) {
      ends.push(...splitter.take(chunk)!.filter(({ streamId }) => streamId > 0).map(({ type }) => type));
      if (ends.length >= 4) break;
    }

    assert.deepEqual(ends, [TYPE.resetStream, TYPE.resetStream, TYPE.resetStream, TYPE.headers]);
  });
});

Deno.test("a violated invariant is not survived", () => {
  assert.throws(() => reportFailure(new InvariantViolation("applied 7 > commit 6")), InvariantViolation);
});

Deno.test("a client that may not ask is refused before it has sent its body", async () => {
  const member = {
    machine: { auth: { enabled: true } },
    read: () => ({ kind: "range", kvs: [], revision: 1 }),
  };
  const api = { request: (_request, _who, onAnswer) => onAnswer({ kind: "error", message: "no token" }) };
  const v2 = new V2Api({ clusterId: "1".repeat(16), member, api, hasEtcdPeer: () => false });
  const relay = createHttpRelay({ isReadonly: true, policy: {}, tls: {} });
  const handle = (exchange) => {
    if (exchange.path.startsWith("/v2/")) return v2.answer(exchange);
    relay.emit("request", exchange.request, exchange.response);
  };

  await withServer(http.createServer(dispatcher(ANY, { handle })), async (port) => {
    const lines = [
      "POST /v2/members",
      "PUT /v2/auth/users/a",
      "PUT /v2/keys/a",
      "PUT /relayed",
    ];
    const statuses = await Promise.all(lines.map((line) => statusOf(port, line, null)));

    assert.deepEqual(statuses, [401, 401, 401, 501]);
  });
});

Deno.test("so is a fault, at a listener that was opened before authentication was turned on", async () => {
  const auth = { enabled: false };
  const faults = new FaultControl({ member: { machine: { auth } }, config: parseCommandLine([], new Map()) });
  faults.open();
  let port = 0;
  await faults.answerPort({ writeHead: () => ({ end: (json: string) => ({ port } = JSON.parse(json)) }) });

  auth.enabled = true;

  assert.equal(await statusOf(port, "POST /flotilla/faults", null).finally(() => faults.close()), 403);
});
