// A disk with room for the log, but not for a snapshot.

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { putRequest } from "#core/member/kv/requests.ts";
import { type Message, messageOf } from "#core/member/raft/message.ts";
import { EMPTY_CONFIG } from "#core/member/raft/membership.ts";
import { StateMachine } from "#core/member/replication/state_machine.ts";
import { A, B, C, ManualMember, memberOptions } from "./manual_member.ts";

const put = (key: string, sizeBytes = 1) => putRequest({ key: utf8(key), value: new Uint8Array(sizeBytes) });
const snapshotFilesOf = ({ disk }: ManualMember) =>
  [...disk.image().keys()].filter((file) => file.endsWith(".snap"));
const failuresOf = ({ outputs }: ManualMember) => outputs.filter(({ kind }) => kind === "snapshotFailed");

/** Half of its database is compacted history. */
function fragmented(valueBytes: number): ManualMember {
  const member = ManualMember.alone();
  for (let i = 0; i < 20; i++) member.ask(put(`k${i % 10}`, valueBytes));
  member.ask({ kind: "compact", revision: 21, physical: true });
  return member;
}

function defragment(member: ManualMember) {
  const requestId = member.send({ kind: "defragment" });
  member.settle();
  return member.responsesTo(requestId).map(({ response }) => response.message ?? "ok");
}

for (const [size, valueBytes] of [["small", 20_000], ["large", 400_000]] as const) {
  Deno.test(`the defragmentation of a ${size} database fails without room, changes nothing, and works later`, () => {
    const member = fragmented(valueBytes), before = member.instance.database;
    member.isDiskTight = true;

    assert.match(defragment(member).join(), /no space left on device$/);

    assert.deepEqual([member.instance.database, snapshotFilesOf(member)], [before, []]);
    member.result(put("after"), "put");
    assert.equal(member.restarted().instance.kvHash, member.instance.kvHash);
  });

  Deno.test(`a ${size} database is defragmented once there is room again`, () => {
    const member = fragmented(valueBytes), { fileBytes } = member.instance.database;
    member.isDiskTight = true;
    defragment(member);
    member.isDiskTight = false;

    assert.deepEqual(defragment(member), ["ok"]);

    assert(member.restarted().instance.database.fileBytes < 0.7 * fileBytes);
  });
}

Deno.test("wherever the space ends in a large snapshot, the puts that share its writes are kept", () => {
  for (let roomWrites = 0, isDone = false; !isDone; roomWrites++) {
    const member = fragmented(400_000);
    member.holdsWrites = true;
    const requestId = member.send({ kind: "defragment" }), putIds: number[] = [];

    while (member.responsesTo(requestId).length === 0) {
      member.isDiskTight = putIds.length >= roomWrites;
      putIds.push(member.send(put(`p${putIds.length}`)));
      member.swapForCopy();
      member.finishWrite();
    }
    member.isDiskTight = member.holdsWrites = false;
    if (member.isWriting) member.finishWrite();

    isDone = member.responsesTo(requestId)[0].response.kind === "ok";
    assert(!isDone || roomWrites > 3, "the snapshot has several pieces");
    assert.equal(snapshotFilesOf(member).length, Number(isDone));
    assert(putIds.every((id) => member.responsesTo(id)[0].response.kind === "ok"));
    assert.equal(member.restarted().instance.kvHash, member.instance.kvHash);
  }
});

Deno.test("a periodic snapshot that does not fit is tried again when the next one is due", () => {
  const member = ManualMember.alone({ snapshotCount: 10 });
  member.isDiskTight = true;

  while (member.instance.applied < 35) member.result(put("k"), "put");
  member.swapForCopy();
  member.isDiskTight = false;
  while (member.instance.applied < 45) member.result(put("k"), "put");

  assert.deepEqual(failuresOf(member).map(({ index }) => index), [10, 20, 30]);
  assert.equal(member.instance.snapshotIndex, 40);
});

const fromLeader = (fields: object, term = 2): Message => messageOf({ to: A, ...fields }, { from: B, term });

function snapshotMessage(): Message {
  const { kv, members, alarms, auth } = new ManualMember(memberOptions(3)).instance.machine;
  kv.apply(put("k"));
  const machine = new StateMachine({ kv, members, alarms, auth, clusterVersion: null, applied: 100 });
  const meta = { index: 100, term: 2, confState: { ...EMPTY_CONFIG, voters: [A, B, C] } };
  return fromLeader({ kind: "snapshot", snapshot: { meta, data: machine.encode() } });
}

const repliesOf = (member: ManualMember) =>
  member.sentTo(B).map(({ kind, index, reject }) => [kind, index, reject]);

Deno.test("a follower without room neither installs nor acknowledges the leader's snapshot, but takes the next", () => {
  const member = new ManualMember(memberOptions(3));
  member.isDiskTight = true;

  member.receive(snapshotMessage());

  assert.deepEqual(failuresOf(member), [{ kind: "snapshotFailed", index: 100, from: B }]);
  assert.deepEqual([repliesOf(member), snapshotFilesOf(member), member.instance.lastIndex], [[], [], 3]);
  member.isDiskTight = false;
  member.receive(snapshotMessage());
  assert.deepEqual(repliesOf(member), [["appendReply", 100, false]]);
  assert.equal(new ManualMember(member.options, member.disk).instance.applied, 100);
});

Deno.test("a follower that is writing the leader's snapshot does not reject the entries after it", () => {
  const member = new ManualMember(memberOptions(3));
  member.holdsWrites = true;

  member.receive(snapshotMessage());
  member.receive(fromLeader({ kind: "append", index: 100, logTerm: 2 }));
  member.swapForCopy();
  member.holdsWrites = false;
  member.finishWrite();

  assert.deepEqual(repliesOf(member), [["appendReply", 100, false]]);
});

Deno.test("a repeated snapshot leaves the installed file alone, even on a tight disk", () => {
  const member = new ManualMember(memberOptions(3));
  member.receive(snapshotMessage());
  member.isDiskTight = true;

  member.receive(snapshotMessage());

  assert.deepEqual([failuresOf(member), snapshotFilesOf(member).length], [[], 1]);
});

Deno.test("the file of a snapshot is removed if a newer term begins while it is written", () => {
  const member = new ManualMember(memberOptions(3));
  member.holdsWrites = true;

  member.receive(snapshotMessage());
  member.receive(fromLeader({ kind: "heartbeat" }, 3));
  member.holdsWrites = false;
  member.finishWrite();

  assert.deepEqual([member.instance.applied, snapshotFilesOf(member)], [3, []]);
});
