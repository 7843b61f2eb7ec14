// Tests saving snapshots, sending them to followers, and compacting the log that they replace.

import assert from "node:assert/strict";
import { Member } from "#core/member/member.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import type { Entry } from "#core/member/raft/types.ts";
import { message } from "#core/member/raft/message.ts";
import { utf8 } from "#core/base/bytes.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { A, B, C, ManualMember, memberOptions, recoverMember } from "./manual_member.ts";

const TERM = 5;
const SNAPSHOT_COUNT = 10;

// Written after the newer one, the older one would make the log continue from the wrong place.
Deno.test("a member drops its own snapshot when its leader's is written first", () => {
  const member = new ManualMember(memberOptions(3, { snapshotCount: SNAPSHOT_COUNT, trace: true }));
  const { lastIndex } = member.instance;
  const fromLeader = { from: B, to: A, term: TERM } as const;
  const entries = Array.from({ length: SNAPSHOT_COUNT }, (_, i): Entry => (
    { index: lastIndex + 1 + i, term: TERM, kind: "normal", data: new Uint8Array(0) }
  ));
  const ownSnapshotIndex = entries.at(-1)!.index;
  const { machine } = member.instance.capture().consensus;
  const meta = { index: ownSnapshotIndex + 20, term: TERM, confState: member.instance.config };
  const snapshot = { meta, data: StateMachine.restore(machine).encode() };

  // The leader's snapshot arrives while the member is writing the entries that trigger its own snapshot.
  member.holdsWrites = true;
  member.receive(
    message({
      ...fromLeader,
      kind: "append",
      logTerm: 1,
      index: lastIndex,
      entries,
      commit: ownSnapshotIndex,
    }),
  );
  member.receive(message({ ...fromLeader, kind: "snapshot", snapshot }));
  while (member.isWriting) member.finishWrite();

  const snapshots = member.outputs.flatMap((output) =>
    output.kind === "trace" && output.event.kind === "snapshot" ? [output.event] : []
  );
  assert.deepEqual(snapshots.map(({ what, index }) => [what, index]), [
    ["taken", ownSnapshotIndex],
    ["installed", meta.index],
  ]);
  const again = recoverMember(member.options, member.disk);
  assert(again.kind === "running");
  assert.equal(again.member.view().recovered.snapshotIndex, meta.index);
});

Deno.test("a leader discards fully replicated entries, and sends a snapshot to a peer that needs them later", () => {
  const member = new ManualMember(memberOptions(3, { catchUpEntries: 100 }));
  member.send({ kind: "campaign" });
  const receive = (from, fields) =>
    member.receive(message({ from, to: A, term: member.instance.term, ...fields }));
  receive(B, { kind: "preVoteReply", term: member.instance.term + 1 });
  receive(B, { kind: "voteReply" });
  const write = (peers) => {
    member.sendTogether(Array.from({ length: 1000 }, (_, i) => putRequest({ key: utf8(`k${i}`) })));
    for (const peer of peers) receive(peer, { kind: "appendReply", index: member.instance.lastIndex });
  };

  write([B]);
  assert.equal(member.instance.firstIndex, 1, "C lacks all entries");
  write([C, B]);
  write([C, B]);
  const { firstIndex, applied, snapshotIndex } = member.instance;
  assert(firstIndex > 2000 && firstIndex <= applied - 99, `the log begins at ${firstIndex}`);
  assert.equal(snapshotIndex, 0);

  // In the next term, C turns out to lack entries: as far as this leader knows, it may have none.
  receive(B, { kind: "timeoutNow", term: member.instance.term + 1 });
  receive(B, { kind: "voteReply" });
  const probe = member.sentTo(C).findLast(({ kind }) => kind === "append");
  receive(C, { kind: "appendReply", reject: true, index: probe.index, rejectHint: 0 });
  const { meta, data } = member.sentTo(C).find(({ kind }) => kind === "snapshot").snapshot;
  assert.equal(meta.index, applied);
  assert.equal(StateMachine.decode(data, meta.index).kv.revision, 3001);

  const again = recoverMember(member.options, member.disk);
  assert.equal(again.member.lastIndex, member.instance.lastIndex);
});

Deno.test("a copy that is made during any write of a snapshot goes on as the member does", () => {
  const member = new ManualMember(memberOptions(3, { snapshotCount: SNAPSHOT_COUNT }));
  const index = member.instance.lastIndex;
  const entries = Array.from({ length: SNAPSHOT_COUNT }, (_, at): Entry => (
    { index: index + 1 + at, term: TERM, kind: "normal", data: new Uint8Array(0) }
  ));
  const commit = index + SNAPSHOT_COUNT;
  const writesIn = (outputs) => outputs.filter(({ kind }) => kind === "write");
  member.holdsWrites = true;
  member.receive(message({ from: B, to: A, term: TERM, kind: "append", logTerm: 1, index, entries, commit }));

  while (member.isWriting) {
    const copy = Member.restore(member.options, member.instance.capture());
    const before = writesIn(member.outputs);
    member.finishWrite();
    const outputs = copy.handle([{ kind: "written", writeId: before.at(-1).write.writeId }]);
    assert.deepEqual(writesIn(outputs), writesIn(member.outputs).slice(before.length));
  }

  assert.equal(member.instance.capture().consensus.latestSnapshot.meta.index, commit);
});
