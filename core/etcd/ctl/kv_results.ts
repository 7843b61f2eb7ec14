// Reads the responses of the key-value store in place; the reverse of core/etcd/api/kv_responses.ts. For a large
// range, the protobuf library would take longer than the member takes to answer. A test compares the two.
// Unknown fields are skipped, because a later release of etcd may add some.

import { EMPTY_BYTES } from "../../base/bytes.ts";
import type { ClusterId, MemberId } from "../../base/ids.ts";
import type { ResponseHeader } from "../../member/io.ts";
import type { KeyValue, ResponseOp } from "../../member/kv/requests.ts";
import { MalformedBytes } from "../../member/wire/malformed.ts";
import { readLease } from "../../member/wire/op_codec.ts";
import { ProtoReader } from "../../member/wire/proto_cursor.ts";
import type { MemberAnswer } from "../api/answers.ts";

type Kind = ResponseOp["kind"];

/** By their fields in etcdserverpb.ResponseOp. */
const OP_KINDS: readonly (Kind | undefined)[] = [undefined, "range", "put", "deleteRange", "txn"];
const NO_ID = "0".repeat(16);
const NO_HEADER: ResponseHeader = {
  clusterId: NO_ID as ClusterId,
  memberId: NO_ID as MemberId,
  revision: 0,
  raftTerm: 0,
};

/**
 * Keys and values share the memory of `bytes`.
 * @throws MalformedBytes if the bytes are not such a response.
 */
export function decodeResponse(bytes: Uint8Array, kind: Kind): MemberAnswer {
  return readResponse(new ProtoReader(bytes), kind);
}

function readResponse(reader: ProtoReader, kind: Kind): { header: ResponseHeader; result: ResponseOp } {
  const kvs: KeyValue[] = [], responses: ResponseOp[] = [];
  let header = NO_HEADER, more = false, succeeded = false, count = 0;
  const pairsField = kind === "deleteRange" ? 3 : 2;
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) header = reader.nested(readHeader);
    else if (kind !== "txn" && field === pairsField) kvs.push(reader.nested(readKeyValue));
    else if (kind === "range" && field === 3) more = reader.bool();
    else if (kind === "range" && field === 4) count = reader.signed();
    else if (kind === "deleteRange" && field === 2) count = reader.signed();
    else if (kind === "txn" && field === 2) succeeded = reader.bool();
    else if (kind === "txn" && field === 3) responses.push(reader.nested(readOperation));
    else reader.skip();
  }
  const { revision } = header;
  switch (kind) {
    case "range":
      return { header, result: { kind, revision, kvs, more, count } };
    case "put":
      return { header, result: { kind, revision, prevKv: kvs.at(-1) ?? null } };
    case "deleteRange":
      return { header, result: { kind, revision, deleted: count, prevKvs: kvs } };
    case "txn":
      return { header, result: { kind, revision, succeeded, responses } };
  }
}

function readOperation(reader: ProtoReader): ResponseOp {
  let response: ResponseOp | null = null;
  while (reader.next()) {
    const kind = OP_KINDS[reader.field];
    if (kind === undefined) reader.skip();
    else response = reader.nested(() => readResponse(reader, kind)).result;
  }
  if (response === null) throw new MalformedBytes("an operation has no response");
  return response;
}

function readHeader(reader: ProtoReader): ResponseHeader {
  let { clusterId, memberId, revision, raftTerm } = NO_HEADER;
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) clusterId = reader.id() as ClusterId;
    else if (field === 2) memberId = reader.id() as MemberId;
    else if (field === 3) revision = reader.signed();
    else if (field === 4) raftTerm = reader.number("raft_term");
    else reader.skip();
  }
  return { clusterId, memberId, revision, raftTerm };
}

function readKeyValue(reader: ProtoReader): KeyValue {
  let key: Uint8Array = EMPTY_BYTES, value: Uint8Array = EMPTY_BYTES;
  let createRevision = 0, modRevision = 0, version = 0, lease = "";
  while (reader.next()) {
    const { field } = reader;
    if (field === 1) key = reader.view();
    else if (field === 2) createRevision = reader.signed();
    else if (field === 3) modRevision = reader.signed();
    else if (field === 4) version = reader.signed();
    else if (field === 5) value = reader.view();
    else if (field === 6) lease = readLease(reader);
    else reader.skip();
  }
  return { key, value, createRevision, modRevision, version, lease };
}
