// A client port serves every connection, wherever its first bytes are split and however soon the rest follows.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import net from "node:net";
import { Duplex } from "node:stream";
import tls from "node:tls";
import { frame, PREFACE, settingsFrame } from "#workers/deno/http2/frames.ts";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { singleMemberFlags, toolTest, withBench } from "../../support/tools.ts";
import { Authority } from "../credentials/certificates.ts";

const HTTP2 = Buffer.concat([PREFACE, settingsFrame([])]);
const HTTP1 = Buffer.from("GET /version?名字 HTTP/1.1\r\nHost: localhost\r\n\r\n");
const TRY_COUNT = 60;
/** More than one read of a socket takes, so the rest is there during the next. Frames of this type are ignored. */
const LONG_HTTP2 = Buffer.concat([HTTP2, ...Array(5).fill(frame(0xff, 0, 0, new Uint8Array(14_000)))]);
const RESPONSE_MS_MAX = 30_000;

/** A connection that sends its first write in two packets, up to 0.3 ms apart. */
async function splitConnection(port: number, attempt: number): Promise<Duplex> {
  const socket = net.connect({ host: "127.0.0.1", port, noDelay: true });
  await once(socket, "connect");
  let isFirst = true;
  const connection = new Duplex({
    read() {},
    write(bytes, _, onDone) {
      const at = isFirst ? 1 + attempt % 29 : 0;
      if (isFirst) {
        socket.write(bytes.subarray(0, at));
        for (const endMs = performance.now() + attempt % 16 * 0.02; performance.now() < endMs;);
      }
      isFirst = false;
      socket.write(bytes.subarray(at), onDone);
    },
    destroy(error, onDone) {
      socket.destroy();
      onDone(error);
    },
  });
  socket.on("data", (bytes) => connection.push(bytes));
  return connection;
}

async function firstResponse(connection: Duplex, request: Buffer): Promise<string> {
  connection.write(request);
  const [bytes] = await once(connection, "data", { signal: AbortSignal.timeout(RESPONSE_MS_MAX) });
  connection.destroy();
  return String(bytes);
}

toolTest(
  ["openssl"],
  "a shared and a plain port answer clients whose first bytes come in two packets",
  () =>
    withBench(async (bench) => {
      const authority = await Authority.create(bench.root, "ca"), ca = readFileSync(authority.file);
      const { cert, key } = await authority.sign("member");
      const [ports, [plain]] = freePorts(2) as [[number, number], [number, number]], [shared] = ports;
      await bench.member([
        ...singleMemberFlags(bench, "m", ports),
        ...[`--cert-file=${cert}`, `--key-file=${key}`],
        `--listen-client-urls=http://127.0.0.1:${shared},https://127.0.0.1:${shared},http://127.0.0.1:${plain}`,
      ]).ready();

      for (let attempt = 0; attempt < TRY_COUNT; attempt++) {
        for (const port of [shared, plain]) {
          assert.notEqual(await firstResponse(net.connect(port, "127.0.0.1"), LONG_HTTP2), "");
          assert.notEqual(await firstResponse(await splitConnection(port, attempt), HTTP2), "");
          assert.match(await firstResponse(await splitConnection(port, attempt), HTTP1), /^HTTP\/1.1 200/);
        }
        const socket = await splitConnection(shared, attempt);
        assert.match(
          await firstResponse(tls.connect({ socket, ca, servername: "localhost" }), HTTP1),
          /^HTTP\/1.1 200/,
        );
        socket.destroy();
      }
    }),
);
