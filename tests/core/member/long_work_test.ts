// Reads, transactions and snapshots that are large enough to take their own paths.

import assert from "node:assert/strict";
import { equalBytes, utf8 } from "#core/base/bytes.ts";
import { LongReads } from "#core/member/clients/long_reads.ts";
import { KvStore } from "#core/member/kv/kv_store.ts";
import { STEP_KEYS } from "#core/member/kv/range_reader.ts";
import { FROM_KEY_END, putRequest, rangeRequest, txnRequest } from "#core/member/kv/requests.ts";
import { EMPTY_CONFIG, message } from "#core/member/raft/mod.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { snapshotOf } from "#core/member/replication/state_snapshot.ts";
import { encodeLogCommand } from "#core/member/wire/request_codec.ts";
import { isLongTxnEntry } from "#core/member/wire/write_codec.ts";
import { A, B, ManualMember } from "./manual_member.ts";

const ALL_KEYS = rangeRequest({ key: utf8("k"), rangeEnd: FROM_KEY_END });
const puts = (count: number) =>
  Array.from({ length: count }, (_, at) => putRequest({ key: utf8(`k${at}`), value: new Uint8Array(40) }));

Deno.test("a restored long read completes in the same step as the original", () => {
  const kv = new KvStore(), reads = new LongReads();
  for (const put of puts(2 * STEP_KEYS + 1)) kv.apply(put);
  reads.add(1, ALL_KEYS, kv);
  assert.equal(reads.step().length, 0);

  const copy = LongReads.restore(reads.capture());

  while (reads.count > 0) assert.equal(copy.step().length, reads.step().length);
});

Deno.test("ranges and transactions with little left to do complete in one step", () => {
  const kv = new KvStore(), reads = new LongReads();
  for (const [id, read] of [ALL_KEYS, txnRequest({ success: [ALL_KEYS] }), ALL_KEYS].entries()) {
    reads.add(id, read, kv);
  }

  assert.deepEqual(reads.step().map(({ requestId }) => requestId), [0, 1, 2]);
});

Deno.test("a long transaction that is forwarded again after the leader's restart is applied once", () => {
  const data = encodeLogCommand("00000000000000ab", txnRequest({ success: puts(5_000) }));
  assert(isLongTxnEntry(data));
  const revisionAfterProposal = (member: ManualMember) => {
    member.receive(
      message({
        kind: "propose",
        from: B,
        to: A,
        term: 0,
        entries: [{ index: 0, term: 0, kind: "normal", data }],
      }),
    );
    member.tick(20);
    // This write also records that the transaction is committed.
    member.ask(puts(1)[0]!);
    return member.instance.machine.kv.revision;
  };
  const member = ManualMember.alone();

  assert.equal(revisionAfterProposal(member), 3);
  assert.equal(revisionAfterProposal(member.restarted()), 4);
});

Deno.test("a large snapshot holds the state of its own moment, however late it is encoded", () => {
  const machine = new StateMachine();
  machine.kv.apply(putRequest({ key: utf8("a"), value: new Uint8Array(1_100_000) }));
  const expected = machine.encode();

  const snapshot = snapshotOf(machine, { index: 9, term: 1, confState: EMPTY_CONFIG });
  machine.kv.apply(putRequest({ key: utf8("b") }));

  assert(equalBytes(snapshot.data, expected));
});
