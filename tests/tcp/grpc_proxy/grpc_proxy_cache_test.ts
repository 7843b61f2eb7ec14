// The gRPC proxy's cache, in front of a member whose responses the test releases one by one.

import assert from "node:assert/strict";
import { create, toBinary } from "@bufbuild/protobuf";
import { EMPTY_BYTES, utf8 } from "#core/base/bytes.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import { grpcProxyMethods } from "#workers/deno/grpc_proxy/methods.ts";
import { Namespace } from "#workers/deno/grpc_proxy/namespace.ts";

/** Whether a read of "k" is cached, if a put of this key completes while the read is in flight. */
async function isCachedAfterPut(key: string): Promise<boolean> {
  const forwarded: (() => void)[] = [];
  const unary = () =>
    new Promise((resolve) => forwarded.push(() => resolve({ kind: "message", bytes: EMPTY_BYTES })));
  const methods = grpcProxyMethods({
    channel: { unary },
    advertiseClientUrl: "",
    namespace: new Namespace(EMPTY_BYTES),
  });
  const call = (method, fields) =>
    new Promise((reply) =>
      methods.get(pathOf(method))(toBinary(method.input, create(method.input, fields)), reply, new Map())
    );
  const get = () => call(KV.method.range, { key: utf8("k"), serializable: true });

  for (const response of [get(), call(KV.method.put, { key: utf8(key) })].reverse()) {
    forwarded.pop()!();
    await response;
  }
  void get();
  return forwarded.length === 0;
}

Deno.test("the proxy does not cache a read that a write to its key has overtaken", async () => {
  assert.equal(await isCachedAfterPut("k"), false);
  assert.equal(await isCachedAfterPut("other"), true);
});
