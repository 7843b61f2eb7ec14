// What a member of release 3.7 has that earlier ones lack: RangeStream, and a downgrade that lowers the
// version first.

import { create, fromBinary, type MessageInitShape, toBinary } from "@bufbuild/protobuf";
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import http2 from "node:http2";
import { utf8 } from "#core/base/bytes.ts";
import {
  KV,
  Maintenance,
  RangeRequestSchema,
  RangeStreamResponseSchema,
} from "#core/member/wire/gen/rpc_pb.ts";
import { frameOf } from "#workers/deno/grpc/grpc_wire.ts";
import { eventually, freePorts, withClient } from "#workers/tools/local_members/member_process.ts";
import { singleMemberFlags, withBench } from "../../support/tools.ts";

const RELEASE = "--etcd-release";

Deno.test("the chunks of RangeStream merge to the answer of Range, and only the last has a header", async () => {
  await withBench(async (bench) => {
    const ports = freePorts(1)[0]!, endpoint = `127.0.0.1:${ports[0]}`;
    await bench.member([...singleMemberFlags(bench, "one", ports), RELEASE, "3.7"]).ready();
    const all = { key: utf8("k"), rangeEnd: utf8("l") };

    await withClient(endpoint, async (client) => {
      await Promise.all(
        Array.from(
          { length: 30 },
          (_, i) =>
            client.call(KV.method.put, { key: utf8(`k${i}`), value: new Uint8Array(100_000).fill(i) }),
        ),
      );
      const cases = [
        [all, 3],
        [{ ...all, limit: 15n }, 2],
        [{ ...all, revision: 12n }, 2],
        [{ ...all, keysOnly: true }, 1],
        [{ ...all, countOnly: true }, 1],
        [{ key: utf8("missing") }, 1],
      ] as const;
      for (const [request, chunkCount] of cases) {
        const { status, chunks } = await rangeStream(endpoint, request);

        assert.deepEqual([status, chunks.length], ["0", chunkCount]);
        assert(chunks.slice(0, -1).every(({ header, more, count }) => !header && !more && count === 0n));
        const merged = { ...chunks.at(-1)!, kvs: chunks.flatMap(({ kvs }) => kvs) };
        const bytesOf = (range: typeof merged) => Buffer.from(toBinary(KV.method.range.output, range));
        assert(bytesOf(merged).equals(bytesOf(await client.call(KV.method.range, request))));
      }
    });
    const refused = [
      { sortOrder: 2 },
      { sortOrder: 1, sortTarget: 1 },
      { minModRevision: 2n },
      { revision: 99n },
    ] as const;
    const statuses = await Promise.all(
      [...refused, { key: utf8("") }].map((fields) => rangeStream(endpoint, { ...all, ...fields })),
    );
    assert.deepEqual(statuses.map(({ status }) => status), ["12", "12", "12", "11", "3"]);
  });
});

Deno.test("release 3.6 starts on the data of 3.7 only after a downgrade has lowered the version", async () => {
  await withBench(async (bench) => {
    const ports = freePorts(1)[0]!, endpoint = `127.0.0.1:${ports[0]}`;
    const start = (release: string) =>
      bench.member([...singleMemberFlags(bench, "one", ports), RELEASE, release]);
    const reaches = (version: string) =>
      eventually(`version ${version}`, async () => {
        const { etcdcluster, storage } = await (await fetch(`http://${endpoint}/version`)).json();
        return (etcdcluster === version && storage === version) || null;
      });
    const downgradeTarget = () =>
      withClient(
        endpoint,
        async (client) => (await client.call(Maintenance.method.status, {})).downgradeInfo?.targetVersion,
      );
    const first = start("3.7");
    await reaches("3.7.0");
    assert.equal(await downgradeTarget(), "");
    await withClient(endpoint, (client) => client.call(KV.method.put, { key: utf8("k") }));
    await first.kill("SIGTERM");

    const { code, output } = await start("3.6").ended;
    assert.equal(code, 1);
    assert.match(
      output,
      /server version 3\.6 is lower than determined cluster version 3\.7.*downgrade enable/,
    );

    const second = await start("3.7").ready();
    await withClient(
      endpoint,
      (client) => client.call(Maintenance.method.downgrade, { action: 1, version: "3.6" }),
    );
    await reaches("3.6.0");
    assert.equal(await downgradeTarget(), "3.6.0");
    await second.kill();
    await start("3.6").ready();
    await eventually("the end of the downgrade", async () => await downgradeTarget() ? null : true);
  });
});

async function rangeStream(endpoint: string, request: MessageInitShape<typeof RangeRequestSchema>) {
  const session = http2.connect(`http://${endpoint}`);
  const stream = session.request({
    ":method": "POST",
    ":path": "/etcdserverpb.KV/RangeStream",
    "content-type": "application/grpc",
  });
  let status: unknown;
  for (const event of ["response", "trailers"]) {
    stream.on(event, (headers) => status = headers["grpc-status"]);
  }
  stream.end(frameOf(toBinary(RangeRequestSchema, create(RangeRequestSchema, request))));
  const pieces: Buffer[] = [];
  for await (const piece of stream) pieces.push(piece);
  await new Promise<void>((resolve) => session.close(resolve));

  const body = Buffer.concat(pieces), chunks = [];
  for (let at = 0; at < body.length; at += 5 + body.readUInt32BE(at + 1)) {
    const message = body.subarray(at + 5, at + 5 + body.readUInt32BE(at + 1));
    chunks.push(fromBinary(RangeStreamResponseSchema, message).rangeResponse!);
  }
  return { status, chunks };
}
