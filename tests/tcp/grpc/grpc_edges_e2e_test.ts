// The corners of gRPC that other clients use. Each case runs on etcd 3.5.30 too, which shows what is right.

import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { once } from "node:events";
import http2 from "node:http2";
import { gzipSync } from "node:zlib";
import { freePorts } from "#workers/tools/local_members/member_process.ts";
import { singleMemberFlags, withBench } from "../../support/tools.ts";
import { REFERENCE_ETCD, referenceTest } from "../../run/reference_etcd.ts";

const PUT = Buffer.of(10, 1, 97);

for (const program of ["Flotilla", "etcd"]) {
  (program === "etcd" ? referenceTest : Deno.test)(
    `${program} 3.5 takes gzip and Health/Watch, and says goodbye with GOAWAY`,
    () =>
      withBench(async (bench) => {
        const ports = freePorts(1)[0]!, flags = singleMemberFlags(bench, "solo", ports);
        const member = program === "etcd"
          ? bench.run(REFERENCE_ETCD, flags)
          : bench.member([...flags, "--etcd-release", "3.5"]);
        await member.printed(/serving client traffic/);
        const session = http2.connect(`http://127.0.0.1:${ports[0]}`).on("error", () => {});
        const open = (path: string, flag: number, message: Buffer, headers = {}) => {
          const head = Buffer.of(flag, 0, 0, 0, 0);
          head.writeUInt32BE(message.length, 1);
          return session.request({
            ":method": "POST",
            ":path": path,
            "content-type": "application/grpc",
            te: "trailers",
            ...headers,
          })
            .on("error", () => {}).end(Buffer.concat([head, message]));
        };
        const put = (flag: number, message: Buffer, headers = {}) =>
          new Promise((resolve) => {
            const note = (got) =>
              got[":status"] === 415 ? resolve(415) : "grpc-status" in got && resolve(+got["grpc-status"]);
            open("/etcdserverpb.KV/Put", flag, message, headers).on("response", note).on("trailers", note)
              .resume();
          });
        const gzip = { "grpc-encoding": "gzip" };

        assert.equal(await put(1, gzipSync(PUT), gzip), 0);
        assert.equal(await put(1, gzipSync(Buffer.alloc(50_000_000)), gzip), 8);
        assert.equal(await put(1, PUT, gzip), 13);
        assert.equal(await put(2, PUT), 13);
        assert.equal(await put(0, PUT, { "content-type": "application/grpc-web" }), 415);
        const watch = open("/grpc.health.v1.Health/Watch", 0, Buffer.alloc(0));
        assert.deepEqual([...(await once(watch, "data"))[0]], [0, 0, 0, 0, 2, 8, 1]);
        watch.close();

        const goodbye = new Promise((resolve) =>
          session.on("goaway", resolve).on("close", () => resolve("closed"))
        );
        const ended = member.kill("SIGTERM");
        assert.equal(await goodbye, 0);
        session.destroy();
        await ended;
      }),
  );
}
