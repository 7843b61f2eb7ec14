// Tests snapshot transfers between members, whose HTTP body is generated while it is sent.

import assert from "node:assert/strict";
import { concatBytes, equalBytes, utf8 } from "#core/base/bytes.ts";
import { memberIdOf } from "#core/base/ids.ts";
import { putRequest } from "#core/member/kv/mod.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { piecesOf, snapshotOf } from "#core/member/replication/state_snapshot.ts";
import { message } from "#core/member/raft/message.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import { encodeMessage } from "#core/member/wire/peer_codec.ts";
import { LENGTH_BYTES } from "#workers/deno/peer/peer_frames.ts";
import { bodyForFlotilla } from "#workers/deno/peer/snapshot_transfer.ts";
import { leaderOf } from "../leader.ts";
import {
  eventually,
  freePorts,
  type MemberSpec,
  withClient,
} from "#workers/tools/local_members/member_process.ts";
import { withCluster } from "../../support/test_cluster.ts";
import { putMany } from "../write_load.ts";

const CHUNK_BYTES_MAX = 1024 * 1024;
/** Entries that a log keeps from before its snapshot. */
const KEPT_ENTRIES = 100;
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

Deno.test("a member that missed many writes catches up from a snapshot", async () => {
  const flags = ["--snapshot-count=40", `--snapshot-catchup-entries=${KEPT_ENTRIES}`];
  await withCluster(freePorts(3), { extra: flags }, async (cluster) => {
    const leader = await leaderOf(cluster);
    const lagging = (leader + 1) % 3;
    await cluster.processes[lagging]!.kill();
    const value = new Uint8Array(100_000).fill(7);
    await withClient(cluster.endpoint(leader), async (client) => {
      for (let i = 0; i < 60; i++) await client.call(KV.method.put, { key: utf8(`large/${i}`), value });
      await putMany(cluster.endpoint(leader), 2 * KEPT_ENTRIES);
      await eventually("a snapshot after which the leader has dropped what the member lacks", async () => {
        await client.call(KV.method.put, { key: utf8("again") });
        return newestSnapshot(cluster.specs[leader]!) > KEPT_ENTRIES + 60 ? true : null;
      });
    });

    const restarted = await cluster.launch(lagging).ready();
    // A rolling restart script would move on to the next member at this point.
    assert.match(restarted.output, /applied snapshot at index \d+/);
    await cluster.processes[leader]!.printed(
      /database snapshot \[index: \d+, to: \w+\] sent out successfully/,
    );

    const count = await withClient(cluster.endpoint(lagging), async (client) => {
      const range = { key: utf8("large/"), rangeEnd: utf8("large0") };
      const { kvs } = await client.call(KV.method.range, range, 60_000);
      return kvs.filter((kv) => equalBytes(kv.value, value)).length;
    });
    assert.equal(count, 60);
    assert(newestSnapshot(cluster.specs[lagging]!) > KEPT_ENTRIES);
  });
});

/** The index of the newest snapshot on a member's disk; 0 without any. */
function newestSnapshot({ dataDir }: MemberSpec): number {
  const names = [...Deno.readDirSync(`${dataDir}/member/snap`)].map(({ name }) => name);
  return Math.max(0, ...names.map((name) => parseInt(/-([0-9a-f]{16})\.snap$/.exec(name)?.[1] ?? "0", 16)));
}
