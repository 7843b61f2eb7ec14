// Tests the labels that the log view shows for entries.

import { create, toBinary } from "@bufbuild/protobuf";
import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { entryLabel } from "#core/member/facts/entry_labels.ts";
import { RequestSchema } from "#core/member/wire/gen/etcdserver_pb.ts";

Deno.test("the log view labels the reads that etcd 3.4 proposes for its health check", () => {
  const labelOf = (data: Uint8Array) => entryLabel({ index: 1, term: 1, kind: "normal", data }, []);

  const read = toBinary(RequestSchema, create(RequestSchema, { ID: 7n, Method: "QGET", Path: "" }));

  assert.equal(labelOf(read), "health");
  assert.equal(labelOf(utf8("nonsense")), "?");
});
