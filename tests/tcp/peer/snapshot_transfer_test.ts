// Tests snapshot transfers between members. The HTTP body is generated while it is sent.
// tests/tcp/disk/tight_disk_e2e_test.ts sends a large one between real members.

import assert from "node:assert/strict";
import { concatBytes, utf8 } from "#core/base/bytes.ts";
import { memberIdOf } from "#core/base/ids.ts";
import { putRequest } from "#core/member/kv/mod.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { piecesOf, snapshotOf } from "#core/member/replication/state_snapshot.ts";
import { message } from "#core/member/raft/message.ts";
import { encodeMessage } from "#core/member/wire/peer_codec.ts";
import { LENGTH_BYTES } from "#workers/deno/peer/peer_frames.ts";
import { bodyForFlotilla } from "#workers/deno/peer/snapshot_transfer.ts";

const CHUNK_BYTES_MAX = 1024 * 1024;
const EMPTY_CONF_STATE = { voters: [], learners: [], votersOutgoing: [], learnersNext: [], autoLeave: false };

for (const [what, valueCount] of [["a small", 3], ["a large", 400]] as const) {
  Deno.test(`the body for ${what} snapshot is the whole message, in pieces`, async () => {
    const machine = new StateMachine();
    for (let i = 0; i < valueCount; i++) {
      machine.kv.apply(putRequest({ key: utf8(`k${i}`), value: new Uint8Array(10_000).fill(i) }));
    }
    const snapshot = snapshotOf(machine, { index: 7, term: 2, confState: EMPTY_CONF_STATE });
    assert.equal(piecesOf(snapshot) !== null, valueCount === 400);
    const sent = {
      ...message({ kind: "snapshot", from: memberIdOf(1), to: memberIdOf(2), term: 3, snapshot }),
      snapshot,
    };

    const body = await bodyForFlotilla(sent);
    // Later changes of the state are not part of the snapshot.
    machine.kv.apply(putRequest({ key: utf8("k1"), value: utf8("later") }));
    const chunks = [...body.chunks()];

    const whole = concatBytes(chunks);
    assert.equal(whole.length, body.sizeBytes);
    assert.deepEqual(whole.subarray(LENGTH_BYTES), encodeMessage(sent));
    assert(chunks.every(({ length }) => length <= CHUNK_BYTES_MAX));
  });
}
