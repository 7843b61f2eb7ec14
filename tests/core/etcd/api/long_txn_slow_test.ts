// Transactions with many operations are decoded, validated and encoded incrementally. They must give the same
// results as short ones.

import { create, toBinary, toJson } from "@bufbuild/protobuf";
import assert from "node:assert/strict";
import { equalBytes, utf8 } from "#core/base/bytes.ts";
import type { Steps } from "#core/base/steps.ts";
import { ETCD_METHODS } from "#core/etcd/api/services.ts";
import { refusalOfTxnRequest } from "#core/member/kv/kv_checks.ts";
import {
  compare,
  deleteRangeRequest,
  putRequest,
  rangeRequest,
  type RequestOp,
  type TxnRequest,
  txnRequest,
} from "#core/member/kv/requests.ts";
import { InternalRaftRequestSchema } from "#core/member/wire/gen/raft_internal_pb.ts";
import { TxnRequestSchema } from "#core/member/wire/gen/rpc_pb.ts";
import { txnToWire } from "../../member/wire/key_requests.ts";
import {
  decodeInSteps,
  decodeLogCommand,
  encodeLogCommand,
  idOfLogCommand,
} from "#core/member/wire/request_codec.ts";
import { isLongTxnEntry } from "#core/member/wire/write_codec.ts";

const TXN = ETCD_METHODS.get("/etcdserverpb.KV/Txn")!;
const CONTEXT = { unixSeconds: 0 };
const ID = "12baa1f881b89b05";
const OP_COUNT = 20_000;
/** The minimum number of steps that one pass over the long transaction must take. */
const STEP_COUNT_MIN = 4;

/** Operations of all kinds, most of them in nested transactions. */
function longTxn(): TxnRequest {
  const key = (i: number) => utf8(`k${i}`);
  const op = (i: number): RequestOp =>
    [
      () => putRequest({ key: key(i), value: key(7 * i), lease: i % 3 === 0 ? "" : ID }),
      () => putRequest({ key: key(i), prevKv: true }),
      () => rangeRequest({ key: key(i), limit: i }),
      () => deleteRangeRequest({ key: key(i), rangeEnd: key(i) }),
    ][i % 4]!();
  const group = (from: number) =>
    txnRequest({
      compare: [compare({ key: key(from), target: { kind: "version", value: from } })],
      success: Array.from({ length: 100 }, (_, i) => op(from + i)),
      failure: [op(from)],
    });
  const groups = Array.from({ length: OP_COUNT / 100 }, (_, i) => group(100 * i));
  return txnRequest({ success: [...groups, op(OP_COUNT)], failure: [txnRequest({ success: groups })] });
}

function runSteps<T>(steps: Steps<T>): { readonly value: T; readonly count: number } {
  for (let count = 1;; count++) {
    const step = steps.next();
    if (step.done) return { value: step.value, count };
  }
}

function encodeTxn(txn: TxnRequest): Uint8Array {
  return toBinary(TxnRequestSchema, create(TxnRequestSchema, txnToWire(txn)));
}

Deno.test("a long transaction is decoded and prepared incrementally, and its log entry matches the schema's encoding", () => {
  const message = encodeTxn(longTxn());
  const expected = TXN.readRequest(message, CONTEXT);

  const { value: read, count } = runSteps(TXN.readInSteps!(message, CONTEXT)!);

  assert.deepEqual(read, expected);
  assert(count > 3 * STEP_COUNT_MIN, `${count} steps`);
  assert(read.kind === "read" && read.request.kind === "txn");
  for (const auth of [{ username: "", revision: 0 }, { username: "anna", revision: 7 }]) {
    const entry = encodeLogCommand(ID, read.request, auth);
    const wire = {
      header: { ID: BigInt("0x" + ID), username: auth.username, authRevision: BigInt(auth.revision) },
      txn: txnToWire(read.request),
    };
    const bySchema = toBinary(InternalRaftRequestSchema, create(InternalRaftRequestSchema, wire));
    assert(equalBytes(entry, bySchema));
  }
});

Deno.test("a long JSON transaction is also decoded incrementally, with either style of field names", () => {
  const txn = create(TxnRequestSchema, txnToWire(longTxn()));
  for (const useProtoFieldName of [true, false]) {
    const json = toJson(TxnRequestSchema, txn, { useProtoFieldName });

    const { value: read, count } = runSteps(TXN.readJsonInSteps!(json, CONTEXT));

    assert.deepEqual(read, TXN.readRequestJson(json, CONTEXT));
    assert(read.kind === "read" && read.request.kind === "txn");
    // Validating and encoding the transaction take fewer steps.
    assert(count > 15 * STEP_COUNT_MIN, `${count} steps`);
  }
  for (
    const success of [
      [{ request_txn: { success: [{}] } }],
      [{
        request_txn: { success: [{ request_put: { key: "?" } }] },
      }],
      1,
    ]
  ) {
    const json = { success };
    assert.deepEqual(runSteps(TXN.readJsonInSteps!(json, CONTEXT)).value, TXN.readRequestJson(json, CONTEXT));
  }
});

Deno.test("an entry with a long transaction is decoded incrementally, but its id is available immediately", () => {
  const request = longTxn();
  for (const auth of [undefined, { username: "anna", revision: 7 }]) {
    const entry = encodeLogCommand(ID, request, auth);

    const { value, count } = runSteps(decodeInSteps(entry));

    assert.deepEqual(value, { kind: "command", id: ID, request, ...(auth && { auth }) });
    assert.deepEqual(value, decodeLogCommand(entry));
    assert(count > STEP_COUNT_MIN, `${count} steps`);
    assert.equal(idOfLogCommand(entry), ID);
  }
});

Deno.test("a long transaction gets the same refusals as a short one", () => {
  const again = putRequest({ key: utf8("k0") });
  const { success } = longTxn();
  const twice = txnRequest({ success: [...success, again] });
  const { value: read } = runSteps(TXN.readInSteps!(encodeTxn(twice), CONTEXT)!);
  assert(read.kind === "read" && read.request.kind === "txn");

  assert.equal(
    refusalOfTxnRequest(read.request, 1_000)?.message,
    "etcdserver: duplicate key given in txn request",
  );
  assert.equal(
    refusalOfTxnRequest(read.request, 10)?.message,
    "etcdserver: too many operations in txn request",
  );

  const empty = Uint8Array.of(0x12, 0);
  const message = encodeTxn(txnRequest({ success }));
  const withEmpty = new Uint8Array([...message, ...empty]), cut = message.subarray(0, message.length - 1);
  for (const bytes of [withEmpty, cut]) {
    assert.deepEqual(runSteps(TXN.readInSteps!(bytes, CONTEXT)!).value, TXN.readRequest(bytes, CONTEXT));
  }
});

Deno.test("a transaction that is large only because of its values is decoded in one step", () => {
  const value = new Uint8Array(50_000);
  const message = encodeTxn(
    txnRequest({ success: [putRequest({ key: utf8("a"), value }), rangeRequest({ key: utf8("b") })] }),
  );
  const entry = encodeLogCommand(ID, txnRequest({ success: [putRequest({ key: utf8("a"), value })] }));

  assert.equal(TXN.readInSteps!(message, CONTEXT), null);
  assert(!isLongTxnEntry(entry));
  assert(isLongTxnEntry(encodeLogCommand(ID, longTxn())));
});
